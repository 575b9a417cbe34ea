package markdown

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
	"golang.org/x/text/cases"
	"golang.org/x/text/language"
)

var (
	// notInAnchor is what the reader's headings.ts leaves out of a heading's name.
	notInAnchor = regexp.MustCompile(`[^\pL\pM\p{Nd}\p{Pc}\- ]`)
	// ofEmoji are the marks that are left of an emoji.
	ofEmoji = regexp.MustCompile(`[\x{fe00}-\x{fe0f}\x{20e3}]`)
)

// nameHeadings gives headings the ids by which the reader finds them.
func nameHeadings(nodes []ast.Node, source []byte) {
	names, seen, taken := map[ast.Node]string{}, map[string]int{"": -1}, map[string]bool{"": true}
	lower := cases.Lower(language.Und) // as in JavaScript
	var headings []ast.Node
	for _, heading := range nodes {
		if heading.Kind() != ast.KindHeading || !heading.HasChildren() {
			continue
		}
		words := spacedBeginning(". " + string(heading.Lines().Value(source))) // "1." is no list
		words = lower.String(strings.TrimSpace(strings.Replace(words, ".", "", 1)))
		stem := strings.ReplaceAll(notInAnchor.ReplaceAllString(words, ""), " ", "-")
		name := stem
		for taken[name] {
			seen[stem]++
			name = stem + "-" + strconv.Itoa(seen[stem])
		}
		names[heading], taken[name] = name, true
		headings = append(headings, heading)
	}
	for _, heading := range headings {
		name := names[heading]
		// Released addresses have these marks, and keep leading to their headings.
		if plain := ofEmoji.ReplaceAllString(name, ""); !taken[plain] {
			heading.InsertBefore(heading, heading.FirstChild(), markup(`<span id="`+name+`"></span>`))
			name, taken[plain] = plain, true
		}
		heading.SetAttributeString("id", []byte(name))
	}
}
