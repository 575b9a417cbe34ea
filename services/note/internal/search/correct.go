package search

import (
	"slices"
	"strings"
	"unicode"

	"noteworks.dev/services/note/internal/postgres"
)

const (
	// A word may have one typing mistake from oneMistake letters on, and two from twoMistakes on. Its
	// first head letters may have only one.
	oneMistake, twoMistakes, head = 4, 8, 6
	// maxCorrections limits the words of a query that are corrected, and notesForCorrection the notes whose
	// words are compared with one of them.
	maxCorrections, notesForCorrection = 3, 30
)

// Correction is a word that was searched for in place of one that finds nothing.
type Correction struct{ Typed, Used string }

// correct replaces the words that no hit has by similar ones. Those come only from the selected notes, so
// a correction tells nothing about others.
func (l searcher) correct(hits []hit) (q Query, made []Correction, err error) {
	q = l.query
	q.words = slices.Clone(q.words)
	tried := 0
	for i, w := range q.words {
		letters := []rune(w.text)
		isWord := w.isPlain() && len(letters) >= oneMistake && !strings.ContainsFunc(w.text, unicode.IsDigit)
		isFound := slices.ContainsFunc(hits, func(h hit) bool { return h.postings[i].found() })
		if !isWord || isFound || !q.isOptional(w) || tried == maxCorrections {
			continue
		}
		tried++
		used, err := l.nearest(letters, anyVariant(letters, ""), 1)
		if err == nil && used == "" && len(letters) >= twoMistakes {
			used, err = l.nearest(letters, anyVariant(letters[:head], ":*"), 2)
		}
		if err != nil {
			return q, nil, err
		}
		if used != "" && used != w.text {
			q.words[i], q.text, made = q.languages.plainWord(used), strings.Replace(q.text, w.text, used, 1), append(made, Correction{w.text, used})
		}
	}
	return q, made, nil
}

// nearest returns the word with the fewest differences, and then the most usual one, of the notes that terms
// finds. It returns "" if all have more than so many.
func (l searcher) nearest(typed []rune, terms string, mistakes int) (string, error) {
	ids, err := l.byPostings([]clause{{terms: terms}}, notesForCorrection)
	if err != nil || len(ids) == 0 {
		return "", err
	}
	best, least := "", mistakes+1
	err = postgres.Each(l.tx, func(s postgres.Scanner) error {
		word, err := postgres.Value[string](s)
		if d := distance(typed, []rune(word)); d < least && !strings.ContainsFunc(word, isSymbol) {
			best, least = word, d
		}
		return err
	}, selectWords, postgres.Named{"ids": ids, "bytes": len(string(typed)), "inner": inner})
	return best, err
}

const selectWords = `-- SELECT note_search
select word from unnest(:'ids'::uuid[]) hit (id),
	lateral (select doc from note_search where own(workspace_id) and note_id = hit.id offset 0) s,
	unnest(tsvector_to_array(s.doc)) word
where octet_length(word) between :'bytes'::int - 4 and :'bytes'::int + 4
	and ascii(word) <> ascii(:'inner') and ascii(word) >= ascii('a')
group by word order by count(*) desc, word`

// anyVariant returns a tsquery for a word and all that differ from it by one mistake. Each term ends with suffix.
func anyVariant(word []rune, suffix string) string {
	var all []string
	add := func(parts ...[]rune) { all = append(all, quoted(string(slices.Concat(parts...)))+suffix) }
	alphabet := alphabetOf(word)
	for i := range len(word) + 1 {
		before, after := word[:i], word[i:]
		if len(after) > 0 {
			add(before, after[1:])
		}
		if len(after) > 1 {
			add(before, after[1:2], after[:1], after[2:])
		}
		for n := range alphabet {
			add(before, alphabet[n:n+1], after)
			if len(after) > 0 {
				add(before, alphabet[n:n+1], after[1:])
			}
		}
	}
	slices.Sort(all)
	return balanced(slices.Compact(all))
}

// alphabetOf returns the letters of a word, and the folded letters of the alphabets that it uses.
func alphabetOf(word []rune) []rune {
	letters := slices.Clone(word)
	for _, alphabet := range []string{
		"abcdefghijklmnopqrstuvwxyz",
		"абвгдежзиклмнопрстуфхцчшщъыьэюяєіґђјљњћџѕ",
		"αβγδεζηθικλμνξοπρστυφχψω",
		"אבגדהוזחטיךכלםמןנסעףפץצקרשת",
		"ءابةتثجحخدذرزسشصضطظعغفقكلمنهويپچژگ",
	} {
		if strings.ContainsAny(string(word), alphabet) {
			letters = append(letters, []rune(alphabet)...)
		}
	}
	return letters
}

// balanced joins terms by "or" as a flat tree, because PostgreSQL evaluates it by recursion.
func balanced(terms []string) string {
	if len(terms) == 1 {
		return terms[0]
	}
	return "(" + balanced(terms[:len(terms)/2]) + "|" + balanced(terms[len(terms)/2:]) + ")"
}

// distance returns how many letters must be added, removed, replaced or swapped with the next to turn a into b.
func distance(a, b []rune) int {
	earlier, last, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range last {
		last[j] = j
	}
	for i := range a {
		row[0] = i + 1
		for j := range b {
			replaced := last[j]
			if a[i] != b[j] {
				replaced++
			}
			row[j+1] = min(replaced, last[j+1]+1, row[j]+1)
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], earlier[j-1]+1)
			}
		}
		earlier, last, row = last, row, earlier
	}
	return last[len(b)]
}
