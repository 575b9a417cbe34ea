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

func applied(t *testing.T, c edit.Change, text string) string {
	t.Helper()
	after, err := c.Apply(text)
	if err != nil {
		t.Fatal(err)
	}
	return after
}

// collided returns the second of two edits of one text.
func collided(t *testing.T, text string, first, second []part) collision.Edit {
	t.Helper()
	theirs := changeOf(t, text, first)
	mine, err := changeOf(t, text, second).Map(theirs, false)
	if err != nil {
		t.Fatal(err)
	}
	after := applied(t, mine, applied(t, theirs, text))
	return collision.Edit{Change: mine, After: after, Earlier: []collision.Earlier{{Change: theirs}}}
}

func merged(t *testing.T, text string, first, second []part) string {
	t.Helper()
	e := collided(t, text, first, second)
	return applied(t, collision.Mend(e), e.After)
}

func TestNobodyCollidesWithTheirOwnEdit(t *testing.T) {
	t.Parallel()
	e := collided(t, "- Milk eggs", []part{{2, 2, "**"}, {11, 11, "**"}}, []part{{7, 7, "\n- "}})
	e.Earlier[0].IsSeen = true
	if mend := collision.Mend(e); !mend.Empty() {
		t.Errorf("the text becomes %q", applied(t, mend, e.After))
	}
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
		"a heading":         {"- Milk eggs", bold, []part{{6, 7, "\n## "}}, "- **Milk**\n## **eggs**"},
		"code":              {"```\na b", []part{{4, 4, "_"}, {7, 7, "_"}}, []part{{5, 6, "\n"}}, "```\n_a\nb_"},
		"a line elsewhere":  {"- Milk eggs, tea", bold, []part{{13, 13, "\n- "}}, "- **Milk eggs**, \n- tea"},
		"marks in two lines": {
			"- Milk\neggs", []part{{2, 2, "*"}, {11, 11, "*"}}, []part{{4, 4, "\n"}}, "- *Mi\nlk\neggs*",
		},
		"bold is taken away": {
			"- **Milk eggs**", []part{{2, 4, ""}, {13, 15, ""}}, []part{{8, 9, "**\n- **"}}, "- Milk\n- eggs",
		},
		"a part is made plain": {
			"**a b c d**", []part{{3, 3, "**"}, {8, 8, "**"}}, []part{{5, 6, "**\n\n**"}}, "**a** b\n\nc **d**",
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
