package merge

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"noteworks.dev/services/api/edit"
)

const (
	// maxGroups limits how many sentences are told apart. Further ones share a group, so more text is kept.
	maxGroups = 64
	// maxWeight is the most that a word counts. Shorter ones count by their bytes, because they meet by chance.
	maxWeight = 5
	// phraseWeight is that of a run of words which two sentences seldom share by chance.
	phraseWeight = 15
	// maxValueWords is the number of words up to which a text that is replaced counts as a value, such as a status.
	maxValueWords = 2
)

// address matches that of a link or a picture, or a bare one.
var address = regexp.MustCompile(`\]\([^()\s]+\)|https?://[^\s()<>\]]*[\w/]`)

// filler matches English and German words that most sentences have, and that are no name or value.
var filler = regexp.MustCompile(`^(?:the|and|of|to|for|with|is|are|de[rn]|die|das|eine?|und|von|für|ist|sind)$`)

// use says whether a sentence has a word.
type use uint8

const (
	unused use = iota
	used       // the other version has it, too
	gained
)

// movedWords has the words by which some texts exceed other versions of them, to find where they have come from.
type movedWords struct {
	// share is how much of a sentence must be in one of their sentences, and minWords how many words it must have.
	share     float64
	minWords  int
	phrases   map[string]bool
	uses      map[string]*[maxGroups]use
	sentences int
	// telling are the words that show a move by themselves.
	telling map[string]bool
}

func newMovedWords(share float64, minWords int) *movedWords {
	return &movedWords{
		share: share, minWords: minWords,
		phrases: map[string]bool{}, uses: map[string]*[maxGroups]use{}, telling: map[string]bool{},
	}
}

func (m *movedWords) isEmpty() bool { return m.sentences == 0 }

func (m *movedWords) gainedWords() (all []string) {
	for word, uses := range m.uses {
		if slices.Contains(uses[:], gained) {
			all = append(all, word)
		}
	}
	return all
}

func (m *movedWords) add(text, other string) {
	if text == other {
		return
	}
	gains := surplus(text, other)
	for _, sentence := range sentencesOf(text) {
		m.addSentence(lowerWords(sentence), gains)
	}
	for _, phrase := range ownPhrases(text, other) {
		m.phrases[phrase] = true
	}
}

func (m *movedWords) addSentence(words []string, gains map[string]int) {
	if !slices.ContainsFunc(words, func(word string) bool { return gains[word] > 0 }) {
		return
	}
	group := m.sentences % maxGroups
	m.sentences++
	for _, word := range words {
		if m.uses[word] == nil {
			m.uses[word] = new([maxGroups]use)
		}
		m.uses[word][group] = max(m.uses[word][group], used)
		if gains[word] > 0 {
			m.uses[word][group] = gained
		}
	}
}

// haveTakenFrom reports whether they have something of a text that its other version lacks: a phrase, a telling
// word, most of a unit, or most of what is cut from one.
func (m *movedWords) haveTakenFrom(text, other string) bool {
	if m.isEmpty() || text == "" {
		return false
	}
	if slices.ContainsFunc(ownPhrases(text, other), func(phrase string) bool { return m.phrases[phrase] }) {
		return true
	}
	lost, haveAny := surplus(text, other), false
	for word := range lost {
		if m.telling[word] {
			return true
		}
		haveAny = haveAny || m.uses[word] != nil
	}
	if !haveAny {
		return false
	}
	isTaken := func(words []string) bool { return m.haveTaken(words, lost) }
	if slices.ContainsFunc(cutsOf(text, other), isTaken) {
		return true
	}
	parts := possibleUnits(text)
	if len(parts) == 1 && isRewording(text, other) {
		return false
	}
	if other != "" && strings.Contains(text, "|") { // a deleted row is not kept for a value such as "done"
		parts = append(parts, fieldsOf(text)...)
	}
	return slices.ContainsFunc(parts, func(part string) bool { return isTaken(lowerWords(part)) })
}

// cutsOf returns the runs of words that the other version of a text lacks, with nothing in their place.
func cutsOf(text, other string) (all [][]string) {
	old, fresh := lowerWords(text), lowerWords(other)
	var from edit.Match
	for _, to := range append(edit.Matches(old, fresh), edit.Match{Before: len(old), After: len(fresh)}) {
		if to.Before > from.Before && to.After == from.After {
			all = append(all, old[from.Before:to.Before])
		}
		from = edit.Match{Before: to.Before + 1, After: to.After + 1}
	}
	return all
}

// possibleUnits returns the sentences of a paragraph. Of code, a quote or several blocks, it adds those of each line.
func possibleUnits(text string) []string {
	if !strings.Contains(strings.TrimSpace(text), "\n") {
		return sentencesOf(text)
	}
	all := mapNodes(parseLabelled(text, labelsIn(text), boundaries{}).children, textOf)
	if blocks := parseBlocks(text, nil).children; len(blocks) == 1 && blocks[0].kind == kindParagraph {
		return all
	}
	for line := range strings.Lines(text) {
		all = append(all, sentencesOf(line)...)
	}
	return all
}

// haveTaken reports whether enough of a sentence is lost to one of theirs, which has gained one of these words.
// Who joins a sentence often changes some of it.
func (m *movedWords) haveTaken(words []string, lost map[string]int) bool {
	if len(words) < m.minWords {
		return false
	}
	var taken [maxGroups]int
	var most [maxGroups]use
	total := 0
	for _, word := range words {
		weight := weightOf(word)
		total += weight
		if m.uses[word] == nil || lost[word] <= 0 {
			continue
		}
		for group, u := range m.uses[word] {
			if u != unused {
				taken[group] += weight
				most[group] = max(most[group], u)
			}
		}
	}
	for group := range maxGroups {
		if most[group] == gained && float64(taken[group]) >= m.share*float64(total) {
			return true
		}
	}
	return false
}

// ownPhrases returns the phrases of a text that another one lacks.
func ownPhrases(text, other string) []string {
	shared := countWords(phrasesOf(other))
	return slices.DeleteFunc(phrasesOf(text), func(phrase string) bool { return shared[phrase] > 0 })
}

// phrasesOf returns the shortest run of phraseWeight that begins at each word.
func phrasesOf(text string) (all []string) {
	words := lowerWords(text)
	start, weight := 0, 0
	for end, word := range words {
		for weight += weightOf(word); weight >= phraseWeight; start++ {
			all = append(all, strings.Join(words[start:end+1], " "))
			weight -= weightOf(words[start])
		}
	}
	return all
}

func weightOf(word string) int {
	if first, _ := utf8.DecodeRuneInString(word); unicode.Is(unicode.Hiragana, first) { // most are endings
		return 1
	}
	return min(len(word), maxWeight)
}

// isRewording reports whether a sentence is still there, with other words in place of some, such as another name.
func isRewording(before, after string) bool {
	old, fresh := lowerWords(before), lowerWords(after)
	return (len(old) <= maxValueWords || similarity(old, fresh) >= keptInPlace) && commonWords(old, fresh) < len(fresh)
}

// surplus returns the words that a text has more often than another one, and how much more.
func surplus(text, other string) map[string]int {
	counts := countWords(lowerWords(text))
	for _, word := range lowerWords(other) {
		counts[word]--
	}
	maps.DeleteFunc(counts, func(_ string, count int) bool { return count <= 0 })
	return counts
}

// lowerWords takes an address for one word.
func lowerWords(text string) (all []string) {
	text, from := strings.ToLower(text), 0
	if !strings.Contains(text, "](") && !strings.Contains(text, "://") { // the search is slow in a long text
		return wordsOf(text)
	}
	for _, at := range address.FindAllStringIndex(text, -1) {
		all = append(all, wordsOf(text[from:at[0]])...)
		all = append(all, strings.Trim(text[at[0]:at[1]], "]()"))
		from = at[1]
	}
	return append(all, wordsOf(text[from:])...)
}
