package search

import (
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/blevesearch/snowballstem"

	chosen "noteworks.dev/services/api/language"
)

// Languages are those of a workspace.
type Languages []*language

// ParseLanguages reads codes with commas between them. Without any, they are English and German.
func ParseLanguages(codes string) (all Languages) {
	for code := range strings.SplitSeq(cmp.Or(codes, "en,de"), ",") {
		if l := known[code]; l != nil && len(all) < chosen.Max { // a later release may know more
			all = append(all, l)
		}
	}
	return all
}

// stem returns the term that all forms of a folded word have, or "" if the word has no forms.
func (l *language) stem(word string) string {
	foreign := func(r rune) bool { return r < 'a' || r > 'z' }
	if l.cyrillic {
		foreign = func(r rune) bool { return !unicode.Is(unicode.Cyrillic, r) }
	}
	if utf8.RuneCountInString(word) < minPart || strings.ContainsFunc(word, foreign) {
		return ""
	}
	if l.spelling != nil {
		word = strings.TrimSpace(l.spelling.Replace(word + " "))
	}
	env := snowballstem.NewEnv(word)
	l.stemmer(env)
	return l.mark + env.Current()
}

// stems has a word's stem in each of the languages in which it has one.
type stems [chosen.Max]string

func (ls Languages) stemsOf(word string) (all stems) {
	for i, l := range ls {
		all[i] = l.stem(word)
	}
	return all
}

func (ls Languages) isStopWord(word string) bool {
	for _, l := range ls {
		if l.stopWords[word] {
			return true
		}
	}
	return false
}

// of returns the languages in which a text may be written, given which words it has. Another
// language's stemmer would join unrelated words, such as "corn" and "corner". Without enough stop words,
// as in a list, all are possible.
func (ls Languages) of(has func(word string) bool) (possible Languages) {
	counts, most := make([]int, len(ls)), 0
	for i, l := range ls {
		for word := range l.stopWords {
			if has(word) {
				counts[i]++
			}
		}
		most = max(most, counts[i])
	}
	for i, count := range counts {
		if most < 4*(count+1) || count >= 3 {
			possible = append(possible, ls[i])
		}
	}
	return possible
}
