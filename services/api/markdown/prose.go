package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"

	"noteworks.dev/services/api/frontmatter"
)

// Paragraph is the text of a paragraph or a list item, in bytes.
type Paragraph struct {
	Range
	// Marker is what stands before it in its first line, such as "- " or "> ".
	Marker string
	// BeginsItem means that Marker has that of a list item, and HasMore that further blocks follow it there.
	BeginsItem, HasMore bool
}

// ParagraphAt returns the paragraph that has the bytes [from:to] of a text. Headings, code and properties are none,
// but a table is one.
func ParagraphAt(text string, from, to int) (p Paragraph, found bool) {
	walk(structure, frontmatter.Blank(text), func(n ast.Node, _ []byte) bool {
		if n.Kind() != ast.KindParagraph && n.Kind() != ast.KindTextBlock || n.Lines().Len() == 0 {
			return !found
		}
		start, end := n.Lines().At(0).Start, n.Lines().At(n.Lines().Len()-1).Stop
		if end = len(strings.TrimRight(text[:end], " \t\n")); start <= from && to <= end {
			marker := text[strings.LastIndexByte(text[:start], '\n')+1 : start]
			beginsItem := n.Parent().Kind() == ast.KindListItem && n.PreviousSibling() == nil
			p, found = Paragraph{Range{start, end}, marker, beginsItem, n.NextSibling() != nil}, true
		}
		return false
	})
	return p, found
}
