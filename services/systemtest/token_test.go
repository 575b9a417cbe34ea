package systemtest

import (
	"context"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// apiToken is an API token as its creation returns it.
type apiToken struct{ ID, Token string }

// apiToken creates an API token of c's person.
func (w *world) apiToken(c *client.Client, scope string) apiToken {
	w.t.Helper()
	var made apiToken
	_, err := c.Do(w.ctx(), http.MethodPost, "/api/v1/me/tokens", nil, map[string]any{"name": "Test", "scope": scope, "expiresInDays": 1}, &made)
	w.must(err)
	return made
}

func (w *world) endToken(c *client.Client, id string) {
	w.t.Helper()
	_, err := c.Do(w.ctx(), http.MethodDelete, "/api/v1/me/tokens/"+id, nil, nil, nil)
	w.must(err)
}

// TestTheDocumentedCommandsWork runs the commands of docs/reference/api.md in one shell, as they stand there.
// The search is repeated, because it finds a new note only a moment later.
func TestTheDocumentedCommandsWork(t *testing.T) {
	t.Parallel()
	w := startWorld(t, nil) // older versions of curl do not find *.localhost
	ann := w.owner()
	_, section, _ := strings.Cut(page(t, "reference/api.md"), "\n## API tokens\n")
	section, _, _ = strings.Cut(section, "\n## ")
	commands := regexp.MustCompile(`(?m)^    ((?:note=.*)?curl .*|note=.*)$`).FindAllStringSubmatch(section, -1)
	if len(commands) != 3 {
		t.Fatalf("%d commands are documented: %v", len(commands), commands)
	}
	environment := append(os.Environ(), "URL="+w.url(), "TOKEN="+w.apiToken(ann, "write").Token)
	run := func(command string) string {
		cmd := exec.CommandContext(w.ctx(), "sh", "-c", command)
		cmd.Env = environment
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v %s", command, err, out)
		}
		return string(out)
	}
	path := run(commands[0][1] + "; printf %s $note")
	id := strings.TrimPrefix(path, "/api/v1/notes/")
	n, err := ann.Note(w.ctx(), id)
	w.must(err)
	servicetest.Eventually(t, "the search to find the note", func() bool { return strings.Contains(run(commands[1][1]), id) })
	_, err = ann.Change(w.ctx(), id, n.Version, "All went well, twice.")
	w.must(err)
	environment = append(environment, "note="+path)
	if changes := run(commands[2][1]); !strings.Contains(changes, "twice") {
		t.Errorf("the changes are %s", changes)
	}
}

func TestAnEndedTokenIsRefusedEverywhereWithinASecond(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		owner := w.owner()
		for name, end := range map[string]func(bob *client.Client, id string){
			"ended": w.endToken,
			"deactivated": func(bob *client.Client, _ string) {
				_, err := owner.Do(w.ctx(), http.MethodPost, "/api/v1/users/"+bob.User().ID+"/deactivate", nil, nil, nil)
				w.must(err)
			},
		} {
			bob := w.signUp(name)
			token := w.apiToken(bob, "read")
			program := bob.WithToken(token.Token)
			_, err := program.List(w.ctx(), "")
			w.must(err)
			live := w.watch(program, "")
			end(bob, token.ID)
			ctx, cancel := context.WithTimeout(w.ctx(), w.within())
			for err == nil {
				_, err = live.Next(ctx)
			}
			if ctx.Err() != nil {
				w.t.Errorf("%s: the socket is still open after %v", name, w.within())
			}
			cancel()
			if _, err := program.List(w.ctx(), ""); client.StatusOf(err) != http.StatusUnauthorized {
				w.t.Errorf("%s: the token still lists notes: %v", name, err)
			}
		}
	})
}

func TestAProgramHearsWhatItsPersonHears(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	live := w.watch(bob.WithToken(w.apiToken(bob, "read").Token), "")
	n, err := ann.WithToken(w.apiToken(ann, "write").Token).Create(w.ctx(), "Hello", "from a program")
	w.must(err)
	w.must(ann.Share(w.ctx(), n.ID, bob.User().ID, "viewer"))
	w.waitFor(live, "note.v1.NoteShared", n.ID)
}
