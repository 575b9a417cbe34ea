package server_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
)

func TestWhatBelongsInTheAuditLogIsPublished(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	g := w.group("Design", bob)
	n := ann.writes("The secret plan", "text")
	ann.changes(n, map[string]any{"body": "more text"})
	ann.shares(n.Id, bob, "viewer")
	ann.shares(n.Id, bob, "viewer") // changes nothing
	ann.shares(n.Id, bob, "editor")
	ann.unshares(n.Id, bob)
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "viewer")
	ann.sharesWithGroup(n.Id, g.GetGroupId(), "viewer") // changes nothing
	ann.unsharesWithGroup(n.Id, g.GetGroupId())
	ann.trashes(n.Id)
	ann.restores(n.Id)
	ann.trashes(n.Id)
	ann.destroys(n.Id)

	names := map[string]string{bob.id: "Bob", g.GetGroupId(): "Design"}
	var got []string
	for _, e := range allAbout[*notev1.NoteAudited](w.heard, n.Id, 9) {
		m := decode[*notev1.NoteAudited](t, e)
		got = append(got, strings.TrimSpace(m.GetAction()+" "+names[m.GetPersonId()+m.GetGroupId()]+" "+m.GetRole()))
		if m.GetActorId() != ann.id || m.GetSessionId() == "" || len(e.Audience) != 0 {
			t.Errorf("%v for %v", m, e.Audience)
		}
		if strings.Contains(string(e.Data), "secret") {
			t.Errorf("it contains the title: %s", e.Data)
		}
	}
	want := []string{
		"note.shared Bob viewer", "note.shared Bob editor", "note.unshared Bob", "note.shared Design viewer", "note.unshared Design",
		"note.trashed", "note.restored", "note.trashed", "note.deleted",
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("published %q, want %q", got, want)
	}
}

func TestTheAuditLogAlsoKnowsWhatTheCleanupDeletes(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.db.Exec(t, `insert into workspaces values ($1, 'team', 'Team', 1)`, w.workspace)
	ann := w.person("Ann")
	n := ann.writes("Old", "text")
	ann.trashes(n.Id)
	w.tidied(31*24*time.Hour, w.workspace)
	var deleted []event.Event
	w.heard.until("the deletion", func(all []event.Event) bool {
		deleted = nil
		for _, e := range all {
			if e.Type == "note.v1.NoteAudited" && strings.Contains(string(e.Data), "note.deleted") {
				deleted = append(deleted, e)
			}
		}
		return len(deleted) > 0
	})
	if m := decode[*notev1.NoteAudited](t, deleted[0]); m.GetNoteId() != n.Id || m.GetActorId() != "" || m.GetSessionId() != "" {
		t.Errorf("deleted because of its age: %v", m)
	}
}
