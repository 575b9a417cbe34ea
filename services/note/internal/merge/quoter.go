package merge

import (
	"slices"
	"strings"
)

// quoter has the tokens of a text without the addresses of its links, and the index of the first of each.
type quoter struct {
	tokens []string
	places map[string]int
}

func newQuoter(text string) quoter {
	q := quoter{split(link.ReplaceAllString(text, "$1")), map[string]int{}}
	for at, token := range slices.Backward(q.tokens) {
		q.places[strings.ToLower(token)] = at
	}
	return q
}

// quote returns the text from the first of some words to the last, but not more than maxUnit tokens.
func (q quoter) quote(words []string) string {
	var places []int
	for _, word := range words {
		if at, found := q.places[word]; found {
			places = append(places, at)
		}
	}
	if len(places) == 0 {
		return words[0]
	}
	first := slices.Min(places)
	return strings.Join(q.tokens[first:min(slices.Max(places)+1, first+maxUnit)], "")
}
