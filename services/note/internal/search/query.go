package search

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"noteworks.dev/services/api/fold"
)

const (
	// maxTerms limits the work that one query may cause.
	maxTerms = 24
	// minPart is the shortest part that is found inside words. A shorter one is found at a word's end,
	// before other words: "ly plan" in "Quarterly planning".
	minPart = 3
	minEnd  = 2
)

// Query is what somebody looks for.
type Query struct {
	languages Languages

	text  string // folded
	best  bool   // a note may lack some of the words, and have others in another form
	words []word
	// question is set if stop words were left out.
	question bool
	// A note must contain all phrases, and none of excludedPhrases and excluded.
	phrases, excludedPhrases []string
	excluded                 []word
}

// word is a word of a query, a literal, or a pair of characters of a script without spaces.
type word struct {
	text string
	// written is the tsquery that finds it as it is written, also as a part of a word.
	written string
	stems   stems
	// required is set for the words of a phrase.
	required bool
	// repeats is how often the query has it again.
	repeats int
}

// Parse reads what somebody typed. A note must contain all of it. The last word may be incomplete,
// and so may the others.
func (ls Languages) Parse(text string) Query {
	folded := fold.Text(text)
	words := ls.wordsOf(folded)
	return Query{languages: ls, text: folded, words: words[:min(len(words), maxTerms)]}
}

// operators finds "a phrase", -"a phrase" and -word, but not --option or -5.
var operators = regexp.MustCompile(`(?:^| )(?:(-?)"([^"]+)"|-(\pL\S*))`)

// ParseBest reads a question, or words of which a note should have as many as possible.
func (ls Languages) ParseBest(text string) Query {
	q := Query{languages: ls, text: fold.Text(text), best: true}
	rest := operators.ReplaceAllStringFunc(q.text, func(found string) string {
		switch parts := operators.FindStringSubmatch(found); {
		case parts[3] != "" && len(ls.wordsOf(parts[3])) == 1:
			q.excluded = append(q.excluded, ls.wordsOf(parts[3])...)
		case parts[3] != "" || parts[1] != "":
			q.excludedPhrases = append(q.excludedPhrases, spaced(parts[2]+parts[3]))
		default:
			q.phrases = append(q.phrases, spaced(parts[2]))
			for _, w := range ls.wordsOf(parts[2]) {
				q.words = append(q.words, w.inPhrase())
			}
		}
		return " "
	})
	// "IT" is an abbreviation.
	typed := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
	all := ls.wordsOf(rest)
	telling := slices.DeleteFunc(slices.Clone(all), func(w word) bool {
		return ls.isStopWord(w.text) && (len(w.text) == 1 || !slices.Contains(typed, strings.ToUpper(w.text)))
	})
	if len(telling)+len(q.words) == 0 {
		telling = all
	}
	q.question = len(telling) < len(all)
	for _, w := range telling {
		if at := slices.IndexFunc(q.words, func(known word) bool { return known.text == w.text }); at >= 0 {
			q.words[at].repeats++
		} else {
			q.words = append(q.words, w)
		}
	}
	if q.Empty() { // there is nothing to exclude from: "-rf" is what somebody looks for
		q = ls.Parse(text)
		q.best = true
		return q
	}
	q.words = q.words[:min(len(q.words), maxTerms)]
	q.text = strings.Join(strings.Fields(strings.Join(q.phrases, "")+rest), " ")
	return q
}

// wordsOf returns the words of a folded text.
func (ls Languages) wordsOf(folded string) (words []word) {
	var symbols []word
	runs(folded, func(run string, unspacedScript bool) bool {
		exact := cut(literal(run))
		switch {
		case unspacedScript:
			words = append(words, pairs([]rune(run))...)
		case !strings.ContainsFunc(run, inWord): // a dash or a bullet says nothing beside words
			symbols = append(symbols, word{text: exact, written: quoted(exact) + ":*"})
		case exact != "":
			words = append(words, word{text: exact, written: quoted(exact) + ":*"})
		default:
			for text := range wordsIn(run) {
				words = append(words, ls.plainWord(cut(text)))
			}
		}
		return true
	})
	for i, w := range words {
		if i < len(words)-1 && w.isPlain() && utf8.RuneCountInString(w.text) == minEnd {
			words[i].written = "(" + w.written + " | " + quoted(inner+w.text) + ")"
		}
	}
	if len(words) == 0 {
		return symbols
	}
	return words
}

// plainWord finds a word by its beginning, and a longer part also inside a word.
func (ls Languages) plainWord(text string) word {
	w := word{text: text, written: quoted(text) + ":*", stems: ls.stemsOf(text)}
	if utf8.RuneCountInString(text) >= minPart {
		w.written = "(" + w.written + " | " + quoted(inner+text) + ":*)"
	}
	return w
}

func (w word) isPlain() bool {
	return !strings.ContainsFunc(w.text, func(r rune) bool { return isSymbol(r) || unspaced(r) })
}

func pairs(run []rune) []word {
	if len(run) == 1 {
		return []word{{text: string(run), written: quoted(string(run)) + ":*"}}
	}
	all := make([]word, 0, len(run)-1)
	for i := range run[:len(run)-1] {
		pair := string(run[i : i+2])
		all = append(all, word{text: pair, written: quoted(pair)})
	}
	return all
}

// orForms returns a tsquery that also finds the forms of the word, whose terms have this mark.
func (w word) orForms(query, mark string) string {
	if w.stems == (stems{}) {
		return query
	}
	for _, stem := range w.stems {
		if stem != "" {
			query += " | " + quoted(mark+stem)
		}
	}
	return "(" + query + ")"
}

// anyForm returns the tsquery that finds the word and its forms, but not as a part of a word.
func (w word) anyForm() string { return w.orForms(quoted(w.text), "") }

// inPhrase returns the word as one of a phrase, which needs it whole.
func (w word) inPhrase() word {
	w.required = true
	if w.isPlain() {
		w.written = quoted(w.text)
	}
	return w
}

// isOptional reports whether a note may lack the word, or have it in another form.
func (q Query) isOptional(w word) bool { return q.best && !w.required }

// anyWord returns the tsquery for the notes that have one of the words.
func (q Query) anyWord() string { return joined(q.words, "|", q.inText) }

// inText returns the tsquery that finds a word anywhere in a note.
func (q Query) inText(w word) string {
	if !q.isOptional(w) {
		return w.written
	}
	return w.orForms(w.written, "")
}

// inTitle returns the tsquery that finds a word in a title.
func (q Query) inTitle(w word) string { return w.orForms(quoted(inTitle+w.text)+":*", inTitle) }

func joined(words []word, operator string, query func(word) string) string {
	all := make([]string, len(words))
	for i, w := range words {
		all[i] = query(w)
	}
	return strings.Join(all, " "+operator+" ")
}

// Terms returns the tsquery for the notes that have all words.
func (q Query) Terms() string { return joined(q.words, "&", q.inText) }

// Empty reports whether there is nothing to look for.
func (q Query) Empty() bool { return len(q.words) == 0 }

// spaced returns the words of a folded text between single spaces. So one such text contains another
// if it has the same words in a row, whatever stands between them.
func spaced(folded string) string {
	var b strings.Builder
	b.WriteByte(' ')
	space := true
	for _, r := range folded {
		alone := unspaced(r)
		if !space && (alone || !inWord(r)) {
			b.WriteByte(' ')
			space = true
		}
		if alone || inWord(r) {
			b.WriteRune(r)
			if space = alone; alone {
				b.WriteByte(' ')
			}
		}
	}
	if !space {
		b.WriteByte(' ')
	}
	return b.String()
}

// hasPhrases reports whether the phraseTexts of a note have all phrases, and none of the excluded ones.
func (q Query) hasPhrases(texts []string) bool {
	for i, text := range texts {
		texts[i] = spaced(text)
	}
	all := strings.Join(texts, "\n")
	has := func(phrase string) bool { return strings.Contains(all, phrase) }
	return !slices.ContainsFunc(q.excludedPhrases, has) && !slices.ContainsFunc(q.phrases, func(phrase string) bool { return !has(phrase) })
}
