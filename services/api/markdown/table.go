package markdown

import (
	"bytes"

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

// unescapeBars removes the backslashes that keep the bars of code from ending its cell.
func unescapeBars(code *ast.CodeSpan, source []byte) {
	block := code.Parent()
	for block != nil && block.Type() == ast.TypeInline {
		block = block.Parent()
	}
	words, is := code.FirstChild().(*ast.Text)
	if !is || block == nil || block.Kind() != extended.KindTableCell {
		return
	}
	plain := util.EscapeHTML(bytes.ReplaceAll(words.Value(source), []byte(`\|`), []byte("|")))
	code.Parent().ReplaceChild(code.Parent(), code, markup("<code>"+string(plain)+"</code>"))
}
