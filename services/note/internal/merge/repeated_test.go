package merge_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestTheSameDeletionOfARepeatedUnitCountsOnce(t *testing.T) {
	t.Parallel()
	for _, shape := range []struct{ start, unit, end string }{
		{"```\nAnn\n", "on\n", "Ben\n```"},
		{"```\nAnn\n", "on\noff\n", "Ben\n```"},
		{"- Ann\n", "- on\n", "- Ben"},
		{"Ann\n\n", "On.\n\n", "Ben"},
		{"Ann runs. ", "It is on. ", "Ben runs."},
		{"|a|\n|-|\n|Ann|\n", "|on|\n", "|Ben|"},
	} {
		text := func(times int) string { return shape.start + strings.Repeat(shape.unit, times) + shape.end }
		for _, others := range []*strings.Replacer{
			strings.NewReplacer("Ann", "Eva"), strings.NewReplacer("Ann", "Eva", "Ben", "Kim"),
			strings.NewReplacer("Ann\n", "", "Ben", "Kim"),
		} {
			changed := others.Replace(text(4))
			for _, sides := range [][2]string{{changed, text(4)}, {text(4), changed}} {
				if r := mustMerge(text(5), sides[0], sides[1]); strings.Count(r.Text, shape.unit) < 4 {
					t.Errorf("%q become %q", sides, shown(t, r))
				}
			}
		}
	}
}

func TestEntriesInAListOfFreeSlotsKeepTheirPlaces(t *testing.T) {
	t.Parallel()
	for _, slot := range []string{"1. %s\n", "- %s\n", "%s\n\n", "|%s|open|\n", "- [ ] %s\n"} {
		list := func(taken, other int, name string) string {
			text := "|a|b|\n|-|-|\n"
			if slot[0] != '|' {
				text = ""
			}
			for i := range 5 {
				entry := "free"
				if taken>>i&1 == 1 {
					entry = fmt.Sprint(name, i)
				} else if other>>i&1 == 1 {
					entry = fmt.Sprint("Ann", i)
				}
				text += fmt.Sprintf(slot, entry)
			}
			return text
		}
		for theirs := range 32 {
			for ours := range 32 {
				r := mustMerge(list(0, 0, ""), list(ours, 0, "Ben"), list(0, theirs, ""))
				if r.Text != list(ours&^theirs, theirs, "Ben") || accepted(t, r) != list(ours, theirs, "Ben") {
					t.Fatalf("%05b and %05b become %q", theirs, ours, shown(t, r))
				}
			}
		}
	}
}

func TestChangesOfEqualLinesStayWithTheirLines(t *testing.T) {
	t.Parallel()
	pills := func(boxes string) (text string) {
		for _, box := range boxes {
			text += "- [" + string(box) + "] Take pill\n"
		}
		return text
	}
	requireMerges(t, []example{
		{"ticks", pills("    "), pills("  x "), pills("x x "), pills("x x ")},
		{
			"cancelled slots",
			"- Zoe\n- free\n- Ben\n- free", "- Zoe\n- Ann\n- Ben\n- free", "- free\n- free\n- free\n- free",
			"- free\n- Ann\n- free\n- free",
		},
		{
			"an entry and a further slot",
			"1. free\n2. free", "1. free\n2. Ann", "1. Ben\n2. free\n3. free", "1. Ben\n2. Ann\n3. free",
		},
		{"the same tick and a further task", pills("   "), pills("x   "), pills("x  "), pills("x   ")},
		{
			"a line above",
			"- free\n- Al\n- free", "- Ann\n- Al\n- free", "- Hi\n- free\n- Al\n- free", "- Hi\n- Ann\n- Al\n- free",
		},
		{
			"a line before repeated ones",
			"- Stir\n- Stir", "- Add salt\n- Stir\n- Stir", "- Stir\n- Stir well", "- Add salt\n- Stir\n- Stir well",
		},
		{
			"the days move on",
			"# Mon\n- free\n- free\n# Tue\n- free\n- free", "# Tue\n- free\n- free\n# Wed\n- free\n- free",
			"# Mon\n- free\n- free\n# Tue\n- Ann\n- free", "# Tue\n- Ann\n- free\n# Wed\n- free\n- free",
		},
		{
			"a line is moved past a repeated one",
			"- Run\n- Rest\n- Swim\n- Rest", "- Rest\n- Run\n- Swim\n- Rest", "- Run\n  - far\n- Rest\n- Swim\n- Rest",
			"- Rest\n- Run\n  - far\n- Swim\n- Rest",
		},
		{
			"a line below, and other entries",
			"- free\n- free\n- free", "- free\n- Ann\n- free", "- Zoe\n- free\n- Ben\n- Bye",
			"- Zoe\n- Ann\n- Ben\n- Bye",
		},
		{
			"somebody takes another slot",
			"1. Al\n2. free\n3. free\n4. free", "1. Al\n2. Ann\n3. free\n4. free", "1. free\n2. free\n3. free\n4. Al",
			"1. free\n2. Ann\n3. free\n4. Al",
		},
	})
}

func TestDistantChangesOfALongTextWithRepeatedLinesMerge(t *testing.T) {
	t.Parallel()
	lines := strings.Repeat("on\noff\n", 1000)
	log := func(first, second, third string) string {
		return "```\n" + first + lines + second + lines + third + "```"
	}
	r := mustMerge(log("on\n", "on\n", "on\n"), log("up\n", "on\n", "up\nup\n"), log("on\n", "down\n", "on\n"))
	if r.Text != log("up\n", "down\n", "up\nup\n") || len(r.Conflicts) > 0 {
		t.Errorf("%d conflicts in a text of %d bytes", len(r.Conflicts), len(r.Text))
	}
}
