package httpserver_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/testenv"
)

func TestProfilesAreThereOnRequest(t *testing.T) {
	t.Parallel()
	tel, _ := logged(t)
	s := httpserver.NewOps("127.0.0.1:0", true, func(context.Context) error { return nil }, tel)
	servicetest.Start(t, s)
	for path, want := range map[string]int{"heap": 200, "profile?seconds=1": 200, "cmdline": 404} {
		if got := do(t, http.MethodGet, "http://"+s.Addr()+"/debug/pprof/"+path, nil); got.StatusCode != want {
			t.Errorf("%s answers %d, want %d", path, got.StatusCode, want)
		}
	}
}

func TestOperationsPort(t *testing.T) {
	t.Parallel()
	tel, log := logged(t)
	var mu sync.Mutex
	var unready error
	hang := make(chan struct{})
	t.Cleanup(func() { close(hang) })
	s := httpserver.NewOps("127.0.0.1:0", false, func(context.Context) error {
		mu.Lock()
		err := unready
		mu.Unlock()
		if errors.Is(err, errHang) {
			<-hang // a check that ignores its context
		}
		return err
	}, tel)
	servicetest.Start(t, s)
	url := "http://" + s.Addr()
	set := func(err error) {
		mu.Lock()
		defer mu.Unlock()
		unready = err
	}
	expect := func(what string, wants map[string]int) {
		t.Helper()
		for path, want := range wants {
			if got := do(t, http.MethodGet, url+path, nil); got.StatusCode != want || got.Header.Get("Cache-Control") != "no-store" && path != "/metrics" {
				t.Errorf("%s: %s answers %d, want %d", what, path, got.StatusCode, want)
			}
		}
	}
	expect("ready", map[string]int{"/livez": 200, "/readyz": 200, "/metrics": 200, "/": 404, "/debug/pprof/": 404})
	set(errors.New("the database\n\tis away"))
	for range 3 {
		expect("dependency away", map[string]int{"/livez": 200, "/readyz": 503})
	}
	const reason = "not ready: the database is away\n"
	if body := do(t, http.MethodGet, url+"/readyz", nil).body; body != reason {
		t.Errorf("the reason is %q, not %q", body, reason)
	}
	if said := strings.Count(log.String(), "the database is away"); said != 1 {
		t.Errorf("it is said %d times in the log: %s", said, log)
	}
	set(errHang)
	begin := time.Now()
	expect("check that hangs", map[string]int{"/readyz": 503})
	if took := time.Since(begin); took > testenv.TimeLimit(t, 4*time.Second) {
		t.Errorf("it took %s", took)
	}
	set(nil)
	s.Drain()
	expect("draining", map[string]int{"/livez": 200, "/readyz": 503})
	if strings.Contains(log.String(), `"level":"ERROR"`) {
		t.Errorf("not being ready is no error: %s", log)
	}
	if !strings.Contains(do(t, http.MethodGet, url+"/metrics", nil).body, "go_goroutines") {
		t.Error("no metrics")
	}
}

var errHang = errors.New("hangs")
