package search

import (
	"hash/crc32"
	"iter"
	"slices"
	"strconv"
	"strings"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/note/internal/index"
)

const (
	// limitGrowth multiplies the number of candidates while too few of them meet the phrases.
	limitGrowth = 8
	// textsPerStatement is how many notes one statement reads for their phrases. One is in memory at a time.
	textsPerStatement = 32
	// bigramTerms is the number of different terms for bigrams. Fewer terms make the index cheaper to write.
	bigramTerms = 36 * 36 * 36
)

// bigrams yields a term for each two words in a row of a result of spaced. It is a hash, so it can only
// rule out a phrase.
func bigrams(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		previous := ""
		for word := range strings.FieldsSeq(text) {
			hash := crc32.ChecksumIEEE([]byte(previous+" "+word)) % bigramTerms
			if previous != "" && !yield(bigram+strconv.FormatUint(uint64(hash), 36)) {
				return
			}
			previous = word
		}
	}
}

// phraseTexts returns the folded texts of a note in which a phrase may be.
func phraseTexts(title string, tags []string, body string, comments []string) []string {
	texts := append([]string{title, visibleText(body)}, tags...)
	for _, comment := range comments {
		texts = append(texts, visibleText(comment))
	}
	for i, text := range texts {
		texts[i] = fold.Text(text)
	}
	return texts
}

// needsTexts reports whether the query has phrases, which only a note's text can decide.
func (q Query) needsTexts() bool { return len(q.phrases)+len(q.excludedPhrases) > 0 }

// withOperators narrows a tsquery to the documents that may have the phrases, and have no excluded word.
func (q Query) withOperators(terms string) string {
	all := []string{"(" + terms + ")"}
	for _, w := range q.words {
		if w.required {
			all = append(all, w.written)
		}
	}
	for _, phrase := range q.phrases {
		if pairs := slices.Collect(bigrams(phrase)); len(pairs) > 0 {
			all = append(all, "(!"+hasBigrams+" | "+strings.Join(pairs, " & ")+")")
		}
	}
	return q.withoutExcluded(strings.Join(all, " & "))
}

// withoutExcluded narrows a tsquery without an "or" at its top to the documents that have no excluded word.
func (q Query) withoutExcluded(terms string) string {
	all := []string{terms}
	for _, w := range q.excluded {
		all = append(all, "!"+w.anyForm())
	}
	return strings.Join(all, " & ")
}

// topWithPhrases returns the first notes of a ranking that meet the phrases, up to limit. top returns
// the first n of the ranking.
func (l searcher) topWithPhrases(limit int, top func(n int) ([]string, error)) ([]string, error) {
	for n := limit; ; n *= limitGrowth {
		candidates, err := top(n)
		if err != nil {
			return nil, err
		}
		kept, err := l.idsWithPhrases(candidates, limit)
		if err != nil || len(kept) == limit || len(candidates) < n {
			return kept, err
		}
	}
}

// idsWithPhrases returns the first notes whose texts meet the phrases of the query, up to limit.
func (l searcher) idsWithPhrases(ids []string, limit int) ([]string, error) {
	if !l.query.needsTexts() {
		return ids[:min(len(ids), limit)], nil
	}
	var kept []string
	for batch := range slices.Chunk(ids, textsPerStatement) {
		if err := l.matchPhrases(batch); err != nil {
			return nil, err
		}
		for _, id := range batch {
			if l.phraseMatches[id] {
				kept = append(kept, id)
			}
		}
		if len(kept) >= limit {
			return kept[:limit], nil
		}
	}
	return kept, nil
}

// matchPhrases adds the notes that phraseMatches lacks.
func (l searcher) matchPhrases(ids []string) error {
	unread := slices.DeleteFunc(slices.Clone(ids), func(id string) bool {
		_, cached := l.phraseMatches[id]
		return cached
	})
	if len(unread) == 0 {
		return nil
	}
	ofFiles := map[string][]string{}
	err := l.eachPart(unread, func(id string, _ FileMatch, text string) {
		ofFiles[id] = append(ofFiles[id], fold.Text(text))
	})
	if err != nil {
		return err
	}
	return index.Each(l.tx, unread, func(n *index.Note) {
		texts := phraseTexts(n.Title, n.Tags, frontmatter.AsProse(n.Body), n.Comments)
		l.phraseMatches[string(n.ID)] = l.query.hasPhrases(append(texts, ofFiles[string(n.ID)]...))
	})
}
