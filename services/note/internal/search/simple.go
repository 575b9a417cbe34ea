package search

import (
	"strings"
	"unicode"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
)

// Simple is a query that is judged by a given text alone. It has no operators, forms of words or corrections.
// Each element is the beginning of a word, or of several in a row, as simpleWords writes it.
type Simple []string

// longVowel is Japanese, but belongs to no script in Unicode.
const longVowel = 'ー'

// simpleWords is spaced for a text that is not folded. As in a member's search, a number inside a code can begin a
// hit, and so can a word behind Japanese.
func simpleWords(text string) string {
	var b strings.Builder
	last := ' '
	for _, r := range Fold(text) {
		if unicode.IsDigit(r) && unicode.IsLetter(last) || r == longVowel || last == longVowel {
			b.WriteByte(' ')
		}
		b.WriteRune(r)
		last = r
	}
	return spaced(b.String())
}

// ParseSimple reads what somebody typed. Signs only separate words.
func ParseSimple(text string) (q Simple) {
	for field := range strings.FieldsSeq(text) {
		if words := strings.TrimRight(simpleWords(field), " "); words != "" && len(q) < maxTerms {
			q = append(q, words)
		}
	}
	return q
}

// eachSimpleTerm yields the words of a text from simpleWords. Single characters and numbers rule out little, so
// those in a row are also a term together.
func eachSimpleTerm(words string, use func(term string)) {
	last := ""
	for word := range strings.FieldsSeq(words) {
		use(cut(word))
		initial := []rune(first(1, word))[0]
		isShort := unspaced(initial) || unicode.IsDigit(initial)
		if isShort && last != "" {
			use(cut(last + inner + word))
		}
		last = ""
		if isShort {
			last = word
		}
	}
}

// SimpleDocument returns the tsvector for Terms, as a literal. Its positions only count each term.
func SimpleDocument(title, body string) string {
	d := document{terms: map[string]*term{}}
	eachSimpleTerm(simpleWords(title+" "+visibleText(body)), func(text string) {
		if t := d.term(text); t != nil {
			d.place(t, place{len(t.places) + 1, 'D'})
		}
	})
	return d.literal()
}

// Terms returns a tsquery, with an operator between the terms that each hit has.
func (q Simple) Terms(operator string) string {
	var terms []string
	for _, wanted := range q {
		eachSimpleTerm(wanted, func(term string) { terms = append(terms, quoted(term)+":*") })
	}
	return strings.Join(terms, operator)
}

// IsIn reports whether a title has all the words.
func (q Simple) IsIn(title string) bool { return q.countIn(simpleWords(title)) == len(q) }

// TitleScore is the part of a score that a title decides. A word there outweighs all in the text, and more so in a
// short title.
func (q Simple) TitleScore(title string) float64 {
	words := simpleWords(title)
	return float64(q.countIn(words)*len(q)) * (2 + 4*float64(len(strings.Join(q, "")))/float64(len(words)))
}

func (q Simple) countIn(words string) (found int) {
	for _, wanted := range q {
		if strings.Contains(words, wanted) {
			found++
		}
	}
	return found
}

// Match returns a score, which is 0 unless the title and the body have all the words, and a plain excerpt.
func (q Simple) Match(title, body string) (score float64, excerpt string) {
	words := simpleWords(visibleText(body))
	if q.countIn(simpleWords(title)+words) < len(q) {
		return 0, ""
	}
	score = q.TitleScore(title)
	withPhrase := append(Simple{strings.Join(q, "")}, q...)
	for _, wanted := range withPhrase {
		count := float64(strings.Count(words, wanted))
		score += count / (count + bm25K1)
	}
	return score, withPhrase.excerpt(body)
}

// excerpt begins in the first line that has the most of the words.
func (q Simple) excerpt(body string) string {
	most, from := 0, 0
	for line := range note.Lines(body) {
		if found := q.countIn(simpleWords(webLink.ReplaceAllString(line.Text, "$1"))); found > most {
			most, from = found, line.Offset
		}
		if most == len(q) {
			break
		}
	}
	var shown []string
	for _, wanted := range q {
		shown = append(shown, wanted[1:], strings.ReplaceAll(wanted, " ", ""))
	}
	plain := markdown.Beginning(strings.TrimLeft(body[from:], " \t"))
	if strings.HasPrefix(plain, "|") { // a row without its table
		plain = strings.Join(strings.Fields(strings.ReplaceAll(plain, "|", " ")), " ")
	}
	return around(plain, shown, note.ExcerptLength)
}
