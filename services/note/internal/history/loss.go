package history

import "strings"

// maxLostBytes is a few words, as in a corrected typing mistake. A link to a file is one longer word.
const maxLostBytes = 40

// losesLittle reports whether a later text lacks at most maxLostBytes and a tenth of an earlier one.
func losesLittle(earlier, later string) bool {
	return lostBytes(earlier, later) <= min(maxLostBytes, len(earlier)/10)
}

func losesNothing(earlier, later string) bool { return lostBytes(earlier, later) == 0 }

// lostBytes returns how much of a text may be missing in a later one: all from the first to the last
// difference, unless the later text has that in one piece. Moved text counts as lost, because the same
// words in another order can say something else.
func lostBytes(earlier, later string) int {
	before, after := differingWords(earlier, later)
	if strings.Contains(after, before) {
		return 0
	}
	return len(before)
}

// differingWords returns the texts without the words that both begin and end with. A word that was
// changed counts whole, so that another file's address does not pass for a corrected letter. If text
// was only inserted, it returns nothing.
func differingWords(earlier, later string) (before, after string) {
	shorter := min(len(earlier), len(later))
	head, tail := 0, 0
	for head < shorter && earlier[head] == later[head] {
		head++
	}
	for head+tail < shorter && earlier[len(earlier)-1-tail] == later[len(later)-1-tail] {
		tail++
	}
	if head+tail == len(earlier) {
		return "", ""
	}
	const spaces = " \t\r\n"
	head = strings.LastIndexAny(earlier[:head], spaces) + 1
	if space := strings.IndexAny(earlier[len(earlier)-tail:], spaces); space >= 0 {
		tail -= space
	} else {
		tail = 0
	}
	return earlier[head : len(earlier)-tail], later[head : len(later)-tail]
}
