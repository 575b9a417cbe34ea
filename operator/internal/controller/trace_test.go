package controller_test

import (
	"strings"
	"testing"
	"time"

	"noteworks.dev/operator/internal/route"
)

func TestAPollLeavesATraceOnlyIfItFailsOrIsSlow(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	w.reconcile(ws)
	now, step := time.Now(), time.Duration(0)
	w.reconciler.Now = func() time.Time { now = now.Add(step); return now }
	traced := func() bool {
		const name = "reconcile NoteWorkspace"
		before := w.spans.names()[name]
		w.reconcile(ws)
		return w.spans.names()[name] != before
	}

	if traced() {
		t.Error("a reconcile without changes has a trace")
	}
	if h := w.platform.Poll(); !strings.HasSuffix(h.Get("Traceparent"), "-00") || h.Get("Tracestate") != "noteworks=routine" {
		t.Errorf("the user service would trace a poll with %v", h)
	}
	if step = time.Second; !traced() {
		t.Error("a slow one has none")
	}
	step = 0
	w.platform.Down.Store(true)
	w.reconcile(ws) // changes the status
	if !traced() {
		t.Error("a failed one has none")
	}
}

func TestAnEventNamesItsTrace(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	for _, down := range []bool{false, true} {
		w.platform.Down.Store(down)
		w.reconcile(ws)
		if event, trace := <-w.events.Events, w.spans.names()["reconcile NoteWorkspace"]; !strings.HasSuffix(event, "(trace "+trace+")") {
			t.Errorf("the event is %q, the trace %s", event, trace)
		}
	}
}
