package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
)

// paragraph returns one of 50 characters.
func paragraph(number int) string {
	return fmt.Sprintf("%-48s\n\n", fmt.Sprint("Paragraph ", number, "."))
}

// appends types at the end of a note.
func (p *person) appends(n noterest.Note, text string) {
	p.t.Helper()
	now := p.reads(n.Id)
	end := edit.Length(now.Body)
	p.types(n, now.Version, edit.Replace(end, end, end, text), newID()).Want(http.StatusOK)
}

// vanished returns how many characters of the parts no version in the history has.
func (p *person) vanished(n noterest.Note, parts []string) (count int) {
	p.t.Helper()
	history := strings.Join(p.textsOf(n), "|")
	for _, part := range parts {
		if !strings.Contains(history, part) {
			count += len(part)
		}
	}
	return count
}

func TestFewerThan200TypedCharactersVanishHoweverTheyAreDeleted(t *testing.T) {
	t.Parallel()
	var all []string
	for i := range 20 {
		all = append(all, paragraph(i))
	}
	nine := strings.Join(all[:9], "")
	type story func(w *world, ann, bob *person, n noterest.Note)
	for name, deletes := range map[string]story{
		"at once": func(_ *world, ann, _ *person, n noterest.Note) { ann.retypes(n.Id, nine, "") },
		"by two people in small steps": func(_ *world, ann, bob *person, n noterest.Note) {
			for i, one := range all[:16] {
				[]*person{ann, bob}[i%2].retypes(n.Id, one, "")
			}
		},
		"by a program": func(_ *world, ann, _ *person, n noterest.Note) {
			ann.saves(ann.reads(n.Id), strings.Join(all[9:], ""))
		},
		"by a suggestion": func(_ *world, ann, bob *person, n noterest.Note) {
			ann.do("POST", bob.suggests(ann.reads(n.Id), nine, "")+"/accept", nil).Want(http.StatusOK)
		},
		"after an upgrade or a restore": func(w *world, ann, _ *person, n noterest.Note) {
			w.db.Exec(w.t, "update notes set typed_inserted = default, typed_deleted = default where id = $1", n.Id)
			ann.retypes(n.Id, nine, "")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorkspace(t)
			ann, bob := w.person("Ann"), w.person("Bob")
			n := ann.writes("Plan", "")
			ann.shares(n.Id, bob, "editor")
			for five := range slices.Chunk(all, 5) {
				ann.appends(n, strings.Join(five, ""))
			}
			deletes(w, ann, bob, n)
			w.thins()
			if count := ann.vanished(n, all); count >= 200 {
				t.Errorf("%d characters have vanished", count)
			}
		})
	}
}

func TestAVersionIsKeptBeforeTheEditThatBringsBothCountsTo200(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, old := w.person("Ann"), strings.Repeat("o", 2000)
	n := ann.writes("Plan", old)
	ann.appends(n, strings.Repeat("a", 199)+"b")
	ann.retypes(n.Id, strings.Repeat("a", 199), "")
	ann.retypes(n.Id, "b", "c")
	ann.appends(n, strings.Repeat("d", 300)) // the counts have begun again
	want := []string{old, old + "b", old + "c" + strings.Repeat("d", 300)}
	if got := ann.textsOf(n); !slices.Equal(got, want) {
		t.Errorf("the history has %q", strings.ReplaceAll(strings.Join(got, "|"), old, "…"))
	}
}

func TestAPauseThatKeepsNoVersionDoesNotResetTheCounts(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", strings.Repeat("o", 2000))
	for i := range 8 { // after so many versions, a pause keeps only one an hour
		n = ann.changes(n, map[string]any{"title": fmt.Sprint("Plan ", i)})
	}
	draft := prose("word", 50)
	ann.appends(n, draft)
	w.clock.Move(11 * time.Minute)
	ann.renews()
	ann.appends(n, ".")
	ann.retypes(n.Id, draft, "")
	if ann.vanished(n, []string{draft}) > 0 {
		t.Error("no version has the draft")
	}
}

func TestThinningASeriesOfSmallReplacementsLosesFewerThan200CharactersBetweenTwoVersions(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, text := w.person("Ann"), prose("word", 100)
	n := ann.writes("Plan", text)
	var codes []string
	for i := range 10 {
		codes = append(codes, strings.Repeat(string(rune('A'+i)), 30))
		n = ann.saves(n, text+codes[i])
	}
	w.thins()
	history, inARow := strings.Join(ann.textsOf(n), "|"), 0
	for _, code := range codes {
		if inARow += len(code); strings.Contains(history, code) {
			inARow = 0
		}
		if inARow >= 200 {
			t.Fatalf("%d characters have vanished between two versions", inARow)
		}
	}
}
