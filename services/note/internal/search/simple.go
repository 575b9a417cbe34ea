package search

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
)

// Simple is a query that is judged by a given text alone. It has no operators, forms of words or corrections.
// Each element is the beginning of a word, or of several in a row, as simpleWords writes it.
type Simple []string

// longVowel is Japanese, but belongs to no script in Unicode.
const longVowel = 'ー'

// maxHumps and maxEnd limit the ends of words in camel case: their number, and their letters.
const maxHumps, maxEnd = 10_000, 40

// simpleWords is spaced for a text that is not folded. As in a member's search, a hit can also begin inside a word:
// between letters and digits, behind Japanese, and at each syllable of Korean.
func simpleWords(text string) string {
	var b strings.Builder
	last := ' '
	for _, r := range fold.Text(text) {
		changesKind := unicode.IsDigit(r) && unicode.IsLetter(last) || unicode.IsLetter(r) && unicode.IsDigit(last)
		if changesKind || r == longVowel || last == longVowel || unicode.Is(unicode.Hangul, r) {
			b.WriteByte(' ')
		}
		b.WriteRune(r)
		last = r
	}
	return spaced(b.String())
}

var hump = regexp.MustCompile(`\p{Ll}\p{Lu}`)

// article finds an Arabic or Hebrew word that has the article, behind up to two conjunctions and prepositions of
// one letter. The groups are the word with its article and without it.
var article = regexp.MustCompile(` [\p{Arabic}\p{Hebrew}]{0,2}?((?:\x{627}\x{644}|\x{644}{2}|\x{5d4})(\S{2,}))`)

// searchedWords adds to simpleWords the ends of words in camel case, such as UserName and Name for getUserName, and
// the words behind an article.
func searchedWords(text string) string {
	var ends strings.Builder
	for _, at := range hump.FindAllStringIndex(text, maxHumps) {
		_, size := utf8.DecodeRuneInString(text[at[0]:])
		end := first(maxEnd, text[at[0]+size:])
		if length := strings.IndexFunc(end, func(r rune) bool { return !unicode.IsLetter(r) }); length >= 0 {
			end = end[:length]
		}
		ends.WriteString(" " + end)
	}
	words := simpleWords(text + ends.String())
	ends.Reset()
	for _, found := range article.FindAllStringSubmatch(words, -1) {
		ends.WriteString(found[1] + " " + found[2] + " ")
	}
	return words + ends.String()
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
	eachSimpleTerm(searchedWords(title+" "+visibleText(body)), func(text string) {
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
func (q Simple) IsIn(title string) bool { return q.countIn(searchedWords(title)) == len(q) }

// TitleScore is the part of a score that a title decides. A word there outweighs all in the text, and more so in a
// short title.
func (q Simple) TitleScore(title string) float64 {
	words := searchedWords(title)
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
	words := searchedWords(visibleText(body))
	if q.countIn(searchedWords(title)+words) < len(q) {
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

var headingWithoutStop = regexp.MustCompile("^#{1,6} .*[\\pL\\pN*`)]$")

// withColons ends the headings above further text by a colon. In one line, they would run into it.
func withColons(text string) string {
	var b strings.Builder
	for line := range note.Lines(text) {
		words, rest := strings.TrimSpace(line.Text), text[line.Offset+len(line.Text):]
		if !line.Fenced && headingWithoutStop.MatchString(words) && strings.TrimSpace(rest) != "" {
			line.Text = words + ":\n"
		}
		b.WriteString(line.Text)
	}
	return b.String()
}

// excerpt begins in the first line that has the most of the words.
func (q Simple) excerpt(body string) string {
	most, from := 0, 0
	for line := range note.Lines(body) {
		if found := q.countIn(searchedWords(webLink.ReplaceAllString(line.Text, "$1"))); found > most {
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
	rest := first(maxParsed, strings.TrimLeft(body[from:], " \t"))
	plain := markdown.Beginning(withColons(rest))
	if strings.HasPrefix(plain, "|") { // a row without its table
		plain = strings.Join(strings.Fields(strings.ReplaceAll(plain, "|", " ")), " ")
	}
	return around(plain, shown, note.ExcerptLength)
}
