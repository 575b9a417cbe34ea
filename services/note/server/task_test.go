package server_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/task"
)

const tasks = "/api/v1/tasks"

func (p *person) tasks(query string) noterest.TaskList {
	p.t.Helper()
	return read[noterest.TaskList](p.do("GET", tasks+"?"+query, nil).Want(http.StatusOK))
}

// requireTasks compares the first words of a list, which it reads in small pages.
func (p *person) requireTasks(query string, want ...string) {
	p.t.Helper()
	var got []string
	for cursor := ""; ; {
		page := p.tasks("limit=2&" + query + cursor)
		for _, one := range page.Items {
			got = append(got, strings.Fields(one.Text)[0])
		}
		if page.NextCursor == nil {
			break
		}
		cursor = "&cursor=" + *page.NextCursor
	}
	if !slices.Equal(got, want) {
		p.t.Errorf("%s lists %q for %q, want %q", p.name, got, query, want)
	}
}

func TestMyTasksAreThoseAssignedToMeAndTheUnassignedOnesInMyPrivateNotes(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	meeting := w.indexed(ann.writes("Meeting", strings.Join([]string{
		"## Next *steps*",
		"- [ ] Send the **offer** " + mentioning(bob) + " 📅 2027-01-15",
		"- [ ] Both " + mentioning(bob) + mentioning(ann),
		"- [ ] Unassigned",
		"- [x] Done " + mentioning(bob),
	}, "\n")))
	w.indexed(bob.writes("Own", "- [ ] Undated\n- [ ] Late 📅 9999-12-31\n- [ ] Early [due:: 1969-07-20]"))
	ann.requireTasks("", "Both", "Unassigned")
	bob.requireTasks("", "Early", "Late", "Undated")

	ann.shares(meeting.Id, bob, "viewer")
	ann.requireTasks("", "Both")
	ann.requireTasks("person="+bob.id, "Send", "Both")
	ann.requireTasks("person=anybody", "Send", "Both", "Unassigned")
	bob.requireTasks("", "Early", "Send", "Late", "Both", "Undated")
	bob.requireTasks("below="+meeting.Id, "Send", "Both")
	bob.requireTasks("done=true", "Done")
	k := bob.tasks("").Items[1]
	got := fmt.Sprintf("%s/%s/%d/%s/%s/%v/%v", k.NoteTitle, k.Heading, k.Line, k.Text, *k.Due, k.AssigneeIds, k.CanEdit)
	if want := "Meeting/Next steps/2/Send the offer @Bob/2027-01-15/[" + bob.id + "]/false"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	bob.changesTask(k, tick()).Want(http.StatusForbidden)
	bob.do("GET", tasks+"?person=Ann", nil).Problem(http.StatusBadRequest, "invalid-person")
}

func TestEachGroupOfDatesIsAListWithItsCount(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	late := strings.Repeat("- [ ] Late 📅 2031-01-01\n", task.MaxCount+1)
	w.indexed(ann.writes("Plan", late+"- [ ] Now 📅 2031-01-15\n- [ ] Soon 📅 2031-01-16\n- [ ] Any\n- [/] Other"))
	ann.requireTasks("dueFrom=2031-01-15&dueTo=2031-01-15", "Now")
	ann.requireTasks("dueFrom=2031-01-16", "Soon")
	ann.requireTasks("undated=true", "Any", "Other")
	for query, want := range map[string]int{"dueTo=2031-01-14": task.MaxCount, "dueFrom=2031-01-15": 2} {
		page := ann.tasks("count=true&limit=1&" + query)
		if *page.Count != want || len(page.Items) != 1 || page.NextCursor == nil {
			t.Errorf("%s: %d of %d, want 1 of %d", query, len(page.Items), *page.Count, want)
		}
	}
	for _, query := range []string{"dueFrom=today", "dueTo=2031-02-30", "undated=true&dueTo=2031-01-15"} {
		ann.do("GET", tasks+"?"+query, nil).Problem(http.StatusBadRequest, "invalid-due")
	}
}

func TestATaskHasItsMarkdownItsParentAndWhetherItIsCancelled(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := w.indexed(ann.writes("Trips", "- *Rome*\n  - [-] **Book**\n  - [/] Pack"))
	w.indexed(ann.retypes(n.Id, "Rome", "Oslo"))
	cancelled := ann.tasks("done=true").Items[0]
	if *cancelled.Markdown != "**Book**" || *cancelled.Parent != "Oslo" || !*cancelled.Cancelled {
		t.Errorf("the task is %+v", cancelled)
	}
	ann.changesTask(ann.tasks("").Items[0], tick()).Want(http.StatusOK)
	ann.changesTask(cancelled, noterest.TaskChange{Done: new(false)}).Want(http.StatusOK)
	if got := ann.reads(n.Id).Body; got != "- *Oslo*\n  - [ ] **Book**\n  - [x] Pack" {
		t.Errorf("the text is %q", got)
	}
}

func TestUndoingATickBringsTheListedBoxBack(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	const text = "- [/] Pack\n- [-] Book"
	n := w.indexed(ann.writes("Trip", text))
	for _, listed := range append(ann.tasks("").Items, ann.tasks("done=true").Items...) {
		for _, done := range []bool{!listed.Done, listed.Done, !listed.Done, listed.Done} {
			ann.changesTask(listed, noterest.TaskChange{Done: &done}).Want(http.StatusOK)
		}
	}
	if got := ann.reads(n.Id).Body; got != text {
		t.Errorf("the text is %q", got)
	}
}

func TestANoteThatIHaveArchivedIsNotInMyList(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := w.indexed(ann.writes("Old", "- [ ] Both "+mentioning(ann)+mentioning(bob)))
	ann.shares(n.Id, bob, "viewer")
	ann.do("PUT", notes+"/"+n.Id+"/archive", nil).Want(http.StatusNoContent)
	ann.requireTasks("")
	ann.requireTasks("person=anybody", "Both")
	bob.requireTasks("", "Both")
}

func TestTemplatesAndTheTrashHaveNoTasks(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	top := w.indexed(ann.writes("Top", "- [ ] Top"))
	child := w.indexed(ann.writesBelow(top, "Child", "- [ ] Child"))
	ann.changes(top, map[string]any{"tags": []string{"Template"}})
	ann.requireTasks("")
	ann.moves(child, map[string]any{"parentId": nil}).Want(http.StatusOK)
	ann.requireTasks("", "Child")
	ann.do("DELETE", notes+"/"+child.Id, nil).Want(http.StatusNoContent)
	ann.requireTasks("")
}

func TestADeletedNoteLeavesNoTasksBehind(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	gone := w.indexed(ann.writes("Gone", "- [ ] Gone"))
	w.indexed(ann.writes("Kept", "- [ ] Kept"))
	requireNoRows := func() {
		t.Helper()
		for _, table := range task.Tables() {
			if n := w.db.Count(t, "select count(*) from "+table+" where note_id = $1", gone.Id); n > 0 {
				t.Errorf("%s has %d rows", table, n)
			}
		}
	}
	ann.do("DELETE", notes+"/"+gone.Id, nil).Want(http.StatusNoContent)
	ann.do("DELETE", notes+"/"+gone.Id+"?permanently=true", nil).Want(http.StatusNoContent)
	requireNoRows()

	w.db.Exec(t, `insert into tasks values ($1, $2, 1, false, 'infinity', 'Late', '')`, w.workspace, gone.Id)
	indexes := index.Extractors{task.Extractor()}
	if err := indexes.ForgetDeleted(t.Context(), w.database(), note.WorkspaceID(w.workspace)); err != nil {
		t.Fatal(err)
	}
	requireNoRows()
	ann.requireTasks("", "Kept")
}

func TestOnlyChangedTasksAreWrittenAndAnnounced(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := w.indexed(ann.writes("Plan", "Text\n- [ ] Call"))
	n = w.indexed(ann.changes(n, map[string]any{"body": "More text\n- [ ] Call"}))
	if version := ann.tasks("").Items[0].Version; version != 1 {
		t.Errorf("version %d was written", version)
	}
	ann.shares(n.Id, bob, "viewer")
	n = ann.changes(n, map[string]any{"body": "Text\n- [ ] Write " + mentioning(bob)})
	if second := allAbout[*notev1.TasksChanged](w.heard, n.Id, 2)[1]; !same(second.Audience, ids(ann, bob)) {
		t.Errorf("the second event is for %v", second.Audience)
	}
	bob.requireTasks("", "Write")
	ann.changes(n, map[string]any{"body": "Nothing"})
	allAbout[*notev1.TasksChanged](w.heard, n.Id, 3)
	bob.requireTasks("person=anybody")
}

func TestANoteWithTooManyTasksListsTheFirstOnesAndHidesNoOthers(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	many := strings.Repeat("- [ ] One 📅 2020-01-01\n", task.MaxPerNote-1) + "- [x] Last\n"
	n := w.indexed(ann.writes("Many", many))
	if got := ann.tasks("").TruncatedNotes; len(got) > 0 {
		t.Errorf("truncated at the limit: %v", got)
	}
	w.indexed(ann.changes(n, map[string]any{"body": many + "- [x] Beyond"}))
	ann.requireTasks("done=true", "Last")
	if got, others := ann.tasks("").TruncatedNotes, bob.tasks("").TruncatedNotes; len(got) != 1 || len(others) > 0 {
		t.Errorf("truncated: %v for Ann, %v for Bob", got, others)
	}
	own := w.indexed(bob.writes("Own", "- [ ] C\n- [ ] B 📅 2019-01-02\n- [ ] A 📅 2019-01-01"))
	for _, query := range []string{"", "person=anybody", "below=" + own.Id} {
		bob.requireTasks(query, "A", "B", "C")
	}
}
