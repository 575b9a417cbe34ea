package typing_test

import (
	"strconv"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/property"
	"noteworks.dev/services/note/internal/search"
	"noteworks.dev/services/note/internal/task"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/telemetry"
)

// counted is a workspace with Ann's note, in which the rows that PostgreSQL reads are counted.
type counted struct {
	t       *testing.T
	world   *pgtest.World
	db      *pg.DB
	queue   *typing.Queue
	ann     note.Actor
	note    note.ID
	version int32
}

func newCounted(t *testing.T) *counted {
	t.Helper()
	w, tel := pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations), telemetry.Discard()
	db := w.Open(t, w.Config, tel)
	c := &counted{
		t: t, world: w, db: db, note: "0190a5b4-0000-7000-8000-000000000003", version: 1,
		ann: note.Actor{Workspace: "0190a5b4-0000-7000-8000-000000000001", Person: "0190a5b4-0000-7000-8000-000000000002"},
		queue: typing.NewQueue(&postgres.DB{
			DB: db, Clock: time.Now,
			Outbox: outbox.New(db, natstest.Start(t).Bus(t, "note", tel),
				outbox.Config{Stream: event.StreamNote, Source: "note"}, tel),
		}, time.Minute),
	}
	c.insert(`select $2::uuid, $3::uuid`, string(c.ann.Person), string(c.note))
	return c
}

// insert adds a person with a note for each pair of ids that the query selects.
func (c *counted) insert(pairs string, args ...any) {
	c.t.Helper()
	c.world.Exec(c.t, `
with pair (person, note) as materialized (`+pairs+`),
p as (insert into people (workspace_id, id, name) select $1, person, 'Ann' from pair),
n as (insert into notes (workspace_id, id, owner_id, title, body, tags, version, created_at, updated_at, updated_by)
	select $1, note, person, '', '', '[]', 1, now(), now(), person from pair),
e as (insert into note_edits (workspace_id, note_id, version, edits, created_at) select $1, note, 1, '[]', now() from pair),
place as (insert into places select $1, note, note from pair)
insert into scope_roles select $1, note, person, false, 4 from pair`,
		append([]any{string(c.ann.Workspace)}, args...)...)
}

func (c *counted) grows(by int) {
	c.t.Helper()
	c.insert(`select gen_random_uuid(), gen_random_uuid() from generate_series(1, $2::int)`, by)
}

func (c *counted) types() {
	c.t.Helper()
	end := int(c.version) - 1
	typed := typing.Edit{Change: edit.Replace(end, end, end, "!"), Key: string('a' + c.version)}
	typed.Version = c.version
	if _, err := c.queue.Type(c.t.Context(), c.ann, c.note, typed); err != nil {
		c.t.Fatal(err)
	}
	c.version++
}

// hasReadFewRows fails if the tables of notes and people were read beyond Ann's note.
func (c *counted) hasReadFewRows() {
	c.t.Helper()
	c.db.Pool().Reset() // a connection reports its statistics when it ends
	c.world.Await(c.t, "select n_tup_upd::int from pg_stat_user_tables where relname = 'notes'", int(c.version)-1)
	const read = "select sum(seq_tup_read + idx_tup_fetch)::int from pg_stat_user_tables where relname like 'note%' or relname in ('people', 'places', 'scope_roles', 'memberships')"
	if rows := c.world.Count(c.t, read); rows > 100 {
		c.t.Errorf("%d rows were read", rows)
	}
}

func TestAnEditReadsOnlyItsNoteAlsoBeforeTheTablesHaveStatistics(t *testing.T) {
	t.Parallel()
	c := newCounted(t)
	c.grows(2000)
	c.types()
	err := c.db.InWorkspace(t.Context(), string(c.ann.Workspace), func(tx *gorm.DB) error {
		_, err := index.Extractors{search.Extractor(), mention.Extractor(), task.Extractor(),
			property.Extractor()}.
			Update(tx, c.ann.Workspace, []note.ID{c.note})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	c.db.Pool().Reset()
	c.world.Await(t, "select n_tup_ins::int from pg_stat_user_tables where relname = 'note_search'", 1)
	c.hasReadFewRows()
}

func TestAnEditReadsOnlyItsNoteAlsoWithAPlanForSmallTables(t *testing.T) {
	t.Parallel()
	for _, others := range []int{0, 3, 20, 150} {
		t.Run(strconv.Itoa(others), func(t *testing.T) {
			t.Parallel()
			c := newCounted(t)
			c.grows(others)
			c.world.Exec(t, "analyze")
			c.types()
			c.grows(2000)
			c.types()
			c.hasReadFewRows()
		})
	}
}
