package markdown

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// viewLanguage makes a block of code a table or board of the note's children.
const viewLanguage = "base"

var viewFence = regexp.MustCompile("(?:```|~~~)[ \t]*" + viewLanguage)

// MayHaveView is much faster than ReplaceViews.
func MayHaveView(text string) bool {
	return strings.Contains(text, viewLanguage) && viewFence.MatchString(text)
}

// EmptyViews returns a text whose views have only their fences. Their settings name properties and values.
func EmptyViews(text string) string { return ReplaceViews(text, func(string) string { return "" }) }

// ReplaceViews replaces the settings of each view by the one line that replace returns for them. A text with more
// blocks than the parser reads ends with its first view, whose settings count as empty.
func ReplaceViews(text string, replace func(settings string) string) string {
	var out strings.Builder
	done := 0
	isWhole := walk(structure, text, func(n ast.Node, source []byte) bool {
		code, is := n.(*ast.FencedCodeBlock)
		if !is {
			return n.Type() != ast.TypeInline
		}
		if words := strings.Fields(string(code.Language(source))); len(words) == 0 || words[0] != viewLanguage {
			return false
		}
		settings := replace(string(code.Lines().Value(source)))
		for _, line := range code.Lines().Sliced(0, code.Lines().Len()) {
			out.WriteString(text[done:line.Start] + settings + "\n")
			done, settings = line.Stop, ""
		}
		return false
	})
	if !isWhole && MayHaveView(text) {
		return text[:viewFence.FindStringIndex(text)[0]] + "```" + viewLanguage + "\n" + replace("")
	}
	return out.String() + text[done:]
}
