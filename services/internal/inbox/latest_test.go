package inbox_test

import (
	"context"
	"slices"
	"testing"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

// consumeLatest starts an inbox that records at most one event of a key for each interval.
func (w *world) consumeLatest(t *testing.T, interval time.Duration) *inbox.Inbox {
	t.Helper()
	in := inbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
	inbox.OnLatest(in, interval, func(_ context.Context, tx inbox.Tx, m *notev1.NoteChanged) error { return record(tx, m.GetTitle()) })
	servicetest.Start(t, in)
	return in
}

func TestOfManyEventsOfAKeyFewAreHandledAndTheLastAlways(t *testing.T) {
	t.Parallel()
	const interval = 300 * time.Millisecond
	w, began := newWorld(t), time.Now()
	w.consumeLatest(t, interval)
	w.send(t, "note", numbers(0, 100)...)
	w.Await(t, "select count(*) from effects where value = '99'", 1)
	if got, most := w.values(t, "note"), 1+int(time.Since(began)/interval); len(got) > most {
		t.Errorf("handled %v, want at most %d", got, most)
	}
	w.drained(t)
}

func TestReplacedEventsWaitWithTheLatestAndNoneIsLost(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	start := func(interval time.Duration) *inbox.Inbox {
		in := inbox.New(w.DB, w.nats.Bus(t, "note", telemetry.Discard()), config(), telemetry.Discard())
		handle := func(_ context.Context, tx inbox.Tx, m *notev1.NoteChanged) error { return record(tx, m.GetTitle()) }
		inbox.OnLatest(in, interval, handle)
		inbox.OnReplaced(in, handle)
		servicetest.Start(t, in)
		return in
	}
	first := start(time.Hour)
	w.send(t, "note", "a")
	w.Await(t, "select count(*) from effects", 1)
	w.send(t, "note", "b", "c", "d")
	w.send(t, "other", "x")
	w.Await(t, "select count(*) from effects where key = 'other'", 1)
	if got := w.values(t, "note"); !slices.Equal(got, []string{"a"}) {
		t.Fatalf("handled %v before the interval was over", got)
	}
	kill(first)
	start(time.Millisecond)
	w.Await(t, "select count(distinct value) from effects where key = 'note'", 4)
}

func TestAnEventThatWaitsHoldsUpNoOtherKeyAndSurvivesItsReplica(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	first := w.consumeLatest(t, time.Hour)
	w.send(t, "note", "a")
	w.Await(t, "select count(*) from effects", 1)
	w.send(t, "note", "b", "c")
	damaged := newEvent(t, workspace, "note", "")
	damaged.Data = []byte(`{"title": `)
	w.sendEvent(t, damaged, "")
	w.deadLetters(t, 1)
	w.send(t, "other", "x")
	w.Await(t, "select count(*) from effects where key = 'other'", 1)
	if got := w.values(t, "note"); !slices.Equal(got, []string{"a"}) {
		t.Fatalf("handled %v before the interval was over", got)
	}
	kill(first)
	w.consumeLatest(t, time.Millisecond)
	w.Await(t, "select count(*) from effects where value = 'c'", 1)
}
