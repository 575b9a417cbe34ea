package markdown

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/yuin/goldmark/ast"

	"noteworks.dev/services/api/frontmatter"
)

// Span is the bytes [From:To] of a text.
type Span struct{ From, To int }

// Task is a list item that begins with a box. The mentions and dates of the items below it are not its own.
type Task struct {
	Line int // counted from 1
	// Done is also set if it is Cancelled. A task in progress, "[/]", is open.
	Done, Cancelled bool
	// Mark is the character in its box.
	Mark byte
	// Words is the Markdown of its first paragraph in one line, without the box and the date.
	Words string
	// Heading is the Markdown of the nearest heading above it, if any.
	Heading string
	// Parent is like Words for the item that it is in, if any.
	Parent string
	// Due is its first possible date as YYYY-MM-DD, if any.
	Due string
	// People has the ids of those whom it mentions, sorted.
	People []string

	// Paragraph is its first one, which begins with the box. Date has Due with its sign or brackets.
	Paragraph, Date Span
}

// DueSign precedes a task's date.
const DueSign = "📅"

// dueDate has the spellings of Obsidian Tasks and Dataview, as the reader's due.ts does.
var dueDate = regexp.MustCompile(dueEmoji + `|\[` + dueField + `\]|\(` + dueField + `\)`)

const (
	spaces   = `[\t\p{Zs}]*`
	dueEmoji = `[📅📆🗓]\x{FE0F}?` + spaces + `([[:alnum:]-]+)`
	dueField = spaces + `due::` + spaces + `(?:([\d-]+)|\[\[([\d-]+)\]\])` + spaces
)

var anyBox = regexp.MustCompile(box)

// IsDay reports whether a text is a possible date from the year 1000, as YYYY-MM-DD.
func IsDay(text string) bool {
	day, err := time.Parse(time.DateOnly, text)
	return err == nil && day.Year() >= 1000
}

// Tasks returns the tasks that the reader shows, in their order. It does not parse a text without a box.
func Tasks(text string) []Task {
	if !anyBox.MatchString(text) {
		return nil
	}
	r := newTaskReader()
	walk(structure, frontmatter.Blank(text), r.visit)
	return r.all
}

// taskReader collects tasks during a walk.
type taskReader struct {
	all           []Task
	items         itemWords
	heading       string
	line, counted int // the line at that offset
}

func newTaskReader() *taskReader { return &taskReader{items: itemWords{}, line: 1} }

func (r *taskReader) visit(n ast.Node, source []byte) bool {
	if n.Kind() == ast.KindHeading {
		r.heading = wordsOf(n, source, Span{})
	}
	if isTask(n, source) {
		t := readTask(n, source)
		r.line += bytes.Count(source[r.counted:t.Paragraph.From], []byte("\n"))
		r.counted = t.Paragraph.From
		t.Line, t.Heading = r.line, r.heading
		t.Parent = r.items.around(n, source)
		r.items[n] = t.Words
		r.all = append(r.all, t)
	}
	return n.Type() != ast.TypeInline
}

// itemWords caches the words of list items.
type itemWords map[ast.Node]string

// around returns the words of the item that a node is in.
func (known itemWords) around(n ast.Node, source []byte) string {
	item := n.Parent()
	for item != nil && item.Kind() != ast.KindListItem {
		item = item.Parent()
	}
	if _, read := known[item]; !read && item != nil {
		known[item] = wordsOf(item.FirstChild(), source, Span{})
	}
	return known[item]
}

func isTask(n ast.Node, source []byte) bool {
	if n.Kind() != ast.KindListItem || !n.HasChildren() {
		return false
	}
	first := n.FirstChild()
	if first.Kind() != ast.KindParagraph && first.Kind() != ast.KindTextBlock {
		return false
	}
	_, isText := first.FirstChild().(*ast.Text) // [x] can be a link
	return isText && taskBox.Match(bytes.TrimSpace(first.Lines().Value(source)))
}

func readTask(item ast.Node, source []byte) (t Task) {
	lines := item.FirstChild().Lines()
	first, last := lines.At(0), lines.At(lines.Len()-1)
	t.Paragraph = Span{first.Start + bytes.IndexByte(source[first.Start:], '['), last.TrimRightSpace(source).Stop}
	t.Mark = source[t.Paragraph.From+1]
	t.Done = t.Mark != ' ' && t.Mark != '/'
	t.Cancelled = t.Mark == '-'
	t.readBlock(item, source)
	slices.Sort(t.People)
	t.People = slices.Compact(t.People)
	t.Words = strings.TrimSpace(wordsOf(item.FirstChild(), source, t.DateToRemove(source))[len("[ ]"):])
	return t
}

// readBlock finds the mentions and the date. Code, formulas and the words of links have no date.
func (t *Task) readBlock(block ast.Node, source []byte) {
	var plain Span // goldmark splits text at brackets and spaces
	for n := block.FirstChild(); n != nil; n = n.NextSibling() {
		switch n := n.(type) {
		case *ast.Text:
			if n.IsRaw() {
				continue
			}
			if n.Segment.Start != plain.To {
				t.readDate(plain, source)
				plain.From = n.Segment.Start
			}
			plain.To = n.Segment.Stop
		case *ast.Link:
			if target := TargetOf(unescape(n.Destination)); target.Kind == Person {
				t.People = append(t.People, target.ID)
			}
		default:
			if n.Type() == ast.TypeBlock && n.Kind() != ast.KindList {
				t.readBlock(n, source)
			}
		}
	}
	t.readDate(plain, source)
}

func (t *Task) readDate(plain Span, source []byte) {
	if t.Due != "" {
		return
	}
	text := source[plain.From:plain.To]
	for _, found := range dueDate.FindAllSubmatchIndex(text, -1) {
		day := string(dueDate.Expand(nil, []byte("$1$2$3$4$5"), text, found))
		isField := found[2] < 0
		escaped := isField && bytes.HasSuffix(text[:found[0]], []byte(`\`))
		if IsDay(day) && !escaped {
			t.Due, t.Date = day, Span{plain.From + found[0], plain.From + found[1]}
			return
		}
	}
}

// DateToRemove returns Date with the marks that format only it, and with a space that would break a format.
func (t Task) DateToRemove(source []byte) Span {
	const marks = "*_~="
	at, start := t.Date, t.Paragraph.From+len("[ ] ")
	if t.Due == "" {
		return at
	}
	isMark := func(i int) bool { return i < len(source) && strings.IndexByte(marks, source[i]) >= 0 }
	for isMark(at.To) && source[at.From-1] == source[at.To] {
		at = Span{at.From - 1, at.To + 1}
	}
	for isMark(at.To) && at.From > start && source[at.From-1] == ' ' {
		at.From--
	}
	opens := isMark(at.From-1) && bytes.HasSuffix(bytes.TrimRight(source[:at.From], marks), []byte(" "))
	for opens && at.To < t.Paragraph.To && source[at.To] == ' ' {
		at.To++
	}
	return at
}

// wordsOf returns the Markdown of a block in one line, without a span that is within one of its lines.
func wordsOf(block ast.Node, source []byte, without Span) string {
	var words []string
	for _, line := range block.Lines().Sliced(0, block.Lines().Len()) {
		text := string(source[line.Start:line.Stop])
		if line.Start <= without.From && without.To <= line.Stop {
			text = text[:without.From-line.Start] + text[without.To-line.Start:]
		}
		words = append(words, strings.Fields(text)...)
	}
	return strings.Join(words, " ")
}
