package server_test

import (
	"net/http"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
)

func tick() noterest.TaskChange { return noterest.TaskChange{Done: new(true)} }

func (p *person) changesTask(listed noterest.Task, change noterest.TaskChange) answer {
	p.t.Helper()
	change.Ref = listed.Ref
	return p.do("PATCH", notes+"/"+listed.NoteId+"/tasks", change)
}

func TestATickHitsTheListedLineOrIsRefused(t *testing.T) {
	t.Parallel()
	const open, done = "- [ ] Call\n", "- [x] Call\n"
	const line = len(open)
	for name, c := range map[string]struct {
		from, to     int
		insert, want string // want is empty for a refusal
	}{
		"an equal line is added above":  {0, 0, open, open + open + done + open},
		"an equal line is added before": {line, line, open, open + open + done + open},
		"the line above is deleted":     {0, line, "", done + open},
		"the line above is changed":     {line - 1, line - 1, " 😀", "- [ ] Call 😀\n" + done + open},
		"it is indented":                {line, line, "  ", open + "  " + done + open},
		"it is ticked":                  {line + 3, line + 4, "x", open + done + open},
		"it is deleted":                 {line, 2 * line, "", ""},
		"its words change":              {2*line - 1, 2*line - 1, " off", ""},
		"it gets a date":                {2*line - 1, 2*line - 1, " 📅 2027-01-15", ""},
		"it becomes code":               {0, 0, "```\n", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorkspace(t)
			ann := w.person("Ann")
			n := w.indexed(ann.writes("Plan", open+open+open))
			second := ann.tasks("").Items[1]
			ann.types(n, n.Version, edit.Replace(3*line, c.from, c.to, c.insert), "key").Want(http.StatusOK)
			if c.want == "" {
				c.want = ann.reads(n.Id).Body
				ann.changesTask(second, tick()).Problem(http.StatusConflict, "task-changed")
			} else {
				ann.changesTask(second, tick()).Want(http.StatusOK)
			}
			if got := ann.reads(n.Id).Body; got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestATickFollowsItsLineAlsoIfTheListLooksTheSameAfterwards(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	const open, done = "- [ ] Call\n", "- [x] Call\n"
	const line = len(open)
	n := w.indexed(ann.writes("Plan", open+open))
	before := ann.tasks("").Items
	removeFirst, addLast := edit.Replace(2*line, 0, line, ""), edit.Replace(line, line, line, open)
	both, err := removeFirst.Compose(addLast)
	if err != nil {
		t.Fatal(err)
	}
	ann.types(n, n.Version, both, "key").Want(http.StatusOK)
	after := ann.tasks("").Items

	ann.changesTask(before[0], tick()).Problem(http.StatusConflict, "task-changed")
	for _, same := range []noterest.Task{before[1], after[0]} {
		ann.changesTask(same, tick()).Want(http.StatusOK)
	}
	if got := ann.reads(n.Id).Body; got != done+open {
		t.Errorf("got %q", got)
	}
}

func TestATaskCanBeTickedWhenTheEditsSinceItsVersionAreGone(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := w.indexed(ann.writes("Plan", "Text\n- [ ] Call"))
	listed := ann.tasks("").Items[0]
	ann.changes(n, map[string]any{"body": "More text\n- [ ] Call"})
	w.db.Exec(t, "delete from note_edits where note_id = $1", n.Id)
	ticked := read[noterest.Task](ann.changesTask(listed, tick()).Want(http.StatusOK))
	ann.changesTask(listed, noterest.TaskChange{Done: new(false)}).Problem(http.StatusConflict, "task-changed")
	ann.changesTask(ticked, noterest.TaskChange{Done: new(false)}).Want(http.StatusOK)
}

func TestADateIsAddedChangedOrRemovedOnce(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	for _, c := range []struct{ body, due, want string }{
		{"😀\r\n- [ ] a\r\n  - b", "2027-02-01", "😀\r\n- [ ] a 📅 2027-02-01\r\n  - b"},
		{"- [ ] a [due:: 2027-01-15] b", "2027-02-01", "- [ ] a [due:: 2027-02-01] b"},
		{"- [ ] a 📅 2027-01-15\n", "", "- [ ] a\n"},
		{"- [ ] 📅 2027-01-15 a", "", "- [ ] a"},
		{"- [ ] [due:: 2027-01-15]a", "", "- [ ] a"},
		{"- [ ] a📅 2027-01-15 b", "", "- [ ] a b"},
		{"- [ ] a [due:: 2027-01-15]b", "", "- [ ] a b"},
		{"- [ ] 📅 2027-01-15\n  a", "", "- [ ] \n  a"},
	} {
		n := w.indexed(ann.writes("Plan", c.body))
		listed := ann.tasks("below=" + n.Id).Items[0]
		for range 2 {
			ann.changesTask(listed, noterest.TaskChange{Due: &c.due}).Want(http.StatusOK)
		}
		if got := ann.reads(n.Id); got.Body != c.want || got.Version != 2 {
			t.Errorf("%q is %q in version %d, want %q", c.body, got.Body, got.Version, c.want)
		}
	}
}

func TestABadChangeOfATaskIsRefused(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	w.indexed(ann.writes("Plan", "- [ ] 📅 2027-01-15"))
	listed := ann.tasks("").Items[0]
	for _, due := range []string{"2027-02-30", "tomorrow", ""} { // an empty item is no task
		ann.changesTask(listed, noterest.TaskChange{Due: &due}).Problem(http.StatusBadRequest, "invalid-due")
	}
	ann.changesTask(listed, noterest.TaskChange{}).Problem(http.StatusBadRequest, "nothing-to-change")
	listed.Ref = "1"
	ann.changesTask(listed, tick()).Problem(http.StatusBadRequest, "invalid-ref")
}
