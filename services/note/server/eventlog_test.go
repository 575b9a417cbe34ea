package server_test

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/telemetry"
)

// heard receives the note service's events like the gateway.
type heard struct {
	t         testing.TB
	workspace string // empty for all
	*eventLog
}

// eventLog holds the events of all workspaces.
type eventLog struct {
	mu   sync.Mutex
	all  []event.Event
	news chan struct{}
}

func listenTo(t testing.TB, nats *natstest.Server) *heard {
	h := &heard{t: t, eventLog: &eventLog{news: make(chan struct{})}}
	bus := nats.Bus(t, "gateway", telemetry.Discard())
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = bus.Tail(ctx, event.TailConfig{Streams: []string{event.StreamNote}, Since: time.Hour}, h.take)
	}()
	t.Cleanup(func() { cancel(); <-done })
	return h
}

func (h *heard) take(e event.Event) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.all = append(h.all, e)
	close(h.news)
	h.news = make(chan struct{})
}

func (h *heard) snapshot() ([]event.Event, <-chan struct{}) {
	h.mu.Lock()
	defer h.mu.Unlock()
	foreign := func(e event.Event) bool { return h.workspace != "" && e.WorkspaceID != h.workspace }
	return slices.DeleteFunc(slices.Clone(h.all), foreign), h.news
}

// until waits until find returns true for the received events.
func (h *heard) until(what string, find func([]event.Event) bool) []event.Event {
	h.t.Helper()
	deadline := time.After(timeout)
	for {
		all, news := h.snapshot()
		if find(all) {
			return all
		}
		select {
		case <-news:
		case <-deadline:
			h.t.Fatalf("%s was not heard; heard: %s", what, summary(all))
		}
	}
}

func summary(all []event.Event) string {
	var text bytes.Buffer
	for _, e := range all {
		fmt.Fprintf(&text, "\n%s %s for %v", e.Type, e.Data, e.Audience)
	}
	return text.String()
}

// about waits for the first event of type M about a note.
func about[M proto.Message](h *heard, noteID string) (M, event.Event) {
	h.t.Helper()
	all := allAbout[M](h, noteID, 1)
	m, err := event.Decode[M](all[0])
	if err != nil {
		h.t.Fatal(err)
	}
	return m, all[0]
}

// allAbout waits for n events of a type about a note.
func allAbout[M proto.Message](h *heard, noteID string, n int) []event.Event {
	h.t.Helper()
	var typed M
	name := string(typed.ProtoReflect().Descriptor().FullName())
	var found []event.Event
	h.until(fmt.Sprintf("%d of %s about %s", n, name, noteID), func(all []event.Event) bool {
		found = nil
		for _, e := range all {
			if e.Type == name && bytes.Contains(e.Data, []byte(noteID)) {
				found = append(found, e)
			}
		}
		return len(found) >= n
	})
	return found
}

func decode[M proto.Message](t testing.TB, e event.Event) M {
	t.Helper()
	m, err := event.Decode[M](e)
	if err != nil {
		t.Fatal(err)
	}
	return m
}
