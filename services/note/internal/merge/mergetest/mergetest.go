// Package mergetest makes seeded cases for tests of merging: realistic Markdown with two independent sets of edits.
// It shares no code with package merge.
package mergetest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// Case is a text, and what two people have made of it without seeing each other.
type Case struct {
	Base, Late, Saved string
	// Unrelated means that no word was changed by both, and no line was deleted by one and changed by the other.
	Unrelated bool
	// Reordered means that the saved side has moved lines.
	Reordered bool
	// Untouched are words that occur once, in lines that nobody has deleted, and that nobody has changed.
	Untouched []string
	// Pairs are the words that the late side has replaced, each with the new text. Together they are its whole change
	// in a case of NewInPlace.
	Pairs [][2]string

	random *rand.Rand
	made   int
}

// line has slots for words between its fixed parts. The first slot never changes, so it names the line.
type line struct {
	format string
	slots  []string
}

// version is what one side has: the lines of each block, and which slots it has changed.
type version struct {
	blocks  [][]*line
	changed map[string]bool // by the word in the base
	moved   bool
	touched map[string]int // by the line's name: edited or deleted
}

const edited, deleted = 1, 2

// New returns the case of a seed, with so many paragraphs, lists, tables and blocks of code.
func New(seed uint64, blocks int) *Case { return generate(seed, blocks, true) }

// NewInPlace is New for a late side that only replaces and adds words.
func NewInPlace(seed uint64, blocks int) *Case { return generate(seed, blocks, false) }

func generate(seed uint64, blocks int, lateMoves bool) *Case {
	c := &Case{random: rand.New(rand.NewPCG(seed, 59)), Unrelated: true}
	var base [][]*line
	for range blocks {
		base = append(base, c.block())
	}
	saved := c.edit(base, true)
	c.Pairs, c.Reordered = nil, saved.moved
	late := c.edit(base, lateMoves)
	c.Base, c.Late, c.Saved = render(base), render(late.blocks), render(saved.blocks)
	for _, l := range slices.Concat(base...) {
		a, b := late.touched[l.slots[0]], saved.touched[l.slots[0]]
		c.Unrelated = c.Unrelated && a+b != edited+deleted
		for _, word := range l.slots {
			c.Unrelated = c.Unrelated && (!late.changed[word] || !saved.changed[word])
			if a != deleted && b != deleted && !late.changed[word] && !saved.changed[word] {
				c.Untouched = append(c.Untouched, word)
			}
		}
	}
	return c
}

// word returns a word that no other one includes. Words of one kind differ in few letters, as real figures do.
func (c *Case) word(like string) string {
	c.made++
	n := 100_000 + c.made
	switch {
	case strings.HasPrefix(like, "https"):
		return fmt.Sprintf("https://example.org/a/%d/b", n)
	case strings.HasPrefix(like, "カ"):
		return "カ" + strings.Map(func(r rune) rune { return 'サ' + r - '0' }, fmt.Sprint(n))
	case like[0] <= '9':
		return fmt.Sprintf("%d,%03d.50", n/1000, n%1000)
	}
	return "w" + strings.Map(func(r rune) rune { return []rune("aébcdöfghi")[r-'0'] }, fmt.Sprint(n))
}

func (c *Case) line(format string, kinds ...string) *line {
	l := &line{format: format}
	for _, kind := range kinds {
		l.slots = append(l.slots, c.word(kind))
	}
	return l
}

func (c *Case) block() (lines []*line) {
	switch c.random.IntN(6) {
	case 0:
		for range 3 {
			lines = append(lines, c.line("- [ ] %s for the %s and %s", "w", "w", "w"))
		}
	case 1:
		for range 3 {
			lines = append(lines, c.line("| %s | in stock at home | %s | %s |", "w", "1", "1"))
		}
	case 2:
		lines = append(lines, c.line("```go\nif %s := load(ctx, %s); err != nil { return %s }\n```", "w", "w", "w"))
	case 3:
		lines = append(lines, c.line("%sは月曜日に%sを発表して、%sを送ります。", "カ", "カ", "カ"))
	default:
		lines = append(lines, c.line("The %s of the **%s** is %s EUR, as [the list](%s) says about the %s.", "w", "w", "1", "https", "w"))
	}
	return lines
}

func (c *Case) edit(base [][]*line, moves bool) *version {
	v := &version{changed: map[string]bool{}, touched: map[string]int{}}
	for _, block := range base {
		var lines []*line
		for _, l := range block {
			if moves && c.random.IntN(25) == 0 {
				v.touched[l.slots[0]] = deleted
				continue
			}
			lines = append(lines, c.editLine(v, l))
		}
		if moves && len(lines) > 1 && c.random.IntN(6) == 0 {
			lines, v.moved = append(lines[1:], lines[0]), true
		}
		if len(lines) > 0 {
			v.blocks = append(v.blocks, lines)
		}
		if moves && c.random.IntN(20) == 0 {
			v.blocks = append(v.blocks, []*line{c.line("## A new heading: %s", "w")})
		}
	}
	if moves && len(v.blocks) > 1 && c.random.IntN(2) == 0 {
		from := c.random.IntN(len(v.blocks))
		block := v.blocks[from]
		v.moved = true
		v.blocks = slices.Delete(v.blocks, from, from+1)
		v.blocks = slices.Insert(v.blocks, c.random.IntN(len(v.blocks)+1), block)
	}
	return v
}

// editLine now and then replaces a word, adds one after it, or ticks a task.
func (c *Case) editLine(v *version, old *line) *line {
	l := &line{old.format, slices.Clone(old.slots)}
	if c.random.IntN(4) > 0 {
		return l
	}
	v.touched[l.slots[0]] = edited
	if strings.HasPrefix(l.format, "- [ ]") && c.random.IntN(2) == 0 {
		l.format = strings.Replace(l.format, "[ ]", "[x]", 1)
		c.Pairs = append(c.Pairs, [2]string{"[ ] " + l.slots[0], "[x] " + l.slots[0]})
		return l
	}
	at := 1 + c.random.IntN(len(l.slots)-1)
	word := l.slots[at]
	if l.slots[at], v.changed[word] = c.word(word), true; word[0] == 'w' && c.random.IntN(3) == 0 {
		l.slots[at] += " " + c.word("w")
	}
	c.Pairs = append(c.Pairs, [2]string{word, l.slots[at]})
	return l
}

func render(blocks [][]*line) string {
	var text strings.Builder
	for _, block := range blocks {
		for _, l := range block {
			args := make([]any, len(l.slots))
			for i, word := range l.slots {
				args[i] = word
			}
			fmt.Fprintf(&text, l.format+"\n", args...)
		}
		text.WriteString("\n")
	}
	return strings.TrimSuffix(text.String(), "\n\n")
}

var word = regexp.MustCompile(`https://[^)\s]*|\[[ x]*\]|\d[\d,.]*\d|\p{Katakana}+|\p{Latin}+`)

func wordsOf(texts ...string) map[string]int {
	all := map[string]int{}
	for _, w := range word.FindAllString(strings.Join(texts, "\n"), -1) {
		all[w]++
	}
	return all
}

// Check returns an error if a merged text, with the texts of its suggestions, breaks a rule.
func (c *Case) Check(merged string, suggested []string) error {
	if problem := c.problem(merged, suggested); problem != "" {
		return fmt.Errorf("%s\nbase:\n%s\nlate:\n%s\nsaved:\n%s", problem, c.Base, c.Late, c.Saved)
	}
	return nil
}

func (c *Case) problem(merged string, suggested []string) string {
	base, late, saved := wordsOf(c.Base), wordsOf(c.Late), wordsOf(c.Saved)
	got, offered := wordsOf(merged), wordsOf(suggested...)
	for _, w := range slices.Sorted(maps.Keys(wordsOf(merged, c.Late, c.Saved))) {
		switch {
		case late[w]+saved[w] == 0:
			return fmt.Sprintf("nobody has %q", w)
		case base[w] == 0 && saved[w] > 0 && got[w] == 0:
			return fmt.Sprintf("the saved %q is lost", w)
		case base[w] == 0 && got[w]+offered[w] == 0:
			return fmt.Sprintf("the late %q is neither in the text nor suggested", w)
		}
	}
	for _, w := range c.Untouched {
		if got[w] != 1 {
			return fmt.Sprintf("the untouched %q is there %d times", w, got[w])
		}
	}
	if c.Unrelated && len(suggested) > 0 {
		return fmt.Sprintf("unrelated changes conflict: %q", suggested)
	}
	return ""
}
