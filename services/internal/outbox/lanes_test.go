package outbox_test

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/telemetry"
)

// BenchmarkLanes compares one order of events with four: for two replicas that commit groups as fast
// as they can, and for the writers of four notes while another commit is held back for 30 s.
func BenchmarkLanes(b *testing.B) {
	for _, lanes := range []int{1, event.Lanes} {
		var keys []string // of notes, in each lane in turn
		for i := 0; len(keys) < 32; i++ {
			if key := fmt.Sprint("note-", i); event.LaneOf(key) == len(keys)%lanes {
				keys = append(keys, key)
			}
		}
		b.Run(fmt.Sprintf("%d lanes/two replicas", lanes), func(b *testing.B) {
			benchWorld(b).appendFor(b, 10*time.Second, keys[:16], keys[16:])
		})
		b.Run(fmt.Sprintf("%d lanes/a commit held", lanes), func(b *testing.B) {
			w := benchWorld(b)
			hanging := outbox.New(w.DB, w.nats.Bus(b, "note", telemetry.Discard()), config(), telemetry.Discard())
			if err := w.DB.Fill(b.Context(), workspace, func(tx *gorm.DB) error {
				err := hanging.Append(tx, newEvent(b, keys[0], "x"))
				w.appendFor(b, 30*time.Second, keys[1:2], keys[2:3], keys[3:4], keys[4:5])
				return err
			}); err != nil {
				b.Fatal(err)
			}
		})
	}
}

// appendFor lets each writer commit an event for each of its keys, again and again.
func (w *world) appendFor(b *testing.B, d time.Duration, writers ...[]string) {
	b.Helper()
	var (
		all       sync.WaitGroup
		committed atomic.Int64
	)
	for _, keys := range writers {
		o := outbox.New(w.DB, w.nats.Bus(b, "note", telemetry.Discard()), config(), telemetry.Discard())
		all.Go(func() {
			for began := time.Now(); time.Since(began) < d; {
				var events []event.Event
				for _, key := range keys {
					events = append(events, newEvent(b, key, "x"))
				}
				err := w.DB.Exchange(b.Context(), func(first *pg.First) { first.In(workspace) }, func(last *pg.Last) error { return o.AppendLast(last, events...) })
				if err == nil {
					committed.Add(int64(len(events)))
				} else if !pg.IsBlocked(err) {
					b.Error(err)
					return
				}
			}
		})
	}
	all.Wait()
	b.ReportMetric(float64(committed.Load())/d.Seconds(), "events/s")
}
