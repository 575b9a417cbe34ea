package search

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/note/internal/note"
)

const (
	// maxDocument limits the terms and positions of a tsvector, in bytes: PostgreSQL refuses 1 MiB.
	maxDocument = 1<<20 - 1<<10
	// maxTermsWithParts is the number of terms from which no more parts of words are added. Each term is an
	// entry of the index, and is written again whenever the note changes.
	maxTermsWithParts = 40_000
	// maxBigrams is the number of different bigrams from which a document has none: they would rule out little.
	maxBigrams = 10_000
	// maxPlaces is how often one term counts towards the rank. PostgreSQL keeps 255.
	maxPlaces = 32
	// maxPosition is PostgreSQL's. Later words have no position, and count once.
	maxPosition = 16383
)

const (
	// inner marks a term that is the end of a word. Short queries, which look for beginnings, do not find it.
	inner = "~"
	// inTitle marks a term of the title. The index cannot tell weights apart without reading each hit.
	inTitle = "T"
	// bigram marks a term for two words in a row. A document with the term hasBigrams has all of them;
	// those of very long notes and of earlier releases have none.
	bigram, hasBigrams = "B", "B"
)

// Document returns the tsvector of a note, as a literal. Weights tell the title (A), tags and headings (B),
// the body (C) and comments (D) apart. Literals and parts of words have no position, and count once.
// What is added last is left out of a note that is too long.
func (ls Languages) Document(title string, tags []string, body string, comments ...string) string {
	d := document{terms: map[string]*term{}}
	d.add('A', title)
	titled := slices.Clone(d.order)
	for _, tag := range tags {
		d.add('B', "#"+tag)
	}
	for line := range note.Lines(body) {
		if line.Level > 0 {
			d.add('B', unescaped(line)) // so it counts twice
		}
		d.add('C', unescaped(line))
	}
	for _, comment := range comments {
		d.add('D', comment)
	}
	visible := phraseTexts(title, tags, body, comments)
	if mayHaveMarkup(body) || slices.ContainsFunc(comments, mayHaveMarkup) {
		d.addJoinedWords(visible)
	}
	words := slices.Clone(d.order)
	spoken := ls.of(func(word string) bool { return d.terms[word] != nil })
	d.addTitle(titled, spoken)
	for _, text := range d.literals {
		d.term(cut(text))
	}
	d.addStems(words, spoken)
	d.addParts(words)
	d.addBigrams(visible)
	return d.literal()
}

type document struct {
	terms    map[string]*term
	order    []*term
	literals []string
	position int
	size     int
}

type term struct {
	text   string
	word   bool // not a pair of characters
	places []place
}

type place struct {
	position int
	weight   byte
}

func (d *document) add(weight byte, text string) {
	d.split(fold.Text(text), func(text string, word bool) { d.put(weight, text, word) })
}

// split calls put for each word and each pair of characters, and collects the literals.
func (d *document) split(folded string, put func(text string, word bool)) {
	runs(folded, func(run string, unspacedScript bool) bool {
		if unspacedScript {
			for at := range run {
				put(first(2, run[at:]), false) // the last stands alone, so that each begins a term
			}
			return true
		}
		for word := range wordsIn(run) {
			put(cut(word), true)
		}
		if text := literal(run); text != "" {
			d.literals = append(d.literals, text)
		}
		return true
	})
}

// term returns the term of a text, or nil if the document is full.
func (d *document) term(text string) *term {
	t := d.terms[text]
	if t == nil && d.reserve(len(text)) {
		t = &term{text: text}
		d.terms[text] = t
		d.order = append(d.order, t)
	}
	return t
}

func (d *document) reserve(bytes int) bool {
	if d.size+bytes > maxDocument {
		return false
	}
	d.size += bytes
	return true
}

func (d *document) put(weight byte, text string, word bool) {
	t := d.term(text)
	if t == nil {
		return
	}
	t.word = word
	if d.position < maxPosition {
		d.position++
		d.place(t, place{d.position, weight})
	}
}

func (d *document) place(t *term, p place) {
	size := 2
	if len(t.places) == 0 {
		size += 3 // their number, and padding
	}
	if len(t.places) < maxPlaces && d.reserve(size) {
		t.places = append(t.places, p)
	}
}

func (d *document) addTitle(words []*term, spoken Languages) {
	for _, t := range words {
		d.term(inTitle + t.text)
		for _, l := range spoken {
			if stem := l.stem(t.text); stem != "" {
				d.term(inTitle + stem)
			}
		}
	}
}

// addStems adds a term for all forms of each word, at their places.
func (d *document) addStems(words []*term, spoken Languages) {
	for _, t := range words {
		for _, l := range spoken {
			if stem := l.stem(t.text); stem != "" && d.term(stem) != nil {
				for _, p := range t.places {
					d.place(d.terms[stem], p)
				}
			}
		}
	}
}

// addParts adds the ends of literals, codes and words.
func (d *document) addParts(words []*term) {
	add := func(parts ...string) bool {
		for _, part := range parts {
			d.term(part)
		}
		return len(d.order) < maxTermsWithParts
	}
	for _, text := range d.literals {
		if !add(within(text)...) || !add(partsOfCode(text)...) {
			return
		}
	}
	for _, t := range words {
		if !t.word {
			continue
		}
		if !add(partsOfCode(t.text)...) {
			return
		}
		word := []rune(t.text)
		for i := 1; i <= len(word)-minEnd; i++ {
			add(inner + string(word[i:]))
		}
	}
}

// addJoinedWords adds the words that marks split in the source, as in "un**believ**able".
func (d *document) addJoinedWords(visible []string) {
	for _, text := range visible {
		d.split(text, func(text string, word bool) {
			if d.terms[text] == nil {
				d.put('C', text, word)
			}
		})
	}
	d.literals = distinct(d.literals)
}

func (d *document) addBigrams(visible []string) {
	unique := map[string]bool{}
	for _, text := range visible {
		for term := range bigrams(spaced(text)) {
			unique[term] = true
			if len(unique) == maxBigrams {
				return
			}
		}
	}
	for _, term := range slices.Sorted(maps.Keys(unique)) {
		if d.term(term) == nil {
			return
		}
	}
	d.term(hasBigrams)
}

func (d *document) literal() string {
	var b strings.Builder
	b.Grow(d.size * 2)
	for i, t := range d.order {
		if i > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(quoted(t.text))
		for j, p := range t.places {
			b.WriteByte(":,"[min(j, 1)])
			b.WriteString(strconv.Itoa(p.position))
			b.WriteByte(p.weight)
		}
	}
	return b.String()
}

// quoted returns a text as a lexeme in the notation of tsvector and tsquery.
func quoted(text string) string {
	if strings.ContainsAny(text, `'\`) {
		text = strings.NewReplacer(`'`, `''`, `\`, `\\`).Replace(text)
	}
	return "'" + text + "'"
}
