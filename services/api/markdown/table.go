package markdown

import (
	"bytes"
	"strings"

	"github.com/yuin/goldmark/ast"
	extended "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// addRow adds cells to the table before p. A heading begins a new table there.
func (t paragraphs) addRow(p *ast.Paragraph, cells []text.Segment, sides []string, isHeading bool, source []byte) {
	if !t.asRead {
		for _, cell := range cells {
			addBefore(p, cell)
		}
		return
	}
	row := extended.NewTableRow(nil)
	for column, segment := range cells {
		segment = segment.TrimLeftSpace(source)
		cell := extended.NewTableCell()
		cell.Lines().Append(segment.TrimRightSpace(source))
		if column < len(sides) && sides[column] != "" {
			cell.SetAttributeString("class", []byte("align-"+sides[column]))
		}
		row.AppendChild(row, cell)
	}
	if !isHeading {
		p.PreviousSibling().AppendChild(p.PreviousSibling(), row)
		return
	}
	table := extended.NewTable()
	table.AppendChild(table, extended.NewTableHeader(row))
	p.Parent().InsertBefore(p.Parent(), p, table)
}

// sidesOf returns how the row of dashes aligns each column; "" if it does not.
func sidesOf(dashes text.Segment, source []byte) (sides []string) {
	for _, cell := range cells(dashes, source) {
		value, side := bytes.TrimSpace(cell.Value(source)), ""
		switch left, right := bytes.HasPrefix(value, []byte(":")), bytes.HasSuffix(value, []byte(":")); {
		case left && right:
			side = "center"
		case left:
			side = "left"
		case right:
			side = "right"
		}
		sides = append(sides, side)
	}
	return sides
}

// withoutBarEscapes removes the backslashes that keep the bars of code or of an address from ending its cell.
func withoutBarEscapes(n ast.Node, written string) string {
	for n != nil && n.Type() == ast.TypeInline {
		n = n.Parent()
	}
	if n == nil || n.Kind() != extended.KindTableCell {
		return written
	}
	return strings.ReplaceAll(written, `\|`, "|")
}

func unescapeBars(code *ast.CodeSpan, source []byte) {
	words, is := code.FirstChild().(*ast.Text)
	if !is {
		return
	}
	written := string(words.Value(source))
	if plain := withoutBarEscapes(code, written); plain != written {
		shown := markup("<code>" + string(util.EscapeHTML([]byte(plain))) + "</code>")
		code.Parent().ReplaceChild(code.Parent(), code, shown)
	}
}
