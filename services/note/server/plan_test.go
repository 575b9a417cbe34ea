package server_test

import (
	"fmt"
	"strings"
	"testing"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// rowsRead returns how many rows of a table a transaction reads, by index or not.
func (w *world) rowsRead(table string, do func(*gorm.DB) error) int {
	w.t.Helper()
	rows, err := postgres.Get(w.t.Context(), w.database(), note.WorkspaceID(w.workspace), func(tx *gorm.DB) (int, error) {
		const count = `select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relname = $1`
		before, _, err := postgres.Row(tx, postgres.Value[int], count, table)
		if err != nil {
			return 0, err
		}
		if err := do(tx); err != nil {
			return 0, err
		}
		after, _, err := postgres.Row(tx, postgres.Value[int], count, table)
		return after - before, err
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return rows
}

func TestReadingANoteDoesNotReadAllPeople(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := ann.writes("Plan", "")
	w.db.Exec(t, `insert into people (workspace_id, id, name, name_version, active, active_version)
		select $1, gen_random_uuid(), i, 1, true, 1 from generate_series(1, 2000) i`, w.workspace)
	w.db.Exec(t, `analyze people`)

	rows := w.rowsRead("people", func(tx *gorm.DB) error {
		return access.Check(tx, note.Actor{Workspace: note.WorkspaceID(w.workspace), Person: note.PersonID(ann.id)}, note.ID(n.Id), note.ToRead)
	})
	if rows == 0 || rows > 20 {
		t.Errorf("it read %d people", rows)
	}
}

func TestTheVariantsOfAMistypedWordAreLookedUpInTheIndex(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.seeds(w.person("Owner"), 5_000)
	w.db.Exec(t, `select gin_clean_pending_list('note_search_doc')`)
	variants := []string{"rare"}
	for i := range 500 {
		variants = append(variants, fmt.Sprint("rare", i))
	}

	rows := w.rowsRead("note_search", func(tx *gorm.DB) error {
		_, err := postgres.Exec(tx, `select count(*) from note_search_matches($1::text::tsquery)`, strings.Join(variants, "|"))
		return err
	})
	if rows != 10 {
		t.Errorf("it read %d notes to find 10", rows)
	}
}

func TestAWordOfFilesIsLookedUpInTheIndex(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	w.db.Exec(t, `insert into file_texts select $1, int4send(i), 'searchable', '', ('word' || i)::tsvector
		from generate_series(1, 500) i`, w.workspace)

	rows := w.rowsRead("file_texts", func(tx *gorm.DB) error {
		_, err := postgres.Exec(tx, `select count(*) from file_text_matches('word77')`)
		return err
	})
	if rows != 1 {
		t.Errorf("it read %d files to find one", rows)
	}
}

func TestATagWithItsSubtagsIsLookedUpInTheIndex(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	w.seeds(ann, 3_000)
	w.db.Exec(t, `insert into note_tags select workspace_id, id, title || '/x', title || '/x' from notes`)
	w.db.Exec(t, `analyze note_tags`)
	if got := ann.finds("often", "&tag=12&includeSubtags=true"); len(got) != 1 {
		t.Errorf("found %q", got)
	}
	servicetest.Stop(t, w.srv) // a connection reports its statistics when it ends
	w.db.Await(t, `select count(*) from pg_stat_user_indexes
		where indexrelname = 'note_tags_by_prefix' and idx_tup_read between 1 and 10`, 1)
}
