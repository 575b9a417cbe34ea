package event_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

// heldTail is a tail that the test can stop between two events, or before it begins to read.
type heldTail struct {
	hold     sync.Mutex
	position atomic.Int64
	gaps     atomic.Int64
}

func startHeldTail(t *testing.T, server *natstest.Server) *heldTail {
	t.Helper()
	h := &heldTail{}
	ready := make(chan struct{})
	cfg := event.TailConfig{
		Streams: []string{event.StreamNote},
		Ready:   func() { close(ready) },
		OnGap:   func(string) { h.gaps.Add(1) },
		Following: func(_ string, caughtUp bool) {
			if !caughtUp {
				h.wait()
			}
		},
	}
	bus := server.Bus(t, "gateway", telemetry.Discard())
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		_ = bus.Tail(ctx, cfg, func(e event.Event) { // ends with ctx
			h.position.Store(e.Position)
			h.wait()
		})
	})
	t.Cleanup(running.Wait)
	t.Cleanup(cancel)
	<-ready
	return h
}

func (h *heldTail) wait() {
	h.hold.Lock()
	defer h.hold.Unlock()
}

func (h *heldTail) await(t *testing.T, position int64) {
	t.Helper()
	servicetest.Eventually(t, "the tail's position", func() bool { return h.position.Load() == position })
}

// gapWorld is a stream whose events are all in one lane, so that their cursors show no gap.
type gapWorld struct {
	*testing.T
	server *natstest.Server
	note   *event.Bus
}

func (w gapWorld) trimBefore(seq uint64) {
	if err := w.note.Trim(w.Context(), event.StreamNote, event.Cut{Seq: seq}); err != nil {
		w.Error(err)
	}
}

func (w gapWorld) restart() {
	w.server.Restart(w)
	available(w, w.note)
}

// refill replaces the stream by one with these positions.
func (w gapWorld) refill(from, to int64) {
	w.server.Wipe(w)
	chain := must(w.note.Chain(event.StreamNote, available(w, w.note)))
	defer chain.Close()
	for position := from; position <= to; position++ {
		_ = chain.Publish(w.Context(), noteEvent(w, 0, position, event.Cursor{}), func(error) {}) // Drain reports it
	}
	if err := chain.Drain(w.Context()); err != nil {
		w.Error(err)
	}
}

func TestATailReportsAGapOnlyIfEventsAreGoneThatItHasNotHad(t *testing.T) {
	t.Parallel()
	const last = 3000 // more than a tail fetches in advance
	for name, c := range map[string]struct {
		had       int // events after the 5 before the tail's start
		meanwhile func(w gapWorld)
		gaps      int64
	}{
		"trimmed past a slow tail": {5, func(w gapWorld) {
			publish(w, w.note, last-10)
			w.trimBefore(last)
		}, 1},
		"trimmed past a tail without a connection": {5, func(w gapWorld) {
			w.restart()
			publish(w, w.note, last-10)
			w.trimBefore(last)
		}, 1},
		"trimmed past a tail that has had no event": {0, func(w gapWorld) {
			w.restart()
			publish(w, w.note, last-5)
			w.trimBefore(last)
		}, 1},
		"trimmed up to the tail": {5, func(w gapWorld) {
			w.restart()
			publish(w, w.note, last-10)
			w.trimBefore(11)
		}, 0},
		"a deleted workspace": {5, func(w gapWorld) {
			w.restart()
			publishIn(w, w.note, deleted, last-11, false)
			publishIn(w, w.note, deleted, 1, true)
			forget(w, w.note)
		}, 0},
		"refilled from an outbox that has the tail's last event": {5, func(w gapWorld) { w.refill(8, last) }, 0},
		"refilled from an outbox that was trimmed past the tail": {5, func(w gapWorld) { w.refill(2900, last) }, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := gapWorld{T: t, server: natstest.Start(t)}
			w.note = w.server.Bus(t, "note", telemetry.Discard())
			connected(t, w.note)
			publish(t, w.note, 5)
			tail := startHeldTail(t, w.server)
			if c.had > 0 {
				publish(t, w.note, c.had)
				tail.await(t, int64(5+c.had))
			}
			func() {
				tail.hold.Lock()
				defer tail.hold.Unlock()
				c.meanwhile(w)
			}()
			tail.await(t, last)
			if gaps := tail.gaps.Load(); gaps != c.gaps {
				t.Errorf("%d gaps, want %d", gaps, c.gaps)
			}
		})
	}
}
