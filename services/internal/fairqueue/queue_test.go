package fairqueue_test

import (
	"context"
	"errors"
	"math"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/fairqueue"
)

// world is a queue with a simulated clock. Each turn takes a second.
type world struct {
	*fairqueue.Queue
	t     *testing.T
	start time.Time
	all   sync.WaitGroup

	mu    sync.Mutex
	began map[string][]int // the seconds at which the turns of a flow began
}

func simulate(t *testing.T, cfg fairqueue.Config, story func(*world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := &world{Queue: fairqueue.New(cfg), t: t, start: time.Now(), began: map[string][]int{}}
		story(w)
		w.all.Wait()
	})
}

// as returns the context of "workspace/person".
func (w *world) as(who string) context.Context {
	workspace, person, _ := strings.Cut(who, "/")
	return fairqueue.WithFlow(w.t.Context(), fairqueue.Flow{Workspace: workspace, Person: person})
}

func (w *world) send(who string, turns, cost int) {
	for range turns {
		w.all.Go(func() {
			release, err := w.Acquire(w.as(who), cost)
			if err != nil {
				w.t.Error(err)
				return
			}
			defer release()
			w.mu.Lock()
			w.began[who] = append(w.began[who], int(time.Since(w.start).Seconds()))
			w.mu.Unlock()
			<-time.After(time.Second)
		})
		synctest.Wait()
	}
}

func (w *world) wantLastTurnAt(who string, second int) {
	w.t.Helper()
	w.all.Wait()
	if got := w.began[who]; got[len(got)-1] != second {
		w.t.Errorf("the turns of %s began at %v s, want the last at %d", who, got, second)
	}
}

func TestWorkspacesTakeTurnsAndSoDoTheirPeople(t *testing.T) {
	t.Parallel()
	simulate(t, fairqueue.Config{Capacity: 1}, func(w *world) {
		w.send("acme/script", 20, 1)
		w.send("acme/ann", 1, 1)
		w.send("acme/ben", 1, 1)
		w.send("garden/cy", 2, 1)
		w.wantLastTurnAt("garden/cy", 3)
		w.wantLastTurnAt("acme/ann", 2)
		w.wantLastTurnAt("acme/ben", 4)
	})
}

func TestOneFlowLeavesHalfOfTheCapacityToOthers(t *testing.T) {
	t.Parallel()
	simulate(t, fairqueue.Config{Capacity: 8}, func(w *world) {
		w.send("acme/script", 12, 1)
		w.send("acme/ann", 1, 1)
		w.wantLastTurnAt("acme/ann", 0)
		w.wantLastTurnAt("acme/script", 2)
	})
}

func TestSmallTurnsDoNotStarveOneThatIsLargerThanTheCapacity(t *testing.T) {
	t.Parallel()
	simulate(t, fairqueue.Config{Capacity: 8}, func(w *world) {
		w.send("acme/script", 40, 1)
		w.send("garden/cy", 1, 100)
		w.wantLastTurnAt("garden/cy", 1)
	})
}

func TestOnlyAHeavyFlowIsThrottled(t *testing.T) {
	t.Parallel()
	throttle := func(f fairqueue.Flow) bool { return f.Workspace == "acme" }
	simulate(t, fairqueue.Config{PerFlow: 4, Throttle: throttle}, func(w *world) {
		w.send("acme/script", 12, 1)
		w.send("garden/script", 12, 1)
		w.send("acme/ann", 4, 1)
		w.wantLastTurnAt("acme/script", 8)
		w.wantLastTurnAt("garden/script", 2)
		w.wantLastTurnAt("acme/ann", 0)
	})
}

func TestACallerIsRefusedBeforeItsDeadlineAndLeavesNoTurnBehind(t *testing.T) {
	t.Parallel()
	simulate(t, fairqueue.Config{Capacity: 1}, func(w *world) {
		w.send("acme/script", 1, 1)
		ctx, cancel := context.WithTimeout(w.as("acme/ann"), time.Second)
		if _, err := w.Acquire(ctx, 1); errs.CodeOf(err) != "busy" || ctx.Err() != nil {
			w.t.Errorf("got %v, with the context at %v", err, ctx.Err())
		}
		cancel()
		if _, err := w.Acquire(ctx, 1); !errors.Is(err, context.Canceled) {
			w.t.Errorf("a caller who has gone got %v", err)
		}
		w.send("acme/ann", 1, 1)
		w.wantLastTurnAt("acme/ann", 1)
	})
}

func TestAFullFlowRefusesNobodyElse(t *testing.T) {
	t.Parallel()
	simulate(t, fairqueue.Config{Capacity: 1, MaxWaiting: 2}, func(w *world) {
		w.send("acme/script", 3, 1)
		if _, err := w.Acquire(w.as("acme/script"), 1); errs.CodeOf(err) != "busy" {
			w.t.Errorf("got %v", err)
		}
		if _, err := w.Acquire(fairqueue.Exempt(w.as("acme/script")), 1); err != nil {
			w.t.Errorf("exempt work got %v", err)
		}
		w.send("acme/ann", 1, 1)
		w.wantLastTurnAt("acme/ann", 1)
	})
}

func TestTheLoadIsTheAverageNumberOfTurnsAndIsForgotten(t *testing.T) {
	t.Parallel()
	simulate(t, fairqueue.Config{PerFlow: 2}, func(w *world) {
		w.send("acme/script", 600, 1)
		w.all.Wait()
		if got := w.Loads(); math.Abs(got["acme"]-2) > 0.1 {
			w.t.Errorf("after five minutes with two turns at a time: %v", got)
		}
		<-time.After(time.Hour)
		if got := w.Loads(); len(got) > 0 {
			w.t.Errorf("an hour later: %v", got)
		}
	})
}
