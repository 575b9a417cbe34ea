package search

import (
	"slices"

	"noteworks.dev/services/note/internal/postgres"
)

// limitGrowth multiplies the number of candidates while too few of them meet the phrases.
const limitGrowth = 8

// needsTexts reports whether the query has phrases. The index cannot decide them: it has only the
// first positions of a word.
func (q Query) needsTexts() bool { return len(q.phrases)+len(q.excludedPhrases) > 0 }

// withoutExcluded narrows a tsquery to the notes that have no excluded word.
func (q Query) withoutExcluded(terms string) string {
	if len(q.excluded) == 0 {
		return terms
	}
	anyForm := func(w word) string { return w.orForms(quoted(w.text), "") }
	return "(" + terms + ") & !(" + joined(q.excluded, "|", anyForm) + ")"
}

// withRequired narrows a tsquery to the notes that have all words of the phrases.
func (q Query) withRequired(terms string) string {
	for _, w := range q.words {
		if w.required {
			terms = "(" + terms + ") & " + w.written
		}
	}
	return terms
}

// heaviestAllowed returns the maxFound heaviest of the notes that the phrases and exclusions allow.
func (l lister) heaviestAllowed(questions []question) ([]string, error) {
	questions = slices.Clone(questions)
	for i, q := range questions {
		questions[i].terms = l.words.withoutExcluded(l.words.withRequired(q.terms))
	}
	for limit := maxFound; ; limit *= limitGrowth {
		candidates, err := l.heaviest(questions, limit)
		if err != nil {
			return nil, err
		}
		allowed, err := l.idsWithPhrases(candidates, maxFound)
		if err != nil || len(allowed) == maxFound || len(candidates) < limit {
			return allowed, err
		}
	}
}

// withPhrases returns the first hits whose texts meet the phrases of the query, up to limit.
func (l lister) withPhrases(hits []hit, limit int) ([]hit, error) {
	ids, err := l.idsWithPhrases(idsOf(hits), limit)
	kept := make([]hit, len(ids))
	for i, id := range ids {
		hits = hits[indexOf(hits, id):]
		kept[i] = hits[0]
	}
	return kept, err
}

// idsWithPhrases returns the first notes whose texts meet the phrases of the query, up to limit.
func (l lister) idsWithPhrases(ids []string, limit int) ([]string, error) {
	if !l.words.needsTexts() {
		return ids[:min(len(ids), limit)], nil
	}
	var kept []string
	for batch := range slices.Chunk(ids, 32) {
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
func (l lister) matchPhrases(ids []string) error {
	unread := slices.DeleteFunc(slices.Clone(ids), func(id string) bool {
		_, cached := l.phraseMatches[id]
		return cached
	})
	if len(unread) == 0 {
		return nil
	}
	return postgres.Each(l.tx, func(s postgres.Scanner) error {
		n, err := readIndexed(s)
		texts := slices.Concat([]string{n.title, n.body}, n.tags, n.comments)
		l.phraseMatches[string(n.id)] = l.words.hasPhrases(texts...)
		return err
	}, selectIndexed, unread)
}
