package merge_test

import (
	"fmt"
	"testing"
)

func TestAMoveBelowADeletedParentIsSuggestedWithTheSavedChanges(t *testing.T) {
	t.Parallel()
	requireMerges(t, []example{
		{
			"a tick",
			"- [ ] Buy apples\n\nStay.\n\n# Later", "- [x] Buy apples\n\nStay.", "Stay.\n\n# Later\n\n- [ ] Buy apples",
			"{- [x] Buy apples\n\n→}Stay.{→\n\n# Later\n\n- [x] Buy apples}",
		},
		{
			"changes of both sides",
			"Buy red apples. Call dear Ann.\n\nStay.\n\n# Later", "Buy red figs. Call dear Ann.\n\nStay.",
			"Stay.\n\n# Later\n\nBuy red apples. Call dear Ben.",
			"{Buy red figs. Call dear Ann.\n\n→}Stay.{→\n\n# Later\n\nBuy red figs. Call dear Ben.}",
		},
		{
			"a changed item that is moved below it, too",
			"1. Buy apples\n2. Pay 10 today\n\nStay.\n\n# T\n\n1. Old", "1. Buy apples\n2. Pay 20 today\n\nStay.",
			"Stay.\n\n# T\n\n1. Old\n2. Buy apples\n   - Pay 10 today",
			"{1. Buy apples\n2. Pay 20 today\n\n→}Stay.{→\n\n# T\n\n1. Buy apples\n   - Pay 20 today}",
		},
		{
			"a new line of indented code",
			"- Run\n  ```\n  a\n  ```\n- Stay\n- Old", "- Run\n  ```\n  a\n  b\n  ```\n- Stay",
			"- Stay\n- Old\n  - Run\n    ```\n    a\n    ```",
			"{- Run\n  ```\n  a\n  b\n  ```\n→}- Stay{→\n- Old\n  - Run\n    ```\n    a\n    b\n    ```}",
		},
		{
			"a new child of an indented item",
			"- Buy apples\n  - red\n- Stay\n- Old", "- Buy apples\n  - ripe\n  - red\n- Stay",
			"- Stay\n- Old\n  - Buy apples\n    - red",
			"{- Buy apples\n  - ripe\n  - red\n→}- Stay{→\n- Old\n  - Buy apples\n    - ripe\n    - red}",
		},
	})
}

func TestNestedMovesBelowDeletedItemsCostLittleMoreThanOne(t *testing.T) { //nolint:paralleltest // counts allocations
	cost := func(depth int) float64 {
		var baseText, savedText, lateText string
		for i := range depth {
			baseText += fmt.Sprintf("%*s- Old%d\n%[1]*[2]s- Keep this%[3]d\n", 2*i, "", i)
			savedText += fmt.Sprintf("%*s- Keep this%d now\n", 2*i, "", i)
			lateText += fmt.Sprintf("%*s- Old%d\n%[1]*[2]s  - Keep this%[3]d\n", 4*i, "", i)
		}
		return testing.AllocsPerRun(1, func() { mustMerge(baseText, lateText, savedText) })
	}
	if shallow, deep := cost(5), cost(10); deep > 8*shallow {
		t.Errorf("10 levels take %.0f allocations, and 5 levels %.0f", deep, shallow)
	}
}
