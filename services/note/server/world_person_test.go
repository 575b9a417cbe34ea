package server_test

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/testing/servicetest"
)

// person is a signed-in person.
type person struct {
	w                          *world
	t                          testing.TB
	id, name, workspace, token string
}

// person adds a person to the world's workspace, and waits until the service's copy contains them.
func (w *world) person(name string) *person {
	w.t.Helper()
	p := w.stranger(name)
	w.db.Exec(w.t, `insert into people (workspace_id, id, name, name_version, active, active_version)
values ($1, $2, $3, 1, true, 1)`, p.workspace, p.id, name)
	return p
}

// stranger adds a person to the directory only. The service's copy does not contain them yet.
func (w *world) stranger(name string) *person {
	w.t.Helper()
	return w.personOf(w.workspace, name)
}

func (w *world) personOf(workspace, name string) *person {
	w.t.Helper()
	p := &person{w: w, t: w.t, id: newID(), name: name, workspace: workspace}
	w.user.mu.Lock()
	w.user.people[workspace+p.id] = &userv1.Person{UserId: p.id, Name: name, Active: true, Version: 1}
	w.user.mu.Unlock()
	p.token = w.user.token(w.t, workspace, p.id, w.clock.Now())
	return p
}

// in returns the same person, reporting to t. A parallel subtest may begin minutes later, so the token is new.
func (p *person) in(t testing.TB) *person {
	q := *p
	q.t = t
	q.renews()
	return &q
}

type answer = servicetest.Answer

type header struct{ name, value string }

func ifMatch(version int32) header { return header{"If-Match", fmt.Sprintf("%q", fmt.Sprint(version))} }

// do sends body and reads the whole response. It marshals body unless it is a string.
func (p *person) do(method, path string, body any, headers ...header) answer {
	p.t.Helper()
	return p.doContext(p.t.Context(), method, path, body, headers...)
}

func (p *person) doContext(ctx context.Context, method, path string, body any, headers ...header) answer {
	p.t.Helper()
	return servicetest.Send(p.t, http.DefaultTransport, p.request(ctx, method, path, body, headers...))
}

func (p *person) request(ctx context.Context, method, path string, body any, headers ...header) *http.Request {
	p.t.Helper()
	r := servicetest.Request(ctx, p.t, method, "http://"+p.w.srv.HTTPAddr()+path, body)
	r.Header.Set("Authorization", "Bearer "+p.token)
	for _, h := range headers {
		r.Header.Add(h.name, h.value)
		if h.name == "Host" {
			r.Host = h.value
		}
	}
	return r
}

func read[T any](a answer) (v T) {
	a.Decode(&v)
	return v
}
