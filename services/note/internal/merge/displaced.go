package merge

import (
	"maps"
	"slices"
	"strings"
	"sync"
)

// displaced has the words that the saved side has added in conflicts, and that accepting would remove. If it has
// moved them there, the late side still has them at their old place, and a suggestion puts them back.
type displaced struct {
	words map[string]int
	// around has all words of those conflicts.
	around map[string]bool
	// inBase and inSaved count the words of those texts.
	inBase, inSaved func() map[string]int
	// needsMerge means that the last merge did not know a word that may have been moved.
	needsMerge bool
}

func newDisplaced(t texts) *displaced {
	counts := func(s side) func() map[string]int {
		return sync.OnceValue(func() map[string]int { return countWords(lowerWords(t[s])) })
	}
	return &displaced{
		words: map[string]int{}, around: map[string]bool{}, inBase: counts(base), inSaved: counts(saved),
	}
}

func (d *displaced) learn(p piece) {
	added, removed := surplus(p.text, p.base), surplus(p.text, p.late)
	maps.DeleteFunc(added, func(word string, _ int) bool { return removed[word] == 0 || d.inBase()[word] == 0 })
	if len(added) == 0 {
		return
	}
	for _, word := range lowerWords(p.text) {
		d.around[word] = true
	}
	for word := range added {
		if d.words[word] == 0 && d.inSaved()[word] <= d.inBase()[word] {
			d.needsMerge = true
		}
		d.words[word] += min(added[word], removed[word])
	}
}

// removedBy returns the words that the saved side has removed from a text that the late side has left alone.
func (d *displaced) removedBy(t texts) map[string]int {
	if len(d.words) == 0 || t[late] != t[base] || t[late] == t[saved] {
		return nil
	}
	return surplus(t[late], t[saved])
}

// haveAnyOf reports whether they may have come from a part of a text.
func (d *displaced) haveAnyOf(t texts) bool {
	for word := range d.removedBy(t) {
		if d.words[word] > 0 {
			return true
		}
	}
	return false
}

// areOnlyChangeOf reports whether the saved side has changed a text only by moving words into conflicts. Putting them
// back then undoes nothing else, and shows no deleted word, which may be a secret. They must be a phrase, or the
// note's last of a word.
func (d *displaced) areOnlyChangeOf(t texts) bool {
	weight, isLast := 0, false
	for word := range d.removedBy(t) {
		switch count := d.words[word]; {
		case filler.MatchString(word):
		case !d.around[word]:
			return false
		case count > 0:
			weight += weightOf(word)
			isLast = isLast || count >= d.inSaved()[word]
		}
	}
	return (isLast || weight >= phraseWeight) && isCutFrom(t[saved], t[late])
}

// isCutFrom reports whether a text has only words and marks of another one, in their order. Its box and the
// punctuation between clauses do not count.
func isCutFrom(text, other string) bool {
	rest := split(strings.ToLower(other))
	for _, token := range split(strings.ToLower(leadingBox.ReplaceAllString(text, ""))) {
		if strings.Trim(token, " \n.,;:。、") == "" {
			continue
		}
		at := slices.Index(rest, token)
		if at < 0 {
			return false
		}
		rest = rest[at+1:]
	}
	return true
}

// markSources suggests each unit that the saved side has deleted, if they have come from it. One that would bring
// back its heading, item or introduction stays deleted.
func (d *displaced) markSources(root *unit) {
	isGone := func(n *node) bool { return n != nil && n.unit.in[base] != nil && n.unit.in[saved] == nil && !n.unfit }
	for _, n := range root.in[late].all() {
		isAlone := isGone(n.owner()) || isGone(n.parent) && isGone(n.parent.introduction())
		if isGone(n) && !isAlone && d.areOnlyChangeOf(n.unit.each(textOf)) {
			n.unfit = true
		}
	}
}
