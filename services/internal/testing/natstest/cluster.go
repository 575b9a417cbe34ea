package natstest

import (
	"fmt"
	"net/url"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/port"
)

// StartCluster starts a cluster of servers with JetStream, and without users. It ends with t.
func StartCluster(t testing.TB, n int) []*server.Server {
	t.Helper()
	return StartClusterVia(t, n, func(address string) string { return address })
}

// StartClusterVia lets the servers reach each other at the addresses that via returns.
func StartClusterVia(t testing.TB, n int, via func(address string) string) []*server.Server {
	t.Helper()
	ports := make([]int, n)
	var routes []*url.URL
	for i := range ports {
		ports[i] = servicetest.ReservePort(t)
		routes = append(routes, &url.URL{Scheme: "nats", Host: via(port.Address(ports[i]))})
	}
	servers := make([]*server.Server, n)
	for i := range servers {
		s, err := server.NewServer(&server.Options{
			ServerName: fmt.Sprintf("nats-%d", i), Host: "127.0.0.1", Port: server.RANDOM_PORT, NoSigs: true,
			NoLog:     true,
			JetStream: true, StoreDir: t.TempDir(), JetStreamMaxStore: 1 << 40, JetStreamMaxMemory: 64 << 20,
			Cluster: server.ClusterOpts{Name: "test", Host: "127.0.0.1", Port: ports[i], Advertise: routes[i].Host},
			Routes:  routes,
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
	for _, s := range servers {
		servicetest.Eventually(t, s.Name()+" to find the others", func() bool {
			return s.ReadyForConnections(time.Second) && s.JetStreamIsCurrent()
		})
	}
	return servers
}
