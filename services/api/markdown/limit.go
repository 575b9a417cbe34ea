package markdown

import (
	"bytes"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// Without these limits, goldmark takes minutes for some texts of 1 MiB. The reader has the first two, too.
const (
	maxNesting     = 100 // blocks in blocks
	maxParentheses = 32  // open ones in an address
	maxLines       = 500 // of a paragraph; a longer one is read in parts
	maxBrackets    = 16  // open ones
	maxDelimiters  = 500 // marks of emphasis in a block
	// maxSpan is the distance between open brackets, in bytes. From 1,000, goldmark finds no link behind them.
	maxSpan = 900
)

// maxNodes limits the blocks and lines of a text, and again the marks in them, to about 50 MB together. It is more
// than one for every seven bytes of the largest note. What follows them is not read.
const maxNodes = 150_000

// The references of a text stand for addresses of at most maxExpansion times its size, and freeExpansion bytes.
// Further ones are text. Otherwise many references to one long address would take gigabytes.
const maxExpansion, freeExpansion = 4, 64 << 10

// budget counts the work for one text.
type budget struct{ blocks, marks, steps int }

func (b *budget) isSpent(source []byte) bool {
	return b.blocks > maxNodes || b.steps > len(source)+maxNesting*maxNesting
}

var budgetKey = parser.NewContextKey() //nolint:gochecknoglobals // a constant

func budgetOf(pc parser.Context) *budget {
	b, _ := pc.ComputeIfAbsent(budgetKey, func() any { return new(budget) }).(*budget)
	return b
}

// limitedBlocks opens no block below maxNesting others, or after maxNodes.
type limitedBlocks struct{ parser.BlockParser }

func (l limitedBlocks) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	depth, b := 0, budgetOf(pc)
	for n := parent; n != nil; n = n.Parent() {
		depth++
	}
	if (depth > maxNesting || b.blocks > maxNodes) && parent.Kind() != ast.KindList { // a list needs its item
		return nil, parser.NoChildren
	}
	_, at := r.Position()
	n, state := l.BlockParser.Open(parent, r, pc)
	if n != nil {
		b.blocks++
		// goldmark adds this offset to the block's position, with the spaces that stand for the rest of a tab.
		pc.SetBlockOffset(pc.BlockOffset() - at.Padding)
	}
	return n, state
}

// Continue also ends all blocks once it has taken a step for each byte. Only empty lines in deep lists take so many.
func (l limitedBlocks) Continue(n ast.Node, r text.Reader, pc parser.Context) parser.State {
	b := budgetOf(pc)
	if n.Kind() == ast.KindParagraph {
		b.blocks++
	}
	if b.steps++; b.isSpent(r.Source()) {
		return parser.Close
	}
	return l.BlockParser.Continue(n, r, pc)
}

// limitedMarks reads no mark after maxNodes.
type limitedMarks struct{ parser.InlineParser }

func (l limitedMarks) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	b := budgetOf(pc)
	if b.marks > maxNodes {
		return nil
	}
	n := l.InlineParser.Parse(block, r, pc)
	if n != nil {
		b.marks++
	}
	return n
}

// CloseBlock implements parser.CloseBlocker.
func (l limitedMarks) CloseBlock(block ast.Node, r text.Reader, pc parser.Context) {
	if closer, is := l.InlineParser.(parser.CloseBlocker); is {
		closer.CloseBlock(block, r, pc)
	}
}

// blockState is what the parsers here remember while they read the text of one block.
type blockState struct {
	block ast.Node
	// open counts the brackets that are not closed yet, and first is the offset of the first of them.
	open, first int
	delimiters  int
	// unclosed has the lengths of the runs of backticks for which the rest of the block has no end.
	unclosed map[int]bool
}

var stateKey = parser.NewContextKey() //nolint:gochecknoglobals // a constant

func stateOf(block ast.Node, pc parser.Context) *blockState {
	s, _ := pc.Get(stateKey).(*blockState)
	if s == nil || s.block != block {
		s = &blockState{block: block, unclosed: map[int]bool{}}
		pc.Set(stateKey, s)
	}
	return s
}

// codeSpans does not search twice for an end that is not there.
type codeSpans struct{ parser.InlineParser }

func (c codeSpans) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	line, at := r.PeekLine()
	length, s := len(line)-len(bytes.TrimLeft(line, "`")), stateOf(block, pc)
	if s.unclosed[length] {
		r.Advance(length)
		return ast.NewTextSegment(at.WithStop(at.Start + length))
	}
	n := c.InlineParser.Parse(block, r, pc)
	s.unclosed[length] = n.Kind() == ast.KindText
	return n
}

// brackets is goldmark's parser of links, within the limits.
type brackets struct{ parser.InlineParser }

func (b brackets) Parse(block ast.Node, r text.Reader, pc parser.Context) ast.Node {
	line, at := r.PeekLine()
	s := stateOf(block, pc)
	switch {
	case line[0] == ']' && endless(line[1:]), line[0] == '!' && !bytes.HasPrefix(line, []byte("![")):
		return nil
	case line[0] == ']':
		s.open = max(0, s.open-1)
	case s.open == 0 || s.open == maxBrackets || at.Start-s.first > maxSpan:
		b.CloseBlock(block, r, pc) // the open ones become text
		s.open, s.first = 1, at.Start
	default:
		s.open++
	}
	return b.InlineParser.Parse(block, r, pc)
}

// CloseBlock implements parser.CloseBlocker.
func (b brackets) CloseBlock(block ast.Node, r text.Reader, pc parser.Context) {
	limitedMarks(b).CloseBlock(block, r, pc)
}

// endless reports whether an address in parentheses begins here that cannot be valid, and for whose end
// goldmark would search the whole line.
func endless(line []byte) bool {
	line, is := bytes.CutPrefix(line, []byte("("))
	if line = bytes.TrimLeft(line, " \t"); !is || len(line) == 0 {
		return false
	}
	angles := line[0] == '<'
	for i, open := 0, 0; i < len(line); i++ {
		switch c := line[i]; {
		case c == '\\':
			i++
		case angles:
			if i > 0 && (c == '<' || c == '>') {
				return c == '<'
			}
		case c == '(':
			if open++; open > maxParentheses {
				return true
			}
		case c == ')' && open > 0:
			open--
		case c == ')' || c == ' ' || c == '\t':
			return false
		}
	}
	return false
}
