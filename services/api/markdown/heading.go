package markdown

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
)

var (
	// notInAnchor is what the reader's headings.ts leaves out of a heading's name.
	notInAnchor = regexp.MustCompile(`[^\pL\pM\p{Nd}\p{Pc}\- ]`)
	// ofEmoji are the marks that are left of an emoji.
	ofEmoji = regexp.MustCompile(`[\x{fe00}-\x{fe0f}\x{20e3}]`)
)

// nameHeadings gives headings the ids by which the reader finds them.
func nameHeadings(nodes []ast.Node, source []byte) {
	names, seen, taken := map[ast.Node]string{}, map[string]int{}, map[string]bool{}
	var headings []ast.Node
	for _, heading := range nodes {
		if heading.Kind() != ast.KindHeading || !heading.HasChildren() {
			continue
		}
		words := strings.TrimPrefix(Beginning(". "+string(heading.Lines().Value(source))), ". ") // "1." is no list
		name := strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(words), ""), " ", "-")
		earlier := seen[name]
		seen[name]++
		if earlier > 0 {
			name += "-" + strconv.Itoa(earlier)
		}
		names[heading], taken[name] = name, true
		headings = append(headings, heading)
	}
	for _, heading := range headings {
		name := names[heading]
		// Released addresses have these marks, and keep leading to their headings.
		if plain := ofEmoji.ReplaceAllString(name, ""); !taken[plain] && plain != "" {
			heading.InsertBefore(heading, heading.FirstChild(), markup(`<span id="`+name+`"></span>`))
			name, taken[plain] = plain, true
		}
		heading.SetAttributeString("id", []byte(name))
	}
}
