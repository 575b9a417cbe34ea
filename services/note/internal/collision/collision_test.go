package collision_test

import (
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/collision"
)

type part struct {
	from, to int
	text     string
}

func changeOf(t *testing.T, text string, parts []part) edit.Change {
	t.Helper()
	all := edit.Replace(edit.Length(text), 0, 0, "")
	for i := len(parts) - 1; i >= 0; i-- {
		var err error
		if all, err = all.Compose(edit.Replace(all.NewLen(), parts[i].from, parts[i].to, parts[i].text)); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

// merged returns the text after two edits of it, in this order.
func merged(t *testing.T, text string, first, second []part) string {
	t.Helper()
	apply := func(c edit.Change, text string) string {
		after, err := c.Apply(text)
		if err != nil {
			t.Fatal(err)
		}
		return after
	}
	theirs := changeOf(t, text, first)
	mine, err := changeOf(t, text, second).Map(theirs, false)
	if err != nil {
		t.Fatal(err)
	}
	e := collision.Edit{Change: mine, Before: apply(theirs, text), Unseen: []edit.Change{theirs}}
	e.After = apply(mine, e.Before)
	return apply(collision.Mend(e), e.After)
}

func TestAFormatAndASplitOfTheSameWordsBothHoldInEitherOrder(t *testing.T) {
	t.Parallel()
	bold := []part{{2, 2, "**"}, {11, 11, "**"}}
	for name, c := range map[string]struct {
		text          string
		format, split []part
		want          string
	}{
		"an item":           {"- Milk eggs", bold, []part{{7, 7, "\n- "}}, "- **Milk** \n- **eggs**"},
		"before a space":    {"- Milk eggs", bold, []part{{6, 6, "\n- "}}, "- **Milk**\n-  **eggs**"},
		"a paragraph":       {"🙂Milk eggs", bold, []part{{6, 7, "\n\n"}}, "🙂**Milk**\n\n**eggs**"},
		"a task, and words": {"- Milk eggs", bold, []part{{6, 6, "y\n- [ ] 6"}}, "- **Milky**\n- [ ] **6 eggs**"},
		"a line elsewhere":  {"- Milk eggs, tea", bold, []part{{13, 13, "\n- "}}, "- **Milk eggs**, \n- tea"},
		"marks in two lines": {
			"- Milk\neggs", []part{{2, 2, "*"}, {11, 11, "*"}}, []part{{4, 4, "\n"}}, "- *Mi\nlk\neggs*",
		},
		"bold is taken away": {
			"- **Milk eggs**", []part{{2, 4, ""}, {13, 15, ""}}, []part{{8, 9, "**\n- **"}}, "- Milk\n- eggs",
		},
		"other words are deleted": {
			"12**Milk eggs**34", []part{{0, 2, ""}, {15, 17, ""}}, []part{{8, 9, "**\n\n**"}}, "**Milk**\n\n**eggs**",
		},
	} {
		for _, got := range []string{merged(t, c.text, c.format, c.split), merged(t, c.text, c.split, c.format)} {
			if got != c.want {
				t.Errorf("%s: got %q", name, got)
			}
		}
	}
}

func TestAPropertyThatSomebodyHasJustChangedIsNotDeleted(t *testing.T) {
	t.Parallel()
	const two, one = "---\nStatus: Open\nClient: A\n---\nText", "---\nStatus: Open\n---\nText"
	rename, line := []part{{4, 10, "Phase"}}, []part{{4, 17, ""}}
	for name, c := range map[string]struct {
		text           string
		change, delete []part
		want           string
	}{
		"its name":         {two, rename, line, "---\nPhase: Open\nClient: A\n---\nText"},
		"its value":        {two, []part{{12, 16, "Done"}}, line, "---\nStatus: Done\nClient: A\n---\nText"},
		"the last one":     {one, rename, []part{{0, 21, ""}}, "---\nPhase: Open\n---\nText"},
		"another property": {two, []part{{25, 26, "B"}}, line, "---\nClient: B\n---\nText"},
	} {
		if got := merged(t, c.text, c.change, c.delete); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
