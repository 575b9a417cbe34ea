package event_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/telemetry"
)

func clusterBus(t testing.TB, servers []*server.Server, replicas int) *event.Bus {
	t.Helper()
	return busAt(t, servers[0].ClientURL(), replicas)
}

func busAt(t testing.TB, address string, replicas int) *event.Bus {
	t.Helper()
	b, err := event.Connect(t.Context(), event.Config{URL: address, Name: "note", StreamReplicas: replicas},
		telemetry.Discard())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	connected(t, b)
	return b
}

// ensure retries for a while: a cluster that has just started or lost a server must first elect a
// leader.
func ensure(t testing.TB, b *event.Bus) {
	t.Helper()
	within(t, func(ctx context.Context) error { return b.EnsureStream(ctx, event.StreamNote) })
}

// replicas returns the number of replicas once all of them are up to date. NATS lists them already
// while it still moves the stream to the desired servers.
func replicas(t testing.TB, servers []*server.Server) (n int) {
	t.Helper()
	nc, err := nats.Connect(servers[0].ClientURL())
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	js, err := jetstream.New(nc)
	if err != nil {
		t.Fatal(err)
	}
	within(t, func(ctx context.Context) error {
		stream, err := js.Stream(ctx, event.StreamNote)
		if err != nil {
			return err
		}
		info := stream.CachedInfo()
		n = info.Config.Replicas
		if info.Cluster == nil || info.Cluster.Leader == "" || info.Cluster.Desired != nil ||
			len(info.Cluster.Replicas) != n-1 {
			return fmt.Errorf("%d replicas are not there yet", n)
		}
		for _, r := range info.Cluster.Replicas {
			if !r.Current {
				return fmt.Errorf("replica %s is behind", r.Name)
			}
		}
		return nil
	})
	return n
}

// within retries for a minute. A request during an election is never answered, so each attempt has
// its own timeout.
func within(t testing.TB, do func(context.Context) error) {
	t.Helper()
	const each = 2 * time.Second
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	again := time.NewTicker(50 * time.Millisecond)
	defer again.Stop()
	for {
		try, cancel := context.WithTimeout(ctx, each)
		err := do(try)
		cancel()
		if err == nil {
			return
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			t.Fatalf("not within a minute: %v", err)
		}
	}
}
