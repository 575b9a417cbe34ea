package merge

import (
	"maps"
	"sync"
)

// displaced has the words that the saved side has added in conflicts, and that accepting would remove. If it has
// moved them there, the late side still has them at their old place, and a suggestion puts them back.
type displaced struct {
	// words has how often each was added, and 0 for the other words of those sentences.
	words map[string]int
	// inBase and inSaved count the words of those texts.
	inBase, inSaved func() map[string]int
	// needsMerge means that the last merge did not know a word that may have been moved.
	needsMerge bool
}

func newDisplaced(t texts) *displaced {
	counts := func(s side) func() map[string]int {
		return sync.OnceValue(func() map[string]int { return countWords(lowerWords(t[s])) })
	}
	return &displaced{words: map[string]int{}, inBase: counts(base), inSaved: counts(saved)}
}

func (d *displaced) learn(p piece) {
	added, removed := surplus(p.text, p.base), surplus(p.text, p.late)
	maps.DeleteFunc(added, func(word string, _ int) bool { return removed[word] == 0 || d.inBase()[word] == 0 })
	if len(added) == 0 {
		return
	}
	for word := range countWords(lowerWords(p.text)) {
		if added[word] > 0 && d.words[word] == 0 && d.inSaved()[word] <= d.inBase()[word] {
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

// explain reports whether the saved side has changed a text only by moving words into conflicts. Putting them back
// then undoes nothing else, and shows no deleted word, which may be a secret. They must be a phrase, or the note's last
// of a word.
func (d *displaced) explain(t texts) bool {
	weight, isLast := 0, false
	for word := range d.removedBy(t) {
		count, isInConflict := d.words[word]
		switch {
		case filler.MatchString(word):
		case !isInConflict:
			return false
		case count > 0:
			weight += weightOf(word)
			isLast = isLast || count >= d.inSaved()[word]
		}
	}
	if !isLast && weight < phraseWeight {
		return false
	}
	for word := range surplus(t[saved], t[late]) {
		if !filler.MatchString(word) {
			return false
		}
	}
	return true
}

// markSources suggests each unit that the saved side has deleted, if they have come from it. One that would bring
// back its heading or item stays deleted.
func (d *displaced) markSources(root *unit) {
	for _, n := range root.in[late].all() {
		u, owner := n.unit, n.owner()
		if u.in[saved] == nil && (owner.unit.in[saved] != nil || owner.unfit) && d.explain(u.each(textOf)) {
			n.unfit = true
		}
	}
}
