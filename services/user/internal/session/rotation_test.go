package session_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/session"
)

// rotation is a session with all its tokens in the order of their creation.
type rotation struct {
	now     time.Time
	session session.Session
	given   []session.Token
	retired []time.Time // when given[i] was replaced; has one element less than given
}

// TestRotation checks a session with random tokens at random times.
func TestRotation(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		r := &rotation{now: time.Unix(1_700_000_000, 0)}
		s, first := session.New(id, person.Person{ID: "p", Workspace: "w"}, r.now, lifetimes())
		r.session, r.given = s, []session.Token{first}
		for range rapid.IntRange(1, 60).Draw(t, "refreshes") {
			r.now = r.now.Add(time.Duration(rapid.IntRange(0, 20_000).Draw(t, "pause")) * time.Millisecond)
			back := rapid.IntRange(0, min(3, len(r.given)-1)).Draw(t, "generations back")
			if over := r.refresh(t, len(r.given)-1-back); over {
				return
			}
		}
	})
}

// refresh uses the token of a generation. It reports whether this ended the session.
func (r *rotation) refresh(t *rapid.T, generation int) (over bool) {
	next, events, err := r.session.Refresh(r.given[generation], r.now, lifetimes())
	if err != nil {
		t.Fatalf("the session's own token of generation %d is rejected: %v", generation, err)
	}
	latest := len(r.given) - 1
	switch {
	case generation == latest:
		if events != nil || next == r.given[latest] {
			t.Fatalf("the current token returns %v, %v", next, events)
		}
		r.given, r.retired = append(r.given, next), append(r.retired, r.now)
	case r.now.Sub(r.retired[generation]) <= session.Grace:
		if events != nil || next != r.given[latest] {
			t.Fatalf("a token replaced %s ago does not return the current one: %v", r.now.Sub(r.retired[generation]), events)
		}
	default:
		if len(events) != 1 || next != (session.Token{}) {
			t.Fatalf("a token replaced %s ago is accepted", r.now.Sub(r.retired[generation]))
		}
		return true
	}
	return false
}
