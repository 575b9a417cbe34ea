package search

import (
	"strconv"
	"strings"
)

const (
	// maxDocument limits a tsvector, in bytes: PostgreSQL refuses one over 1 MB. The rest of a longer
	// note is not found.
	maxDocument = 512 << 10
	// maxPlaces is how often one term counts towards the rank. PostgreSQL keeps 255.
	maxPlaces = 32
	// maxPosition is PostgreSQL's.
	maxPosition = 16383
)

// inner marks a term that is the end of a word. Short queries, which look for beginnings, do not
// find it.
const inner = "~"

// Document returns the tsvector of a note, as a literal. The title has the largest weight (A), then
// the tags (B), the body (C) and comments (D). Literals and parts of words have no position, and so the
// smallest.
func Document(title string, tags []string, body string, comments ...string) string {
	d := document{terms: map[string]*term{}}
	d.add('A', title)
	for _, tag := range tags {
		d.add('B', "#"+tag)
	}
	d.add('C', body)
	for _, comment := range comments {
		d.add('D', comment)
	}
	d.addParts()
	return d.literal()
}

type document struct {
	terms    map[string]*term
	order    []*term
	position int
	size     int
}

type term struct {
	text   string
	word   bool
	code   bool // a short literal with a digit
	places []place
}

type place struct {
	position int
	weight   byte
}

func (d *document) full() bool { return d.size >= maxDocument }

func (d *document) add(weight byte, text string) {
	runs(Fold(text), func(run string, unspacedScript bool) bool {
		if unspacedScript {
			for at := range run {
				d.put(weight, first(2, run[at:]), false) // the last stands alone, so that each begins a term
			}
			return !d.full()
		}
		for word := range wordsIn(run) {
			d.put(weight, cut(word), true)
		}
		if text := literal(run); text != "" {
			for _, part := range within(text) {
				d.mention(part)
			}
			if t := d.terms[text]; t != nil && isCode(text) {
				t.code = true
			}
		}
		return !d.full()
	})
}

// term returns the term of a text, or nil if the document is full.
func (d *document) term(text string) *term {
	t := d.terms[text]
	if t == nil && !d.full() {
		t = &term{text: text}
		d.terms[text] = t
		d.order = append(d.order, t)
		d.size += len(text) + 8
	}
	return t
}

func (d *document) put(weight byte, text string, word bool) {
	t := d.term(text)
	if t == nil {
		return
	}
	t.word = word
	d.position = min(d.position+1, maxPosition)
	if len(t.places) < maxPlaces {
		t.places = append(t.places, place{d.position, weight})
		d.size += 2
	}
}

// mention adds a term without a position.
func (d *document) mention(text string) { d.term(text) }

// addParts adds the ends of all words and codes, after everything else: a long note is found by its words
// first.
func (d *document) addParts() {
	for _, t := range d.order[:len(d.order):len(d.order)] {
		if t.word || t.code {
			for _, part := range partsOfCode(t.text) {
				d.mention(part)
			}
		}
		if !t.word {
			continue
		}
		word := []rune(t.text)
		for i := 1; i <= len(word)-minEnd; i++ {
			d.mention(inner + string(word[i:]))
		}
	}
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
