package listen_test

import (
	"slices"
	"testing"
	"time"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/gateway/internal/quota"
	"noteworks.dev/services/internal/testing/servicetest"
)

// Each gateway has its own sockets. Their users have the same notes open.
func TestGatewaysTellEachOtherWhoIsThere(t *testing.T) {
	t.Parallel()
	one := startWorld(t)
	two := one.another()
	ann, bob := one.browser("ann", ""), two.browser("bob", "")
	for w, b := range map[*world]*browser{one: ann, two: bob} {
		b.isReady()
		w.sweep()
		w.hub.OpenNote(b.client, "n")
		w.hub.ShowViewer(b.client, "n")
	}
	for _, b := range []*browser{ann, bob} {
		for f := b.next(); !slices.Equal(f.People, []string{"ann", "bob"}); f = b.next() {
			if f.Type != "presence" {
				t.Fatalf("%+v", f)
			}
		}
	}
}

func TestGatewaysTellEachOtherHowManyRequestsHavePassed(t *testing.T) {
	t.Parallel()
	one := startWorld(t)
	two := one.another()
	const perMinute, burst = 6000, 1500
	passed := 0
	pass := func(w *world) bool {
		_, ok := w.quota.Take(workspace, perMinute)
		if ok {
			passed++
		}
		return ok
	}
	for pass(one) {
	}
	passed = 0
	servicetest.Eventually(t, "the other gateway to refuse, too", func() bool { return !pass(two) })
	if passed >= burst {
		t.Error("it refuses only what it has counted itself")
	}
}

// another returns a second gateway on the same streams.
func (w *world) another() *world {
	w.t.Helper()
	two := &world{t: w.t, nats: w.nats, tel: w.tel, changed: w.changed, hub: live.NewHub(live.Limits{}, time.Now), quota: quota.New(time.Now)}
	two.listen()
	return two
}

// sweep does more often what the socket server does every second.
func (w *world) sweep() {
	stop := make(chan struct{})
	w.t.Cleanup(func() { close(stop) })
	go func() {
		tick := time.NewTicker(10 * time.Millisecond)
		defer tick.Stop()
		for {
			select {
			case <-tick.C:
				w.hub.Sweep()
			case <-stop:
				return
			}
		}
	}()
}
