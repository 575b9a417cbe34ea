package merge

import "strings"

// kind says what a node is, and so how its text is merged.
type kind uint8

const (
	kindRoot      kind = iota
	kindList           // has items, and no text
	kindHeading        // has its section
	kindItem           // its first paragraph; has the blocks below it
	kindParagraph      // also the definition of a footnote or link
	kindTable          // the header and the delimiter row; has the other rows
	kindRow
	kindCode
	kindQuote
	kindSentence
	kindLine
	kindOpaque // a node and all below it, as one unit
)

func (k kind) isProse() bool { return k == kindHeading || k == kindItem || k == kindParagraph }
func (k kind) hasText() bool { return k != kindRoot && k != kindList }

// node is a part of one of the three texts. In the text, it is gap, marker and text, and then its children.
type node struct {
	kind  kind
	level uint8 // of a heading
	// replaced means that it may only have taken the place of its base.
	replaced bool
	// unfit means that it cannot go into the result as it is.
	unfit bool
	// needed means that it stays even if the other side has deleted it.
	needed bool

	gap    string // the white space before it; for the root, that at the end of the text
	marker string // the indentation, and the marker of a heading or item
	text   string
	start  int // the offset of marker

	parent     *node
	children   []*node
	prev, next *node // the neighbours in the text, among the nodes with a text
	unit       *unit
}

// parser divides a text without losing a byte, and returns the root.
type parser func(text string) *node

// all returns the nodes below n in the order of the text.
func (n *node) all() []*node { return n.appendAll(nil) }

func (n *node) appendAll(all []*node) []*node {
	for _, child := range n.children {
		all = child.appendAll(append(all, child))
	}
	return all
}

// wholeText returns the text of n and of all nodes below it.
func (n *node) wholeText() string {
	if len(n.children) == 0 {
		return n.text
	}
	var text strings.Builder
	text.WriteString(n.text)
	for _, below := range n.all() {
		text.WriteString(below.gap + below.marker + below.text)
	}
	return text.String()
}

// isSectionless reports whether a heading counts as a plain block; see keptSections.
func (n *node) isSectionless() bool { return n.kind == kindHeading && n.level == 0 }

// owner returns the heading, item or table that n belongs to, or the root.
func (n *node) owner() *node {
	if n.parent.kind == kindList {
		return n.parent.parent
	}
	return n.parent
}

// introduction returns the paragraph before a list, or nil.
func (n *node) introduction() *node {
	if n.kind != kindList || n.children[0].prev == nil || n.children[0].prev.kind != kindParagraph {
		return nil
	}
	return n.children[0].prev
}

// builder collects the nodes of a text from its start to its end.
type builder struct {
	source string
	root   *node
	last   *node
	end    int // of last
}

func newBuilder(source string) *builder {
	return &builder{source: source, root: &node{kind: kindRoot, start: -1}}
}

// add makes source[start:end] a child of parent. Its first bytes are the marker.
func (b *builder) add(parent *node, k kind, start, markerLength, end int) *node {
	n := &node{
		kind: k, start: start, parent: parent, prev: b.last, gap: b.source[b.end:start],
		marker: b.source[start : start+markerLength], text: b.source[start+markerLength : end],
	}
	parent.children = append(parent.children, n)
	if b.last != nil {
		b.last.next = n
	}
	b.last, b.end = n, end
	return n
}

func (b *builder) finish() *node {
	b.root.gap = b.source[b.end:]
	return b.root
}

// parseLines returns the lines that are not blank.
func parseLines(text string) *node {
	b, at := newBuilder(text), 0
	for line := range strings.Lines(text) {
		if !isBlank(line) {
			b.add(b.root, kindLine, at, 0, at+len(strings.TrimSuffix(line, "\n")))
		}
		at += len(line)
	}
	return b.finish()
}
