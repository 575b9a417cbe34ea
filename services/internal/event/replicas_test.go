package event_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/servicetest"
)

// Without a setting, a manual choice remains.
func TestStreamsAreKeptOnAsManyServersAsTheSettingsSay(t *testing.T) {
	t.Parallel()
	servers := natstest.StartCluster(t, 3)
	for _, c := range []struct{ set, want int }{{1, 1}, {3, 3}, {0, 3}, {1, 1}} {
		bus := clusterBus(t, servers, c.set)
		// A cluster refuses an update while it lacks peers. The relay repeats it, too.
		servicetest.Eventually(t, fmt.Sprintf("%d replicas with the setting %d", c.want, c.set), func() bool {
			ensure(t, bus)
			return replicas(t, servers) == c.want
		})
	}
	servicetest.Eventually(t, "the check warns of one replica", func() bool {
		var out strings.Builder
		event.Check(t.Context(), event.Config{URL: servers[0].ClientURL(), Name: "note"}).Print(&out)
		return strings.Contains(out.String(), "one replica in a cluster")
	})
}

func TestOfThreeServersOneMayFail(t *testing.T) {
	t.Parallel()
	servers := natstest.StartCluster(t, 3)
	b := clusterBus(t, servers, 3)
	ensure(t, b)
	replicas(t, servers)
	servers[2].Shutdown()
	servers[2].WaitForShutdown()
	ensure(t, b)
	within(t, func(ctx context.Context) error { return tryPublish(ctx, t, b, 1) }) // the stream elects its own leader
}

// The second publish of the late chain expects the sequence that the other chain has left.
func TestAFencedChainLeavesAReplicatedStreamWorking(t *testing.T) {
	t.Parallel()
	servers := natstest.StartCluster(t, 3)
	b := clusterBus(t, servers, 3)
	ensure(t, b)
	replicas(t, servers)
	late, err := b.Chain(event.StreamNote, available(t, b))
	if err != nil {
		t.Fatal(err)
	}
	defer late.Close()
	events := []event.Event{noteEvent(t, 1, 1, event.Cursor{}), noteEvent(t, 1, 2, event.Cursor{})}
	within(t, func(ctx context.Context) error { return tryPublish(ctx, t, b, 1) })
	for _, e := range events {
		_ = late.Publish(t.Context(), e, func(error) {}) // the chain's failure is checked below
	}
	<-late.Failed()
	within(t, func(ctx context.Context) error { return tryPublish(ctx, t, b, 2) })

	for _, s := range servers {
		servicetest.Eventually(t, s.Name()+" is healthy", func() bool { return s.Healthz(nil).Error == "" })
	}
	for _, e := range read(t, b, event.StreamNote) {
		if e.Lane != 0 {
			t.Errorf("the fenced chain has stored its event %d", e.Position)
		}
	}
}

// A new replica copies the messages, and does not learn the id of the last.
func TestAChainGoesOnAfterItsStreamHasGrownToThreeReplicas(t *testing.T) {
	t.Parallel()
	servers := natstest.StartCluster(t, 3)
	b := clusterBus(t, servers, 1)
	ensure(t, b)
	var chain *event.Chain
	store := func(position int64) error {
		if err := chain.Publish(t.Context(), noteEvent(t, 1, position, event.Cursor{}), func(error) {}); err != nil {
			return err
		}
		return chain.Drain(t.Context())
	}
	within(t, func(context.Context) (err error) { // the other servers learn of a new stream's subjects a little later
		if chain, err = b.Chain(event.StreamNote, available(t, b)); err != nil {
			return err
		}
		t.Cleanup(chain.Close)
		return store(1)
	})
	grown := clusterBus(t, servers, 3)
	servicetest.Eventually(t, "three replicas", func() bool {
		ensure(t, grown)
		return replicas(t, servers) == 3
	})

	_ = store(2) // it may meet an election, after which the relay opens a new chain
	within(t, func(ctx context.Context) error { return tryPublish(ctx, t, b, 1) })
	for _, s := range servers {
		servicetest.Eventually(t, s.Name()+" is healthy", func() bool { return s.Healthz(nil).Error == "" })
	}
	replicas(t, servers)
}
