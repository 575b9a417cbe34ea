package markdown

import "regexp"

var signInLink = regexp.MustCompile("[\\\\`*_\\[\\]<>~$=|]|&#?[a-zA-Z\\d]+;")

// Escape returns the Markdown that shows a text between the brackets of a link, or in a heading. The web app's
// lib/markdown/text.ts has the same rule, and both run testdata/escape.json.
func Escape(text string) string { return signInLink.ReplaceAllString(text, `\$0`) }
