package natstest

import (
	"slices"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Consumers lets a test list and pause the consumers of running services.
type Consumers struct{ admin jetstream.JetStream }

// Consumers returns the consumers of this server.
func (s *Server) Consumers(t testing.TB) Consumers {
	t.Helper()
	return Consumers{s.Admin(t)}
}

// ConsumersAt returns the consumers of a cluster from StartCluster.
func ConsumersAt(t testing.TB, url string) Consumers {
	t.Helper()
	conn, err := nats.Connect(url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	admin, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	return Consumers{admin}
}

// Pause stops the deliveries to a consumer until resume is called.
func (c Consumers) Pause(t testing.TB, stream, name string) (resume func()) {
	t.Helper()
	if _, err := c.admin.PauseConsumer(t.Context(), stream, name, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	return func() {
		if _, err := c.admin.ResumeConsumer(t.Context(), stream, name); err != nil {
			t.Fatal(err)
		}
	}
}

// Durable returns the sorted names of a stream's durable consumers.
func (c Consumers) Durable(t testing.TB, stream string) (names []string) {
	t.Helper()
	s, err := c.admin.Stream(t.Context(), stream)
	if err != nil {
		t.Fatal(err)
	}
	list := s.ListConsumers(t.Context())
	for consumer := range list.Info() {
		if consumer.Config.Durable != "" {
			names = append(names, consumer.Name)
		}
	}
	if err := list.Err(); err != nil {
		t.Fatal(err)
	}
	slices.Sort(names)
	return names
}
