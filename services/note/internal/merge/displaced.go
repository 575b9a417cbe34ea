package merge

import "sync"

// displaced has the words that the saved side has added in conflicts, and that accepting would remove. If it has
// moved them there, the late side still has them at their old place, and a suggestion puts them back.
type displaced struct {
	words map[string]int
	// inBase and inSaved count the words of those texts.
	inBase, inSaved func() map[string]int
	// hasGrown means that a word that may have been moved has been learned.
	hasGrown bool
}

func newDisplaced(t texts) *displaced {
	counts := func(s side) func() map[string]int {
		return sync.OnceValue(func() map[string]int { return countWords(lowerWords(t[s])) })
	}
	return &displaced{words: map[string]int{}, inBase: counts(base), inSaved: counts(saved)}
}

func (d *displaced) learn(p piece) {
	removed := surplus(p.text, p.late)
	for word, count := range surplus(p.text, p.base) {
		if removed[word] == 0 || d.inBase()[word] == 0 {
			continue
		}
		if d.words[word] == 0 && d.inSaved()[word] <= d.inBase()[word] {
			d.hasGrown = true
		}
		d.words[word] += min(count, removed[word])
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

// haveMostOf reports whether they have come from a text. They must be a phrase, or the note's last of a word. A word
// that the saved side has deleted from the whole note never comes back, because it may be a secret.
func (d *displaced) haveMostOf(t texts) bool {
	taken, total, isLast := 0, 0, false
	for word := range d.removedBy(t) {
		if d.inSaved()[word] == 0 {
			return false
		}
		total += weightOf(word)
		if d.words[word] > 0 {
			taken += weightOf(word)
		}
		isLast = isLast || d.words[word] >= d.inSaved()[word]
	}
	return 2*taken >= total && (isLast || taken >= phraseWeight)
}

// markSources suggests each unit that the saved side has deleted, if they have come from it.
func (d *displaced) markSources(root *unit) {
	for _, old := range root.in[base].all() {
		if u := old.unit; u.in[saved] == nil && u.in[late] != nil && d.haveMostOf(u.each(textOf)) {
			u.in[late].unfit = true
		}
	}
}
