package server_test

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/server"
	"noteworks.dev/services/telemetry"
)

const countMarks = "select count(*) from note_search_queue"

// pauseIndexing holds the indexer's lock of each person's workspace, as another replica does in its turn.
func (w *world) pauseIndexing(of ...*person) (resume func()) {
	w.t.Helper()
	var workspaces []string
	for _, p := range of {
		workspaces = append(workspaces, p.workspace)
	}
	return w.locks(`select pg_advisory_xact_lock(hashtextextended('index:' || w, 0)) from unnest($1::text[]) w`,
		workspaces)
}

func (w *world) newIndexer() *index.Indexer {
	memory := admission.New(w.database())
	return index.NewIndexer(w.database(), memory, telemetry.Discard(), server.Extractors(), timeout)
}

// turnsBefore counts the transactions that have written documents before that of a note.
func (w *world) turnsBefore(id string) int {
	w.t.Helper()
	return w.db.Count(w.t, `select count(distinct xmin::text) from note_search
		where age(xmin) > (select age(xmin) from note_search where note_id = $1)`, id)
}

func TestIndexingTakesTurnsByWorkspaceAndByPerson(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	script, colleague, neighbour := w.person("Script"), w.person("Colleague"), w.personOf(newID(), "Neighbour")
	resume := w.pauseIndexing(script, neighbour)
	const large = 12
	for range large {
		script.writes("Imported", strings.Repeat("forty kB. ", 4_000))
	}
	near, far := colleague.writes("Near", ""), neighbour.writes("Far", "")
	w.db.Await(t, countMarks, large+2)

	resume()
	w.db.Await(t, countMarks, 0)

	if turns := w.turnsBefore(far.Id); turns > 1 {
		t.Errorf("another workspace waited for %d turns", turns)
	}
	if turns := w.turnsBefore(near.Id); turns > 2 {
		t.Errorf("a colleague waited for %d turns", turns)
	}
	if turns := w.db.Count(t, "select count(distinct xmin::text) from note_search"); turns != large+2 {
		t.Errorf("%d turns: large notes shared one", turns)
	}
}

func TestAChangeDoesNotWaitForEachWorkspaceThatIsIndexedAgain(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	var people []*person
	for range 8 {
		people = append(people, w.personOf(newID(), "Ann"))
	}
	var last string
	for _, p := range people {
		last = p.writes("Plan", "").Id
	}
	w.db.Await(t, "select count(*) from note_search", len(people))
	servicetest.Stop(t, w.srv)
	w.db.Exec(t, `insert into note_search_queue (workspace_id, note_id, bulk)
		select workspace_id, id, id <> $1 from notes`, last)

	w.start()
	w.db.Await(t, countMarks, 0)

	if turns := w.turnsBefore(last); turns > 1 {
		t.Errorf("the change waited for %d turns", turns)
	}
}

func TestOtherReplicasIndexTheMarksOfOneThatIsGoneAlsoInAFrozenWorkspace(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	resume := w.pauseIndexing(ann)
	const count = 70
	for i := range count {
		ann.writes(fmt.Sprint(i), "")
	}
	w.db.Await(t, countMarks, count)
	servicetest.Stop(t, w.srv)
	w.db.Exec(t, "insert into freezes values ($1, true, 1)", w.workspace)
	for range 2 {
		servicetest.Start(t, w.newIndexer())
	}

	resume()

	w.db.Await(t, "select count(*) from note_search", count)
	w.db.Await(t, countMarks, 0)
}

func TestANoteThatCannotBeIndexedBlocksNoOtherAndIsTriedAgain(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.db.Exec(t, "alter table note_search add constraint broken check (title <> 'bad')")
	resume := w.pauseIndexing(ann)
	before, bad, after := ann.writes("Before", ""), ann.writes("Bad", ""), ann.writes("After", "")
	w.db.Await(t, countMarks, 3)

	resume()
	w.indexed(before)
	w.indexed(after)
	if !strings.Contains(w.logs.String(), "indexing failed") {
		t.Error("the failure is not logged")
	}

	w.db.Exec(t, "alter table note_search drop constraint broken")
	w.indexed(bad)
}

func TestAChangeOrADeletionDuringANotesTurnReachesTheIndex(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.db.Exec(t, `create function wait() returns trigger language plpgsql set lock_timeout = 0
		as 'begin perform pg_advisory_xact_lock(1); return null; end'`)
	w.db.Exec(t, "create trigger wait after insert on note_search execute function wait()")
	finish := w.locks("select pg_advisory_xact_lock(1)")
	resume := w.pauseIndexing(ann)
	deleted, changed := ann.writes("Deleted", ""), ann.writes("Changed", "")
	w.db.Await(t, countMarks, 2)
	resume()
	servicetest.Eventually(t, "a turn that has read the notes", func() bool { return w.waiting() == 1 })

	ann.discusses(changed, "", "walrus")
	ann.do("DELETE", notes+"/"+deleted.Id, nil).Want(http.StatusNoContent)
	ann.do("DELETE", notes+"/"+deleted.Id+"?permanently=true", nil).Want(http.StatusNoContent)
	w.db.Await(t, countMarks, 4)
	finish()
	w.db.Await(t, countMarks, 0)

	found, all := ann.finds("walrus"), w.db.Count(t, "select count(*) from note_search")
	if len(found) != 1 || all != 1 {
		t.Errorf("found %q among %d documents", found, all)
	}
}

func TestTheJobsOfEarlierReleasesReachTheIndexer(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.indexed(ann.writes("Walrus", ""))
	const addJob = `insert into river_job (kind, queue, args, max_attempts, metadata)
		values ('%s', 'slow', '{}', 9, jsonb_build_object('workspace', current_setting('noteworks.workspace_id')))`
	for _, statement := range []string{fmt.Sprintf(addJob, "reindex"), fmt.Sprintf(addJob, "reindex-2")} {
		w.db.Exec(t, "update note_search set doc = ''")
		err := w.database().In(t.Context(), note.WorkspaceID(w.workspace), func(tx *gorm.DB) error {
			return tx.Exec(statement).Error
		})
		if err != nil {
			t.Fatal(err)
		}
		servicetest.Eventually(t, "the note after "+statement, func() bool { return len(ann.finds("walrus")) == 1 })
	}
}

func TestReindexingMarksAllNotesOfALargeWorkspace(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.seeds(ann, 5_001)
	w.pauseIndexing(ann)
	indexer := w.newIndexer()
	if err := indexer.Reindex(t.Context(), note.WorkspaceID(w.workspace), index.Reindex{}); err != nil {
		t.Fatal(err)
	}
	w.db.Await(t, "select count(distinct note_id) from note_search_queue", 5_001)
}

func TestTheTraceOfAChangeReachesItsIndexing(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.person("Ann").writes("Plan", "")
	w.spans.RequirePath(t, "POST /api/v1/notes", "process note.v1.NoteCreated", "index notes")
}

func TestATurnDoesNotReadTheBacklogAlsoWithPlansForAnEmptyQueue(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.db.Exec(t, "vacuum analyze note_search_queue")
	w.db.Exec(t, `do $$ begin
		execute format('alter database %I set plan_cache_mode = force_generic_plan', current_database()); end $$`)
	w.restart()
	w.indexed(ann.writes("First", ""))
	const backlog = 2_000
	w.db.Exec(t, `insert into note_search_queue (workspace_id, note_id)
		select $1, gen_random_uuid() from generate_series(1, $2::int)`, w.workspace, backlog)
	w.indexed(ann.writes("Second", ""))
	w.db.Await(t, countMarks+" where failures >= 0", 0) // by no index

	servicetest.Stop(t, w.srv) // a connection reports its statistics when it ends
	w.db.Await(t, "select n_tup_del::int from pg_stat_user_tables where relname = 'note_search_queue'", backlog+2)
	read := w.db.Count(t, "select idx_tup_fetch::int from pg_stat_user_tables where relname = 'note_search_queue'")
	if read > 3*backlog {
		t.Errorf("it read %d rows for %d marks", read, backlog)
	}
}

func TestALockedIndexShowsInSearchesAndMetricsAndCatchesUp(t *testing.T) {
	t.Parallel()
	// A mark counts as failing after three turns, each of which waits this long for the lock.
	w := startWorld(t, func(c *server.Config) { c.Database.LockTimeout = 200 * time.Millisecond })
	ann := w.person("Ann")
	release := w.locks("lock table note_search in exclusive mode")
	n := ann.writes("Plan", "")
	servicetest.Eventually(t, "the notice", func() bool { return ann.asks("plan").IndexBehind != nil })
	gauges := regexp.MustCompile(`(?m)^noteworks_search_(pending|failing)\S* 1$`)
	servicetest.Eventually(t, "both gauges", func() bool {
		response, err := http.Get("http://" + w.srv.OpsAddr() + "/metrics")
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = response.Body.Close() }()
		metrics, _ := io.ReadAll(response.Body)
		return len(gauges.FindAll(metrics, -1)) == 2
	})
	release()
	w.indexed(n)
}
