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
	// minLong is the number of words from which two people do not write the same by chance.
	minLong = 6
)

// tally counts the words and the units of a text. Units are known by their words, so marks do not change them.
type tally struct {
	words, units map[string]int
	// distinct has what is doubled if it is there twice: long units and lines, and the blocks of one owner. Two rows
	// can well get the same value, and two sections the same short line.
	distinct map[passage]int
	text     *strings.Builder // the words of each block
}

type passage struct{ owner, words string }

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
//   - lacks a new word of that side, or one that both have, unless their deletions add up to all its copies;
//   - has a unit within another one, with a word that only that side has deleted;
//   - repeats several words that all three texts have once;
//   - has a unit of the base more or less often than that side, beyond what the other has added or removed; or
//   - has a new passage more than once, and more often than either side.
func (c *checker) faults(text string, from side) (words []string) {
	got, old, own, other := c.count(text), c.in[base], c.in[from], c.in[from.other()]
	var doubled []string
	for word, n := range own.words {
		if got.words[word] == 0 && (old.words[word] == 0 || other.words[word] > max(0, old.words[word]-n)) {
			words = append(words, word)
		}
		if got.words[word] > 1 && n == 1 && other.words[word] == 1 && old.words[word] == 1 {
			doubled = append(doubled, word)
		}
	}
	if len(doubled) > maxDoubled {
		words = append(words, doubled...)
	}
	isBack := func(word string) bool {
		return got.words[word] > 0 && own.words[word] == 0 && other.words[word] <= old.words[word]
	}
	for unit, n := range old.units {
		more, allowed := got.units[unit]-own.units[unit], other.units[unit]-n
		mayBeBack := own.units[unit] == 0 && slices.ContainsFunc(strings.Fields(unit), isBack)
		if mayBeBack && strings.Contains(got.text.String(), unit) || more < min(0, allowed) || more > max(0, allowed) {
			words = append(words, c.rarestOf(unit))
		}
	}
	for p, n := range got.distinct {
		if old.distinct[p] == 0 && n > max(1, own.distinct[p], other.distinct[p]) {
			words = append(words, c.rarestOf(p.words))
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
		make(map[passage]int, len(like.distinct)), &strings.Builder{},
	}
	add := func(b block, owner string) {
		has, known := c.blocks[b]
		if !known {
			has = b.contents()
			c.blocks[b] = has
		}
		addTo(t.words, has.words)
		addTo(t.units, has.units)
		addTo(t.distinct, has.long)
		if has.whole != "" {
			t.distinct[passage{owner[:min(len(owner), maxUnit)], has.whole}]++
			t.text.WriteString(has.whole + "\n")
		}
	}
	front := frontmatter.Find(text)
	add(block{kindLine, front.Text}, "")
	for _, n := range parseBlocks(text[len(front.Text):], nil).all() {
		add(block{n.kind, n.text}, n.owner().text)
	}
	return t
}

func addTo[K comparable](counts map[K]int, keys []K) {
	for _, key := range keys {
		counts[key]++
	}
}

type block struct {
	kind kind
	text string
}

// contents are what a tally counts of one block.
type contents struct {
	words, units []string
	long         []passage
	whole        string
}

func (b block) contents() (c contents) {
	// The owners of long passages only keep their kinds apart.
	addLong := func(kind string, words []string) {
		if len(words) >= minLong {
			c.long = append(c.long, passage{kind, strings.Join(words, " ")})
		}
	}
	for line := range strings.Lines(b.text) {
		words := plainWords(line)
		c.words = append(c.words, words...)
		addLong("\nline", words)
	}
	for _, unit := range b.units() {
		if words := plainWords(unit); len(words) > 0 {
			c.units = append(c.units, strings.Join(words, " "))
			addLong("\nunit", words)
		}
	}
	c.whole = strings.Join(c.words, " ")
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
