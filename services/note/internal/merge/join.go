package merge

import (
	"slices"
	"strings"
)

// maxGroups limits how many suggested sentences are told apart. Further ones share a group, so more text is kept.
const maxGroups = 64

// use says whether a suggested sentence has a word.
type use uint8

const (
	unused use = iota
	used       // as often as in the base, at most
	gained
)

// joins finds the text that the late side has moved into one of its suggestions, mostly by joining two sentences.
// Such text is stranded: it would leave the result, although nobody has deleted it. The suggestions are known only
// after a merge, so that is repeated if it has removed any.
type joins struct {
	uses      map[string]*[maxGroups]use // by word
	sentences int                        // how many are in uses
	learned   map[piece]bool
	removals  []removal // of the current merge
	headings  map[string]bool
}

// removal is saved text, and what the late side has in its place.
type removal struct {
	text, late string
	isHeading  bool
}

func newJoins() *joins {
	return &joins{uses: map[string]*[maxGroups]use{}, learned: map[piece]bool{}, headings: map[string]bool{}}
}

// parse gives a stranded heading no section, so that the blocks below it have the same owner as in the late text.
func (j *joins) parse(text string) *node { return parseBlocks(text, j.headings) }

// agree is texts.agree, unless that would strand something.
func (j *joins) agree(t texts) (_ string, ok bool) {
	text, ok := t.agree()
	if ok && text != t[saved] && j.refuses(removal{text: t[saved], late: text}) {
		return t[saved], false
	}
	return text, ok
}

// markStranded sets unit.stranded below a root.
func (j *joins) markStranded(root *unit) {
	for _, old := range root.in[base].all() {
		u := old.unit
		if n := u.in[saved]; n != nil && u.in[late] == nil {
			u.stranded = j.refuses(removal{text: n.text, isHeading: n.kind == kindHeading})
		}
		if u.isInAll() && old.prev != nil && old.prev.unit.stranded && u.isDisputedItem() {
			u.in[late].unfit = true
			u.in[late].leave(late)
		}
	}
}

// isDisputedItem reports whether the late side has made a paragraph of an item that the saved side has changed.
func (u *unit) isDisputedItem() bool {
	return u.in[saved].kind == kindItem && u.in[late].kind == kindParagraph && u.isWrittenBy(saved)
}

// refuses reports whether a removal is known to strand something. Otherwise it notes it for review.
func (j *joins) refuses(r removal) bool {
	if j.strands(r) {
		return true
	}
	j.removals = append(j.removals, r)
	return false
}

// review learns the suggestions of a merge, and reports whether it has stranded something.
func (j *joins) review(pieces []piece) (found bool) {
	removals := j.removals
	j.removals = nil
	if len(removals) == 0 {
		return false
	}
	j.learn(pieces)
	for _, r := range removals {
		if j.strands(r) {
			found = true
			j.headings[r.text] = j.headings[r.text] || r.isHeading
		}
	}
	return found
}

func (j *joins) learn(pieces []piece) {
	for _, p := range pieces {
		if p.late != p.text && !j.learned[p] {
			j.learned[p] = true
			j.addSuggestion(p)
		}
	}
}

func (j *joins) addSuggestion(p piece) {
	gains := surplus(p.late, p.base)
	for _, sentence := range sentencesOf(p.late) {
		words := lowerWords(sentence)
		if !slices.ContainsFunc(words, func(word string) bool { return gains[word] > 0 }) {
			continue
		}
		group := j.sentences % maxGroups
		j.sentences++
		for _, word := range words {
			if j.uses[word] == nil {
				j.uses[word] = new([maxGroups]use)
			}
			j.uses[word][group] = max(j.uses[word][group], used)
			if gains[word] > 0 {
				j.uses[word][group] = gained
			}
		}
	}
}

func (j *joins) strands(r removal) bool {
	if j.sentences == 0 {
		return false
	}
	lost := surplus(r.text, r.late)
	isTaken := func(sentence string) bool { return j.takesIn(lowerWords(sentence), lost) }
	if slices.ContainsFunc(sentencesOf(r.text), isTaken) {
		return true
	}
	lines := linesOf(r.text) // those of code and quotes, and those with a label, are units too
	return len(lines) > 1 && slices.ContainsFunc(lines, func(line string) bool {
		return slices.ContainsFunc(sentencesOf(line), isTaken)
	})
}

// takesIn reports whether half of a sentence is lost to one suggested sentence, which has gained one of these words.
// Who joins a sentence often changes some of it. Words count by their length, because short ones meet by chance.
func (j *joins) takesIn(words []string, lost map[string]int) bool {
	var taken [maxGroups]int
	var most [maxGroups]use
	length := 0
	for _, word := range words {
		length += len(word)
		if j.uses[word] == nil || lost[word] <= 0 {
			continue
		}
		for group, u := range j.uses[word] {
			if u != unused {
				taken[group] += len(word)
				most[group] = max(most[group], u)
			}
		}
	}
	for group := range maxGroups {
		if most[group] == gained && 2*taken[group] >= length {
			return true
		}
	}
	return false
}

// surplus returns how much more often a text has each word than another one.
func surplus(text, other string) map[string]int {
	counts := countWords(lowerWords(text))
	for _, word := range lowerWords(other) {
		counts[word]--
	}
	return counts
}

func lowerWords(text string) []string { return wordsOf(strings.ToLower(text)) }
