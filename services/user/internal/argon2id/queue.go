package argon2id

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"noteworks.dev/services/internal/errs"
)

// patience returns how long a caller waits for its turn. It leaves half of the request's time for the rest, and
// varies, so that a crowd that came at once is not sent away at once.
func patience(ctx context.Context) time.Duration {
	longest := 5 * time.Second
	if deadline, has := ctx.Deadline(); has {
		longest = max(longest, time.Until(deadline)/2)
	}
	return longest - rand.N(longest/5) //nolint:gosec // no secret
}

// entered is the key of a context whose caller has its turn.
type entered struct{}

// Enter waits in the queue, in the order of arrival. Until leave is called, hashes with the returned
// context begin at once. Enter returns errs.Unavailable if the wait takes too long, and at once if
// too many callers wait.
func (h *Hasher) Enter(ctx context.Context) (inside context.Context, leave func(), err error) {
	if ctx.Value(entered{}) != nil {
		return ctx, func() {}, nil
	}
	if err := h.wait(ctx); err != nil {
		return nil, nil, err
	}
	return context.WithValue(ctx, entered{}, true), func() { <-h.running }, nil
}

func (h *Hasher) wait(ctx context.Context) error {
	select {
	case h.running <- struct{}{}:
		return nil
	default:
	}
	defer h.waiting.Add(-1)
	if h.waiting.Add(1) > int64(h.limits.Queue) {
		return busy()
	}
	ctx, cancel := context.WithTimeout(ctx, patience(ctx))
	defer cancel()
	select {
	case h.running <- struct{}{}:
		return nil
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			return busy().WithCause(ctx.Err())
		}
		return ctx.Err()
	}
}

func busy() *errs.Error {
	return errs.Unavailable("busy", "Too many people are signing in. Please try again.").WithRetryAfter(2 * time.Second)
}
