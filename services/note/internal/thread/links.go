package thread

import "noteworks.dev/services/note/internal/merge"

// Links tie a suggestion to others from the same late change. The JSON is how they are stored.
type Links struct {
	// Order is its place among them.
	Order int `json:"order,omitempty"`
	// First is the same in all parts of a conflict that takes several suggestions. Next makes a ring of them, in which
	// a deleted one leaves a gap.
	First ID     `json:"first,omitempty"`
	Next  ID     `json:"next,omitempty"`
	Moves []Move `json:"moves,omitempty"`
}

// Move is only in suggestions of earlier releases, which looked for moved words.
type Move struct {
	// To is the suggestion that puts the words in their other place. IsHalf means that the two belong together.
	To     ID   `json:"to,omitempty"`
	IsHalf bool `json:"isHalf,omitempty"`
}

// Proposals returns one for each conflict of a merge.
func Proposals(conflicts []merge.Conflict, idOf func(index int) ID) []Proposal {
	all := make([]Proposal, len(conflicts))
	for i, c := range conflicts {
		links := Links{Order: i}
		if c.Next != i {
			links.First, links.Next = idOf(c.First), idOf(c.Next)
		}
		all[i] = Proposal{ID: idOf(i), From: c.From, To: c.To, Replacement: c.Late, Links: links}
	}
	return all
}

// Companions returns the suggestions that are accepted with this one, if they are open.
func (l Links) Companions() (all []ID) {
	if l.Next != "" {
		all = append(all, l.Next)
	}
	for _, m := range l.Moves {
		if m.IsHalf {
			all = append(all, m.To)
		}
	}
	return all
}
