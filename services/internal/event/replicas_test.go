package event_test

import (
	"context"
	"fmt"
	"net/url"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/port"
)

// Without a setting, a manual choice remains.
func TestStreamsAreKeptOnAsManyServersAsTheSettingsSay(t *testing.T) {
	t.Parallel()
	servers := startCluster(t, 3)
	for _, c := range []struct{ set, want int }{{1, 1}, {3, 3}, {0, 3}, {1, 1}} {
		bus := clusterBus(t, servers, c.set)
		// A cluster refuses an update while it lacks peers. The relay repeats it, too.
		servicetest.Eventually(t, fmt.Sprintf("%d replicas with the setting %d", c.want, c.set), func() bool {
			ensure(t, bus)
			return replicas(t, servers) == c.want
		})
	}
}

func TestOfThreeServersOneMayFail(t *testing.T) {
	t.Parallel()
	servers := startCluster(t, 3)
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
	servers := startCluster(t, 3)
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
	servers := startCluster(t, 3)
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

func BenchmarkAChainOnThreeServers(b *testing.B) {
	servers := startCluster(b, 3)
	bus := clusterBus(b, servers, 3)
	ensure(b, bus)
	replicas(b, servers)
	const events = 1000
	for b.Loop() {
		publish(b, bus, events)
	}
	b.ReportMetric(float64(b.N*events)/b.Elapsed().Seconds(), "events/s")
}

func clusterBus(t testing.TB, servers []*server.Server, replicas int) *event.Bus {
	t.Helper()
	b, err := event.Connect(t.Context(), event.Config{URL: servers[0].ClientURL(), Name: "note", StreamReplicas: replicas}, telemetry.Discard())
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
		if info.Cluster == nil || info.Cluster.Leader == "" || info.Cluster.Desired != nil || len(info.Cluster.Replicas) != n-1 {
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

// startCluster starts a cluster of servers with JetStream.
func startCluster(t testing.TB, n int) []*server.Server {
	t.Helper()
	ports := make([]int, n)
	var routes []*url.URL
	for i := range ports {
		ports[i] = servicetest.ReservePort(t)
		routes = append(routes, &url.URL{Scheme: "nats", Host: port.Address(ports[i])})
	}
	servers := make([]*server.Server, n)
	for i := range servers {
		s, err := server.NewServer(&server.Options{
			ServerName: fmt.Sprintf("nats-%d", i), Host: "127.0.0.1", Port: server.RANDOM_PORT, NoSigs: true, NoLog: true,
			JetStream: true, StoreDir: t.TempDir(), JetStreamMaxStore: 1 << 40, JetStreamMaxMemory: 64 << 20,
			Cluster: server.ClusterOpts{Name: "test", Host: "127.0.0.1", Port: ports[i]}, Routes: routes,
		})
		if err != nil {
			t.Fatal(err)
		}
		s.Start()
		t.Cleanup(func() {
			s.Shutdown()
			s.WaitForShutdown()
		})
		servers[i] = s
	}
	within(t, func(context.Context) error {
		for _, s := range servers {
			if listens := s.ReadyForConnections(time.Second); !listens || !s.JetStreamIsCurrent() {
				return fmt.Errorf("%s has not found the others: it listens: %v, and has %d routes", s.Name(), listens, s.NumRoutes())
			}
		}
		return nil
	})
	return servers
}
