package server_test

import (
	"fmt"
	"net/http"
	"testing"

	"noteworks.dev/services/api/edit"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/event"
)

func checksumOf(text string) header { return header{"Text-Checksum", edit.Checksum(text)} }

func TestAfterARecoveryAnEditOfALostTextIsRefused(t *testing.T) {
	t.Parallel()
	for name, rents := range map[string][]string{
		"the version is lower": {}, "the version is equal": {"953"}, "the version is higher": {"953", "954"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorkspace(t)
			ann := w.person("Ann")
			n := ann.writes("Flat", "Rent: 800")
			ann.types(n, 1, edit.Replace(9, 6, 9, "900"), "lost").Want(http.StatusOK)

			// The service keeps running, so nothing that it remembers may count.
			w.db.Exec(t, `update notes set version = 1, body = 'Rent: 800' where id = $1`, n.Id)
			w.db.Exec(t, `delete from note_edits where note_id = $1`, n.Id)
			want := "Rent: 800"
			for i, rent := range rents {
				ann.types(n, int32(i+1), edit.Replace(9, 6, 9, rent), rent).Want(http.StatusOK)
				want = "Rent: " + rent
			}

			lost := checksumOf("Rent: 900")
			typed := noterest.NewEdit{Version: 2, Change: edit.Replace(9, 9, 9, " is agreed"), Key: "tab"}
			ann.do("POST", changes(n), typed, lost).Problem(http.StatusConflict, "text-differs")
			ann.do("GET", changes(n)+"?since=2", nil, lost).Problem(http.StatusConflict, "text-differs")
			ann.do("GET", changes(n)+"?since=1", nil, checksumOf("Rent: 800")).Want(http.StatusOK)
			if got := ann.reads(n.Id).Body; got != want {
				t.Errorf("the note has %q, want %q", got, want)
			}
		})
	}
}

func TestTheTextOfEveryKindOfVersionCanBeVerified(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "a\r\nb")
	ann.changes(n, map[string]any{"body": "one"})
	ann.changes(ann.reads(n.Id), map[string]any{"title": "Another"})
	typed := noterest.NewEdit{Version: 2, Change: edit.Replace(3, 3, 3, " two"), Key: "typed"}
	for range 2 { // a repetition succeeds, too
		ann.do("POST", changes(n), typed, checksumOf("one")).Want(http.StatusOK)
	}
	ann.do("POST", changes(n)+"/merge", noterest.LateChange{
		Version: 4, Base: "one two", Edits: []noterest.LateEdit{{Key: "late", Change: edit.Replace(7, 0, 3, "1")}},
	}).Want(http.StatusOK)

	for i, text := range []string{"a\nb", "one", "one", "one two", "1 two"} {
		path := fmt.Sprintf("%s?since=%d", changes(n), i+1)
		response := ann.do("GET", path, nil, checksumOf(text), header{"Prefer", "return=minimal"})
		if got := read[noterest.Changes](response.Want(http.StatusOK)); got.Version != 5 || len(got.Versions) != 0 {
			t.Errorf("version %d: %+v", i+1, got)
		}
		ann.do("GET", path, nil, checksumOf("other")).Problem(http.StatusConflict, "text-differs")
	}
	m, err := event.Decode[*notev1.NoteChanged](allAbout[*notev1.NoteChanged](w.heard, n.Id, 4)[2])
	if err != nil || m.GetEdits()[0].GetBaseChecksum() != edit.Checksum("one") {
		t.Errorf("the event is %v, %v", m, err)
	}
	ann.do("GET", changes(n), nil, header{"Text-Checksum", "12x45678"}).
		Problem(http.StatusBadRequest, "invalid-checksum")
}

func TestAnEditIsMergedWithOneThatWasSavedWithoutAChecksum(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "one")
	ann.types(n, 1, edit.Replace(3, 3, 3, " two"), "old").Want(http.StatusOK)
	w.db.Exec(t, `update note_edits set edits = edits::jsonb #- '{0,baseChecksum}' where note_id = $1`, n.Id)

	typed := noterest.NewEdit{Version: 1, Change: edit.Replace(3, 0, 3, "1"), Key: "new"}
	ann.do("POST", changes(n), typed, checksumOf("one")).Want(http.StatusOK)
	if got := ann.reads(n.Id).Body; got != "1 two" {
		t.Errorf("the note has %q", got)
	}
}
