package inbox_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

const (
	workspace = "0190a5b4-0000-7000-8000-000000000001"
	elsewhere = "0190a5b4-0000-7000-8000-000000000002"
	timeout   = 60 * time.Second
	consumer  = "note-test"
)

func effects() fstest.MapFS {
	return fstest.MapFS{"00100_effects.sql": {Data: []byte(`-- +goose Up
create table effects (id bigint generated always as identity primary key, workspace_id uuid not null, event_id uuid not null, key text not null, value text not null);
alter table effects enable row level security;
alter table effects force row level security;
create policy tenant on effects using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
`)}}
}

// world is a service with an outbox and inboxes that consume its own events.
type world struct {
	*pgtest.World
	nats   *natstest.Server
	outbox *outbox.Outbox

	mu   sync.Mutex
	sent map[string][]string // key → values, in order
}

func newWorld(t testing.TB) *world {
	t.Helper()
	w := &world{World: pgtest.New(t, outbox.Migrations, inbox.Migrations, effects()), nats: natstest.Start(t), sent: map[string][]string{}}
	w.outbox = w.relay(t, telemetry.Discard())
	return w
}

func (w *world) relay(t testing.TB, tel *telemetry.Telemetry) *outbox.Outbox {
	t.Helper()
	cfg := outbox.Config{Stream: event.StreamNote, Source: "note", StandbyInterval: 20 * time.Millisecond, AuditInterval: 100 * time.Millisecond}
	o := outbox.New(w.DB, w.nats.Bus(t, "note", tel), cfg, tel)
	servicetest.Start(t, o)
	return o
}

// kill ends it without a graceful stop.
func kill(s servicetest.Lifecycle) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_ = s.Stop(ctx) // the context has ended, so an error is expected
}

// config uses shorter retry delays than production.
func config() inbox.Config {
	return inbox.Config{
		Consumer: consumer, Stream: event.StreamNote, AckWait: 500 * time.Millisecond,
		Retries: []time.Duration{10 * time.Millisecond, 20 * time.Millisecond, 30 * time.Millisecond},
	}
}

// consume starts an inbox whose handler calls first and then records the event as an effect.
func (w *world) consume(t testing.TB, cfg inbox.Config, tel *telemetry.Telemetry, first func(ctx context.Context, tx inbox.Tx, value string) error, opts ...func(*inbox.Inbox)) *inbox.Inbox {
	t.Helper()
	in := inbox.New(w.DB, w.nats.Bus(t, "note", tel), cfg, tel)
	inbox.On(in, func(ctx context.Context, tx inbox.Tx, m *notev1.NoteChanged) error {
		if first != nil {
			if err := first(ctx, tx, m.GetTitle()); err != nil {
				return err
			}
		}
		return record(tx, m.GetTitle())
	})
	for _, opt := range opts {
		opt(in)
	}
	servicetest.Start(t, in)
	return in
}

func record(tx inbox.Tx, value string) error {
	return tx.DB.Exec("insert into effects (workspace_id, event_id, key, value) values (?, ?, ?, ?)",
		tx.Event.WorkspaceID, tx.Event.ID, tx.Event.Key, value).Error
}

// newEvent returns an event that sets the title of the note key to value.
func newEvent(t testing.TB, in, key, value string) event.Event {
	t.Helper()
	e, err := event.New(in, key, &notev1.NoteChanged{NoteId: key, Title: proto.String(value)})
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// send commits events of a key, one transaction each.
func (w *world) send(t testing.TB, key string, values ...string) {
	t.Helper()
	for _, value := range values {
		w.sendEvent(t, newEvent(t, workspace, key, value), value)
	}
}

func (w *world) sendEvent(t testing.TB, e event.Event, value string) {
	t.Helper()
	err := w.DB.InWorkspace(t.Context(), e.WorkspaceID, func(tx *gorm.DB) error { return w.outbox.Append(tx, e) })
	if err != nil {
		t.Errorf("send: %v", err)
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sent[e.Key] = append(w.sent[e.Key], value)
}

func numbers(from, to int) []string {
	var all []string
	for i := from; i < to; i++ {
		all = append(all, fmt.Sprint(i))
	}
	return all
}

// requireEffects waits until every sent event has taken effect, and requires exactly one effect
// each, in order for each key.
func (w *world) requireEffects(t testing.TB) {
	t.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	total := 0
	for _, values := range w.sent {
		total += len(values)
	}
	w.Await(t, "select count(distinct event_id) from effects", total)
	if n := w.Count(t, "select count(*) from effects"); n != total {
		t.Errorf("%d effects of %d events", n, total)
	}
	for key, values := range w.sent {
		if got := w.values(t, key); fmt.Sprint(got) != fmt.Sprint(values) {
			t.Errorf("%s: effects %v, sent %v", key, got, values)
		}
	}
}

func (w *world) values(t testing.TB, key string) []string {
	t.Helper()
	rows, err := w.Superuser.Query(t.Context(), "select value from effects where key = $1 order by id", key)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	var values []string
	for rows.Next() {
		var v string
		if err := rows.Scan(&v); err != nil {
			t.Fatal(err)
		}
		values = append(values, v)
	}
	return values
}

// deadLetters waits for n dead letters.
func (w *world) deadLetters(t testing.TB, n int) []event.DeadLetter {
	t.Helper()
	bus := w.nats.Bus(t, "note", telemetry.Discard())
	var letters []event.DeadLetter
	servicetest.Eventually(t, fmt.Sprintf("%d dead letters", n), func() bool {
		var err error
		letters, err = bus.DeadLetters(t.Context(), consumer, 0, 100)
		return err == nil && len(letters) == n
	})
	return letters
}
