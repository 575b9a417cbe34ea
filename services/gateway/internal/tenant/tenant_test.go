package tenant_test

import (
	"context"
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

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/gateway/internal/tenant"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/testing/servicetest"
)

// users simulates the user service: it answers by host.
type users struct {
	mu      sync.Mutex
	hosts   map[string]string // id by host
	away    bool
	more    string        // further fields of each workspace
	hang    chan struct{} // nil means that it answers immediately
	asked   atomic.Int64
	hostsIn []string
}

func (u *users) RoundTrip(r *http.Request) (*http.Response, error) {
	u.asked.Add(1)
	u.mu.Lock()
	hang := u.hang
	u.mu.Unlock()
	if hang != nil {
		select {
		case <-hang:
		case <-r.Context().Done():
			return nil, r.Context().Err()
		}
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.hostsIn = append(u.hostsIn, r.Host)
	if u.away {
		return nil, errors.New("connection refused")
	}
	id, ok := u.hosts[r.Host]
	if !ok {
		return answer(http.StatusNotFound, `{"code":"workspace-not-found"}`), nil
	}
	if u.more != "" {
		return answer(http.StatusOK, fmt.Sprintf(`{"id":%q,%s}`, id, u.more)), nil
	}
	return answer(http.StatusOK, fmt.Sprintf(`{"id":%q,"slug":"s","title":"T","signUp":"open"}`, id)), nil
}

func answer(status int, body string) *http.Response {
	return &http.Response{StatusCode: status, Status: http.StatusText(status), Header: http.Header{}, Body: io.NopCloser(strings.NewReader(body))}
}

func (u *users) set(change func()) {
	u.mu.Lock()
	defer u.mu.Unlock()
	change()
}

func start(t *testing.T) (*tenant.Directory, *users, *servicetest.Clock) {
	t.Helper()
	return startWith(t, servicetest.Timeout)
}

func startWith(t *testing.T, timeout time.Duration) (*tenant.Directory, *users, *servicetest.Clock) {
	t.Helper()
	u := &users{hosts: map[string]string{"a.localhost": "id-a", "localhost": "id-default"}}
	c := servicetest.StoppedClock()
	d := tenant.New("http://user:8081/", u, timeout, c.Now)
	t.Cleanup(d.Close)
	return d, u, c
}

func asking(user roundTrip) *tenant.Directory {
	return tenant.New("http://user", user, servicetest.Timeout, time.Now)
}

func requireID(t *testing.T, d *tenant.Directory, host, want string) {
	t.Helper()
	w, err := d.Find(t.Context(), host)
	if err != nil || w.ID != want {
		t.Errorf("%s is %q, %v; not %q", host, w.ID, err, want)
	}
}

func requireUnknown(t *testing.T, d *tenant.Directory, host string) {
	t.Helper()
	if w, err := d.Find(t.Context(), host); errs.CodeOf(err) != "workspace-not-found" {
		t.Errorf("%s is %+v, %v", host, w, err)
	}
}

func TestAnAnswerIsRemembered(t *testing.T) {
	t.Parallel()
	d, u, c := start(t)
	for _, host := range []string{"a.localhost", "A.LocalHost", "a.localhost:8080", "a.localhost.", "a.localhost"} {
		requireID(t, d, host, "id-a")
	}
	requireUnknown(t, d, "b.localhost")
	requireUnknown(t, d, "b.localhost")
	if n := u.asked.Load(); n != 2 {
		t.Errorf("asked %d times", n)
	}
	c.Move(6 * time.Second)
	u.set(func() { u.hosts["b.localhost"] = "id-b" })
	requireID(t, d, "b.localhost", "id-b")
}

func TestNamesThatCannotBeOursAreNotAskedFor(t *testing.T) {
	t.Parallel()
	d, u, _ := start(t)
	for _, host := range []string{"", ":80", "a b", "a_b.localhost", "a/b", "ä.localhost", "a;b", "*.localhost", ">", strings.Repeat("a", 254), "a.localhost\x00"} {
		requireUnknown(t, d, host)
	}
	if n := u.asked.Load(); n != 0 {
		t.Errorf("asked %d times", n)
	}
}

func TestWhatIsKnownStaysGoodWhileTheUserServiceIsAway(t *testing.T) {
	t.Parallel()
	d, u, c := start(t)
	requireID(t, d, "a.localhost", "id-a")
	u.set(func() { u.away = true })
	for range 10 {
		c.Move(time.Hour)
		requireID(t, d, "a.localhost", "id-a")
	}
	if _, err := d.Find(t.Context(), "localhost"); errs.KindOf(err) != errs.KindUnavailable {
		t.Errorf("unknown so far: %v", err)
	}
}

func TestARemovedWorkspaceIsSeenAtTheNextRenewal(t *testing.T) {
	t.Parallel()
	d, u, c := start(t)
	requireID(t, d, "a.localhost", "id-a")
	u.set(func() { delete(u.hosts, "a.localhost") })
	c.Move(31 * time.Second)
	requireID(t, d, "a.localhost", "id-a") // this call starts the renewal
	d.Close()                              // waits for the renewal
	requireUnknown(t, d, "a.localhost")
}

func TestAChangeIsSeenAtOnce(t *testing.T) {
	t.Parallel()
	d, u, _ := start(t)
	requireID(t, d, "a.localhost", "id-a")
	requireID(t, d, "localhost", "id-default")
	requireUnknown(t, d, "new.localhost")
	u.set(func() {
		delete(u.hosts, "a.localhost")
		u.hosts["new.localhost"] = "id-new"
	})
	d.Changed("id-a")
	requireUnknown(t, d, "a.localhost")
	requireID(t, d, "new.localhost", "id-new")
	if asked := u.asked.Load(); asked != 5 {
		t.Errorf("asked %d times", asked)
	}
}

func TestThePolicyOfAWorkspaceIsKnown(t *testing.T) {
	t.Parallel()
	body := `{"id":"id-a","slug":"s","title":"T","signUp":"open","suspended":true,"requestsPerMinute":60}`
	d := asking(func(*http.Request) (*http.Response, error) { return answer(200, body), nil })
	defer d.Close()
	if w, err := d.Find(t.Context(), "a.localhost"); err != nil || !w.Suspended || w.RequestsPerMinute != 60 {
		t.Errorf("%+v, %v", w, err)
	}
}

// beforeAndAfter answers the first request late, with the state before the change, and later
// requests with the new state.
func beforeAndAfter(t *testing.T, before, after *http.Response) (d *tenant.Directory, asked chan struct{}, answered chan struct{}) {
	t.Helper()
	asked, answered = make(chan struct{}), make(chan struct{})
	var questions atomic.Int64
	d = asking(func(*http.Request) (*http.Response, error) {
		if questions.Add(1) > 1 {
			return after, nil
		}
		close(asked)
		<-answered
		return before, nil
	})
	t.Cleanup(d.Close)
	return d, asked, answered
}

func TestAnAnswerFromBeforeAChangeIsGivenToNobody(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ before, after *http.Response }{
		"suspended": {answer(200, `{"id":"id-a"}`), answer(200, `{"id":"id-a","suspended":true}`)},
		"resumed":   {answer(200, `{"id":"id-a","suspended":true}`), answer(200, `{"id":"id-a"}`)},
		"removed":   {answer(200, `{"id":"id-a"}`), answer(404, `{}`)},
		"new":       {answer(404, `{}`), answer(200, `{"id":"id-a","suspended":true}`)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wantFound, wantSuspended := c.after.StatusCode == 200, name == "suspended" || name == "new"
			d, asked, answered := beforeAndAfter(t, c.before, c.after)
			require := func() {
				w, err := d.Find(t.Context(), "a.localhost")
				if (err == nil) != wantFound || w.Suspended != wantSuspended {
					t.Errorf("%+v, %v", w, err)
				}
			}
			var all sync.WaitGroup
			all.Go(require)
			<-asked
			d.Changed("id-a")
			all.Go(require) // waits for the answer to a request from before the change
			close(answered)
			all.Wait()
			require()
		})
	}
}

func TestAChangeElsewhereDoesNotSpoilAnAnswer(t *testing.T) {
	t.Parallel()
	d, asked, answered := beforeAndAfter(t, answer(200, `{"id":"id-a"}`), answer(500, ``))
	var all sync.WaitGroup
	all.Go(func() { requireID(t, d, "a.localhost", "id-a") })
	<-asked
	d.Changed("id-b")
	close(answered)
	all.Wait()
	requireID(t, d, "a.localhost", "id-a")
}

func TestWhatIsBeingRenewedWhenItChangesIsNotGivenAfterwards(t *testing.T) {
	t.Parallel()
	d, u, c := start(t)
	requireID(t, d, "a.localhost", "id-a")
	c.Move(time.Minute)
	hang := make(chan struct{})
	u.set(func() { u.hang = hang })
	requireID(t, d, "a.localhost", "id-a") // outdated, and requested again
	d.Changed("id-a")
	u.set(func() {
		u.hang = nil
		u.hosts["a.localhost"] = "id-new"
	})
	close(hang)
	for range 10 {
		requireID(t, d, "a.localhost", "id-new")
	}
}

func TestManyQuestionsForOneHostAreOne(t *testing.T) {
	t.Parallel()
	d, u, _ := start(t)
	hang := make(chan struct{})
	u.set(func() { u.hang = hang })
	var all sync.WaitGroup
	for range 50 {
		all.Go(func() { requireID(t, d, "a.localhost", "id-a") })
	}
	gone, leave := context.WithCancel(t.Context())
	leave()
	if _, err := d.Find(gone, "a.localhost"); !errors.Is(err, context.Canceled) {
		t.Errorf("who left: %v", err)
	}
	close(hang)
	all.Wait()
	if n := u.asked.Load(); n != 1 {
		t.Errorf("asked %d times", n)
	}
}

// The user service responds at once, so that some requests arrive just as its response is stored.
func TestARequestThatMeetsTheResponseCausesNoSecondLookup(t *testing.T) {
	t.Parallel()
	const rounds = 5000
	d, u, _ := start(t)
	for range rounds {
		d.Changed("id-a")
		var all sync.WaitGroup
		for range 8 {
			all.Go(func() { requireID(t, d, "a.localhost", "id-a") })
		}
		all.Wait()
	}
	if n := u.asked.Load(); n != rounds {
		t.Errorf("%d lookups for %d changes", n, rounds)
	}
}

func TestAFloodOfHostsAsksAFewAtATime(t *testing.T) {
	t.Parallel()
	d, u, _ := startWith(t, 2*time.Second)
	hang := make(chan struct{})
	u.set(func() { u.hang = hang })
	var all sync.WaitGroup
	var refused atomic.Int64
	for i := range 200 {
		all.Go(func() {
			if _, err := d.Find(t.Context(), fmt.Sprintf("h%d.localhost", i)); errs.KindOf(err) == errs.KindUnavailable {
				refused.Add(1)
			}
			if refused.Load() == 150 {
				u.set(func() {
					if u.hang != nil {
						close(hang)
						u.hang = nil
					}
				})
			}
		})
	}
	all.Wait()
	if n := u.asked.Load(); n > 50 {
		t.Errorf("asked %d times", n)
	}
}

func TestMemoryIsBounded(t *testing.T) {
	t.Parallel()
	d, u, _ := start(t)
	for i := range 3000 {
		requireUnknown(t, d, fmt.Sprintf("h%d.localhost", i))
	}
	before := u.asked.Load()
	for i := range 3000 {
		requireUnknown(t, d, fmt.Sprintf("h%d.localhost", i))
	}
	if again := u.asked.Load() - before; again < 1500 {
		t.Errorf("only %d were forgotten", again)
	}
}

func TestAnAnswerWithoutSenseIsNoAnswer(t *testing.T) {
	t.Parallel()
	for name, body := range map[string]string{"no id": `{"slug":"s"}`, "no JSON": `<html>`, "empty": ``} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := asking(func(*http.Request) (*http.Response, error) { return answer(200, body), nil })
			defer d.Close()
			if _, err := d.Find(t.Context(), "a.localhost"); errs.KindOf(err) != errs.KindUnavailable {
				t.Errorf("%v", err)
			}
		})
	}
}

type roundTrip func(*http.Request) (*http.Response, error)

func (f roundTrip) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

type forwards struct {
	workspacev1connect.ForwardServiceClient
}

func (forwards) FindForward(
	context.Context, *connect.Request[workspacev1.FindForwardRequest],
) (*connect.Response[workspacev1.FindForwardResponse], error) {
	return connect.NewResponse(&workspacev1.FindForwardResponse{Target: "http://other:8084"}), nil
}

func TestAForwardOutlivesTheChangesOfOtherWorkspaces(t *testing.T) {
	t.Parallel()
	d, u, _ := start(t)
	d.Forwards = forwards{}
	for range 2 {
		if w, err := d.Find(t.Context(), "b.localhost"); w.Forward == nil {
			t.Fatalf("got %+v, %v", w, err)
		}
		u.set(func() { u.away = true })
		d.Changed("id-a", "a", "")
	}
	u.set(func() { u.away, u.hosts["b.localhost"] = false, "id-b" })
	d.Changed("id-b", "b", "")
	requireID(t, d, "b.localhost", "id-b")
}

func TestTheSeventeenthLookupWaitsForItsTurn(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		d, u, _ := start(t)
		u.hang = make(chan struct{})
		var all sync.WaitGroup
		for i := range 40 {
			all.Go(func() { requireUnknown(t, d, fmt.Sprintf("h%d.localhost", i)) })
		}
		synctest.Wait()
		close(u.hang)
		all.Wait()
	})
}

func TestAMovingWorkspaceIsLookedUpAgainAfterASecond(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		d, u, clock := start(t)
		u.more = `"suspended":true,"moving":true`
		requireID(t, d, "a.localhost", "id-a")
		d.Forwards = forwards{} // no event says so
		clock.Move(time.Second)
		requireID(t, d, "a.localhost", "id-a")
		synctest.Wait()
		if w, err := d.Find(t.Context(), "a.localhost"); w.Forward == nil {
			t.Errorf("got %+v, %v", w, err)
		}
	})
}

func TestAWorkspaceThatVanishesWithoutADeletionIsUnavailable(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		d, u, clock := start(t)
		u.more = `"dataId":"a"`
		requireID(t, d, "a.localhost", "id-a")
		u.set(func() { clear(u.hosts) })
		clock.Move(time.Minute)
		requireID(t, d, "a.localhost", "id-a")
		synctest.Wait()
		if w, err := d.Find(t.Context(), "a.localhost"); !w.Unavailable {
			t.Errorf("got %+v, %v", w, err)
		}
		d.Changed("id-a")
		requireUnknown(t, d, "a.localhost")
	})
}
