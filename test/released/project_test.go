package released

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

// The data of the releases from 0.6.0 on also has these values. Add to them, and change none.
const (
	boardID = "0190aaaa-0000-7000-8000-000000000051" // the owner's; Bob edits and follows it
	cardID  = "0190aaaa-0000-7000-8000-000000000052" // below the board, with properties and a task for Bob

	board = notes + boardID
	card  = notes + cardID
)

// liveWithAProject adds properties, a task and a follower.
func liveWithAProject(owner, bob person, k *keys) {
	owner.t.Helper()
	k.HasProject = true
	owner.makes("/api/v1/notes", fields{"id": boardID, "title": "Fair", "body": "All that is left to do"})
	owner.sends(http.MethodPut, board+"/shares/"+bob.User().ID, fields{"role": "editor"})
	text := "---\nStatus: Open # or Done\nHalls: [A, B]\n---\n- [ ] [@B.](/people/" + bob.User().ID + ") books it\n"
	owner.makes("/api/v1/notes", fields{"id": cardID, "parentId": boardID, "title": "Stand", "body": text})
	bob.sees(board+"/rows", "Status:Open")
	bob.sees("/api/v1/tasks", "books it")
	bob.sends(http.MethodPut, board+"/notifications", fields{"level": "usual", "changes": true})
}

// goOnWithAProject requires that what liveWithAProject has left can be used and changed.
func goOnWithAProject(t *testing.T, bob person) {
	t.Helper()
	bob.sees(card+"/notifications", "changes:true")
	bob.sees("/api/v1/tasks", "books it")
	bob.sees(board+"/rows", "Halls:[A B] Status:Open")
	bob.sends(http.MethodPatch, card+"/properties", fields{"name": "Status", "previous": "Open", "value": "Done"})
	bob.sees(board+"/rows", "Halls:[A B] Status:Done")
}

// sees waits until the response, as package fmt prints it, contains a text.
func (p person) sees(path, text string) {
	p.t.Helper()
	eventually(p.t, func() string {
		var response any
		p.ask(http.MethodGet, path, nil, &response)
		if got := fmt.Sprint(response); !strings.Contains(got, text) {
			return fmt.Sprintf("%s lacks %q: %s", path, text, got)
		}
		return ""
	})
}
