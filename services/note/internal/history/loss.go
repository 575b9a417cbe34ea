package history

import "strings"

// maxLostBytes is a few words, as in a corrected typing mistake. The address of a file is longer.
const maxLostBytes = 40

// losesLittle reports whether a later text lacks at most maxLostBytes and a tenth of an earlier one.
func losesLittle(earlier, later string) bool {
	return lostBytes(earlier, later) <= min(maxLostBytes, len(earlier)/10)
}

// lostBytes estimates how much of a text is missing in a later one. Between their common beginning and
// end, a word counts as lost unless it still follows the same word. So moved text is not lost, and other
// sentences with the same words do not replace it.
func lostBytes(earlier, later string) (lost int) {
	for earlier != "" && later != "" && earlier[0] == later[0] {
		earlier, later = earlier[1:], later[1:]
	}
	for earlier != "" && later != "" && earlier[len(earlier)-1] == later[len(later)-1] {
		earlier, later = earlier[:len(earlier)-1], later[:len(later)-1]
	}
	type pair struct{ previous, word string }
	missing := map[pair]int{}
	var p pair
	for word := range strings.FieldsSeq(earlier) {
		p = pair{p.word, word}
		missing[p]++
		lost += len(word)
	}
	p = pair{}
	for word := range strings.FieldsSeq(later) {
		p = pair{p.word, word}
		if missing[p] > 0 {
			missing[p]--
			lost -= len(word)
		}
	}
	return lost
}
