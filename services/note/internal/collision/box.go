package collision

import (
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

// doubledBoxes finds the boxes of tasks that both have clicked. Each has replaced the box's character, so it has two.
func doubledBoxes(e Edit) (all []edit.Replacement) {
	for _, p := range e.Change.Parts() {
		if p.From != p.To || p.At < 2 || len(p.Text) != 1 || !strings.Contains("xX ", p.Text) {
			continue
		}
		isClick := func(other edit.Part) bool {
			return other.To-other.From == 1 && len(other.Text) == 1 && (other.At == p.From || end(other) == p.From)
		}
		box, _ := edit.Slice(e.After, p.At-2, p.At+2) // empty after an error
		if strings.EqualFold(box, "["+p.Text+p.Text+"]") && slices.ContainsFunc(e.theirs(), isClick) {
			all = append(all, deletion(p.At, p.Text))
		}
	}
	return all
}
