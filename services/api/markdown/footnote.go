package markdown

import (
	"regexp"
	"strconv"

	"github.com/yuin/goldmark/ast"
	extended "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// footnotes leaves each footnote where it is written. The reader also shows those that nothing refers to.
type footnotes struct{ parser.BlockParser }

// Open reads the whole label. Behind the rest of a tab, goldmark stops short by the spaces that stand for it.
func (f footnotes) Open(parent ast.Node, r text.Reader, pc parser.Context) (ast.Node, parser.State) {
	_, at := r.Position()
	n, state := f.BlockParser.Open(parent, r, pc)
	if n != nil && at.Padding > 0 {
		r.SetPadding(0)
		r.Advance(at.Padding)
	}
	return n, state
}

func (footnotes) Close(n ast.Node, _ text.Reader, pc parser.Context) {
	if note, is := n.(*extended.Footnote); is {
		footnotesOf(pc)[string(note.Ref)] = note
	}
}

var footnotesKey = parser.NewContextKey() //nolint:gochecknoglobals // a constant

// footnotesOf returns the footnotes of a text, by their labels.
func footnotesOf(pc parser.Context) map[string]*extended.Footnote {
	empty := func() any { return map[string]*extended.Footnote{} }
	all, _ := pc.ComputeIfAbsent(footnotesKey, empty).(map[string]*extended.Footnote)
	return all
}

// reference is the mark of a footnote in the text.
type reference struct {
	emphasized
	note *extended.Footnote
}

// references reads the marks of the footnotes that a text has.
type references struct{}

var footnoteMark = regexp.MustCompile(`^\[\^([^\s\]]{1,200})\]`)

func (references) Trigger() []byte { return []byte{'['} }

func (references) Parse(_ ast.Node, r text.Reader, pc parser.Context) ast.Node {
	line, _ := r.PeekLine()
	found := footnoteMark.FindSubmatch(line)
	if found == nil || footnotesOf(pc)[string(found[1])] == nil {
		return nil
	}
	r.Advance(len(found[0]))
	return &reference{note: footnotesOf(pc)[string(found[1])]}
}

// listFootnotes numbers the footnotes by their first marks, and moves them to the end. The ids are the reader's.
func listFootnotes(root ast.Node, nodes []ast.Node) {
	list := &tagged{opening: `<ol class="footnotes">`, closing: "</ol>"}
	marks := map[*extended.Footnote]int{}
	for _, n := range nodes {
		mark, is := n.(*reference)
		if !is {
			continue
		}
		note := mark.note
		if marks[note] == 0 {
			note.Index = list.ChildCount() + 1
			list.AppendChild(list, note)
		}
		number := strconv.Itoa(note.Index)
		id := "ref-" + number
		if marks[note] > 0 {
			id += "-" + strconv.Itoa(marks[note])
		}
		marks[note]++
		mark.AppendChild(mark, markup(`<sup id="`+id+`"><a href="#fn-`+number+`">`+number+`</a></sup>`))
		last := ast.Node(note)
		if note.LastChild() != nil && ast.IsParagraph(note.LastChild()) {
			last = note.LastChild()
		}
		last.AppendChild(last, markup(` <a href="#`+id+`">↩</a>`))
	}
	for _, n := range nodes {
		if note, is := n.(*extended.Footnote); is && marks[note] == 0 {
			showLabel(note)
		}
	}
	if list.HasChildren() {
		root.AppendChild(root, list)
	}
}

// showLabel lets a footnote that nothing refers to read as it is written.
func showLabel(note *extended.Footnote) {
	note.Index = 0
	if first := note.FirstChild(); first != nil && ast.IsParagraph(first) {
		first.InsertBefore(first, first.FirstChild(), markup("[^"+string(util.EscapeHTML(note.Ref))+"]: "))
	}
}
