package server_test

import (
	"net/http"
	"testing"
	"time"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
)

func TestANoteHasEveryFileThatItShows(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	shared := ann.writes("Shared", "")
	ann.shares(shared.Id, bob, "viewer")
	types := func(n noterest.Note, change ...any) {
		ann.do("POST", notes+"/"+n.Id+"/changes", map[string]any{"version": ann.reads(n.Id).Version, "change": change, "key": newID()}).Want(http.StatusOK)
	}
	for way, write := range map[string]func(text string) noterest.Note{
		"a new note": func(text string) noterest.Note { return ann.writesBelow(shared, "", text) },
		"a whole text": func(text string) noterest.Note {
			return ann.changes(ann.writesBelow(shared, "", ""), map[string]any{"body": text})
		},
		"pasting": func(text string) noterest.Note {
			n := ann.writesBelow(shared, "", "")
			types(n, []any{0, text})
			return n
		},
		"typing the end of the address": func(text string) noterest.Note {
			n := ann.writesBelow(shared, "", text[:30])
			types(n, 30, []any{0, text[30:]})
			return n
		},
	} {
		private := ann.writes("Private", "")
		picture := ann.attaches(private, "a.txt", noise(10))
		bob.do("GET", files+picture.Id, nil).Want(http.StatusNotFound)
		n := write("![](/files/" + picture.Id + "#8x6)")
		for _, path := range []string{"", "?permanently=true"} {
			ann.do("DELETE", notes+"/"+private.Id+path, nil).Want(http.StatusNoContent)
			if got := bob.do("GET", files+picture.Id, nil); got.Status != http.StatusOK {
				t.Fatalf("after %s, the file is answered %d", way, got.Status)
			}
		}
		if got := read[noterest.FileList](bob.do("GET", notes+"/"+n.Id+"/files", nil)).Items; len(got) != 1 {
			t.Errorf("after %s, the note has the files %v", way, got)
		}
		w.db.Exec(t, "update note_files set used_at = $2 where workspace_id = $1",
			w.workspace, w.clock.Now().Add(-40*24*time.Hour))
		if err := (file.Store{DB: w.database()}).ForgetUnused(t.Context(), note.WorkspaceID(w.workspace)); err != nil {
			t.Fatal(err)
		}
		bob.do("GET", files+picture.Id, nil).Want(http.StatusOK)
		ann.do("DELETE", notes+"/"+n.Id, nil).Want(http.StatusNoContent)
		ann.do("DELETE", notes+"/"+n.Id+"?permanently=true", nil).Want(http.StatusNoContent)
		if left := w.rows("note_files") + w.rows("file_uses"); left != 0 {
			t.Errorf("after %s, %d rows outlive the file's last note", way, left)
		}
	}
}

func TestTheAddressOfAFileGivesNoAccessToIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, eve := w.person("Ann"), w.person("Eve")
	secret := ann.attaches(ann.writes("Private", ""), "a.txt", noise(10))
	bait := eve.writes("Bait", "![](/files/"+secret.Id+")")
	eve.shares(bait.Id, ann, "editor")
	ann.changes(bait, map[string]any{"body": "Ann, who may read it, writes beside " + bait.Body})
	eve.do("POST", notes+"/"+bait.Id+"/duplicate", map[string]any{}).Want(http.StatusCreated)
	eve.do("GET", files+secret.Id, nil).Want(http.StatusNotFound)
}

// The restore of an earlier release's archive calls this function, in a transaction of the workspace.
func TestEarlierNotesGetTheFilesThatTheirAuthorsCouldRead(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob, eve := w.person("Ann"), w.person("Bob"), w.person("Eve")
	picture := ann.attaches(ann.writes("Private", ""), "a.txt", noise(10))
	text := "![](/files/" + picture.Id + ")"
	shared, bait := ann.writes("Shared", text), eve.writes("Bait", text)
	ann.shares(shared.Id, bob, "editor")
	bob.changes(shared, map[string]any{"body": text + " Bob wrote last."})
	eve.shares(bait.Id, ann, "editor")
	ann.changes(bait, map[string]any{"body": text + " Ann wrote last."})
	w.db.Exec(t, "delete from file_uses")
	bob.do("GET", files+picture.Id, nil).Want(http.StatusNotFound)

	w.db.Exec(t, "select find_file_uses() from set_config('noteworks.workspace_id', $1, true)", w.workspace)
	bob.do("GET", files+picture.Id, nil).Want(http.StatusOK)
	eve.do("GET", files+picture.Id, nil).Want(http.StatusNotFound)
}
