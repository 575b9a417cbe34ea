package merge

import (
	"regexp"
	"strings"
)

// maxDepth limits the nesting of items and of quotes. Deeper ones are compared less closely.
const maxDepth = 12

// These match a line without its indentation.
var (
	headingMarker = regexp.MustCompile(`^#{1,6}(?:[ \t]+|$)`)
	itemMarker    = regexp.MustCompile(`^(?:[-+*]|\d{1,9}[.)])(?:[ \t]+|$)`)
	fence         = regexp.MustCompile("^(?:(```+)[^`]*$|(~~~+)|(\\$\\$)\\s*$)")
	thematicBreak = regexp.MustCompile(`^(?:(?:-\s*){3,}|(?:\*\s*){3,}|(?:_\s*){3,})$`)
	underline     = regexp.MustCompile(`^(?:=+|--+)\s*$`)
	delimiterRow  = regexp.MustCompile(`^\|?\s*:?-+:?\s*(?:\|\s*:?-+:?\s*)*\|?\s*$`)
	definition    = regexp.MustCompile(`^\[([^\[\]\n]{1,200})\]:`)
)

// line is a line of the source, without its line break.
type line struct {
	start, end      int
	indent, content string
}

func widthOf(indent string) int { return len(indent) + 3*strings.Count(indent, "\t") }

func indentOf(text string) string { return text[:len(text)-len(strings.TrimLeft(text, " \t"))] }

// blockParser finds the blocks of Markdown. A library's tree has no places for markers and blank lines, which
// a merge must keep. In doubt, lines belong to the paragraph before them.
type blockParser struct {
	*builder
	headings, items []*node // those that the next block can belong to
	// exceptions has the offsets of the headings that count as plain blocks, and of items that begin a list.
	exceptions map[int]bool
}

func parseBlocks(text string, exceptions map[int]bool) *node {
	p := blockParser{builder: newBuilder(text), exceptions: exceptions}
	p.headings = []*node{p.root}
	for at := 0; at < len(text); {
		l := p.lineAt(at)
		if l.content != "" {
			p.parseBlock(l)
		}
		at = max(l.end, p.end) + 1
	}
	return p.finish()
}

// lineAt returns an empty line beyond the end of the source.
func (p *blockParser) lineAt(start int) line {
	text, _, _ := strings.Cut(p.source[min(start, len(p.source)):], "\n")
	indent := indentOf(text)
	return line{start, start + len(text), indent, text[len(indent):]}
}

func (p *blockParser) after(l line) line { return p.lineAt(l.end + 1) }

// lastOf returns the last line of a block that begins with l, and has no blank line.
func (p *blockParser) lastOf(l line, continues func(line) bool) line {
	for next := p.after(l); next.content != "" && continues(next); next = p.after(l) {
		l = next
	}
	return l
}

func (p *blockParser) parseBlock(l line) {
	parent := p.parentOf(l)
	isCode := func(l line) bool { return len(p.items) == 0 && widthOf(l.indent) >= 4 }
	switch {
	case isCode(l):
		p.add(parent, kindCode, l.start, 0, p.lastOf(l, isCode).end)
	case fence.MatchString(l.content):
		p.add(parent, kindCode, l.start, 0, p.closingFence(l).end)
	case l.content[0] == '>':
		last := p.lastOf(l, func(l line) bool { return l.content[0] == '>' || p.isText(l) })
		p.add(parent, kindQuote, l.start, 0, last.end)
	case thematicBreak.MatchString(l.content):
		p.add(parent, kindLine, l.start, 0, l.end)
	case headingMarker.MatchString(l.content) && len(p.items) == 0:
		marker := headingMarker.FindString(l.content)
		p.addHeading(strings.Count(marker, "#"), l, marker, l.end)
	case itemMarker.MatchString(l.content):
		p.addItem(parent, l)
	case p.isTable(l):
		p.addTable(parent, l)
	default:
		p.addParagraph(parent, l)
	}
}

// parentOf closes the items that a line is not indented below.
func (p *blockParser) parentOf(l line) *node {
	for ; len(p.items) > 0; p.items = p.items[:len(p.items)-1] {
		item := p.items[len(p.items)-1]
		if widthOf(l.indent) > widthOf(strings.TrimRight(item.marker, " \t")) && len(p.items) < maxDepth {
			return item
		}
	}
	return p.headings[len(p.headings)-1]
}

// isText reports whether a line continues a paragraph.
func (p *blockParser) isText(l line) bool {
	for _, begins := range []*regexp.Regexp{headingMarker, itemMarker, fence, thematicBreak, underline, definition} {
		if begins.MatchString(l.content) {
			return false
		}
	}
	return l.content[0] != '>' && !p.isTable(l)
}

func (p *blockParser) isTable(l line) bool {
	if !strings.Contains(l.content, "|") {
		return false
	}
	next := p.after(l).content
	isDelimiter := strings.Contains(next, "|") && delimiterRow.MatchString(next)
	return isDelimiter && len(cellsOf(next)) == len(cellsOf(l.content))
}

// closingFence returns the last line of the source if there is none.
func (p *blockParser) closingFence(l line) line {
	opening := strings.Join(fence.FindStringSubmatch(l.content)[1:], "")
	for l.end < len(p.source) {
		l = p.after(l)
		if strings.HasPrefix(l.content, opening) && isBlank(strings.TrimLeft(l.content, opening[:1])) {
			break
		}
	}
	return l
}

func (p *blockParser) addHeading(level int, l line, marker string, end int) {
	if p.exceptions[l.start] {
		p.add(p.headings[len(p.headings)-1], kindHeading, l.start, len(l.indent+marker), end)
		return
	}
	for int(p.headings[len(p.headings)-1].level) >= level {
		p.headings = p.headings[:len(p.headings)-1]
	}
	heading := p.add(p.headings[len(p.headings)-1], kindHeading, l.start, len(l.indent+marker), end)
	heading.level = uint8(level)
	p.headings = append(p.headings, heading)
}

func (p *blockParser) addItem(parent *node, l line) {
	marker := l.indent + itemMarker.FindString(l.content)
	var list *node
	if n := len(parent.children); n > 0 {
		list = parent.children[n-1]
	}
	continues := list != nil && list.kind == kindList && isNumbered(list.children[0].marker) == isNumbered(marker)
	if !continues || p.exceptions[l.start] {
		list = &node{kind: kindList, start: l.start, parent: parent}
		parent.children = append(parent.children, list)
	}
	p.items = append(p.items, p.add(list, kindItem, l.start, len(marker), p.lastOf(l, p.isText).end))
}

func (p *blockParser) addTable(parent *node, header line) {
	delimiter := p.after(header)
	table := p.add(parent, kindTable, header.start, len(header.indent), delimiter.end)
	for row := p.after(delimiter); row.content != "" && p.isText(row); row = p.after(row) {
		p.add(table, kindRow, row.start, len(row.indent), row.end)
	}
}

func (p *blockParser) addParagraph(parent *node, l line) {
	last := p.lastOf(l, func(next line) bool {
		// As in CommonMark, "15. Januar" at the start of a line begins no list.
		marker := itemMarker.FindString(next.content)
		return p.isText(next) || len(p.items) == 0 && isNumbered(marker) && numberOf(marker) != 1
	})
	if next := p.after(last); len(p.items) == 0 && underline.MatchString(next.content) {
		p.addHeading(1+strings.IndexByte("=-", next.content[0]), l, "", next.end)
		return
	}
	p.add(parent, kindParagraph, l.start, len(l.indent), last.end)
}
