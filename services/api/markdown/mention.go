package markdown

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// Mention is a line that links to a person or a group.
type Mention struct {
	Kind Kind
	ID   string
	// Line is counted from 1. For a task, it is the task's.
	Line int
	// Words is the Markdown of the line without the marks of its block, or the Words of its task. Of a
	// long line, it has the part around the mention.
	Words string
	Task  bool
}

// The bytes of a line that a Mention has before and after the start of its address.
const wordsBefore, wordsAfter = 200, 600

var blockMarks = regexp.MustCompile(`^(?:[\s>|]|[-*+]\s|\d+[.)]\s|#{1,6}\s)*`)

// Mentions returns up to limit mentions in their order. It does not parse a text without such an address.
func Mentions(text string, limit int) (all []Mention) {
	if !strings.Contains(text, Person.path()) && !strings.Contains(text, Group.path()) {
		return nil
	}
	links, tasks, source := Links(text), Tasks(text), sourceOf(text)
	slices.SortStableFunc(links, func(a, b Link) int { return a.from - b.from }) // references lead to their definition
	seen := map[Mention]bool{}
	line, counted := 1, 0
	for _, l := range links {
		to := TargetOf(l.Address)
		if to.Kind != Person && to.Kind != Group || len(all) == limit {
			continue
		}
		line += bytes.Count(source[counted:l.from], []byte("\n"))
		counted = l.from
		for len(tasks) > 0 && tasks[0].Paragraph.To <= l.from {
			tasks = tasks[1:]
		}
		m := Mention{Kind: to.Kind, ID: to.ID, Line: line}
		m.Task = len(tasks) > 0 && tasks[0].Paragraph.From <= l.from
		if m.Task {
			m.Line = tasks[0].Line
		}
		if seen[m] {
			continue
		}
		seen[m] = true
		if m.Task {
			m.Words = tasks[0].Words
		} else {
			m.Words = wordsAround(source, l.from)
		}
		all = append(all, m)
	}
	return all
}

func wordsAround(source []byte, at int) string {
	before := source[max(0, at-wordsBefore):at]
	if start := bytes.LastIndexByte(before, '\n'); start >= 0 || at <= wordsBefore {
		before = blockMarks.ReplaceAll(before[start+1:], nil)
	} else {
		before = slices.Concat([]byte("…"), before[bytes.IndexByte(before, ' ')+1:])
	}
	after, _, isWhole := bytes.Cut(source[at:min(len(source), at+wordsAfter)], []byte("\n"))
	if end := bytes.LastIndexByte(after, ' '); !isWhole && at+wordsAfter < len(source) && end > 0 {
		after = slices.Concat(after[:end], []byte("…"))
	}
	words := strings.Fields(strings.ToValidUTF8(string(before)+string(after), ""))
	return strings.TrimRight(strings.Join(words, " "), " |")
}
