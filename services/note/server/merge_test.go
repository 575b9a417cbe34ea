package server_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/merge/mergetest"
	"noteworks.dev/test/testenv"
)

// lateChange returns the request that changes a note's text to each of the texts in turn.
func lateChange(n noterest.Note, texts ...string) noterest.LateChange {
	late, before := noterest.LateChange{Version: n.Version, Base: n.Body}, n.Body
	for _, text := range texts {
		late.Edits, before = append(late.Edits, noterest.LateEdit{Key: newID(), Change: edit.Between(before, text)}), text
	}
	return late
}

func (p *person) merges(id string, late noterest.LateChange) noterest.MergedNote {
	p.t.Helper()
	return read[noterest.MergedNote](p.do("POST", notes+"/"+id+"/changes/merge", late).Want(http.StatusOK))
}

// assists calls a tool with pairs of old and new words, and returns its error, if any.
func (p *person) assists(tool string, n noterest.Note, pairs ...[2]string) (refusal string) {
	p.t.Helper()
	var edits []map[string]string
	for _, pair := range pairs {
		edits = append(edits, map[string]string{"old": pair[0], "new": pair[1]})
	}
	call := map[string]any{"name": tool, "arguments": map[string]any{"id": n.Id, "version": n.Version, "edits": edits}}
	body := p.narrowed(auth.Limits{}).do("POST", "/mcp", map[string]any{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call},
		header{"Accept", "application/json, text/event-stream"}).Want(http.StatusOK).Body
	var got struct {
		Result struct {
			IsError bool
			Content []struct{ Text string }
		}
	}
	if err := json.Unmarshal(body, &got); err != nil || len(got.Result.Content) == 0 {
		p.t.Fatalf("%s: %v", body, err)
	}
	if got.Result.IsError {
		return got.Result.Content[0].Text
	}
	return ""
}

func TestALateChangeOfTheSameSentenceBecomesASuggestionOnce(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.writes("Offer", "Price: 100 EUR.\r\nValid in May")
	ann.shares(n.Id, ben, "editor")
	ben.retypes(n.Id, "100", "120")
	late := lateChange(n, "Price: 1 EUR.\nValid in May", "Price: 150 EUR.\nValid in June")
	got, again := ann.merges(n.Id, late), ann.merges(n.Id, late)
	if got.Note.Body != "Price: 120 EUR.\r\nValid in June" || len(got.Conflicts) != 1 || got.Other.Name != "Ben" {
		t.Fatalf("merged to %+v", got)
	}
	if c := got.Conflicts[0]; c.Saved != "120" || c.Late != "150" || again.Note.Version != got.Note.Version || fmt.Sprint(again.Conflicts) != fmt.Sprint(got.Conflicts) {
		t.Errorf("first %+v, then %+v", got, again)
	}
	ann.types(n, n.Version, late.Edits[0].Change, late.Edits[0].Key).Want(http.StatusOK) // it was under way all the time
	if all, words := ben.threadsOf(n); len(all) != 1 || words[0] != "120" || all[0].Comments[0].Author.Name != "Ann" {
		t.Errorf("the threads are %+v", all)
	}
	ann.do("POST", threads(n.Id)+"/"+got.Conflicts[0].ThreadId+"/accept", nil).Want(http.StatusOK)
	if text := ben.reads(n.Id).Body; text != "Price: 150 EUR.\r\nValid in June" {
		t.Errorf("after accepting, the text is %q", text)
	}
}

func TestALateChangeGoesOnFromEditsWhoseResponseWasLost(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Offer", "In EUR. Price: 100")
	late := lateChange(n, "In EUR. Price: 1", "In EUR. Price: 15", "In EUR. Price: 150", "In EUR. Price: 1500")
	ann.types(n, n.Version, late.Edits[0].Change, late.Edits[0].Key).Want(http.StatusOK)
	ann.retypes(n.Id, "EUR", "USD")
	ann.merges(n.Id, noterest.LateChange{Version: late.Version, Base: late.Base, Edits: late.Edits[:3]})
	if got := ann.merges(n.Id, late); got.Note.Body != "In USD. Price: 1500" || len(got.Conflicts) > 0 {
		t.Errorf("merged to %+v", got)
	}
}

func TestALateChangeThatCannotBeMadeSavesNothing(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, vic := w.person("Ann"), w.person("Vic")
	n := ann.writes("Offer", "Price: 100 EUR")
	ann.shares(n.Id, vic, "commenter")
	saved, at := ann.retypes(n.Id, "100", "120"), notes+"/"+n.Id+"/changes/merge"
	ann.do("POST", at, lateChange(n, "Cost: "+strings.Repeat("9", 10_001)+" EUR")).Problem(http.StatusBadRequest, "suggestion-too-long")
	vic.do("POST", at, lateChange(n, "Free")).Problem(http.StatusForbidden, "role-too-low")
	misfit := lateChange(n, "Free")
	misfit.Base = "Other"
	ann.do("POST", at, misfit).Problem(http.StatusBadRequest, "invalid-edits")
	ann.do("POST", at, map[string]any{"version": 1, "base": "", "edits": []any{}}).Problem(http.StatusBadRequest, "invalid-edits")
	if now := ann.reads(n.Id); now.Version != saved.Version {
		t.Errorf("the note is %+v", now)
	}
}

func TestTwoClicksOnABoxAtTheSameMomentCountOnce(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("List", "- [ ] milk")
	for _, mark := range []string{"x", " "} {
		clients := []*edit.Client{edit.NewClient(n.Body, int(n.Version), newID), edit.NewClient(n.Body, int(n.Version), newID)}
		for _, c := range clients {
			if err := c.Type(3, 4, mark); err != nil {
				t.Fatal(err)
			}
			ann.settles(n, c, false)
		}
		if n = ann.reads(n.Id); n.Body != "- ["+mark+"] milk" || clients[1].Text() != n.Body {
			t.Errorf("the note has %q, and the second client %q", n.Body, clients[1].Text())
		}
	}
}

func TestAPropertyThatIsDeletedWhileItIsRenamedKeepsItsNewName(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Deal", "---\nStatus: Open\nClient: A\n---\n")
	rename := map[string]any{"name": "Status", "newName": "Phase"}
	ann.do("PATCH", notes+"/"+n.Id+"/properties", rename).Want(http.StatusOK)

	deletion := map[string]any{"key": "k", "change": edit.Replace(len(n.Body), 4, 17, "")}
	typed := map[string]any{"version": 1, "key": "k", "change": deletion["change"]}
	ann.do("POST", notes+"/"+n.Id+"/changes", typed, seenVersion(1)).Problem(http.StatusConflict, "edit-late")
	late := map[string]any{"version": 1, "base": n.Body, "edits": []any{deletion}}
	ann.do("POST", notes+"/"+n.Id+"/changes/merge", late).Want(http.StatusOK)
	if got := ann.reads(n.Id).Body; got != "---\nPhase: Open\nClient: A\n---\n" {
		t.Errorf("the note has %q", got)
	}
}

func TestAssistantsAndSuggestionsAreRefusedForWordsThatGrew(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	for _, grown := range [][2]string{{" EUR", "0 EUR"}, {": ", ": 2"}, {" EUR", ",50 EUR"}} {
		n := ann.writes("Offer", "Price: 100 EUR")
		suggested := ann.suggests(n, "100", "120")
		saved := ann.changes(n, map[string]any{"body": strings.Replace(n.Body, grown[0], grown[1], 1)})
		ann.do("POST", suggested+"/accept", nil).Problem(http.StatusConflict, "words-changed")
		ann.do("POST", threads(n.Id), suggestion(n, "100", "120")).Problem(http.StatusConflict, "words-changed")
		for _, tool := range []string{"edit_note", "suggest_edit"} {
			if said := ann.assists(tool, n, [2]string{"100", "120"}); !strings.HasPrefix(said, "words-changed") || !strings.Contains(said, saved.Body) {
				t.Errorf("after %q, %s says %q", saved.Body, tool, said)
			}
		}
	}
}

func TestAnInsertionWhoseSurroundingsWereReplacedIsOutdated(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Plan", "We ship on Monday")
	replace, insert := ann.suggests(n, "We ship on Monday", "Delivery is off"), ann.suggests(n, "ship|", " early")
	ann.do("POST", replace+"/accept", nil).Want(http.StatusOK)
	ann.do("POST", insert+"/accept", nil).Problem(http.StatusConflict, "words-changed")
	if said := ann.assists("edit_note", n, [2]string{"ship", "ship early"}); !strings.HasPrefix(said, "words-changed") {
		t.Errorf("the assistant hears %q", said)
	}
}

func TestAssistantsAndSuggestionsFollowAMovedParagraph(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	const more = "The hedge is cut.\n\nThe roof is new.\n\nThe door is red."
	n := ann.writes("House", "Rent is 900 a month\n\n"+more)
	suggested := ann.suggests(n, "900", "950")
	ann.changes(n, map[string]any{"body": more + "\n\nRent is 900 a month"})
	ann.do("POST", suggested+"/accept", nil).Want(http.StatusOK)
	if said := ann.assists("edit_note", n, [2]string{"month", "week"}); ann.reads(n.Id).Body != more+"\n\nRent is 950 a week" {
		t.Errorf("the text is %q; %s", ann.reads(n.Id).Body, said)
	}
}

func TestTwoCorrectionsInOneSentenceAreBothAcceptedAlsoAfterAMove(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	const more = "The hedge is cut.\n\nThe roof is new."
	n := ann.writes("House", "Our rnet is dew on Monday.\n\n"+more)
	first, second := ann.suggests(n, "rnet", "rent"), ann.suggests(n, "dew", "due")
	ann.changes(n, map[string]any{"body": more + "\n\nOur rnet is dew on Monday."})
	ann.do("POST", first+"/accept", nil).Want(http.StatusOK)
	ann.do("POST", second+"/accept", nil).Want(http.StatusOK)
	if text := ann.reads(n.Id).Body; text != more+"\n\nOur rent is due on Monday." {
		t.Errorf("the text is %q", text)
	}
}

func TestWordsThatEndInsideACharacterAreRefused(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Plan", "one\r\ncafe\u0301")
	for _, old := range []string{"one\r", "cafe"} {
		if said := ann.assists("edit_note", n, [2]string{old, "x"}); !strings.HasPrefix(said, "invalid-edits") {
			t.Errorf("%q is answered %q", old, said)
		}
	}
	ann.do("POST", threads(n.Id), suggestion(n, "cafe", "shop")).Problem(http.StatusBadRequest, "invalid-anchor")
}

// The app and the terminal both send late changes.
func TestNoKindOfCallerInventsOrLosesAWord(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	// Each kind prepares its change, and returns what makes it and says which texts are only suggested.
	for kind, prepare := range map[string]func(*person, *mergetest.Case, noterest.Note) func() []string{
		"a late change": asLateChange, "an assistant": asAssistant, "suggestions": asSuggestions,
	} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			ann, ben := ann.in(t), ben.in(t)
			for seed := range testenv.Size[uint64](t, 3, 20) {
				c := mergetest.NewInPlace(seed, 6)
				if kind == "a late change" {
					c = mergetest.New(seed, 6)
				}
				n := ann.writes("Plan", c.Base)
				ann.shares(n.Id, ben, "editor")
				commented := []string{c.Untouched[0], c.Untouched[len(c.Untouched)/2], c.Untouched[len(c.Untouched)-1]}
				for _, word := range commented {
					ben.discusses(n, word, "Hm")
				}
				finish := prepare(ann, c, n)
				if c.Saved != c.Base {
					ben.types(n, n.Version, merge.Between(c.Base, c.Saved), newID()).Want(http.StatusOK)
				}
				_, before := ben.threadsOf(n)
				suggested := finish()
				if err := c.Check(ben.reads(n.Id).Body, suggested); err != nil {
					t.Fatalf("seed %d: %v\nmerged:\n%s", seed, err, ben.reads(n.Id).Body)
				}
				_, after := ben.threadsOf(n)
				for i, word := range commented {
					if before[i] == word && after[i] != word {
						t.Errorf("seed %d: the comment on %q is on %q", seed, word, after[i])
					}
				}
			}
		})
	}
}

func asLateChange(p *person, c *mergetest.Case, n noterest.Note) func() []string {
	return func() (suggested []string) {
		for _, one := range p.merges(n.Id, lateChange(n, c.Late)).Conflicts {
			suggested = append(suggested, *read[noterest.Thread](p.do("GET", threads(n.Id)+"/"+one.ThreadId, nil).Want(http.StatusOK)).Replacement)
		}
		return suggested
	}
}

func asAssistant(p *person, c *mergetest.Case, n noterest.Note) func() []string {
	return func() (refused []string) {
		for _, pair := range c.Pairs {
			if said := p.assists("edit_note", n, pair); strings.HasPrefix(said, "words-changed") {
				refused = append(refused, pair[1])
			} else if said != "" {
				p.t.Fatal(said)
			}
		}
		return refused
	}
}

func asSuggestions(p *person, c *mergetest.Case, n noterest.Note) func() []string {
	var paths []string
	for _, pair := range c.Pairs {
		paths = append(paths, p.suggests(n, pair[0], pair[1]))
	}
	return func() (outdated []string) {
		for i, path := range paths {
			if got := p.do("POST", path+"/accept", nil); got.Status != http.StatusOK {
				got.Problem(http.StatusConflict, "words-changed")
				if !strings.Contains(c.Saved, c.Pairs[i][1]) { // otherwise both have ticked it
					outdated = append(outdated, c.Pairs[i][1])
				}
			}
		}
		return outdated
	}
}
