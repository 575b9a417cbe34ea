package server_test

import (
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"gorm.io/gorm"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/server"
)

// operation is a route of the OpenAPI file.
type operation struct{ method, path string }

// operations reads all operations from the file, so that new routes are covered.
func operations(t *testing.T) []operation {
	t.Helper()
	text, err := os.ReadFile("../../api/openapi/note.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var all []operation
	path := ""
	for line := range strings.Lines(string(text)) {
		if m := regexp.MustCompile(`^  (/api/\S+):`).FindStringSubmatch(line); m != nil {
			path = m[1]
		}
		if strings.Contains(path, "/files") {
			continue // bodies of files are not JSON; see TestWhoSeesANoteSeesItsFiles
		}
		if m := regexp.MustCompile(`^    (get|put|post|patch|delete):`).FindStringSubmatch(line); m != nil && path != "" {
			all = append(all, operation{strings.ToUpper(m[1]), path})
		}
	}
	if len(all) < 17 {
		t.Fatalf("only %d operations in the file", len(all))
	}
	return all
}

// discreet reports whether the operation is answered in the same way if there is no such note.
func (o operation) discreet() bool {
	return o.method == "POST" && strings.HasSuffix(o.path, "/access-requests")
}

func (o operation) at(noteID, personID string) string {
	return strings.NewReplacer("{id}", noteID, "{threadId}", noteID, "{commentId}", noteID, "{userId}", personID, "{groupId}", "everybody", "{version}", "1").Replace(o.path)
}

// body returns a body that the operation accepts.
func (o operation) body() any {
	switch {
	case o.method == "POST" && strings.HasSuffix(o.path, "/changes"):
		return map[string]any{"version": 1, "change": []any{4, []any{0, "!"}}, "key": "k"}
	case strings.HasSuffix(o.path, "/merge"):
		return map[string]any{"version": 1, "base": "", "edits": []any{map[string]any{"change": []any{[]any{0, "!"}}, "key": "late"}}}
	case strings.HasSuffix(o.path, "/move"):
		return map[string]any{"parentId": nil}
	case o.method == "PATCH" && strings.HasSuffix(o.path, "/tasks"):
		return map[string]any{"ref": "1.1.1.0000000000000000", "done": true}
	case o.method == "PATCH" && strings.HasSuffix(o.path, "/properties"):
		return map[string]any{"name": "status", "value": "Done"}
	case strings.HasSuffix(o.path, "/time-zone"):
		return map[string]any{"timeZone": "Europe/Berlin"}
	case strings.HasSuffix(o.path, "/owner"):
		return map[string]any{"userId": newID()}
	case o.method == "PUT" && (strings.HasSuffix(o.path, "/verification") || strings.HasSuffix(o.path, "/retirement")):
		return map[string]any{}
	case strings.HasSuffix(o.path, "/duplicate"):
		return map[string]any{"below": true}
	case strings.HasSuffix(o.path, "/reactions"):
		return map[string]any{"emojis": []string{"👍"}}
	case o.method == "PATCH" && strings.HasSuffix(o.path, "{threadId}"):
		return map[string]any{"resolved": true}
	case o.method != "GET" && o.method != "DELETE" && strings.Contains(o.path, "/threads"):
		return map[string]any{"body": "Hello"}
	case o.method == "PUT" && (strings.Contains(o.path, "/shares/") || strings.Contains(o.path, "/groups/")):
		return map[string]any{"role": "viewer"}
	case o.method == "PUT" && strings.HasSuffix(o.path, "/notifications"):
		return map[string]any{"level": "everything"}
	case strings.HasSuffix(o.path, "/notifications/read"):
		return map[string]any{"until": "ffffffff-ffff-ffff-ffff-ffffffffffff"}
	case o.method == "PATCH", o.method == "POST" && !strings.Contains(o.path, "{id}"):
		return map[string]any{"title": "changed"}
	}
	return nil
}

func TestNoRouteReadsOrChangesAnotherWorkspace(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Secret", "text", "tag")
	ann.shares(n.Id, bob, "editor")
	w.indexed(n)
	w.db.Exec(t, `insert into note_threads values ($1, $2, $2, 1, 'Secret', 1, 0, 1, false, '[{"id":"x","body":"Secret"}]', now())`, w.workspace, n.Id)
	before := w.fingerprint()
	// A person of another workspace, and one there with ann's own id, because ids are unique only
	// by chance.
	stranger := w.personOf(newID(), "Stranger")
	double := *ann
	double.workspace = stranger.workspace
	double.token = w.user.token(t, double.workspace, ann.id, w.clock.Now())

	for _, p := range []*person{stranger, &double} {
		for _, o := range operations(t) {
			a := p.do(o.method, o.at(n.Id, bob.id), o.body(), ifMatch(1), header{"Host", "default.localhost"})
			switch {
			case o.discreet():
				a.Want(http.StatusNoContent)
			case strings.Contains(o.path, "{id}"):
				if a.Problem(http.StatusNotFound, "not-found"); strings.Contains(string(a.Body), "Secret") {
					t.Errorf("%s contains its title: %s", a.What, a.Body)
				}
			case o.method == "GET" && strings.Contains(string(a.Body), n.Id):
				t.Errorf("%s lists it: %s", a.What, a.Body)
			}
		}
		for _, query := range []string{"?q=secret", "?tag=tag", "?view=trash", "?view=shared"} {
			if got := p.lists(query); len(got.Items) > 0 && got.Items[0].Title == "Secret" {
				t.Errorf("%s lists it", query)
			}
		}
	}
	if after := w.fingerprint(); after != before {
		t.Errorf("something changed: %s, was %s", after, before)
	}
}

// fingerprint returns the contents of the world's own workspace.
func (w *world) fingerprint() string {
	w.t.Helper()
	var all string
	err := w.db.Superuser.QueryRow(w.t.Context(), `select string_agg(t, '|' order by t) from (
		select n::text as t from notes n where workspace_id = $1 union all select a::text from grants a where workspace_id = $1
		union all select s::text from scope_roles s where workspace_id = $1 union all select m::text from note_marks m where workspace_id = $1
		union all select r::text from note_revisions r where workspace_id = $1 union all select q::text from access_requests q
		union all select d::text from note_threads d where workspace_id = $1 union all select i::text from notifications i where workspace_id = $1) x`, w.workspace).Scan(&all)
	if err != nil {
		w.t.Fatal(err)
	}
	return all
}

// Even without the checks in Go, the database's own rules apply.
func TestRowsOfAnotherWorkspaceDoNotExist(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.db.RequireRowSecurity(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Secret", "text", "tag")
	ann.shares(n.Id, bob, "editor")
	ann.do("POST", notes, map[string]any{}, header{"Idempotency-Key", "k"}).Want(http.StatusCreated)
	w.db.Exec(t, `insert into workspaces values ($1, 'acme', 'Acme', 1)`, w.workspace)
	w.db.Exec(t, `insert into river_job (kind, args, metadata) values ('unknown', '{}', jsonb_build_object('workspace', $1::text))`, w.workspace)
	ann.sharesWithGroup(n.Id, w.group("Design", bob).GetGroupId(), "viewer")
	ann.do("PUT", notes+"/"+n.Id+"/pin", nil).Want(http.StatusNoContent)
	ann.discusses(n, "text", "Secret")
	ann.follows(n, true)
	w.changed(w.indexed(bob.retypes(n.Id, "text", "text "+mentioning(ann))))
	ann.attaches(n, "a.txt", []byte("text"))

	tables := []string{"notes", "grants", "places", "scope_roles", "note_marks", "memberships", "groups", "note_threads", "notifications", "notification_levels", "note_files", "file_pieces", "file_objects", "note_revisions", "note_edits", "note_tags", "note_search", "note_usage", "idempotency_keys", "people", "workspaces", "river_job"}
	tables = append(tables, "note_search_queue", "note_mentions", "follows", "followed_changes")
	tables = append(tables, "file_texts", "file_parts")
	w.done("extract-texts")
	w.db.Exec(t, `insert into note_search_queue (workspace_id, note_id, due_at) values ($1, $2, 'infinity')`,
		w.workspace, n.Id)
	elsewhere := newID()
	err := w.db.DB.InWorkspace(t.Context(), elsewhere, func(tx *gorm.DB) error {
		for _, table := range tables {
			requireNoRow(t, tx, "select count(*) from "+table)
		}
		requireNoRow(t, tx, `select cardinality(note_search_hits('''secret'':*', '%secret%'))`)
		requireNoRow(t, tx, `select count(*) from note_search_found('''secret'':*', '%secret%')`)
		requireNoRow(t, tx, `select count(*) from note_search_titled('secret')`)
		requireNoRow(t, tx, `select count(*) from note_search_by_title('')`)
		for _, statement := range []string{
			"update notes set title = 'mine'", "delete from notes", "delete from grants", "delete from scope_roles", "update memberships set member = true", "update note_search set title = ''",
			"update note_usage set notes = 0",
		} {
			if res := tx.Exec(statement); res.Error != nil || res.RowsAffected > 0 {
				t.Errorf("%s: %d rows, %v", statement, res.RowsAffected, res.Error)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	err = w.db.DB.InWorkspace(t.Context(), elsewhere, func(tx *gorm.DB) error {
		return tx.Exec(`insert into scope_roles values (?, ?, ?, false, 3)`, w.workspace, n.Id, newID()).Error
	})
	if err == nil {
		t.Error("a row was written into another workspace")
	}
	err = w.db.DB.Tx(t.Context(), func(tx *gorm.DB) error {
		for _, table := range tables {
			requireNoRow(t, tx, "select count(*) from "+table)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func requireNoRow(t *testing.T, tx *gorm.DB, count string) {
	t.Helper()
	var n int
	if err := tx.Raw(count).Scan(&n).Error; err != nil || n > 0 {
		t.Errorf("%s: %d, %v", count, n, err)
	}
}

// The owner of the tables can find ids with the search function, and nothing else.
func TestSearchFunctionsReturnNothingWithoutAWorkspace(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, server.Migrations()...)
	db.Exec(t, `insert into note_search values ($1, $2, 1, 'secret', '''secret'':1'), ($3, $2, 1, 'secret', '''secret'':1')`, newID(), newID(), newID())
	for _, function := range []string{
		`select cardinality(note_search_hits('''secret''', '%secret%'))`,
		`select count(*) from note_search_found('''secret''', '%secret%')`, `select count(*) from note_search_titled('secret')`,
		`select count(*) from note_search_by_title('secret')`,
	} {
		var hits int
		if err := db.Owner.QueryRow(t.Context(), function).Scan(&hits); err != nil || hits != 0 {
			t.Fatalf("without a workspace %s is %d, %v", function, hits, err)
		}
	}
}

func TestHeadersDoNotChangeTheTokensWorkspace(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	stranger := w.personOf(newID(), "Stranger")
	for _, h := range []header{
		{"X-Workspace-Id", w.workspace}, {"X-User-Id", ann.id}, {"X-Forwarded-Host", "default.localhost"}, {"X-Forwarded-For", "127.0.0.1"},
		{"Baggage", "wid=" + w.workspace + ",sub=" + ann.id}, {"X-HTTP-Method-Override", "DELETE"},
	} {
		stranger.do("GET", notes+"/"+n.Id, nil, h).Problem(http.StatusNotFound, "not-found")
	}
	if got := read[noterest.Note](ann.do("GET", notes+"/"+n.Id, nil, header{"X-HTTP-Method-Override", "DELETE"}).Want(http.StatusOK)); got.TrashedAt != nil {
		t.Fatal("a header overrode the method")
	}
}
