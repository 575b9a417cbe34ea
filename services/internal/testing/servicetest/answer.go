package servicetest

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
)

// Answer is a service's response to a test's request.
type Answer struct {
	What   string // the request, for messages
	Status int
	Header http.Header
	Body   []byte
	t      testing.TB
}

// Request returns a request with body as JSON. It sends a string or a reader unchanged.
func Request(ctx context.Context, t testing.TB, method, url string, body any) *http.Request {
	t.Helper()
	var content io.Reader = http.NoBody
	switch body := body.(type) {
	case nil:
	case string:
		content = strings.NewReader(body)
	case io.Reader:
		content = body
	default:
		text, err := json.Marshal(body)
		if err != nil {
			t.Fatal(err)
		}
		content = strings.NewReader(string(text))
	}
	r, err := http.NewRequestWithContext(ctx, method, url, content)
	if err != nil {
		t.Fatal(err)
	}
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	return r
}

// Send sends r without following redirects, and reads the whole response.
func Send(t testing.TB, via http.RoundTripper, r *http.Request) Answer {
	t.Helper()
	a := Answer{What: r.Method + " " + r.URL.Path, t: t}
	res, err := via.RoundTrip(r)
	if err != nil {
		t.Fatalf("%s: %v", a.What, err)
	}
	defer func() { _ = res.Body.Close() }()
	a.Status, a.Header = res.StatusCode, res.Header
	if a.Body, err = io.ReadAll(res.Body); err != nil {
		t.Fatalf("%s: %v", a.What, err)
	}
	return a
}

// Want requires a status.
func (a Answer) Want(status int) Answer {
	a.t.Helper()
	if a.Status != status {
		a.t.Fatalf("%s: %d, want %d: %s", a.What, a.Status, status, a.Body)
	}
	return a
}

// Problem requires a problem with this status and code, a title and a trace id.
func (a Answer) Problem(status int, code string) Answer {
	a.t.Helper()
	a.Want(status)
	if kind := a.Header.Get("Content-Type"); kind != "application/problem+json" {
		a.t.Fatalf("%s: a problem is %s: %.300s", a.What, kind, a.Body)
	}
	var p struct{ Code, Title, TraceID string }
	a.Decode(&p)
	if p.Code != code || p.Title == "" || p.TraceID == "" {
		a.t.Fatalf("%s: want code %q, a title and a trace id: %s", a.What, code, a.Body)
	}
	return a
}

// Decode reads the body as JSON.
func (a Answer) Decode(into any) {
	a.t.Helper()
	if err := json.Unmarshal(a.Body, into); err != nil {
		a.t.Fatalf("%s: %v: %.300s", a.What, err, a.Body)
	}
}

// Cookies returns the cookies that the response sets.
func (a Answer) Cookies() []*http.Cookie { return (&http.Response{Header: a.Header}).Cookies() }
