// Package frontmatter reads and changes the properties of a note, which are its YAML front matter.
//
// It guarantees:
//   - The lines alone decide whether a text has a block, so the answer is cheap and does not depend on
//     a YAML library. The web app has the same rules, and both run testdata/cases.json.
//   - Every value is read as text: no, 007 and 1.10 stay as they are. So does one that is not valid YAML.
//     Aliases are never expanded.
//   - A change replaces the lines of one key. Comments, order and all other YAML stay.
//   - The time is in proportion to the size of the text.
//
// Imports a YAML parser and the standard library.
package frontmatter

import (
	"iter"
	"strings"
	"unicode/utf8"
)

// MaxSize is the size in bytes up to which a block has properties. A larger one is only kept.
const MaxSize = 16 << 10

const (
	fence  = "---"
	spaces = " \t"
)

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
	valueAt  int    // behind the colon
	head     string // what follows the colon in its line, without a comment
}

// maxKey is the length of a key without quotes, in characters.
const maxKey = 200

// Find returns the block of a text: two lines "---" at its very beginning, and between them only keys, their
// continuations, comments and empty lines. The values do not matter.
func Find(text string) Block {
	b, _ := scan(text)
	if len(b.Entries) == 0 {
		return Block{}
	}
	return b
}

// scan is Find, but also returns a block without keys. isOpen means that the text ends inside a block.
func scan(text string) (b Block, isOpen bool) {
	if !strings.HasPrefix(text, fence) {
		return Block{}, false
	}
	var entries []Entry
	for l := range linesOf(text) {
		switch {
		case l.from == 0 && isFence(l.text):
		case l.from == 0:
			return Block{}, false
		case isFence(l.text):
			return Block{Text: text[:l.to], Entries: entries}, false
		case isBlank(l.text) || l.text[0] == '#':
		case len(entries) > 0 && entries[len(entries)-1].continuesWith(l.text):
			entries[len(entries)-1].To = l.to
		default:
			name, value, isKey := cutKey(l.text)
			if !isKey {
				return Block{}, false
			}
			entries = append(entries, Entry{
				Name: name, From: l.from, To: l.to, valueAt: l.from + len(l.text) - len(value),
				head: strings.Trim(withoutComment(value), spaces),
			})
		}
	}
	return Block{}, true
}

func (e Entry) continuesWith(line string) bool {
	hasNoText := e.head == "" || e.head[0] == '&' || e.head[0] == '!'
	isItem := line[0] == '-' && endsWord(line[1:])
	return strings.ContainsAny(line[:1], " \t]}") || hasNoText && isItem
}

// cutKey returns the name with which a line begins, and what follows its colon.
func cutKey(line string) (name, value string, isKey bool) {
	switch first := line[:1]; {
	case first == `"` || first == "'":
		name, value, _ = strings.Cut(line[1:], first)
		value, isKey = strings.CutPrefix(strings.TrimLeft(value, spaces), ":")
		hasEscape := first == `"` && strings.Contains(name, `\`)
		return name, value, isKey && endsWord(value) && !hasEscape
	case strings.Contains(":,[]{}&*!|>%@` \t", first), strings.Contains("-?", first) && endsWord(line[1:]):
		return "", "", false
	}
	for i := range len(line) {
		if line[i] == ':' && endsWord(line[i+1:]) {
			name = strings.TrimRight(line[:i], spaces)
			return name, line[i+1:], utf8.RuneCountInString(name) <= maxKey && withoutComment(name) == name
		}
	}
	return "", "", false
}

func withoutComment(text string) string {
	text, _, _ = strings.Cut(text, " #")
	text, _, _ = strings.Cut(text, "\t#")
	return text
}

func endsWord(rest string) bool { return rest == "" || rest[0] == ' ' || rest[0] == '\t' }

func isFence(line string) bool { return strings.TrimRight(line, spaces) == fence }

func isBlank(line string) bool { return strings.TrimLeft(line, spaces) == "" }

// CutBounded is Cut, but reads only MaxSize bytes. It returns "" if a block has not ended there.
func CutBounded(text string) string {
	if len(text) <= MaxSize || !strings.HasPrefix(text, fence) {
		return Cut(text)
	}
	wholeLines := text[:strings.LastIndexAny(text[:MaxSize], "\r\n")+1]
	switch b, isOpen := scan(wholeLines); {
	case isOpen:
		return ""
	case len(b.Entries) > 0:
		return text[len(b.Text):]
	}
	return text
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
