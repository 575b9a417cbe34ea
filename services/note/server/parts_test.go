package server_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
)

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
