package search

import (
	"slices"
	"strings"

	"noteworks.dev/services/api/fold"
)

// FileTerms returns the tsvector of a file, and that of each of its parts. Files are long, so they have neither
// positions nor the ends of words. It stops at the first part whose words do not fit into the file's.
func FileTerms(languages string, parts []string) (all string, each []string) {
	ls := ParseLanguages(languages)
	whole := document{terms: map[string]*term{}}
	var lesser []string // they are left out first
	for _, text := range parts {
		d := document{terms: map[string]*term{}, position: maxPosition}
		d.add('C', text)
		d.addLigatures()
		d.addStems(slices.Clone(d.order), ls.of(func(word string) bool { return d.terms[word] != nil }))
		if slices.ContainsFunc(d.order, func(t *term) bool { return whole.term(strings.Clone(t.text)) == nil }) {
			break
		}
		for _, literal := range distinct(d.literals) {
			for _, text := range slices.Concat(within(literal), partsOfCode(literal)) {
				if d.term(text) != nil && len(lesser) < maxTermsWithParts {
					lesser = append(lesser, strings.Clone(text))
				}
			}
		}
		d.addBigrams([]string{fold.Text(text)})
		each = append(each, d.literal())
	}
	for _, text := range lesser {
		whole.term(text)
	}
	return whole.literal(), each
}

// addLigatures adds the Arabic words as they are typed. PDFs have one glyph for lam and alef, whose letters come out
// in the wrong order, and then look like the article.
func (d *document) addLigatures() {
	const read, typed = "\u0627\u0644", "\u0644\u0627"
	for _, t := range slices.Clone(d.order) {
		for at := range t.text {
			if rest, has := strings.CutPrefix(t.text[at:], read); has {
				d.term(t.text[:at] + typed + rest)
			}
		}
	}
}
