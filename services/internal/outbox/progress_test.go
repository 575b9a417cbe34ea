package outbox_test

import (
	"sync"
	"testing"

	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/telemetry"
)

// NATS answers for a new consumer before it has counted the messages that are pending.
func TestAConsumerThatIsBeingCreatedHasProcessedNothing(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.typeEvents(t, w.relay(t), 10)
	w.awaitPublished(t)
	w.followIdly(t)
	stream, bus := w.stored(t), w.nats.Bus(t, "note", telemetry.Discard())
	for range 1000 {
		created := make(chan struct{})
		var asking sync.WaitGroup
		asking.Go(func() {
			for !isClosed(created) {
				if slowest, err := bus.Slowest(t.Context(), event.StreamNote); err == nil && slowest.Processed > 0 {
					t.Errorf("the slowest consumer is %+v", slowest)
				}
			}
		})
		_, err := stream.CreateConsumer(t.Context(), jetstream.ConsumerConfig{Durable: "note-search"})
		if err == nil {
			err = stream.DeleteConsumer(t.Context(), "note-search")
		}
		close(created)
		asking.Wait()
		if err != nil {
			t.Fatal(err)
		}
	}
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
