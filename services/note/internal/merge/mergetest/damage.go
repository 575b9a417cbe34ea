package mergetest

import (
	"regexp"
	"strings"
)

// minDoubled is the length in bytes from which a repeated sentence is no chance.
const minDoubled = 30

var (
	anyWord     = regexp.MustCompile(`[\pL\pN]+`)
	stopOrBreak = regexp.MustCompile(`[.!?]\s|\n`)
)

func countWords(text string) map[string]int {
	counts := map[string]int{}
	for _, word := range anyWord.FindAllString(strings.ToLower(text), -1) {
		counts[word]++
	}
	return counts
}

// LostWord returns a word that both sides have and merged lacks, although their deletions leave a copy; or "". Like
// DoubledText, it shares no code with the merge.
func (c *Case) LostWord(merged string) string {
	base, late, saved, got := countWords(c.Base), countWords(c.Late), countWords(c.Saved), countWords(merged)
	for word := range saved {
		left := base[word] - max(0, base[word]-late[word]) - max(0, base[word]-saved[word])
		if got[word] == 0 && late[word] > 0 && (left > 0 || base[word] == 0) {
			return word
		}
	}
	return ""
}

func countSentences(text string) map[string]int {
	counts := map[string]int{}
	for _, sentence := range stopOrBreak.Split(strings.ToLower(text), -1) {
		if words := strings.Join(anyWord.FindAllString(sentence, -1), " "); len(words) >= minDoubled {
			counts[words]++
		}
	}
	return counts
}

// DoubledText returns a sentence or line that merged repeats more often than either side, unless each has added a copy
// of one that the base had; or "".
func (c *Case) DoubledText(merged string) string {
	base, late, saved := countSentences(c.Base), countSentences(c.Late), countSentences(c.Saved)
	for s, n := range countSentences(merged) {
		if n > max(1, late[s], saved[s]) && (base[s] == 0 || n > late[s]+saved[s]-base[s]) {
			return s
		}
	}
	return ""
}
