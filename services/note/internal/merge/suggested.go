package merge

import (
	"regexp"
	"slices"
	"strings"
)

const (
	// maxGroups limits how many suggested sentences are told apart. Further ones share a group, so more text is kept.
	maxGroups = 64
	// maxWeight is the most that a word counts. Shorter ones count by their bytes, because they meet by chance.
	maxWeight = 5
)

var address = regexp.MustCompile(`\]\([^()\s]*\)`)

// use says whether a suggested sentence has a word.
type use uint8

const (
	unused use = iota
	used       // its unit had it in the base already
	gained
)

// suggestedWords has the words of the sentences that are only suggested.
type suggestedWords struct {
	uses      map[string]*[maxGroups]use
	sentences int
	added     map[piece]bool
}

// add takes the conflicts among some pieces.
func (s *suggestedWords) add(pieces []piece) {
	for _, p := range pieces {
		if p.late == p.text || s.added[p] {
			continue
		}
		s.added[p] = true
		gains := surplus(p.late, p.base)
		for _, sentence := range sentencesOf(p.late) {
			s.addSentence(lowerWords(sentence), gains)
		}
	}
}

func (s *suggestedWords) addSentence(words []string, gains map[string]int) {
	if !slices.ContainsFunc(words, func(word string) bool { return gains[word] > 0 }) {
		return
	}
	group := s.sentences % maxGroups
	s.sentences++
	for _, word := range words {
		if s.uses[word] == nil {
			s.uses[word] = new([maxGroups]use)
		}
		s.uses[word][group] = max(s.uses[word][group], used)
		if gains[word] > 0 {
			s.uses[word][group] = gained
		}
	}
}

// haveTakenFrom reports whether a suggestion has taken in a unit that a text lacks in the late side.
func (s *suggestedWords) haveTakenFrom(text, late string) bool {
	if s.sentences == 0 {
		return false
	}
	parts := sentencesOf(text)
	if strings.Contains(strings.TrimSpace(text), "\n") { // lines of code, of quotes and with a label are units, too
		for line := range strings.Lines(text) {
			parts = append(parts, sentencesOf(line)...)
		}
	}
	if len(parts) == 1 && isRewording(text, late) {
		return false
	}
	if late != "" && strings.Contains(text, "|") { // a deleted row is not kept for a value such as "done"
		parts = append(parts, fieldsOf(text)...)
	}
	lost := surplus(text, late)
	return slices.ContainsFunc(parts, func(part string) bool { return s.haveTaken(part, lost) })
}

// haveTaken reports whether half of a sentence is lost to one suggested sentence, which has gained one of these words.
// Who joins a sentence often changes some of it.
func (s *suggestedWords) haveTaken(sentence string, lost map[string]int) bool {
	var taken [maxGroups]int
	var most [maxGroups]use
	total := 0
	for _, word := range lowerWords(address.ReplaceAllString(sentence, "]")) {
		weight := min(len(word), maxWeight)
		total += weight
		if s.uses[word] == nil || lost[word] <= 0 {
			continue
		}
		for group, u := range s.uses[word] {
			if u != unused {
				taken[group] += weight
				most[group] = max(most[group], u)
			}
		}
	}
	for group := range maxGroups {
		if most[group] == gained && 2*taken[group] >= total {
			return true
		}
	}
	return false
}

// isRewording reports whether a sentence is still there, with other words in place of some, such as another name.
func isRewording(before, after string) bool {
	old, fresh := lowerWords(before), lowerWords(after)
	return similarity(old, fresh) >= keptInPlace && commonWords(old, fresh) < len(fresh)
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
