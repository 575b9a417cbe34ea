package systemtest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	noteserver "noteworks.dev/services/note/server"
	"noteworks.dev/test/testenv"
)

func TestTheTerminalAndAnAssistantLearnThatASearchIsIncomplete(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "a search is cut only among more than 1,000 notes")
	db := pgtest.New(t, noteserver.Migrations()...)
	w := startWorld(t, launchWith(func(service string) map[string]string {
		return map[string]map[string]string{"note": {
			"DATABASE_URL": db.Config.URL.Reveal(), "MIGRATE_DATABASE_URL": db.Config.MigrateURL.Reveal(),
		}}[service]
	}))
	ann := w.owner()
	s, a := w.shell(ann), w.assistant(w.apiToken(ann, "write").Token)
	says := func(sentence, field string) func() bool {
		return func() bool {
			_, _, notices := s.tries("", "search", "zebra", "--limit", "0")
			result := a.calls("search_notes", args{"query": "zebra"}).text
			return strings.Contains(notices, sentence) && strings.Contains(result, field)
		}
	}
	paused, err := db.Superuser.Begin(w.ctx())
	w.must(err)
	defer func() { _ = paused.Rollback(w.ctx()) }() // if the test fails early
	_, err = paused.Exec(w.ctx(), "select pg_advisory_xact_lock(hashtextextended($1, 0))",
		"index:"+w.claims(ann.Token()).WorkspaceID)
	w.must(err)
	for imported := 0; imported < 1100; { // a request that reaches its timeout imports fewer
		batch := args{"items": slices.Repeat([]args{{"title": "Zebra"}}, 100)}
		var answer noterest.ImportedNotes
		_, err := ann.Do(w.ctx(), http.MethodPost, "/api/v1/import", nil, batch, &answer)
		w.must(err)
		imported += len(answer.Items)
	}
	servicetest.Eventually(t, "the notice of the backlog", says("catching up", `"indexBehind":true`))

	w.must(paused.Commit(w.ctx()))
	servicetest.Eventually(t, "the notice of the cut", says("More notes match", `"truncated":true`))
}
