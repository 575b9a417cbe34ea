package server_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
)

// movesPriya merges a late move into a line that has changed. It returns the paths of the move's halves.
func (p *person) movesPriya() (n noterest.Note, removal, addition string) {
	p.t.Helper()
	n = p.writes("Rota", "Mon: Ann, Priya\r\nTue: Ben")
	p.retypes(n.Id, "Ben", "Ben, Eva")
	conflicts := p.merges(n.Id, lateChange(n, "Mon: Ann\nTue: Ben, Priya")).Conflicts
	return n, threads(n.Id) + "/" + conflicts[0].ThreadId, threads(n.Id) + "/" + conflicts[1].ThreadId
}

func TestAcceptingTheRemovalOfMovedWordsPutsThemInTheirNewPlace(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n, removal, addition := ann.movesPriya()
	before := ann.reads(n.Id)
	got := read[noterest.Thread](ann.do("POST", removal+"/accept", nil).Want(http.StatusOK))
	if all := *got.Companions; len(all) != 1 || !strings.HasSuffix(addition, all[0]) {
		t.Errorf("its companions are %q", all)
	}
	ann.do("POST", addition+"/accept", nil).Want(http.StatusOK)
	if now := ann.reads(n.Id); now.Body != "Mon: Ann\r\nTue: Ben, Priya" || now.Version != before.Version+1 {
		t.Errorf("the note is %+v", now)
	}
	all, words := ann.threadsOf(n)
	slices.Sort(words)
	if !*all[0].Accepted || !*all[1].Accepted || !slices.Equal(words, []string{"", "Priya"}) {
		t.Errorf("the threads %+v are about %q", all, words)
	}
}

func TestTheRemovalOfMovedWordsCanFollowTheirAddition(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n, removal, addition := ann.movesPriya()
	for _, step := range [][2]string{{addition, "Mon: Ann, Priya"}, {removal, "Mon: Ann"}} {
		ann.do("POST", step[0]+"/accept", nil).Want(http.StatusOK)
		if text := ann.reads(n.Id).Body; text != step[1]+"\r\nTue: Ben, Priya" {
			t.Errorf("the text is %q", text)
		}
	}
}

func TestMovedWordsThatNothingPutsBackAreRemovedOnlyIfThePersonAgrees(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	rejected := map[string]any{"resolved": true}
	for name, endAddition := range map[string]func(id, path string){
		"rejected": func(_, path string) { ann.do("PATCH", path, rejected).Want(http.StatusOK) },
		"deleted":  func(_, path string) { ann.do("DELETE", path, nil).Want(http.StatusNoContent) },
		"outdated": func(id, _ string) { ann.retypes(id, "Eva", "Zoe") },
		"undone": func(id, path string) {
			ann.do("POST", path+"/accept", nil).Want(http.StatusOK)
			ann.retypes(id, "Ben, Priya", "Ben")
		},
	} {
		n, removal, addition := ann.movesPriya()
		endAddition(n.Id, addition)
		refusal := ann.do("POST", removal+"/accept", nil)
		refusal.Problem(http.StatusConflict, "removes-moved")
		text := ann.reads(n.Id).Body
		if !strings.Contains(text, "Priya") || !strings.Contains(string(refusal.Body), `"moved":["Priya"]`) {
			t.Errorf("%s: the text is %q after %s", name, text, refusal.Body)
		}
		ann.do("POST", removal+"/accept", nil, header{"Remove-Moved", "true"}).Want(http.StatusOK)
		if text := ann.reads(n.Id).Body; strings.Contains(text, "Priya") {
			t.Errorf("%s: after agreeing, the text is %q", name, text)
		}
	}
}

func TestMovedWordsThatSomebodyHasTypedInTheirNewPlaceNeedNoAgreement(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n, removal, addition := ann.movesPriya()
	ann.do("PATCH", addition, map[string]any{"resolved": true}).Want(http.StatusOK)
	ann.retypes(n.Id, "Eva", "Eva, Priya")
	ann.do("POST", removal+"/accept", nil).Want(http.StatusOK)
	if text := ann.reads(n.Id).Body; text != "Mon: Ann\r\nTue: Ben, Eva, Priya" {
		t.Errorf("the text is %q", text)
	}
}

func TestMovedWordsThatSomebodyHasWrittenElsewhereStillNeedAgreement(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	for _, elsewhere := range [][2]string{{"Eva", "Eva\nWed: Ben, Eva, Priya"}, {"Mon", "Ask Priya.\n\nMon"}} {
		n, removal, addition := ann.movesPriya()
		ann.retypes(n.Id, elsewhere[0], elsewhere[1])
		ann.do("PATCH", addition, map[string]any{"resolved": true}).Want(http.StatusOK)
		ann.do("POST", removal+"/accept", nil).Problem(http.StatusConflict, "removes-moved")
		ann.do("DELETE", addition, nil).Want(http.StatusNoContent)
		ann.do("POST", removal+"/accept", nil).Problem(http.StatusConflict, "removes-moved")
	}
}

// withoutMissing also agrees to publishing, because the user service of these tests knows no links.
func withoutMissing() []header { return []header{{"Skip-Missing", "true"}, {"Show-Withheld", "true"}} }

func TestTheRestOfALongConflictIsAcceptedIfThePersonAgrees(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n, long := ann.writes("Rota", "Tue: Ben"), fmt.Sprint("Tue: ", rand.Perm(12_000))
	ann.retypes(n.Id, "Ben", "Eva")
	parts := ann.merges(n.Id, lateChange(n, long)).Conflicts
	want := long
	for _, i := range []int{1, 3} {
		ann.do("DELETE", threads(n.Id)+"/"+parts[i].ThreadId, nil).Want(http.StatusNoContent)
		want = strings.Replace(want, parts[i].Late, "", 1)
	}
	third := threads(n.Id) + "/" + parts[2].ThreadId
	ann.do("POST", third+"/accept", nil).Problem(http.StatusConflict, "part-missing")
	ann.do("POST", third+"/accept", nil, withoutMissing()...).Want(http.StatusOK)
	if text := ann.reads(n.Id).Body; text != want {
		t.Errorf("the text has %d of %d bytes, or another order", len(text), len(want))
	}
}

func TestAReopenedPartIsNoWholeConflict(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Rota", "Tue: Ben")
	ann.retypes(n.Id, "Ben", "Eva")
	parts := ann.merges(n.Id, lateChange(n, fmt.Sprint("Tue: ", rand.Perm(3000)))).Conflicts
	first, second := threads(n.Id)+"/"+parts[0].ThreadId, threads(n.Id)+"/"+parts[1].ThreadId
	ann.do("PATCH", second, map[string]any{"resolved": true}).Want(http.StatusOK)
	ann.do("POST", first+"/accept", nil, withoutMissing()...).Want(http.StatusOK)
	ann.retypes(n.Id, parts[0].Late, "Eva")
	ann.do("PATCH", second, map[string]any{"resolved": false}).Want(http.StatusOK)
	ann.do("POST", second+"/accept", nil).Problem(http.StatusConflict, "part-missing")
}

func TestThePartsOfALongConflictAreAcceptedTogether(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n, long := ann.writes("Rota", "Tue: Ben"), fmt.Sprint("Tue: ", rand.Perm(8000))
	ann.retypes(n.Id, "Ben", "Eva")
	parts := ann.merges(n.Id, lateChange(n, long)).Conflicts
	second, third := threads(n.Id)+"/"+parts[1].ThreadId, threads(n.Id)+"/"+parts[2].ThreadId
	ann.do("PATCH", second, map[string]any{"resolved": true}).Want(http.StatusOK)
	ann.do("POST", third+"/accept", nil).Problem(http.StatusConflict, "part-missing")
	ann.do("PATCH", second, map[string]any{"resolved": false}).Want(http.StatusOK)
	ann.do("POST", third+"/accept", nil).Want(http.StatusOK)
	if text := ann.reads(n.Id).Body; text != long {
		t.Errorf("the text has %d of %d bytes, or another order", len(text), len(long))
	}
	all, words := ann.threadsOf(n)
	for i := range all {
		if words[i] != *all[i].Replacement {
			t.Errorf("a part is at %+v", all[i].Anchor)
		}
	}
}
