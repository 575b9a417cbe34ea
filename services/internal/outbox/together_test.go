package outbox_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
)

// append commits events in one transaction by one batch, and records their order.
func (w *world) append(t *testing.T, o *outbox.Outbox, events ...event.Event) {
	t.Helper()
	err := w.DB.Exchange(t.Context(), func(*pg.First) {}, func(last *pg.Last) error {
		last.In(events[0].WorkspaceID)
		return o.AppendLast(last, events...)
	})
	if err != nil {
		t.Errorf("append %d events: %v", len(events), err)
		return
	}
	w.remember(events...)
}

// Groups of every size use all lanes, from two replicas and in two workspaces.
func TestEventsThatAreAppendedTogetherKeepTheirOrder(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	var writers sync.WaitGroup
	for i, o := range []*outbox.Outbox{w.relay(t), w.relay(t)} {
		writers.Go(func() {
			for _, size := range []int{1, 2, 8, 9, 30, 1, 3, 8, 40} {
				events := make([]event.Event, size)
				for n := range events {
					events[n] = newEvent(t, fmt.Sprintf("%d's note %d", i, n%5), "x")
					if n%3 == 2 {
						events[n].WorkspaceID = elsewhere
					}
				}
				slices.SortStableFunc(events, func(a, b event.Event) int { return strings.Compare(a.WorkspaceID, b.WorkspaceID) })
				w.append(t, o, events...)
			}
		})
	}
	writers.Wait()
	w.requireOnce(t)
}
