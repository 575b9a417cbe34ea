package property

import (
	"slices"

	"noteworks.dev/services/note/internal/note"
)

// outline is the tree of the notes in a view. It numbers them as they are added, and the source is 0.
type outline struct {
	numbers  map[string]int
	children [][]int
}

func newOutline(source note.ID) *outline {
	return &outline{numbers: map[string]int{string(source): 0}, children: make([][]int, 1)}
}

// add takes a note if its parent is in the view. Parents come first, and siblings in their order.
func (o *outline) add(parent, id string) (number int, isIn bool) {
	above, isIn := o.numbers[parent]
	if !isIn {
		return 0, false
	}
	number = len(o.children)
	o.numbers[id] = number
	o.children = append(o.children, nil)
	o.children[above] = append(o.children[above], number)
	return number, true
}

// sort puts each note before its children, and these before its next sibling.
func (o *outline) sort(all []child) {
	ranks, next := make([]int, len(o.children)), 0
	var visit func(int)
	visit = func(number int) {
		ranks[number], next = next, next+1
		for _, below := range o.children[number] {
			visit(below)
		}
	}
	visit(0)
	slices.SortFunc(all, func(a, b child) int { return ranks[a.number] - ranks[b.number] })
}
