package groupcommit_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/groupcommit"
)

type entry = groupcommit.Entry[string]

// line is a queue whose groups run only when the test allows it.
type line struct {
	*groupcommit.Queue[string]
	groups chan []*entry
	ends   chan error
}

// delay applies after groups of two or more.
const delay = 2 * time.Millisecond

var errSilent = errors.New("the database is silent")

// newLine returns a queue with the first letter of a value as its key.
func newLine(most int) *line {
	l := &line{groups: make(chan []*entry), ends: make(chan error)}
	l.Queue = groupcommit.New(groupcommit.Config[string]{
		MaxKeys: most, MaxWaiting: 9,
		Wait: func(ctx context.Context) (context.Context, context.CancelFunc) {
			return context.WithTimeoutCause(ctx, time.Second, errSilent)
		},
		Key: func(v string) string { return v[:1] },
		Pause: func(group []*entry) time.Duration {
			if len(group) < 2 {
				return 0
			}
			return delay
		},
		Together: func(a, b string) bool { return strings.HasSuffix(a, "+") && strings.HasSuffix(b, "+") },
	},
		func(group []*entry) error {
			l.groups <- group
			return <-l.ends
		})
	return l
}

// asks calls Do for v, and returns a channel for the result.
func (l *line) asks(ctx context.Context, v string) <-chan error {
	answer := make(chan error, 1)
	go func() { answer <- l.Do(ctx, v) }()
	synctest.Wait()
	return answer
}

// finish ends a group with err and starts the next.
func (l *line) finish(group []*entry, err, away error) {
	for _, e := range group {
		e.Done(err)
	}
	l.ends <- away
	synctest.Wait()
}

func values(group []*entry) (all []string) {
	for _, e := range group {
		all = append(all, e.Value)
	}
	return all
}

func TestWhoComesMeanwhileGoesTogetherWithTheNext(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(3)
		l.asks(t.Context(), "a1")
		first := <-l.groups
		if got := values(first); !slices.Equal(got, []string{"a1"}) {
			t.Fatalf("who is alone waits for nobody, and went with %q", got)
		}
		for _, v := range []string{"a2", "b1", "a3", "c1", "d1", "e1"} {
			l.asks(t.Context(), v)
		}
		l.finish(first, nil, nil)
		for _, want := range [][]string{{"a2", "b1", "c1"}, {"a3", "d1", "e1"}} { // one entry for each key, at most three, in the order of their calls
			group := <-l.groups
			if got := values(group); !slices.Equal(got, want) {
				t.Fatalf("together went %q, want %q", got, want)
			}
			l.finish(group, nil, nil)
		}
	})
}

func TestWhereManyComeTheNextGroupIsWaitedFor(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(3)
		l.asks(t.Context(), "a")
		alone := <-l.groups
		l.asks(t.Context(), "b")
		l.asks(t.Context(), "c")
		ended := time.Now()
		l.finish(alone, nil, nil)
		two := <-l.groups
		if waited := time.Since(ended); waited != 0 {
			t.Errorf("after one who was alone %s went by", waited)
		}
		<-time.After(delay / 2) // the group's own time counts
		l.finish(two, nil, nil)
		l.asks(t.Context(), "d")
		three := <-l.groups
		if waited := time.Since(ended); waited != delay {
			t.Errorf("after two %s went by, want %s", waited, delay)
		}
		for _, v := range []string{"e", "f", "g"} {
			l.asks(t.Context(), v)
		}
		l.finish(three, nil, nil)
		full := <-l.groups
		if waited := time.Since(ended); waited != delay {
			t.Errorf("a full group waited")
		}
		l.finish(full, nil, nil)
	})
}

func TestEachIsToldTheirOwnEnd(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(9)
		l.asks(t.Context(), "x")
		first := <-l.groups
		answers := map[string]<-chan error{}
		for _, v := range []string{"a", "b", "c"} {
			answers[v] = l.asks(t.Context(), v)
		}
		l.finish(first, nil, nil)
		for _, e := range <-l.groups {
			e.Done(fmt.Errorf("of %s", e.Value))
		}
		for v, answer := range answers {
			if err := <-answer; err.Error() != "of "+v {
				t.Errorf("%s was told %v", v, err)
			}
		}
		l.ends <- nil
	})
}

func TestEntriesThatGoTogetherShareAGroupInTheirOrder(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(9)
		l.asks(t.Context(), "first")
		first := <-l.groups
		for _, v := range []string{"a1+", "a2+", "a3", "a4+"} {
			l.asks(t.Context(), v)
		}
		l.finish(first, nil, nil)
		for _, want := range [][]string{{"a1+", "a2+"}, {"a3"}, {"a4+"}} {
			group := <-l.groups
			if got := values(group); !slices.Equal(got, want) {
				t.Fatalf("together went %q, want %q", got, want)
			}
			l.finish(group, nil, nil)
		}
	})
}

func TestOneTooManyIsToldAtOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(9)
		for _, v := range strings.Split("abcdefghij", "") { // one runs, nine wait
			l.asks(t.Context(), v)
		}
		asked := time.Now()
		if err := <-l.asks(t.Context(), "k"); errs.CodeOf(err) != "busy" || !time.Now().Equal(asked) {
			t.Fatalf("after %s: %v", time.Since(asked), err)
		}
		l.finish(<-l.groups, nil, nil)
		l.finish(<-l.groups, nil, nil)
	})
}

func TestAnEntryFailsWhenItsWaitEndsUnlessItsGroupHasBegun(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(9)
		began := l.asks(t.Context(), "a")
		first := <-l.groups
		waits := l.asks(t.Context(), "b")
		asked := time.Now()
		if err := <-waits; !errors.Is(err, errSilent) || time.Since(asked) != time.Second {
			t.Fatalf("after %s: %v", time.Since(asked), err)
		}
		synctest.Wait()
		l.finish(first, nil, nil)
		if err := <-began; err != nil {
			t.Fatal(err)
		}
	})
}

func TestWhoLeavesBeforeTheirGroupBeginsHasDoneNothing(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(9)
		ctx, leave := context.WithCancel(t.Context())
		begun := l.asks(ctx, "a")
		first := <-l.groups
		gone := l.asks(ctx, "b")
		l.asks(t.Context(), "c")
		leave()
		for _, answer := range []<-chan error{begun, gone} {
			if err := <-answer; !errors.Is(err, context.Canceled) {
				t.Fatalf("who left was told %v", err)
			}
		}
		l.finish(first, nil, nil)
		second := <-l.groups
		if got := values(second); !slices.Equal(got, []string{"c"}) {
			t.Fatalf("then went %q", got)
		}
		l.finish(second, nil, nil)
	})
}

func TestWhoWaitsIsToldAtOnceThatTheDatabaseIsAway(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newLine(9)
		l.asks(t.Context(), "a")
		first := <-l.groups
		waits := l.asks(t.Context(), "b")
		away := errors.New("away")
		l.finish(first, away, away)
		if err := <-waits; !errors.Is(err, away) {
			t.Fatalf("who waited was told %v", err)
		}
		back := l.asks(t.Context(), "c")
		l.finish(<-l.groups, nil, nil)
		if err := <-back; err != nil {
			t.Fatalf("after it: %v", err)
		}
	})
}
