package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"

	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/retry"
)

const (
	fetchTimeout = 2 * time.Second
	// Known keys are trusted for this long before the set is read again. This limits how long a
	// revoked key works.
	refreshAfter = 5 * time.Minute
	// Unknown key ids may cause fetchBurst requests at once, then one every fetchEvery. So several
	// rotations in a row are noticed immediately, and a flood of invented ids costs little.
	fetchBurst = 4
	fetchEvery = 5 * time.Second
	// Failed requests do not count, so that keys are available soon after the issuer starts.
	retryEvery = time.Second
)

// KeySet caches an issuer's published keys by id. From Start to Stop it reads them immediately and
// then every refreshAfter, so that they are known before the issuer goes down; it also reads them
// when an unknown id appears. While the issuer is down, the last known keys remain valid.
type KeySet[K any] struct {
	*background.Work
	fetch  func(context.Context) (map[string]K, error)
	now    func() time.Time
	flight singleflight.Group

	mu      sync.Mutex
	keys    map[string]K
	read    time.Time // time of the last success
	tried   time.Time
	failure error // error of the last attempt
	asking  bool  // a request is running
	unknown *rate.Limiter
}

// NewKeySet returns a key set that reads the keys with fetch, within two seconds. It fetches
// nothing before Start or the first Key.
func NewKeySet[K any](fetch func(context.Context) (map[string]K, error), now func() time.Time) *KeySet[K] {
	j := &KeySet[K]{fetch: fetch, now: now, unknown: rate.NewLimiter(rate.Every(fetchEvery), fetchBurst)}
	j.Work = background.New(j.keep)
	return j
}

// Ready returns an error until the keys have been read once.
func (j *KeySet[K]) Ready() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.keys == nil {
		return fmt.Errorf("the keys of access tokens have not been read yet: %w", cmp.Or(j.failure, errNotTried))
	}
	return nil
}

var errNotTried = errors.New("they have not been requested")

func (j *KeySet[K]) keep(ctx context.Context) {
	for {
		pause := refreshAfter
		select {
		case read := <-j.start(ctx):
			if read.Err != nil {
				pause = retryEvery
			}
		case <-ctx.Done():
			return
		}
		if !retry.Wait(ctx, pause) {
			return
		}
	}
}

// Key returns a key from memory. For an unknown id it asks the issuer, within the limits above.
func (j *KeySet[K]) Key(ctx context.Context, kid string) (key K, err error) {
	key, ok, fetched := j.known(ctx, kid)
	if fetched != nil {
		select {
		case <-fetched:
		case <-ctx.Done():
			return key, ctx.Err()
		}
		j.mu.Lock()
		key, ok = j.keys[kid]
		j.mu.Unlock()
	}
	if !ok {
		return key, j.missing()
	}
	return key, nil
}

// known looks up kid and, if it is time, reads the keys again. It returns a channel if the caller has to wait
// for that. Both happen under one lock, or a response between them would be missed.
func (j *KeySet[K]) known(ctx context.Context, kid string) (key K, ok bool, fetched <-chan singleflight.Result) {
	j.mu.Lock()
	defer j.mu.Unlock()
	now := j.now()
	key, ok = j.keys[kid]
	switch {
	case ok:
		if elapsed(j.read, now) >= refreshAfter && elapsed(j.tried, now) >= fetchEvery {
			j.tried = now // so that only one of many requests starts it
			j.start(context.WithoutCancel(ctx))
		}
		return key, true, nil
	case j.asking: // another request started it, and its result serves all
	case j.failure != nil:
		j.asking = elapsed(j.tried, now) >= retryEvery
	default:
		j.asking = j.unknown.AllowN(now, 1)
	}
	if !j.asking {
		return key, false, nil
	}
	return key, false, j.start(context.WithoutCancel(ctx)) // other requests share it, so one cancelled request must not end it
}

// elapsed treats a clock that was set back as a long time: one request too many is better than none
// for an hour.
func elapsed(since, now time.Time) time.Duration {
	d := now.Sub(since)
	if d < 0 {
		return refreshAfter
	}
	return d
}

// Outage returns how long the issuer has not answered, or 0 if it answers. It sends a request
// unless the last one is recent. Once the issuer is known to be down, callers do not wait for that.
func (j *KeySet[K]) Outage(ctx context.Context) time.Duration {
	j.mu.Lock()
	known := j.failure != nil
	lately := !j.tried.IsZero() && elapsed(j.tried, j.now()) < retryEvery
	j.mu.Unlock()
	if !lately {
		answered := j.start(context.WithoutCancel(ctx))
		if !known {
			select {
			case <-answered:
			case <-ctx.Done():
			}
		}
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.failure == nil || j.read.IsZero() {
		return 0
	}
	return elapsed(j.read, j.now())
}

// missing returns the reason for a missing key: the issuer does not publish it, or the issuer is
// down.
func (j *KeySet[K]) missing() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.failure != nil {
		return errs.Unavailable("sign-in-unavailable", "Access tokens cannot be checked at the moment.").WithCause(j.failure).WithRetryAfter(retryEvery)
	}
	return ErrUnknownKey
}

func (j *KeySet[K]) start(ctx context.Context) <-chan singleflight.Result {
	return j.flight.DoChan("", func() (any, error) { return nil, j.fetchAndKeep(ctx) })
}

// fetchAndKeep replaces the whole key set. After a failure it keeps the old one and records the
// error.
func (j *KeySet[K]) fetchAndKeep(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	keys, err := j.fetch(ctx)
	j.mu.Lock()
	defer j.mu.Unlock()
	j.asking = false
	j.flight.Forget("") // a caller that comes after this result needs a new one
	j.tried, j.failure = j.now(), err
	if err == nil {
		j.keys, j.read = keys, j.tried
	}
	return err
}
