package merge

import (
	"context"
	"slices"
	"strings"

	"noteworks.dev/services/api/frontmatter"
)

const (
	// maxDoubled is how many rare words two people may bring into different places by chance.
	maxDoubled = 2
	// minLine is the number of words from which a repeated line is no chance.
	minLine = 6
)

// tally counts the words, the units and the long lines of a text. Units and lines are known by their words, so marks
// do not change them.
type tally struct{ words, units, lines map[string]int }

// checker compares merged texts with the three that they come from.
type checker struct {
	in [3]tally
	// blocks caches the contents of each block, because the texts share most of theirs.
	blocks map[block]contents
}

func newChecker(t texts) *checker {
	c := &checker{blocks: map[block]contents{}}
	for s, text := range t {
		c.in[s] = c.count(text)
	}
	return c
}

// checked returns a result that passes the check, also with all its conflicts accepted. If r's text fails, the saved
// text stays. If only its conflicts do, the text stays, and they become one.
func (c *checker) checked(ctx context.Context, r Result) Result {
	switch {
	case len(c.faults(r.Text, saved)) > 0 || len(strays(r.Text, r.from)) > 0:
		return suggesting(r.from[saved], c.soundSuggestion(ctx, r), r.from)
	case len(c.faults(r.accepted, late)) > 0:
		return suggesting(r.Text, c.soundSuggestion(ctx, r), r.from)
	}
	return r
}

// faults returns a word for each reason why a text cannot be one side with the changes of the other. It
//   - lacks a word that both sides have, unless their deletions add up to all its copies;
//   - repeats several words that all three texts have once;
//   - has a unit of the base more or less often than that side, beyond what the other has added or removed; or
//   - has a new unit or line more than once, and more often than either side.
func (c *checker) faults(text string, from side) (words []string) {
	got, old, own, other := c.count(text), c.in[base], c.in[from], c.in[from.other()]
	var doubled []string
	for word, n := range own.words {
		if got.words[word] == 0 && other.words[word] > 0 && n+other.words[word] > old.words[word] {
			words = append(words, word)
		}
		if got.words[word] > 1 && n == 1 && other.words[word] == 1 && old.words[word] == 1 {
			doubled = append(doubled, word)
		}
	}
	if len(doubled) > maxDoubled {
		words = append(words, doubled...)
	}
	for unit, n := range old.units {
		change, allowed := got.units[unit]-own.units[unit], other.units[unit]-n
		if change < min(0, allowed) || change > max(0, allowed) {
			words = append(words, c.rarestOf(unit))
		}
	}
	for unit, n := range got.units {
		if old.units[unit] == 0 && n > max(1, own.units[unit], other.units[unit]) {
			words = append(words, c.rarestOf(unit))
		}
	}
	for line, n := range got.lines {
		if old.lines[line] == 0 && n > max(1, own.lines[line], other.lines[line]) {
			words = append(words, c.rarestOf(line))
		}
	}
	return words
}

func (c *checker) rarestOf(unit string) string {
	uses := func(word string) int { return c.in[late].words[word] + c.in[saved].words[word] }
	return slices.MinFunc(strings.Split(unit, " "), func(a, b string) int { return uses(a) - uses(b) })
}

func (c *checker) count(text string) tally {
	like := c.in[base]
	t := tally{
		make(map[string]int, len(like.words)), make(map[string]int, len(like.units)),
		make(map[string]int, len(like.lines)),
	}
	add := func(b block) {
		has, known := c.blocks[b]
		if !known {
			has = b.contents()
			c.blocks[b] = has
		}
		addTo(t.words, has.words)
		addTo(t.units, has.units)
		addTo(t.lines, has.lines)
	}
	front := frontmatter.Find(text)
	add(block{kindLine, front.Text})
	for _, n := range parseBlocks(text[len(front.Text):], nil).all() {
		add(block{n.kind, n.text})
	}
	return t
}

func addTo(counts map[string]int, keys []string) {
	for _, key := range keys {
		counts[key]++
	}
}

type block struct {
	kind kind
	text string
}

// contents are what a tally counts of one block.
type contents struct{ words, units, lines []string }

func (b block) contents() (c contents) {
	for line := range strings.Lines(b.text) {
		words := plainWords(line)
		if c.words = append(c.words, words...); len(words) >= minLine {
			c.lines = append(c.lines, strings.Join(words, " "))
		}
	}
	for _, unit := range b.units() {
		if words := plainWords(unit); len(words) > 0 {
			c.units = append(c.units, strings.Join(words, " "))
		}
	}
	return c
}

// units returns its sentences, cells or lines. A definition has none, because it stays as long as it is used.
func (b block) units() []string {
	switch lines := linesOf(b.text); {
	case b.kind == kindParagraph && definition.MatchString(b.text):
		return nil
	case b.kind == kindParagraph, b.kind == kindItem, b.kind == kindQuote:
		return sentencesOf(strings.Map(plainRune, b.text))
	case b.kind == kindTable, b.kind == kindRow:
		return fieldsOf(b.text)
	case b.kind == kindCode && fence.MatchString(strings.TrimSpace(lines[0])):
		return lines[1:]
	default:
		return lines
	}
}
