package balance_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"noteworks.dev/services/internal/balance"
	"noteworks.dev/services/internal/telemetry"
)

// sendBeside sends body to an upstream that is near in this process, and answers 418 at its address.
func sendBeside(ctx context.Context, t *testing.T, near http.HandlerFunc, method, body string) (status int, answer string, err error) {
	t.Helper()
	far := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) }))
	defer far.Close()
	transport, err := balance.New("note", far.URL, telemetry.Discard(), balance.InProcess(near))
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.NewRequestWithContext(ctx, method, far.URL, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	res, err := transport.RoundTrip(r)
	if err != nil {
		return 0, "", err
	}
	text, err := io.ReadAll(res.Body)
	return res.StatusCode, string(text), errors.Join(err, res.Body.Close())
}

func TestOnlyWritesWithAShortBodyStayInTheProcess(t *testing.T) {
	t.Parallel()
	type private struct{}
	ctx := context.WithValue(t.Context(), private{}, true)
	echo := func(w http.ResponseWriter, r *http.Request) {
		if r.Context().Value(private{}) != nil {
			t.Error("the upstream sees the caller's values")
		}
		w.WriteHeader(http.StatusCreated)
		if _, err := io.Copy(w, r.Body); err != nil {
			t.Error(err)
		}
	}
	if status, answer, err := sendBeside(ctx, t, echo, http.MethodPost, "short"); status != http.StatusCreated || answer != "short" || err != nil {
		t.Errorf("a short body: %d %q, %v", status, answer, err)
	}
	for method, body := range map[string]string{http.MethodPost: "", http.MethodPatch: strings.Repeat("x", 65<<10), http.MethodGet: "{}", http.MethodHead: "{}"} {
		if status, _, err := sendBeside(ctx, t, echo, method, body); status != http.StatusTeapot || err != nil {
			t.Errorf("%s with %d bytes: %d, %v", method, len(body), status, err)
		}
	}
}

func TestACallerWhoLeavesCancelsTheRequestInTheProcess(t *testing.T) {
	t.Parallel()
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	_, _, err := sendBeside(ctx, t, func(_ http.ResponseWriter, r *http.Request) {
		leave()
		<-r.Context().Done()
	}, http.MethodPost, "short")
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
