package search

import (
	"strings"

	"github.com/blevesearch/snowballstem"
	"github.com/blevesearch/snowballstem/english"
	"github.com/blevesearch/snowballstem/german"
)

// language tells the forms of a word from other words.
type language struct {
	// mark begins the terms that are its stems. Folded text has no capital letters.
	mark string
	// spelling unifies what the stemmer takes for different words.
	spelling *strings.Replacer
	stemmer  func(*snowballstem.Env) bool
	// stopWords say nothing about a note's subject, but tell its language.
	stopWords map[string]bool
}

//nolint:gochecknoglobals // a constant in all but syntax
var languages = [...]language{
	{
		mark: "E", spelling: strings.NewReplacer(), stemmer: english.Stem,
		stopWords: setOf(`a about am an and any are as at be been but by can could did do does for from had has have how i if in into is it its
			me my of on or our s should so that the their there these they this those to was we were what when where which who why with would you your`),
	},
	{
		mark: "G", spelling: strings.NewReplacer("ae", "a", "oe", "o", "que", "que", "ue", "u"), stemmer: german.Stem,
		stopWords: setOf(`aber als auch auf aus bei das dass dem den der des die ein eine einem einen einer es fur gibt habe ich im ist kann mein meine
			meinen mit muss nach nicht oder sich sie sind und unser unsere von wann warum welche wer werden wie wir wird wo zu zum zur`),
	},
}

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}

// stem returns the term that all forms of a folded word have, or "" if the word has no forms.
func (l *language) stem(word string) string {
	if len(word) < minPart || strings.ContainsFunc(word, func(r rune) bool { return r < 'a' || r > 'z' }) {
		return ""
	}
	env := snowballstem.NewEnv(l.spelling.Replace(word))
	l.stemmer(env)
	return l.mark + env.Current()
}

// stems has a word's stem in each language.
type stems [len(languages)]string

func stemsOf(word string) (all stems) {
	for i := range languages {
		all[i] = languages[i].stem(word)
	}
	return all
}

func isStopWord(word string) bool {
	for i := range languages {
		if languages[i].stopWords[word] {
			return true
		}
	}
	return false
}

// languagesOf returns the languages in which a text may be written, given which words it has. Another
// language's stemmer would join unrelated words, such as "corn" and "corner". Without enough stop words,
// as in a list, all are possible.
func languagesOf(has func(word string) bool) (possible []*language) {
	var counts [len(languages)]int
	most := 0
	for i := range languages {
		for word := range languages[i].stopWords {
			if has(word) {
				counts[i]++
			}
		}
		most = max(most, counts[i])
	}
	for i, count := range counts {
		if most < 4*(count+1) || count >= 3 {
			possible = append(possible, &languages[i])
		}
	}
	return possible
}
