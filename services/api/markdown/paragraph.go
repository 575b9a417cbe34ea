package markdown

import (
	"bytes"
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

var (
	delimiterRow = regexp.MustCompile(`^\|?[ \t]*:?-+:?[ \t]*(?:\|[ \t]*:?-+:?[ \t]*)*\|?$`)
	// foldLine begins a part that can be folded, has its title, or ends it.
	foldLine = regexp.MustCompile(`(?i)^(?:<details(?: open(?:="\w*")?)?>[ \t]*)?(?:<summary>(.*?)</summary>(.*?))?(?:</details>)?$`)
)

// paragraphs takes tables, lines of <details> and link definitions out of what CommonMark calls a paragraph.
// goldmark's own tables would drop the cells that have no heading, which the reader shows.
type paragraphs struct {
	// allCells also reads the cells that cannot have a link.
	allCells bool
	// asRead keeps tables, folds and callouts. Otherwise each of their parts is a paragraph.
	asRead bool
}

// Transform leaves the last lines in p, because they may become a heading.
func (t paragraphs) Transform(p *ast.Paragraph, r text.Reader, pc parser.Context) {
	source, lines, from := r.Source(), p.Lines().Sliced(0, p.Lines().Len()), 0
	for i := range lines {
		lines[i] = lines[i].TrimLeftSpace(source)
	}
	endBefore := func(line int) {
		if line > from {
			parser.LinkReferenceParagraphTransformer.Transform(addBefore(p, lines[from:line]...), r, pc)
		}
		from = line
	}
	inTable, heading := false, 0
	var sides []string
	for i, line := range lines {
		switch parts, folds := foldParts(line, source); {
		case i == 0 && t.asRead && addCalloutHead(p, line, source):
			from = 1
		case folds && t.asRead:
			endBefore(i)
			addFold(p, line, source)
			from, inTable = i+1, false
		case folds:
			endBefore(i)
			for _, part := range parts {
				addBefore(p, part)
			}
			from, inTable = i+1, false
		case inTable && i == heading+1: // the row of dashes
			from = i + 1
		case inTable:
			t.addRow(p, t.cellsToRead(line, source, pc), sides, false, source)
			from = i + 1
		case i+1 < len(lines) && beginsTable(line, lines[i+1], source):
			endBefore(i)
			sides = sidesOf(lines[i+1], source)
			t.addRow(p, t.cellsToRead(line, source, pc), sides, true, source)
			from, inTable, heading = i+1, true, i
		case i-from == maxLines:
			endBefore(i)
		}
	}
	if p.Lines().SetSliced(from, len(lines)); from == len(lines) {
		p.Parent().RemoveChild(p.Parent(), p)
		return
	}
	parser.LinkReferenceParagraphTransformer.Transform(p, r, pc)
}

func addBefore(p *ast.Paragraph, lines ...text.Segment) *ast.Paragraph {
	part := ast.NewParagraph()
	part.Lines().AppendAll(lines)
	p.Parent().InsertBefore(p.Parent(), p, part)
	return part
}

// cellsToRead returns the cells of a row that are wanted and within the budget.
func (t paragraphs) cellsToRead(row text.Segment, source []byte, pc parser.Context) (read []text.Segment) {
	for _, cell := range cells(row, source) {
		if b := budgetOf(pc); b.blocks <= maxNodes && (t.allCells || mayLink(cell.Value(source))) {
			b.blocks++
			read = append(read, cell)
		}
	}
	return read
}

// foldParts returns the title and the text in a line of <details>.
func foldParts(line text.Segment, source []byte) (parts []text.Segment, is bool) {
	value := bytes.TrimSpace(line.Value(source))
	if len(value) == 0 || value[0] != '<' || len(value) >= maxTag {
		return nil, false
	}
	found := foldLine.FindSubmatchIndex(value)
	for i := 2; i < len(found); i += 2 {
		if found[i] < found[i+1] {
			parts = append(parts, text.NewSegment(line.Start+found[i], line.Start+found[i+1]))
		}
	}
	return parts, found != nil
}

func mayLink(cell []byte) bool {
	return bytes.ContainsAny(cell, "[<") || bytes.Contains(cell, []byte("://"))
}

func beginsTable(head, next text.Segment, source []byte) bool {
	return bytes.IndexByte(head.Value(source), '|') >= 0 && delimiterRow.Match(bytes.TrimSpace(next.Value(source))) &&
		len(cells(head, source)) == len(cells(next, source))
}

// cells splits a row at each bar without a backslash, also in code.
func cells(row text.Segment, source []byte) (all []text.Segment) {
	row = row.TrimRightSpace(source)
	from := row.Start
	for i := from; i < row.Stop; i++ {
		if source[i] != '|' || i > row.Start && source[i-1] == '\\' {
			continue
		}
		if i > row.Start {
			all = append(all, text.NewSegment(from, i))
		}
		from = i + 1
	}
	if from < row.Stop {
		all = append(all, text.NewSegment(from, row.Stop))
	}
	return all
}
