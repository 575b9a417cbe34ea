// Package lifecycletest contains the shared test of Start and Stop for every long-running
// component. A component that passes can be started and stopped in any order, concurrently and
// repeatedly, and leaves no goroutine behind.
package lifecycletest

import (
	"context"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"
)

// Lifecycle is the tested interface. Start returns when the component runs, or an error if it was
// started or stopped before. Stop shuts down gracefully until ctx ends, and may be called at any
// time and repeatedly.
type Lifecycle interface {
	Start(ctx context.Context) error
	Stop(ctx context.Context) error
}

// limit is the time limit for one Start or Stop of an idle component.
const limit = time.Minute

// Stress runs every test on a new component from make, which must not start anything. Do not call
// it from a parallel test, because it compares goroutines before and after. ignore names goroutines
// of the component's dependencies, such as a server that tests share.
func Stress(t *testing.T, make func() Lifecycle, ignore ...goleak.Option) {
	t.Helper()
	stories := []struct {
		name string
		run  func(*testing.T, Lifecycle)
	}{
		{"starts and stops", startsAndStops},
		{"stops twice", stopsTwice},
		{"stops before it starts", stopsBeforeItStarts},
		{"stops from many sides at once", stopsFromManySides},
		{"starts and stops at the same time", startsWhileStopping},
		{"outlives the context of its start", outlivesStartContext},
		{"stops with a context that has ended", stopsWithoutTime},
	}
	for _, story := range stories {
		t.Run(story.name, func(t *testing.T) {
			before := goleak.IgnoreCurrent()
			story.run(t, make())
			goleak.VerifyNone(t, append([]goleak.Option{before}, ignore...)...)
		})
	}
}

func startsAndStops(t *testing.T, l Lifecycle) {
	start(t, l)
	stop(t, l)
}

func stopsTwice(t *testing.T, l Lifecycle) {
	start(t, l)
	stop(t, l)
	stop(t, l)
}

// stopsBeforeItStarts: a later Start may fail or run; a final Stop must end the component in both
// cases.
func stopsBeforeItStarts(t *testing.T, l Lifecycle) {
	stop(t, l)
	startAnyhow(t, l)
	stop(t, l)
}

func stopsFromManySides(t *testing.T, l Lifecycle) {
	start(t, l)
	var all sync.WaitGroup
	for range 8 {
		all.Go(func() { stop(t, l) })
	}
	all.Wait()
}

func startsWhileStopping(t *testing.T, l Lifecycle) {
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() { startAnyhow(t, l) })
		all.Go(func() { stop(t, l) })
	}
	all.Wait()
	stop(t, l)
}

func outlivesStartContext(t *testing.T, l Lifecycle) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	if err := l.Start(ctx); err != nil {
		t.Errorf("start: %v", err)
	}
	cancel()
	stop(t, l)
}

// stopsWithoutTime: Stop may return an error, but the component must end.
func stopsWithoutTime(t *testing.T, l Lifecycle) {
	start(t, l)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = l.Stop(ctx) // it may return an error or nil
	}()
	await(t, done, "stop with an ended context")
	stop(t, l)
}

func start(t *testing.T, l Lifecycle) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	if err := l.Start(ctx); err != nil {
		t.Errorf("start: %v", err)
	}
}

// startAnyhow accepts that Start fails because of a concurrent Stop or Start.
func startAnyhow(t *testing.T, l Lifecycle) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = l.Start(ctx) // both results are correct
	}()
	await(t, done, "start")
}

func stop(t *testing.T, l Lifecycle) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	if err := l.Stop(ctx); err != nil {
		t.Errorf("stop: %v", err)
	}
}

func await(t *testing.T, done <-chan struct{}, what string) {
	t.Helper()
	select {
	case <-done:
	case <-time.After(2 * limit):
		t.Errorf("%s did not return", what)
	}
}
