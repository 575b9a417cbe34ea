package server_test

import (
	"net/http"
	"path"
	"slices"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
)

func TestTheStoredHalvesOfAMoveStayCompanions(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Rota", "Mon: Ann, Priya\nTue: Ben")
	removal, addition := ann.suggests(n, ", Priya", ""), path.Base(ann.suggests(n, "Ben", "Ben, Priya"))
	moves := `{"moves":[{"quote":"Priya","kept":{"words":["Priya"]},"isHalf":true,"to":"` + addition + `"}]}`
	w.db.Exec(t, `update note_threads set suggestion = (suggestion::jsonb || $2::text::jsonb)::text where id = $1`,
		path.Base(removal), moves)

	response := ann.do("POST", removal+"/accept", nil, header{"Remove-Moved", "true"}).Want(http.StatusOK)
	got := read[noterest.Thread](response)
	if !slices.Equal(*got.Companions, []string{addition}) {
		t.Errorf("its companions are %q", *got.Companions)
	}
	if now := ann.reads(n.Id); now.Body != "Mon: Ann\nTue: Ben, Priya" || now.Version != n.Version+1 {
		t.Errorf("the note is %+v", now)
	}
}
