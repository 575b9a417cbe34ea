package auth_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/testing/lifecycletest"
	"noteworks.dev/services/internal/testing/servicetest"
)

// issuer is a transport that simulates a user service with published keys.
type issuer struct {
	mu      sync.Mutex
	keys    map[string]ed25519.PublicKey
	status  int
	body    string // replaces the keys
	header  http.Header
	fetches int
	gate    chan struct{} // if set, each fetch waits for it
}

func newIssuer() *issuer { return &issuer{keys: map[string]ed25519.PublicKey{}, status: http.StatusOK} }

func (i *issuer) rotate(t *testing.T, ids ...string) {
	t.Helper()
	i.mu.Lock()
	defer i.mu.Unlock()
	i.keys = map[string]ed25519.PublicKey{}
	for _, id := range ids {
		public, _, err := ed25519.GenerateKey(rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		i.keys[id] = public
	}
}

func (i *issuer) answers(status int, body string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.status, i.body = status, body
}

func (i *issuer) count() int {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.fetches
}

func (i *issuer) RoundTrip(r *http.Request) (*http.Response, error) {
	i.mu.Lock()
	i.fetches++
	gate := i.gate
	i.mu.Unlock()
	if gate != nil {
		select {
		case <-gate:
		case <-r.Context().Done():
			return nil, r.Context().Err()
		}
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.status == 0 {
		return nil, errors.New("connection refused")
	}
	body := []byte(i.body)
	if i.body == "" {
		var err error
		if body, err = auth.KeySetDocument(i.keys); err != nil {
			return nil, err
		}
	}
	return &http.Response{StatusCode: i.status, Status: http.StatusText(i.status), Body: io.NopCloser(bytes.NewReader(body)), Request: r, Header: i.header}, nil
}

func newJWKS(i *issuer, c *servicetest.Clock) *auth.JWKS {
	return auth.NewJWKS("http://user.test/.well-known/jwks.json", &http.Client{Transport: i}, c.Now)
}

func mustKey(t *testing.T, j *auth.JWKS, kid string) {
	t.Helper()
	if _, err := j.Key(t.Context(), kid); err != nil {
		t.Errorf("%s: %v", kid, err)
	}
}

func TestTwoRotationsInAMinuteAreSeenAtOnce(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	j := newJWKS(i, c)
	i.rotate(t, "a")
	mustKey(t, j, "a")
	c.Move(20 * time.Second)
	i.rotate(t, "a", "b")
	mustKey(t, j, "b")
	c.Move(20 * time.Second)
	i.rotate(t, "a", "b", "c")
	mustKey(t, j, "c")
	for _, id := range []string{"a", "b", "c"} {
		mustKey(t, j, id)
	}
	if got := i.count(); got != 3 {
		t.Errorf("%d fetches", got)
	}
}

func TestAFloodOfInventedKeysIsNearlyFree(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	j := newJWKS(i, c)
	i.rotate(t, "a")
	mustKey(t, j, "a")
	for second := range 60 {
		for n := range 100 {
			if _, err := j.Key(t.Context(), fmt.Sprintf("x-%d-%d", second, n)); !errors.Is(err, auth.ErrUnknownKey) {
				t.Fatalf("got %v", err)
			}
		}
		c.Move(time.Second)
	}
	if got := i.count(); got > 4+12+1 {
		t.Errorf("%d fetches in a minute", got)
	}
	mustKey(t, j, "a")
	c.Move(5 * time.Second)
	i.rotate(t, "a", "b")
	mustKey(t, j, "b")
}

func TestWhileTheIssuerIsAwayKnownKeysStayGood(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		i, c := newIssuer(), servicetest.StoppedClock()
		j := newJWKS(i, c)
		i.rotate(t, "a")
		mustKey(t, j, "a")
		i.answers(0, "")
		c.Move(time.Hour)
		mustKey(t, j, "a")
		synctest.Wait() // reads the set again in the background
		_, err := j.Key(t.Context(), "b")
		if errs.KindOf(err) != errs.KindUnavailable || errs.CodeOf(err) != "sign-in-unavailable" {
			t.Errorf("an unknown key cannot be judged now, got %v", err)
		}
		fetches := i.count()
		for range 100 {
			if _, err := j.Key(t.Context(), "b"); errs.KindOf(err) != errs.KindUnavailable {
				t.Fatalf("got %v", err)
			}
		}
		if got := i.count(); got != fetches {
			t.Errorf("%d fetches in the same second", got-fetches)
		}
		i.answers(http.StatusOK, "")
		i.rotate(t, "a", "b")
		c.Move(time.Second)
		mustKey(t, j, "b")
		mustKey(t, j, "a")
	})
}

func TestAServiceThatStartsBeforeTheIssuerFindsTheKeysASecondAfterIt(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	j := newJWKS(i, c)
	i.answers(http.StatusServiceUnavailable, "x")
	for range 30 {
		if _, err := j.Key(t.Context(), "a"); errs.KindOf(err) != errs.KindUnavailable {
			t.Fatalf("got %v", err)
		}
		c.Move(time.Second)
	}
	i.answers(http.StatusOK, "")
	i.rotate(t, "a")
	mustKey(t, j, "a")
}

// After Start, the keys are loaded without a request for one, and the issuer is no longer needed.
func TestTheKeysAreThereBeforeAnybodyNeedsThem(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	i.answers(0, "")
	j := newJWKS(i, c)
	if err := j.Ready(); err == nil {
		t.Error("ready before it has been started")
	}
	if err := j.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	defer mustStop(t, j)
	servicetest.Eventually(t, "it", func() bool { return i.count() > 1 }) // it retries without an answer
	if err := j.Ready(); err == nil || !strings.Contains(err.Error(), "connection refused") {
		t.Errorf("ready without keys: %v", err)
	}
	i.rotate(t, "a")
	i.answers(http.StatusOK, "")
	servicetest.Eventually(t, "it", func() bool { return j.Ready() == nil })
	i.answers(0, "")
	mustKey(t, j, "a")
}

func TestLifecycle(t *testing.T) { //nolint:paralleltest // compares goroutines
	i, c := newIssuer(), servicetest.StoppedClock()
	i.rotate(t, "a")
	lifecycletest.Stress(t, func() lifecycletest.Lifecycle { return newJWKS(i, c) })
}

func mustStop(t *testing.T, j *auth.JWKS) {
	t.Helper()
	if err := j.Stop(t.Context()); err != nil {
		t.Error(err)
	}
}

// Stop does not wait for an issuer that never answers.
func TestWhoIsStoppedAsksNoMore(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	i.gate = make(chan struct{}) // never answers
	j := newJWKS(i, c)
	if err := j.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	servicetest.Eventually(t, "it", func() bool { return i.count() == 1 })
	mustStop(t, j)
}

func TestAWithdrawnKeyEnds(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	j := newJWKS(i, c)
	i.rotate(t, "a", "b")
	mustKey(t, j, "a")
	i.rotate(t, "b")
	c.Move(6 * time.Minute)
	mustKey(t, j, "a") // the last time: it reads the set again
	if _, err := j.Key(t.Context(), "x"); !errors.Is(err, auth.ErrUnknownKey) {
		t.Fatalf("got %v", err) // waits for that read or starts its own
	}
	if _, err := j.Key(t.Context(), "a"); !errors.Is(err, auth.ErrUnknownKey) {
		t.Errorf("got %v", err)
	}
}

func TestASilentIssuerIsNoticedWhenItMatters(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	i.rotate(t, "a")
	j := newJWKS(i, c)
	mustKey(t, j, "a")
	c.Move(2 * time.Minute)
	if got := j.Outage(t.Context()); got != 0 {
		t.Errorf("an issuer that answers is silent for %v", got)
	}
	i.answers(0, "")
	c.Move(3 * time.Minute)
	before := i.count()
	for range 100 {
		if got := j.Outage(t.Context()); got != 3*time.Minute {
			t.Fatalf("silent for %v", got)
		}
	}
	if asked := i.count() - before; asked != 1 {
		t.Errorf("asked %d times in the same second", asked)
	}
}

func TestNobodyWaitsForAnIssuerThatIsKnownToBeSilent(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		i, c := newIssuer(), servicetest.StoppedClock()
		i.rotate(t, "a")
		j := newJWKS(i, c)
		mustKey(t, j, "a")
		i.answers(0, "")
		c.Move(time.Minute)
		j.Outage(t.Context())
		c.Move(time.Minute)
		i.gate = make(chan struct{}) // the issuer hangs from now on
		began := time.Now()
		if got := j.Outage(t.Context()); got != 2*time.Minute || time.Since(began) > 0 {
			t.Errorf("silent for %v, told after %v", got, time.Since(began))
		}
		synctest.Wait()
		close(i.gate)
	})
}

func TestTheIssuersClockIsKnown(t *testing.T) {
	t.Parallel()
	for by, want := range map[time.Duration]time.Duration{10 * time.Minute: 10 * time.Minute, -time.Hour: -time.Hour, 4 * time.Second: 0} {
		i, c := newIssuer(), servicetest.StoppedClock()
		i.rotate(t, "a")
		i.header = http.Header{"Date": {c.Now().Add(by).UTC().Format(http.TimeFormat)}}
		j := newJWKS(i, c)
		mustKey(t, j, "a")
		if got := j.ClockOffset().Round(time.Second); got != want {
			t.Errorf("%v ahead by its Date, and %v here", by, got)
		}
	}
}

func TestAClockThatGoesBackCostsAFetchAndNothingElse(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	j := newJWKS(i, c)
	i.rotate(t, "a")
	mustKey(t, j, "a")
	c.Move(-time.Hour)
	mustKey(t, j, "a")
	i.rotate(t, "a", "b")
	mustKey(t, j, "b")
}

func TestManyAskOnceAndOneWhoLeavesEndsNothing(t *testing.T) {
	t.Parallel()
	i, c := newIssuer(), servicetest.StoppedClock()
	i.gate = make(chan struct{})
	j := newJWKS(i, c)
	i.rotate(t, "a")

	left, leave := context.WithCancel(t.Context())
	gone := make(chan error, 1)
	go func() {
		_, err := j.Key(left, "a")
		gone <- err
	}()
	leave()
	if err := <-gone; !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
	var all sync.WaitGroup
	for range 50 { // many more than the limit for unknown keys: waiting callers send no requests
		all.Go(func() { mustKey(t, j, "a") })
	}
	close(i.gate)
	all.Wait()
}

// point is the public key of RFC 8037, appendix A.2, and published is its entry in a key set.
const (
	point     = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"
	published = `{"kty":"OKP","crv":"Ed25519","kid":"a","x":"` + point + `"}`
)

// The issuer responds at once, so that some requests arrive just as its response is stored.
func TestConcurrentRequestsFindANewKeyWithOneFetch(t *testing.T) {
	t.Parallel()
	for range 5000 {
		var fetches atomic.Int64
		j := auth.NewKeySet(func(context.Context) (map[string]int, error) {
			fetches.Add(1)
			return map[string]int{"a": 1}, nil
		}, time.Now)
		var all sync.WaitGroup
		for range 8 {
			all.Go(func() {
				if _, err := j.Key(t.Context(), "a"); err != nil {
					t.Error(err)
				}
			})
		}
		all.Wait()
		if n := fetches.Load(); n != 1 {
			t.Fatalf("%d fetches", n)
		}
	}
}

func TestKeysThatCannotBeReadDoNotHideTheOthers(t *testing.T) {
	t.Parallel()
	keys, err := auth.ParseKeySet([]byte(`{"keys":[{"kty":"new","kid":"b"},{"kty":"RSA","kid":"c"},null,` + published + `]}`))
	if err != nil || len(keys) != 1 || keys["a"] == nil {
		t.Errorf("got %v, %v", keys, err)
	}
}

func TestKeySetsThatAreRefusedAsAWhole(t *testing.T) {
	t.Parallel()
	tests := map[string]string{
		"no JSON":        "<html>",
		"no keys":        `{"keys":[]}`,
		"RSA":            `{"keys":[{"kty":"RSA","kid":"a","n":"x","e":"AQAB"}]}`,
		"another curve":  `{"keys":[` + strings.Replace(published, "Ed25519", "X25519", 1) + `]}`,
		"a short key":    `{"keys":[` + strings.Replace(published, point, point[4:], 1) + `]}`,
		"a weak key":     `{"keys":[` + strings.Replace(published, point, strings.Repeat("A", 43), 1) + `]}`,
		"for encrypting": `{"keys":[` + strings.Replace(published, `"kid"`, `"use":"enc","kid"`, 1) + `]}`,
		"a kid as path":  `{"keys":[` + strings.Replace(published, `"a"`, `"../a"`, 1) + `]}`,
		"endless":        `{"keys":[` + strings.Repeat(" ", 64<<10) + published + `]}`,
	}
	for name, body := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := newIssuer()
			i.answers(http.StatusOK, body)
			if _, err := newJWKS(i, servicetest.StoppedClock()).Key(t.Context(), "a"); errs.KindOf(err) != errs.KindUnavailable {
				t.Errorf("got %v", err)
			}
		})
	}
}
