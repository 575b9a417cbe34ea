//go:build e2e

package e2e

import (
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"noteworks.dev/test/desk"
)

// shifts are desks that work during a fault.
type shifts struct {
	desks  []*desk.Desk
	shifts []*desk.Shift
	once   sync.Once
	ended  []desk.Result
	err    error
}

// shifts starts n desks, each with ten changes per second, until end.
func (s *stack) shifts(t *testing.T, n int) *shifts {
	t.Helper()
	all := &shifts{}
	for range n {
		var d *desk.Desk
		signUp := func(ctx context.Context) (err error) {
			d, err = desk.New(ctx, s.gateway(t), strings.ToLower(rand.Text()[:8]))
			return err
		}
		if s.hadFault.Load() {
			eventually(t, healing, "people sign up after the previous fault", signUp)
		} else {
			must(t, signUp(t.Context()))
		}
		all.desks = append(all.desks, d)
	}
	for _, d := range all.desks {
		all.shifts = append(all.shifts, d.Work(t.Context(), 100*time.Millisecond))
	}
	s.hadFault.Store(true) // the caller causes one now
	t.Cleanup(all.finish)
	return all
}

func (s *shifts) finish() {
	s.once.Do(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
		defer cancel()
		for _, one := range s.shifts {
			result, err := one.End(ctx)
			s.ended, s.err = append(s.ended, result), errors.Join(s.err, err)
		}
	})
}

// end checks that no acknowledged change was lost, doubled or reordered.
func (s *shifts) end(t *testing.T) []desk.Result {
	t.Helper()
	s.finish()
	if s.err != nil {
		t.Error(s.err)
	}
	var found desk.Verdict
	writes := 0
	for i, d := range s.desks {
		found = found.Add(d.Verdict())
		writes += s.ended[i].Writes
	}
	t.Logf("%d writes acknowledged meanwhile: %v", writes, found)
	if !found.Good() {
		t.Errorf("the watchers saw other changes than those acknowledged: %v", found)
	}
	if writes == 0 {
		t.Error("no change was acknowledged")
	}
	return s.ended
}
