// Package mergetest makes seeded cases for tests of merging: realistic Markdown with two independent sets of edits.
// It shares no code with package merge.
package mergetest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// Case is a text, and what two people have made of it without seeing each other.
type Case struct {
	Base, Late, Saved string
	// Unrelated means that no sentence was changed by both, and that neither wrote in what the other deleted.
	Unrelated bool
	// Untouched are words that occur once, and that nobody has changed or deleted.
	Untouched []string
	// Pairs are the words that the late side has replaced, each with the new text. Together they are its whole change
	// in a case of NewInPlace.
	Pairs [][2]string

	random *rand.Rand
	made   int
}

type kind int

const (
	document kind = iota
	section
	paragraph
	sentence
	tasks
	steps
	item
	table
	row
	code
	statement
)

// preface has the words of all formats. If only one part had them, nobody could tell a new part from that one.
const preface = "About the list, as Dr Lee says: take EUR to go in for and of, if load ctx err nil return is " +
	"about The https example.org a b 月曜日に発表して送りますはを\n\n"

// part has slots for words in its format. The first slot never changes, so it names the part. The slots of a
// table are its headers, and those of a row its cells.
type part struct {
	kind     kind
	format   string
	slots    []string
	children []*part
}

// version records what one side has done to the parts of the base.
type version struct {
	restructures             bool
	edited, deleted, wroteIn map[*part]bool
}

// New returns the case of a seed, with about so many paragraphs, lists, tables and blocks of code.
func New(seed uint64, blocks int) *Case { return generate(seed, blocks, true) }

// NewInPlace is New for a late side that only replaces and adds words.
func NewInPlace(seed uint64, blocks int) *Case { return generate(seed, blocks, false) }

func generate(seed uint64, blocks int, lateRestructures bool) *Case {
	c := &Case{random: rand.New(rand.NewPCG(seed, 59)), Unrelated: true}
	base := c.fill(&part{kind: document}, blocks/3)
	saved, late := newVersion(true), newVersion(lateRestructures)
	c.Base, c.Saved = preface+base.render(), preface+c.edit(saved, base).render()
	c.Pairs = nil
	c.Late = preface + c.edit(late, base).render()

	inLate, inSaved := wordsOf(c.Late), wordsOf(c.Saved)
	base.walk(func(p *part) {
		orphans := late.deleted[p] && saved.wroteIn[p] || saved.deleted[p] && late.wroteIn[p]
		if orphans || late.edited[p] && saved.edited[p] {
			c.Unrelated = false
		}
		for _, word := range p.slots {
			if inLate[word] == 1 && inSaved[word] == 1 {
				c.Untouched = append(c.Untouched, word)
			}
		}
	})
	return c
}

func newVersion(restructures bool) *version {
	return &version{restructures, map[*part]bool{}, map[*part]bool{}, map[*part]bool{}}
}

func (p *part) walk(visit func(*part)) {
	visit(p)
	for _, child := range p.children {
		child.walk(visit)
	}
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

func (c *Case) part(k kind, format string, likes ...string) *part {
	p := &part{kind: k, format: format}
	for _, like := range likes {
		p.slots = append(p.slots, c.word(like))
	}
	return p
}

func (c *Case) fill(p *part, children int) *part {
	for range children {
		p.children = append(p.children, c.childOf(p))
	}
	return p
}

func (c *Case) oneIn(n int) bool { return c.random.IntN(n) == 0 }

// childOf returns a new part that fits below another.
func (c *Case) childOf(parent *part) *part {
	switch parent.kind {
	case document:
		s := c.part(section, "## About %s and the %s", "w", "w")
		for _, n := range c.random.Perm(5)[:3] {
			block := &part{kind: []kind{paragraph, tasks, steps, table, code}[n]}
			if block.kind == table {
				block = c.part(table, "", "w", "w", "w", "w")
			}
			s.children = append(s.children, c.fill(block, 3))
		}
		return s
	case section:
		return c.fill(&part{kind: paragraph}, 1)
	case paragraph:
		if c.oneIn(4) {
			return c.part(sentence, "%sは月曜日に%sを発表して、%sを送ります。", "カ", "カ", "カ")
		}
		const format = "The %s of the **%s** is %s EUR,\nas Dr. Lee says in [the list](%s) about the %s."
		return c.part(sentence, format, "w", "w", "1", "https", "w")
	case tasks:
		return c.fill(c.part(item, "[ ] %s for the %s and %s", "w", "w", "w"), c.random.IntN(2))
	case table:
		return c.part(row, "", append([]string{"w"}, slices.Repeat([]string{"1"}, len(parent.slots)-1)...)...)
	case code:
		return c.part(statement, "if %s := load(ctx, %s); err != nil { return %s }", "w", "w", "w")
	default:
		return c.part(item, "take %s to the %s", "w", "w")
	}
}

// edit returns a side's copy of a part.
func (c *Case) edit(v *version, old *part) *part {
	p := &part{kind: old.kind, format: old.format, slots: slices.Clone(old.slots)}
	if len(p.slots) > 1 && p.kind != table && c.oneIn(8) {
		v.edited[old], v.wroteIn[old] = true, true
		c.editWords(p)
	}
	for _, child := range old.children {
		if v.restructures && len(p.children) > 0 && c.oneIn(25) {
			v.deleted[child] = true
			continue
		}
		p.children = append(p.children, c.edit(v, child))
		v.wroteIn[old] = v.wroteIn[old] || v.wroteIn[child]
	}
	if v.restructures && p.kind != sentence && p.kind != row && p.kind != statement {
		c.restructure(v, old, p)
	}
	return p
}

// restructure now and then adds or moves a child, and adds or deletes a column.
func (c *Case) restructure(v *version, old, p *part) {
	insert := func(child *part) { p.children = slices.Insert(p.children, c.random.IntN(len(p.children)+1), child) }
	hasDeleted := len(p.children) < len(old.children)
	switch {
	case c.oneIn(8):
		insert(c.childOf(p))
		v.wroteIn[old] = true
		c.Unrelated = c.Unrelated && !hasDeleted // it may have taken the place of the deleted one
	case len(p.children) > 1 && c.oneIn(6):
		first := p.children[0]
		p.children = p.children[1:]
		insert(first)
	case p.kind == table && c.oneIn(6):
		p.walk(func(p *part) { p.slots = slices.Delete(p.slots, 2, 3) })
		v.deleted[old] = true
	case p.kind == table && c.oneIn(6):
		p.walk(func(p *part) { p.slots = slices.Insert(p.slots, 1, c.word(p.slots[1])) })
	}
	if len(p.slots) != len(old.slots) {
		old.walk(func(p *part) { v.wroteIn[p] = true })
	}
	if (p.kind == paragraph || p.kind == code) && p.render() != old.render() {
		v.wroteIn[old] = true // one side has changed the block that the other may delete
	}
}

// editWords replaces a word, adds one after it, or ticks a task.
func (c *Case) editWords(p *part) {
	if strings.HasPrefix(p.format, "[ ]") && c.oneIn(2) {
		p.format = strings.Replace(p.format, "[ ]", "[x]", 1)
		c.Pairs = append(c.Pairs, [2]string{"[ ] " + p.slots[0], "[x] " + p.slots[0]})
		return
	}
	at := 1 + c.random.IntN(len(p.slots)-1)
	word := p.slots[at]
	p.slots[at] = c.word(word)
	if word[0] == 'w' && c.oneIn(3) {
		p.slots[at] += " " + c.word("w")
	}
	c.Pairs = append(c.Pairs, [2]string{word, p.slots[at]})
}

func (p *part) render() string {
	own := p.format
	for _, word := range p.slots {
		own = strings.Replace(own, "%s", word, 1)
	}
	var below []string
	for i, child := range p.children {
		marker := map[kind]string{tasks: "- ", item: "- ", steps: fmt.Sprint(i+1, ". ")}[p.kind]
		below = append(below, marker+strings.ReplaceAll(child.render(), "\n", "\n"+strings.Repeat(" ", len(marker))))
	}
	cells := "| " + strings.Join(p.slots, " | ") + " |"
	switch p.kind {
	case document, section:
		return strings.TrimSpace(own + "\n\n" + strings.Join(below, "\n\n"))
	case paragraph:
		return strings.Join(below, " ")
	case table:
		return cells + "\n|" + strings.Repeat(" --- |", len(p.slots)) + "\n" + strings.Join(below, "\n")
	case row:
		return cells
	case code:
		return "```go\n" + strings.Join(below, "\n") + "\n```"
	default:
		return strings.TrimSpace(own + "\n" + strings.Join(below, "\n"))
	}
}
