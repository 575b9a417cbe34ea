package rpc_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
)

func TestOnlyIdempotentCallsAreTriedAgainAndOnlyWhenNobodyWasThere(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name, procedure string
		err             error
		calls           int32
	}{
		{"idempotent, away", ask, errs.Unavailable("db-away", ""), 3},
		{"idempotent, refused", ask, errs.NotFound("not-found", ""), 1},
		{"idempotent, broken", ask, errors.New("boom"), 1},
		{"not idempotent, away", change, errs.Unavailable("db-away", ""), 1},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, answering(tt.err))
			_, err := say(t, t.Context(), w.client(t, tt.procedure, rpc.Config{}))
			if errs.KindOf(err) != errs.KindOf(tt.err) {
				t.Errorf("got %v", err)
			}
			if got := w.calls.Load(); got != tt.calls {
				t.Errorf("%d calls, want %d", got, tt.calls)
			}
		})
	}
	t.Run("and one that works the second time", func(t *testing.T) {
		t.Parallel()
		var n atomic.Int32
		w := newWorld(t, func(_ context.Context, r *connect.Request[text]) (*connect.Response[text], error) {
			if n.Add(1) == 1 {
				return nil, errs.Unavailable("db-away", "")
			}
			return connect.NewResponse(r.Msg), nil
		})
		if got, err := say(t, t.Context(), w.client(t, ask, rpc.Config{})); got != "hello" || err != nil {
			t.Errorf("got %q, %v", got, err)
		}
	})
}

func TestACallIsTriedAgainWhenTheOtherSideSaidAndNotBefore(t *testing.T) {
	t.Parallel()
	const soon = 100 * time.Millisecond
	var began time.Time
	w := newWorld(t, func(_ context.Context, r *connect.Request[text]) (*connect.Response[text], error) {
		if began.IsZero() {
			began = time.Now()
			return nil, errs.Unavailable("db-away", "").WithRetryAfter(soon)
		}
		if early := soon - time.Since(began); early > 0 {
			t.Errorf("tried again %s too early", early)
		}
		return connect.NewResponse(r.Msg), nil
	})
	if got, err := say(t, t.Context(), w.client(t, ask, rpc.Config{})); got != "hello" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}

	w = newWorld(t, answering(errs.Unavailable("db-away", "").WithRetryAfter(time.Minute)))
	if _, err := say(t, t.Context(), w.client(t, ask, rpc.Config{})); errs.As(err).RetryAfter != time.Minute {
		t.Errorf("got %v", err)
	}
	if got := w.calls.Load(); got != 1 {
		t.Errorf("%d calls, although there was no time for a second", got)
	}
}

func TestACallThatUsedMostOfItsTimeIsNotTriedAgain(t *testing.T) {
	t.Parallel()
	w := newWorld(t, func(ctx context.Context, _ *connect.Request[text]) (*connect.Response[text], error) {
		deadline, _ := ctx.Deadline()
		<-time.After(time.Until(deadline) * 2 / 3)
		return nil, errs.Unavailable("busy", "")
	})

	_, err := say(t, t.Context(), w.client(t, ask, rpc.Config{Timeout: time.Second}))

	if got := w.calls.Load(); got > 1 || errs.KindOf(err) != errs.KindUnavailable {
		t.Errorf("%d calls, and then %v", got, err)
	}
}

func TestAServiceInTroubleIsNotAskedThreeTimesAsOften(t *testing.T) {
	t.Parallel()
	w := newWorld(t, answering(errs.Unavailable("db-away", "")))
	c := w.client(t, ask, rpc.Config{})
	const calls, saved = 50, 10
	for range calls {
		if _, err := say(t, t.Context(), c); errs.KindOf(err) != errs.KindUnavailable {
			t.Fatalf("got %v", err)
		}
	}
	if got := w.calls.Load(); got > calls*12/10+saved {
		t.Errorf("%d calls instead of %d", got, calls)
	}
}

func TestAServiceThatIsAwayIsUnavailableAndThenRefusedAtOnce(t *testing.T) {
	t.Parallel()
	s := httptest.NewServer(http.NotFoundHandler())
	s.Close()
	h, opts := rpc.NewClient(rpc.Config{URL: s.URL, Token: noteKey}, telemetry.Discard())
	c := connect.NewClient[text, text](h, s.URL+change, opts...)
	for range 10 {
		if _, err := say(t, t.Context(), c); errs.KindOf(err) != errs.KindUnavailable {
			t.Fatalf("got %v", err)
		}
	}
	_, err := say(t, t.Context(), c)
	if errs.KindOf(err) != errs.KindUnavailable || !strings.Contains(err.Error(), "circuit breaker open") {
		t.Errorf("got %v", err)
	}
}
