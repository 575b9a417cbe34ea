package systemtest

import (
	"encoding/json"
	"net/http"
	"reflect"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// firstTask waits until a note's tasks are listed.
func (w *world) firstTask(c *client.Client, noteID string) noterest.Task {
	w.t.Helper()
	var list noterest.TaskList
	servicetest.Eventually(w.t, "the index of tasks", func() bool {
		_, err := c.Do(w.ctx(), http.MethodGet, "/api/v1/tasks?person=anybody&below="+noteID, nil, nil, &list)
		w.must(err)
		return len(list.Items) > 0
	})
	return list.Items[0]
}

func TestTheAPITheTerminalAndAnAssistantListTheSameTasks(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	live := w.watch(ann, "")
	n, err := ann.Create(w.ctx(), "Plan", "- [ ] Ring &#27;[2J\n# Sales\n- [ ] Send [due:: 2027-01-15]\n- [x] Call")
	w.must(err)
	w.waitFor(live, "note.v1.TasksChanged", n.ID)

	s := w.shell(ann)
	want := n.ID + "  2027-01-15  Send  (Plan > Sales)\n" + n.ID + "  -           Ring \ufffd[2J  (Plan)\n"
	if got := s.runs("", "tasks"); got != want {
		t.Errorf("the terminal shows %q, want %q", got, want)
	}
	requireSaid(w, s.runs("", "tasks", "--done", "--below", "Plan", "--person", "anybody"), "Call")
	_, _, hint := s.tries("", "tasks", "--limit", "1")
	requireSaid(w, hint, "There are more.")

	reader := w.apiToken(ann, "read").Token
	var listed, printed noterest.TaskList
	_, err = ann.WithToken(reader).Do(w.ctx(), http.MethodGet, "/api/v1/tasks", nil, nil, &listed)
	w.must(err)
	w.must(json.Unmarshal([]byte(s.runs("", "tasks", "-o", "json")), &printed.Items))
	if !reflect.DeepEqual(printed.Items, listed.Items) {
		t.Errorf("the terminal prints %v, and the API lists %v", printed.Items, listed.Items)
	}
	said := w.assistant(reader).calls("list_tasks", args{}).text
	requireSaid(w, said, `"due":"2027-01-15"`, `"text":"Send"`, `"section":"Sales"`, "Ring")

	narrow := w.narrowed(ann, args{"below": n.ID})
	w.tell(narrow, http.MethodPatch, noteAt(n.ID, "/tasks"), args{"ref": listed.Items[0].Ref, "done": true})
	requireSaid(w, w.note(ann, n.ID).Body, "- [x] Send")
}
