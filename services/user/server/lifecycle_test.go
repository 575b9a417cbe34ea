package server_test

import (
	"context"
	"testing"

	"go.uber.org/goleak"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/testing/natstest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/server"
)

// TestAStoppedServerLeavesNoGoroutines must not run in parallel with other tests.
func TestAStoppedServerLeavesNoGoroutines(t *testing.T) { //nolint:paralleltest // see above
	db, nats := pgtest.New(t, server.Migrations()...), natstest.Start(t)
	w := &world{t: t, db: db, nats: nats, clock: servicetest.NewClock()}
	cfg := w.config()
	start := func(s *server.Server) {
		if err := s.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	live := func(story func(*server.Server)) {
		s, err := server.New(t.Context(), cfg, discard(t))
		if err != nil {
			t.Fatal(err)
		}
		story(s)
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		for range 2 { // the second run has nothing to do
			if err := s.Stop(ctx); err != nil {
				t.Errorf("stop: %v", err)
			}
		}
	}
	js := nats.Admin(t)
	live(func(s *server.Server) { // from now on the NATS server in this process has the streams and their goroutines
		start(s)
		servicetest.Eventually(w.t, "the stream", func() bool { return second(js.Stream(t.Context(), event.StreamUser)) == nil })
	})
	before := goleak.IgnoreCurrent()
	live(func(*server.Server) {})
	live(start)
	const inNATS = "github.com/nats-io/nats-server/v2/server." // a consumer's goroutines may begin later than its stream's
	goleak.VerifyNone(t, before, goleak.IgnoreAnyFunction(inNATS+"(*consumer).processInboundAcks"),
		goleak.IgnoreAnyFunction(inNATS+"(*consumer).loopAndGatherMsgs"), goleak.IgnoreAnyFunction(inNATS+"(*consumer).processInboundNextMsgReqs"),
		goleak.IgnoreAnyFunction(inNATS+"(*consumerFileStore).flushLoop"))
}
