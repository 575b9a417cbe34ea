package systemtest

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

const (
	smallStream = 512 << 10
	// streamful is the number of keystrokes that overfill a small stream.
	streamful = 500
)

func TestPeopleTypeTenTimesWhatTheStreamHoldsAndOthersMissNothing(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it types 5,000 keystrokes")
	t.Run("one NATS server", func(t *testing.T) {
		t.Parallel()
		server := natstest.Start(t)
		d := startTypingDay(t, server.Consumers(t), map[string]string{
			"NATS_URL": server.URL, "NATS_PASSWORD": natstest.Password,
		})
		d.work(3 * streamful)
		d.stopAConsumer()
		d.killTheRelayDuringATrim()
		server.Wipe(t)
		d.work(4 * streamful)
		d.requireAllFoundAndStoresBounded()
	})
	if isSample := testenv.Size(t, true, false); isSample {
		return
	}
	t.Run("three NATS servers", func(t *testing.T) {
		t.Parallel()
		url := natstest.StartCluster(t, 3)[0].ClientURL()
		d := startTypingDay(t, natstest.ConsumersAt(t, url), map[string]string{
			"NATS_URL": url, "NATS_STREAM_REPLICAS": "3",
		})
		d.work(3 * streamful)
		d.stopAConsumer()
		d.killTheRelayDuringATrim()
		d.work(4 * streamful)
		d.requireAllFoundAndStoresBounded()
	})
}

// typingDay is a stack with a small stream. Somebody types in one workspace, and two people share notes in another.
type typingDay struct {
	*world
	consumers natstest.Consumers
	database  string // the note service's, as its owner
	killNote  func()
	runNote   func()

	typist     *client.Client
	typed      client.Note
	keystrokes int

	ann, bob *client.Client
	arrived  chan string // the ids of the notes that Bob's socket reports as shared
	shared   []string    // the ids of all shared notes
	received int         // how many of them were taken from arrived
}

func startTypingDay(t *testing.T, consumers natstest.Consumers, natsSettings map[string]string) *typingDay {
	t.Helper()
	d := &typingDay{consumers: consumers}
	programs := launchPrograms(t)
	d.world = startWorld(t, func(w *world) launcher {
		return func(
			ctx context.Context, service string, settings map[string]string,
		) (func(context.Context) error, error) {
			maps.Copy(settings, natsSettings)
			settings["NATS_STREAM_MAX_BYTES"] = fmt.Sprint(smallStream)
			if service == "note" {
				return d.launchNote(ctx, programs(w), settings)
			}
			return programs(w)(ctx, service, settings)
		}
	})
	d.typist = d.owner()
	var err error
	d.typed, err = d.typist.Create(d.ctx(), "Diary", "")
	d.must(err)
	other := d.newWorkspace(t)
	d.ann, d.bob = other.owner(), other.signUp("bob")
	d.arrived = make(chan string, 100)
	go d.readShares(d.watch(d.bob, ""))
	return d
}

// launchNote starts the note service so that the test can kill it, and run it again.
func (d *typingDay) launchNote(
	ctx context.Context, launch launcher, settings map[string]string,
) (func(context.Context) error, error) {
	d.database = settings["MIGRATE_DATABASE_URL"]
	stop, err := launch(ctx, "note", settings)
	d.killNote = func() {
		over, cancel := context.WithCancel(ctx)
		cancel()
		_ = stop(over) // it reports the kill
	}
	d.runNote = func() {
		stop, err = launch(d.ctx(), "note", settings)
		d.must(err)
	}
	return func(ctx context.Context) error { return stop(ctx) }, err
}

// work types, and requires that a share reaches Bob after each 100 keystrokes.
func (d *typingDay) work(keystrokes int) {
	d.t.Helper()
	for range keystrokes / 100 {
		d.press(100)
		d.share()
		d.requireShares()
	}
}

func (d *typingDay) press(keystrokes int) {
	d.t.Helper()
	ctx := d.ctx()
	for range keystrokes {
		change := []any{d.keystrokes, []any{0, "x"}}
		if d.keystrokes == 0 {
			change = change[1:]
		}
		version := d.typed.Version + d.keystrokes
		edit := map[string]any{"version": version, "change": change, "key": fmt.Sprint(d.keystrokes)}
		_, err := d.typist.Do(ctx, http.MethodPost, "/api/v1/notes/"+d.typed.ID+"/changes", nil, edit, nil)
		d.must(err)
		d.keystrokes++
	}
}

func (d *typingDay) share() {
	d.t.Helper()
	note, err := d.ann.Create(d.ctx(), "Minutes", "walrus")
	d.must(err)
	d.must(d.ann.Share(d.ctx(), note.ID, d.bob.User().ID, "viewer"))
	d.shared = append(d.shared, note.ID)
}

// readShares reads all the time, because the gateway closes a socket that nobody reads.
func (d *typingDay) readShares(live *client.Live) {
	defer close(d.arrived)
	for {
		frame, err := live.Next(context.Background())
		if err != nil {
			return
		}
		if fact, err := frame.Fact(); err == nil && frame.Event == "note.v1.NoteShared" {
			d.arrived <- fact.NoteID
		}
	}
}

// requireShares requires that each share has reached Bob, once.
func (d *typingDay) requireShares() {
	d.t.Helper()
	var got []string
	want := d.shared[d.received:]
	for range want {
		select {
		case id := <-d.arrived:
			got = append(got, id)
		case <-time.After(timeout):
		}
	}
	if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
		d.t.Fatalf("after %d keystrokes, Bob got the shares %v, want %v", d.keystrokes, got, want)
	}
	d.received = len(d.shared)
}

// stopAConsumer pauses the search's consumer until the stream refuses events.
func (d *typingDay) stopAConsumer() {
	d.t.Helper()
	resume := d.consumers.Pause(d.t, event.StreamNote, "note-search")
	d.share()
	d.requireShares()
	d.press(2 * streamful)
	d.share()
	d.logs.Await(d.t, "maximum bytes exceeded")
	resume()
	d.requireShares()
}

// killTheRelayDuringATrim kills the note service while its trim waits for a row. PostgreSQL then deletes the
// rows, and nobody purges their messages.
func (d *typingDay) killTheRelayDuringATrim() {
	d.t.Helper()
	lock, err := d.connect().Begin(d.ctx())
	d.must(err)
	_, err = lock.Exec(d.ctx(), "delete from outbox where id = (select max(id) from outbox)")
	d.must(err)
	d.press(streamful)
	d.share()
	observer := d.connect()
	servicetest.Eventually(d.t, "a trim that waits", func() bool {
		return d.count(observer, `select count(*) from pg_stat_activity
			where application_name = 'outbox relay' and cardinality(pg_blocking_pids(pid)) > 0`) > 0
	})
	d.killNote()
	d.must(lock.Rollback(d.ctx()))
	d.runNote()
	d.requireShares()
}

// connect opens a connection that sees the outbox.
func (d *typingDay) connect() *pgx.Conn {
	d.t.Helper()
	conn, err := pgx.Connect(d.ctx(), d.database)
	d.must(err)
	d.t.Cleanup(func() { _ = conn.Close(context.Background()) })
	_, err = conn.Exec(d.ctx(), "set noteworks.relay = on")
	d.must(err)
	return conn
}

func (d *typingDay) count(conn *pgx.Conn, query string) (n int) {
	d.t.Helper()
	d.must(conn.QueryRow(d.t.Context(), query).Scan(&n))
	return n
}

func (d *typingDay) requireAllFoundAndStoresBounded() {
	d.t.Helper()
	if d.keystrokes < 10*streamful {
		d.t.Errorf("only %d keystrokes", d.keystrokes)
	}
	typed, err := d.typist.Note(d.ctx(), d.typed.ID)
	d.must(err)
	if typed.Body != strings.Repeat("x", d.keystrokes) {
		d.t.Errorf("the note has %d of %d keystrokes", len(typed.Body), d.keystrokes)
	}
	servicetest.Eventually(d.t, "the search to find all shared notes", func() bool {
		found, err := d.bob.List(d.t.Context(), "q=walrus&limit=100")
		d.must(err)
		return len(found) == len(d.shared)
	})
	outbox := d.connect()
	servicetest.Eventually(d.t, "an outbox that is smaller than the stream's limit", func() bool {
		return d.count(outbox, "select count(*) from outbox") < streamful
	})
	d.requireDeclaredConsumers()
}

// requireDeclaredConsumers requires that trimming waits for exactly the durable consumers that exist.
func (d *typingDay) requireDeclaredConsumers() {
	d.t.Helper()
	for _, name := range []string{event.StreamUser, event.StreamNote} {
		durable := d.consumers.Durable(d.t, name)
		if declared := event.ConsumersOf(name); !slices.Equal(durable, declared) {
			d.t.Errorf("%s has the consumers %v, and event.ConsumersOf declares %v", name, durable, declared)
		}
	}
}
