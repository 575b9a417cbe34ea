package search

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/note/internal/note"
)

// Match is what a search has found in a note.
type Match struct {
	// Line is the passage that fits the query best, counted from 1. It is 0 if the body has none of the words.
	Line int
	// Heading is the nearest one at the line or above it.
	Heading string
	// Words are those of the line and the title that were found, folded.
	Words []string
	// Missing are the words of the query that the note lacks.
	Missing []string
	// File is set if the excerpt is from a file. Line is then that of its link.
	File *FileMatch

	lines map[string]int // of the links to the files that were found
}

// maxCachedStems limits the memory of a reader.
const maxCachedStems = 10_000

// webLink loses its address in an excerpt, which could begin in the middle of it.
var webLink = regexp.MustCompile(`!?\[([^\]\[]+)\]\(https?:[^\s()]+\)`)

// reader finds passages.
type reader struct {
	Query
	idf   []float64
	stems map[string]stems // of the words that it has met
}

// passage returns the best passage of a note, and an excerpt of at most n characters from there.
func (r reader) passage(title, body string, n int) (best Match, excerpt string) {
	var (
		most            float64
		number, from    int
		heading, chosen string
	)
	for line := range note.Lines(body) {
		if number++; line.Level > 0 {
			heading = line.Heading
		}
		if found, score := r.wordsIn(fold.Text(unescaped(line))); score > most {
			most, from, chosen, best = score, line.Offset, line.Text, Match{Line: number, Heading: strings.Clone(heading), Words: found}
		}
	}
	end := from + len(chosen) + len(first(n+1, body[from+len(chosen):]))
	if !r.best { // released clients get what stands before the word, too
		from = 0
	}
	shown := body[from:end]
	if words := webLink.ReplaceAllString(chosen, "$1"); r.best && words != chosen {
		if found, _ := r.wordsIn(fold.Text(words)); len(found) > 0 { // otherwise the address is what was found
			shown = words + shown[len(chosen):]
		}
	}
	excerpt = around(shown, append([]string{r.text}, best.Words...), n)
	titled, _ := r.wordsIn(fold.Text(title))
	best.Words = slices.Compact(slices.Sorted(slices.Values(append(best.Words, titled...))))
	return best, excerpt
}

// wordsIn returns the words of the query as a folded line has them, the most important first, and their score.
func (r reader) wordsIn(line string) (found []string, score float64) {
	most := 0.0
	for i, w := range r.words {
		form, weight := r.formIn(line, w), r.idf[i]
		if form == "" && strings.Contains(line, w.text) {
			form, weight = w.text, weight*partOfWord
		}
		if form == "" {
			continue
		}
		if found, score = append(found, form), score+weight; weight > most {
			most, found[0], found[len(found)-1] = weight, form, found[0]
		}
	}
	if len(r.words) > 1 && len(found) > 0 && strings.Contains(line, r.text) {
		score *= 2
	}
	return found, score
}

// formIn returns the first word of a line that is w or a form of it.
func (r reader) formIn(line string, w word) string {
	for text := range wordsBeginning(line, w.text[0]) {
		if text == w.text {
			return w.text
		}
		if w.stems == (stems{}) {
			continue
		}
		stems, known := r.stems[text]
		if !known {
			stems = r.languages.stemsOf(text)
		}
		if !known && len(r.stems) < maxCachedStems {
			r.stems[strings.Clone(text)] = stems
		}
		for i := range stems {
			if stems[i] != "" && stems[i] == w.stems[i] {
				return strings.Clone(text) // not the whole line
			}
		}
	}
	return ""
}

// lead is how many characters an excerpt shows before the hit.
const lead = 60

// around returns at most n characters of body, around the first of the folded words that it has, or from
// its beginning. An ellipsis marks what is left out, and counts.
func around(body string, words []string, n int) string {
	text := []rune(norm.NFC.String(body))
	start := max(0, position(text, words)-lead)
	end := min(len(text), start+n)
	var b strings.Builder
	if start > 0 {
		b.WriteRune('…')
		start++
	}
	if end < len(text) {
		b.WriteString(string(text[start : end-1]))
		b.WriteRune('…')
		return b.String()
	}
	b.WriteString(string(text[start:end]))
	return b.String()
}

// position is the index of the rune at which the first of the words that is found begins, 0 if none is.
func position(text []rune, words []string) int {
	var folded strings.Builder
	folded.Grow(len(text))
	for _, r := range text {
		fold.WriteRune(&folded, r)
	}
	for _, word := range words {
		if at := strings.Index(folded.String(), word); word != "" && at >= 0 {
			return origin(text, at)
		}
	}
	return 0
}

// origin is the index of the rune of text whose folding reaches beyond the byte at.
func origin(text []rune, at int) int {
	var folded strings.Builder
	for i, r := range text {
		if fold.WriteRune(&folded, r); folded.Len() > at {
			return i
		}
	}
	return 0
}
