package markdown

import (
	"bytes"
	"regexp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
)

// This file has the blocks that the reader adds to CommonMark, with the classes of its style sheet.

// tagged is a block between two pieces of HTML, each of which may be empty.
type tagged struct {
	ast.BaseBlock
	opening, closing string
}

var kindTagged = ast.NewNodeKind("Tagged") //nolint:gochecknoglobals // a constant

func (*tagged) Kind() ast.NodeKind { return kindTagged }

func (t *tagged) Dump(source []byte, level int) { ast.DumpHelper(t, source, level, nil, nil) }

// markup returns a node that is rendered as it is.
func markup(html string) ast.Node {
	s := ast.NewString([]byte(html))
	s.SetCode(true)
	return s
}

// addFold adds what a line of <details> has before p. Browsers end a fold that nobody has ended.
func addFold(p *ast.Paragraph, line text.Segment, source []byte) {
	value := bytes.TrimSpace(line.Value(source))
	found := foldLine.FindSubmatchIndex(value)
	add := func(opening, closing string, from, to int) {
		t := &tagged{opening: opening, closing: closing}
		if from < to {
			t.Lines().Append(text.NewSegment(line.Start+from, line.Start+to))
		}
		p.Parent().InsertBefore(p.Parent(), p, t)
	}
	lower := strings.ToLower(string(value))
	switch {
	case strings.HasPrefix(lower, "<details open"):
		add("<details open>", "", 0, 0)
	case strings.HasPrefix(lower, "<details"):
		add("<details>", "", 0, 0)
	}
	if from, to := found[2], found[3]; from >= 0 {
		if bold := boldTitle.FindSubmatchIndex(value[from:to]); bold != nil {
			from, to = from+bold[2], from+bold[3]
		}
		add("<summary>", "</summary>", from, to)
	}
	if from, to := found[4], found[5]; from < to && len(bytes.TrimSpace(value[from:to])) > 0 {
		add("<p>", "</p>", from, to)
	}
	if strings.HasSuffix(lower, "</details>") {
		add("", "</details>", 0, 0)
	}
}

var (
	boldTitle = regexp.MustCompile(`(?i)^<(?:b|strong)>(.*)</(?:b|strong)>$`)
	// calloutMark is that of the reader's callouts.ts.
	calloutMark = regexp.MustCompile(`^\[!([\pL\pN_-]{1,40})(?:\|[^\]\n]{0,100})?\]([+-]?)(?:[ \t]+|\r?\n|$)`)
)

func toneOf(kind string) string {
	switch kind {
	case "tip", "hint", "success", "check", "done":
		return "tip"
	case "warning", "attention", "question", "help", "faq":
		return "warning"
	case "caution", "danger", "error", "failure", "fail", "missing", "bug":
		return "caution"
	}
	return "note"
}

// addCalloutHead makes a title of p's first line if that begins a callout, and reports whether it does.
func addCalloutHead(p *ast.Paragraph, line text.Segment, source []byte) bool {
	quote := p.Parent()
	if quote.Kind() != ast.KindBlockquote || quote.FirstChild() != p {
		return false
	}
	found := calloutMark.FindSubmatch(line.Value(source))
	if found == nil {
		return false
	}
	kind := []rune(strings.ToLower(string(found[1])))
	quote.SetAttributeString("class", []byte("callout callout-"+toneOf(string(kind))))
	head := &tagged{opening: `<p class="callout-head">`, closing: "</p>"}
	if fold := string(found[2]); fold != "" {
		details := map[string]string{"+": "<details open>", "-": "<details>"}[fold]
		head.opening, head.closing = details+`<summary class="callout-head">`, "</summary>"
	}
	title := line.WithStart(line.Start + len(found[0]))
	if title = title.TrimRightSpace(source); title.Len() > 0 {
		head.Lines().Append(title)
	} else {
		kind[0] = unicode.ToUpper(kind[0])
		head.opening += string(kind) // it has no signs of HTML
	}
	quote.InsertBefore(quote, p, head)
	return true
}

// markTask replaces the box at the start of an item by one that the style sheet draws.
func markTask(item *ast.ListItem, source []byte) {
	words := item.FirstChild()
	if words == nil || !ast.IsParagraph(words) && words.Kind() != ast.KindTextBlock || words.Lines().Len() == 0 {
		return
	}
	line := words.Lines().At(0)
	box := taskBox.Find(line.Value(source))
	if first, is := words.FirstChild().(*ast.Text); box == nil || !is || first.Segment.Start != line.Start {
		return
	}
	for n := words.FirstChild(); n != nil; n = n.NextSibling() {
		if t, is := n.(*ast.Text); is && t.Segment.Start < line.Start+len(box) {
			t.Segment.Start = min(t.Segment.Stop, line.Start+len(box))
		}
	}
	classes, sign := "task task-done", "☑"
	switch box[1] {
	case ' ':
		classes, sign = "task", "☐"
	case '/':
		classes, sign = "task task-started", "◐"
	case '-':
		classes, sign = "task task-done task-cancelled", "☒"
	}
	item.SetAttributeString("class", []byte(classes))
	drawn := `<span class="` + strings.ReplaceAll(classes, "task", "box") + `"><span class="sr-only">` + sign +
		` </span></span>`
	item.InsertBefore(item, words, &tagged{opening: drawn})
}
