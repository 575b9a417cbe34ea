// Package frontmatter reads and changes the properties of a note, which are its YAML front matter.
//
// It guarantees:
//   - The lines alone decide whether a text has a block, so the answer is cheap and does not depend on
//     a YAML library. The web app has the same rules, and both run testdata/cases.json.
//   - Every value is read as text: no, 007 and 1.10 stay as they are. Aliases are never expanded.
//   - A change replaces the lines of one key. Comments, order and all other YAML stay.
//
// Imports a YAML parser and the standard library.
package frontmatter

import (
	"iter"
	"regexp"
	"strings"
)

// MaxSize is the size in bytes up to which a block has properties. A larger one is only kept.
const MaxSize = 16 << 10

const fence = "---"

// Block is the front matter of a text. The zero Block means that there is none.
type Block struct {
	// Text is the beginning of the note's text, with both fences and the last line break.
	Text    string
	Entries []Entry
}

// Entry is a top-level key with its value. Its whole lines are Text[From:To].
type Entry struct {
	Name     string
	From, To int
	valueAt  int // behind the colon
}

var (
	keyLine = regexp.MustCompile(`^(?:"([^"\\]*)"|'([^']*)'|` +
		`([^-?:,[\]{}#&*!|>'"%@ \t` + "`" + `].{0,199}?))[ \t]*:([ \t]|$)`)
	comment = regexp.MustCompile(`(?:^|[ \t]+)#.*`)
	// enclosed matches the values that begin with a quote, a bracket or a star, and end as they must.
	enclosed = regexp.MustCompile(`(?s)^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[[{].*[\]}]|\*[\w-]+)(?:\s+#[^\r\n]*)*\s*$`)
	// blockScalar begins a text of several lines, and notPlain is what a text without quotes cannot have.
	blockScalar = regexp.MustCompile(`^[|>][-+\d]*$`)
	notPlain    = regexp.MustCompile("^[@`%,\\]}|>]|^[-?](?:[ \t]|$)|:(?:[ \t]|$)")
	itemLine    = regexp.MustCompile(`^-(?:[ \t]|$)`)
)

// Find returns the block of a text: a YAML mapping between two lines "---" at its very beginning.
func Find(text string) Block {
	if !strings.HasPrefix(text, fence) {
		return Block{}
	}
	var entries []Entry
	for l := range linesOf(text) {
		isFence := strings.TrimRight(l.text, " \t") == fence
		switch {
		case l.from == 0 && isFence:
		case l.from == 0:
			return Block{}
		case isFence:
			return validated(Block{Text: text[:l.to], Entries: entries})
		case strings.Trim(l.text, " \t") == "" || l.text[0] == '#':
		case len(entries) > 0 && continues(l.text, entries[len(entries)-1].head(text)):
			entries[len(entries)-1].To = l.to
		default:
			key := keyLine.FindStringSubmatch(l.text)
			if key == nil || comment.MatchString(key[3]) {
				return Block{}
			}
			valueAt := l.from + len(key[0]) - len(key[4])
			entries = append(entries, Entry{Name: key[1] + key[2] + key[3], From: l.from, To: l.to, valueAt: valueAt})
		}
	}
	return Block{}
}

// continues reports whether a line belongs to the value whose first line is head.
func continues(line, head string) bool {
	hasNoText := head == "" || head[0] == '&' || head[0] == '!'
	return strings.ContainsAny(line[:1], " \t]}") || hasNoText && itemLine.MatchString(line)
}

// head returns what follows the colon in its line, without a comment.
func (e Entry) head(text string) string {
	rest := text[e.valueAt:e.To]
	if end := strings.IndexAny(rest, "\r\n"); end >= 0 {
		rest = rest[:end]
	}
	return strings.Trim(comment.ReplaceAllString(rest, ""), " \t")
}

// validated rejects a block without keys, and prose that only has colons in the right places.
func validated(b Block) Block {
	for _, e := range b.Entries {
		head := e.head(b.Text)
		switch {
		case head == "" || head[0] == '&' || head[0] == '!' || blockScalar.MatchString(head):
		case strings.ContainsAny(head[:1], `"'[{*`):
			if !enclosed.MatchString(strings.TrimLeft(b.Text[e.valueAt:e.To], " \t")) {
				return Block{}
			}
		case notPlain.MatchString(head):
			return Block{}
		}
	}
	if len(b.Entries) == 0 {
		return Block{}
	}
	return b
}

// Cut returns a text without its block.
func Cut(text string) string { return text[len(Find(text).Text):] }

// Blank replaces the block of a text by spaces, so that offsets and line numbers stay.
func Blank(text string) string {
	block := []byte(Find(text).Text)
	if len(block) == 0 {
		return text
	}
	for i, c := range block {
		if c != '\n' && c != '\r' {
			block[i] = ' '
		}
	}
	return string(block) + text[len(block):]
}

// line is text without its line break. With it, the line is [from:to] of the whole.
type line struct {
	text     string
	from, to int
}

func linesOf(text string) iter.Seq[line] {
	return func(yield func(line) bool) {
		for from := 0; from < len(text); {
			l := line{text: text[from:], from: from, to: len(text)}
			if end := strings.IndexAny(l.text, "\r\n"); end >= 0 {
				l.to = from + end + 1
				if strings.HasPrefix(l.text[end:], "\r\n") {
					l.to++
				}
				l.text = l.text[:end]
			}
			if !yield(l) {
				return
			}
			from = l.to
		}
	}
}
