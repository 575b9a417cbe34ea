package merge

import (
	"slices"
	"sync"
)

// partIndex finds the parts of a conflict by their words.
type partIndex struct {
	first  int
	byWord [3]func() map[string][]int
}

func newPartIndex(parts []Conflict) partIndex {
	x := partIndex{first: parts[0].First}
	for _, s := range changed() {
		x.byWord[s] = sync.OnceValue(func() map[string][]int {
			byWord := map[string][]int{}
			for i, part := range parts {
				for word := range countWords(contentWords(texts{late: part.Late, saved: part.Saved}[s])) {
					byWord[word] = append(byWord[word], x.first+i)
				}
			}
			return byWord
		})
	}
	return x
}

// with returns the indexes of the parts in which a side has one of some words, or else that of the first part.
func (x partIndex) with(words Kept, s side) (all []int) {
	for word := range words {
		all = append(all, x.byWord[s]()[word]...)
	}
	if len(all) == 0 {
		return []int{x.first}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
