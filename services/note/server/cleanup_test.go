package server_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/trash"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/note/internal/usage"
	"noteworks.dev/services/note/internal/webhook"
	"noteworks.dev/services/note/server"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

// cleanupStep is a step of the job DeleteOld, with rows for it.
type cleanupStep struct {
	name, table string
	// fill has statements that read the view filler. It has the workspace w, a number i, an id, and whether the
	// step should delete the row. Those come last, so a step that starts anew for each batch reads all others again.
	fill []string
	run  func(context.Context, *postgres.DB, note.WorkspaceID) error
	// left counts the rows that the step should have deleted or changed.
	left string
}

const (
	// fillNotes gives each hundred of the rows a note, whose id is in the column note.
	fillNotes = `insert into notes select w, note, w, '', '', '[]', 101, now(), now(), w from filler where i % 100 = 0`
	fillEdits = `insert into note_edits select w, note, 2 + i % 100,
		json_build_array(json_build_object('key', i::text, 'actorId', w, 'change', '[]'::json)),
		now() - case when old then interval '31 days' else '2 days' end from filler`
)

func historySteps() []cleanupStep {
	return []cleanupStep{
		{
			name: "edits", table: "note_edits",
			fill: []string{fillNotes, fillEdits, `update notes set version = 1101 where id in (
				select note from filler where old)`, `update note_edits set created_at = now() - interval '25 hours'
				where created_at < now() - interval '30 days'`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return history.History{DB: db}.ForgetEdits(ctx, in)
			},
			left: `select count(*) from note_edits where created_at > now() - interval '30 hours'`,
		},
		{
			name: "anchors", table: "note_threads",
			fill: []string{fillNotes, fillEdits, `insert into note_threads
				select w, note, id, 1, '', 1, 0, 0, true, '[]', now() from filler`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return thread.Threads{DB: db}.MoveAnchors(ctx, in)
			},
			left: `select count(*) from note_threads join filler using (id) where old and anchor_version = 1`,
		},
		{
			name: "thinned revisions", table: "note_revisions",
			fill: []string{fillNotes, `insert into note_revisions select w, note, 1 + i % 100, '', 'text', '[]',
				case when old then w else id end,
				date_trunc('hour', now()) - interval '2 days' + i / 100 * interval '1 ms' from filler`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return history.History{DB: db}.Thin(ctx, in)
			},
			left: `select count(*) from note_revisions where author_id = workspace_id and version between 2 and 99`,
		},
		{
			name: "expired revisions", table: "note_revisions",
			fill: []string{fillNotes, `insert into note_revisions select w, note, 1 + i % 100, '', 'text', '[]', w,
				now() - case when old then interval '1 year' else '1 day' end + i * interval '1 ms' from filler`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return history.History{DB: db}.Expire(ctx, in, db.Now().Add(-month))
			},
			left: `select count(*) from note_revisions where created_at < now() - interval '30 days' and version < 100`,
		},
	}
}

func expirySteps() []cleanupStep {
	const at = `now() - case when old then interval '1 year' else '0' end`
	return []cleanupStep{
		{
			name: "idempotency keys", table: "idempotency_keys", run: typing.ForgetKeys,
			fill: []string{`insert into idempotency_keys select w, w, i, '', id, ` + at + ` from filler`},
			left: `select count(*) from idempotency_keys where created_at < now() - interval '1 day'`,
		},
		{
			name: "notifications", table: "notifications",
			fill: []string{`insert into notifications select w, w, id, 'shared', note, null, null, w, '', ` + at +
				`, now() from filler`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return notification.Notifications{DB: db}.ForgetOld(ctx, in)
			},
			left: `select count(*) from notifications where created_at < now() - interval '1 day'`,
		},
		{
			name: "mentions", table: "note_mentions", run: mention.ForgetGone,
			fill: []string{`insert into note_mentions select w, note, id, w, false, 1, 1, false, '', ` + at +
				` from filler`},
			left: `select count(*) from note_mentions where gone_at < now() - interval '1 day'`,
		},
		{
			name: "deliveries", table: "webhook_deliveries",
			fill: []string{
				`alter table webhook_deliveries drop constraint webhook_deliveries_workspace_id_webhook_id_fkey`,
				`insert into webhook_deliveries select w, note, id, '', note, 1, null, null, w, ` + at + `, ''
					from filler`,
			},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return webhook.Webhooks{DB: db}.ForgetOld(ctx, in)
			},
			left: `select count(*) from webhook_deliveries where at < now() - interval '1 day'`,
		},
	}
}

func noteSteps() []cleanupStep {
	return []cleanupStep{
		{
			name: "trash", table: "notes",
			fill: []string{`insert into notes (workspace_id, id, owner_id, title, body, tags, version, created_at,
					updated_at, updated_by, trashed_at, trashed_with)
				select w, id, w, '', '', '[]', 1, now(), now(), w,
					now() - case when old then interval '1 year' else '0' end, nullif(note, id) from filler`,
				`insert into places (workspace_id, note_id, scope_id, parent_id)
					select w, id, note, nullif(note, id) from filler where old`,
				`insert into scope_roles select w, id, w, false, 4 from filler where old and id = note`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return trash.Trash{DB: db}.Empty(ctx, in, db.Now().Add(-month))
			},
			left: `select count(*) from notes where trashed_at < now() - interval '1 day'`,
		},
		{
			name: "index of deleted notes", table: "tasks", run: server.Extractors().ForgetDeleted,
			fill: []string{
				`insert into tasks select w, note, i, false, 'infinity', '', '' from filler`,
				`insert into deleted_notes select w, case when old then id else md5(id::text)::uuid end, w from filler
					where id = note`,
			},
			left: `select count(*) from tasks join deleted_notes on id = note_id`,
		},
		{
			name: "files", table: "note_files",
			fill: []string{fillNotes, `insert into note_files select w, id, note, '', '', 1, 1, '', id, now(), w,
				now() - case when old then interval '1 year' when i % 10 = 0 then '2 days' else '0' end from filler`,
				`update notes n set body = shown.ids from (select note, string_agg(id::text, ' ') as ids from filler
					where old and i % 2 = 0 group by note) shown where n.id = shown.note`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return file.Store{DB: db}.ForgetUnused(ctx, in)
			},
			left: `select count(*) from note_files where used_at < now() - interval '30 days'`,
		},
		{
			name: "contents", table: "file_pieces",
			fill: []string{
				`insert into note_files select w, id, note, '', '', 1, 1, '', id, now(), w, now() from filler
					where not old`,
				`insert into file_pieces select w, id, 0, 'x' from filler`,
			},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				return (&storage.Storage{DB: db}).ForgetContents(ctx, in)
			},
			left: `select (select count(*) from file_pieces) - (select count(*) from note_files)`,
		},
		{
			name: "usage", table: "notes",
			fill: []string{`insert into notes select w, id, w, '', 'text', '[]', 1, now(), now(), w from filler`},
			run: func(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
				_, err := usage.Meter{DB: db}.Recount(ctx, in)
				return err
			},
			left: `select (select count(*) from notes) - (select coalesce(sum(notes), 0) from note_usage)`,
		},
	}
}

func cleanupSteps() []cleanupStep {
	return append(append(historySteps(), expirySteps()...), noteSteps()...)
}

// measure runs the step on so many rows, and returns its time and how many rows of its table it has read.
func (s cleanupStep) measure(t testing.TB, kept, old int) (took time.Duration, rowsRead int) {
	t.Helper()
	w, in, tel := pgtest.New(t, server.Migrations()...), newID(), telemetry.Discard()
	fill := fmt.Sprintf(`create view filler as select '%s'::uuid as w, i, i >= %d as old,
	lpad(to_hex(i), 32, '0')::uuid as id, lpad(to_hex(i / 100 * 100), 32, '0')::uuid as note
from generate_series(0, %d) i;
insert into workspaces values ('%[1]s', 'acme', 'Acme', 1);`, in, kept, kept+old-1)
	w.Exec(t, fill+strings.Join(s.fill, ";")+"; analyze")
	// A connection reports its statistics when it ends.
	countRead := func() int {
		w.Superuser.Reset()
		w.Await(t, `select count(*) from pg_stat_activity where datname = current_database()
			and backend_type <> 'autovacuum worker' and pid <> pg_backend_pid()`, 0)
		return w.Count(t, `select (seq_tup_read + idx_tup_fetch)::bigint from pg_stat_user_tables
			where relname = $1`, s.table)
	}
	w.DB.Close()
	before := countRead()

	db := w.Open(t, w.Config, tel)
	events := outbox.New(db, natstest.Start(t).Bus(t, "note", tel), outbox.Config{Stream: event.StreamNote}, tel)
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	began := time.Now()
	err := s.run(ctx, &postgres.DB{DB: db, Outbox: events, Clock: time.Now}, note.WorkspaceID(in))
	took = time.Since(began)
	db.Close()
	rowsRead = countRead() - before
	if left := w.Count(t, s.left); err != nil || left != 0 {
		t.Errorf("%d rows are left after %v, and %d were read: %v", left, took, rowsRead, err)
	}
	return took, rowsRead
}

func TestNoStepOfTheCleanupRereadsWhatItKeeps(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it fills a database for each step")
	const kept, old = 20_000, 2_000
	for _, step := range cleanupSteps() {
		t.Run(step.name, func(t *testing.T) {
			if _, read := step.measure(t, kept, old); read > 5*(kept+old) {
				t.Errorf("it read %d rows of %d", read, kept+old)
			}
		})
	}
}

// BenchmarkCleanup runs each step with a million rows that stay and 10,000 that go.
func BenchmarkCleanup(b *testing.B) {
	for _, step := range cleanupSteps() {
		b.Run(step.name, func(b *testing.B) {
			took, read := step.measure(b, 1_000_000, 10_000)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(took.Seconds(), "s")
			b.ReportMetric(float64(read), "rows-read")
		})
	}
}
