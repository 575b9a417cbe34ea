package event_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/faults/link"
)

// replicatedStream returns a bus whose stream has three replicas and one event.
func replicatedStream(t testing.TB, servers []*server.Server) *event.Bus {
	t.Helper()
	bus := clusterBus(t, servers, 3)
	ensure(t, bus)
	replicas(t, servers)
	within(t, func(ctx context.Context) error { return tryPublish(ctx, t, bus, 1) })
	return bus
}

func noteStream(t testing.TB, s *server.Server) jetstream.Stream {
	t.Helper()
	nc, err := nats.Connect(s.ClientURL())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(nc.Close)
	js, err := jetstream.New(nc)
	if err != nil {
		t.Fatal(err)
	}
	var stream jetstream.Stream
	within(t, func(ctx context.Context) (err error) {
		stream, err = js.Stream(ctx, event.StreamNote)
		return err
	})
	return stream
}

// requireUnbroken checks that the stream has each position of lane 0 once and in order.
func requireUnbroken(t *testing.T, bus *event.Bus) (count int) {
	t.Helper()
	all := read(t, bus, event.StreamNote)
	for i, e := range all {
		if e.Lane != 0 || e.Position != int64(i+1) {
			t.Fatalf("message %d is position %d of lane %d", i+1, e.Position, e.Lane)
		}
	}
	return len(all)
}

func TestAClusterTakesEventsInAtomicBatches(t *testing.T) {
	t.Parallel()
	servers := natstest.StartCluster(t, 3)
	bus := replicatedStream(t, servers)
	stream := noteStream(t, servers[0])

	servicetest.Eventually(t, "the last event commits a batch", func() bool {
		within(t, func(ctx context.Context) error { return tryPublish(ctx, t, bus, 3*event.Window) })
		last, err := stream.GetMsg(t.Context(), available(t, bus).Last)
		return err == nil && last.Header.Get("Nats-Batch-Commit") == "1"
	})
	if count := requireUnbroken(t, bus); count <= 3*event.Window {
		t.Errorf("the stream has %d events", count)
	}
}

func TestAFencedBatchStoresNothing(t *testing.T) {
	t.Parallel()
	bus := replicatedStream(t, natstest.StartCluster(t, 3))
	stale := available(t, bus)
	within(t, func(ctx context.Context) error { return tryPublish(ctx, t, bus, 1) })

	within(t, func(ctx context.Context) error { // an election gives another error
		late, err := bus.Chain(event.StreamNote, stale)
		if err != nil {
			return err
		}
		defer late.Close()
		late.PublishTogether(noteEvent(t, 1, 1, stale.Cursor), noteEvent(t, 1, 2, stale.Cursor))
		if err := late.Drain(ctx); !errors.Is(err, event.ErrFenced) {
			return errors.Join(errors.New("not fenced"), err)
		}
		return nil
	})
	requireUnbroken(t, bus)
}

// Version 0.5.0 created its streams without the setting.
func TestAnExistingStreamIsAllowedAtomicBatches(t *testing.T) {
	t.Parallel()
	servers := natstest.StartCluster(t, 3)
	bus := replicatedStream(t, servers)
	config := noteStream(t, servers[0]).CachedInfo().Config
	config.AllowAtomicPublish = false
	within(t, func(ctx context.Context) error { return bus.UpdateStream(ctx, config) })

	servicetest.Eventually(t, "batches are allowed", func() bool { return available(t, bus).Atomic })
}

// BenchmarkAChainAcrossZones adds 2 ms to the round trip of every link. It compares atomic batches with
// one event at a time, as on NATS before 2.14.
func BenchmarkAChainAcrossZones(b *testing.B) {
	links := link.New()
	b.Cleanup(links.Close)
	delayed := func(address string) string {
		via, err := links.Via(address, address)
		if err == nil {
			err = links.Poison([]string{address}, link.Latency(2*time.Millisecond))
		}
		if err != nil {
			b.Fatal(err)
		}
		return via
	}
	servers := natstest.StartClusterVia(b, 3, delayed)
	replicatedStream(b, servers)
	follower := servers[0] // two of three services are connected to one
	if noteStream(b, follower).CachedInfo().Cluster.Leader == follower.Name() {
		follower = servers[1]
	}
	bus := busAt(b, delayed(strings.TrimPrefix(follower.ClientURL(), "nats://")), 3)
	for _, c := range []struct {
		name   string
		atomic bool
		events int
	}{
		{"batches/a backlog", true, 20_000}, {"batches/a single event", true, 1},
		{"one at a time/a backlog", false, 200}, {"one at a time/a single event", false, 1},
	} {
		b.Run(c.name, func(b *testing.B) { benchmarkChain(b, bus, c.atomic, c.events) })
	}
}

func benchmarkChain(b *testing.B, bus *event.Bus, atomic bool, events int) {
	b.Helper()
	end := available(b, bus)
	end.Atomic = atomic
	chain, err := bus.Chain(event.StreamNote, end)
	if err != nil {
		b.Fatal(err)
	}
	defer chain.Close()
	position := end.Cursor[0]
	for b.Loop() {
		for range events {
			position++
			if err := chain.Publish(b.Context(), noteEvent(b, 0, position, end.Cursor), func(error) {}); err != nil {
				b.Fatal(err)
			}
		}
		if err := chain.Drain(b.Context()); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.N*events)/b.Elapsed().Seconds(), "events/s")
}
