package postgres_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"regexp"
	"testing"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// entries are those of an archive, in memory.
type entries struct {
	names    []string
	contents []*bytes.Buffer
}

func (e *entries) Create(name string, _ time.Time) (io.Writer, error) {
	e.names, e.contents = append(e.names, name), append(e.contents, &bytes.Buffer{})
	return e.contents[len(e.contents)-1], nil
}

func (e *entries) Next() (string, io.Reader, error) {
	if len(e.names) == 0 {
		return "", nil, io.EOF
	}
	name, content := e.names[0], e.contents[0]
	e.names, e.contents = e.names[1:], e.contents[1:]
	return name, content, nil
}

func (e *entries) String() string {
	var all bytes.Buffer
	for i, name := range e.names {
		all.WriteString(name + "\n" + e.contents[i].String())
	}
	return all.String()
}

func TestAccountsAtIdentityProvidersMoveAlong(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	from, to := w.apply(t, "from"), w.apply(t, "to")
	w.db.Exec(t, `insert into identities (workspace_id, issuer, subject, person_id, link_hash)
		select workspace_id, 'https://login.example.org', s, id, h::bytea from people, (values ('1', ''), ('waits', 'x')) v (s, h) where workspace_id = $1`, from)
	w.db.Exec(t, "update identities set confirmed_at = now() - interval '100 days' where workspace_id = $1", from)
	part, nothing := archive.Part{DB: w.data, Workspaces: w.workspaces}, func() error { return nil }
	dump := func(id string) *entries {
		all := &entries{}
		if err := part.Dump(t.Context(), transfer.Request{Workspace: id}, nothing, all); err != nil {
			t.Fatal(err)
		}
		return all
	}
	before := dump(string(from))
	want := before.String()
	if err := part.Load(t.Context(), transfer.Target{Workspace: string(to)}, before, nothing); err != nil {
		t.Fatal(err)
	}
	theRestore := regexp.MustCompile(`.*"archive.restored".*\n`)
	if got := theRestore.ReplaceAllString(dump(string(to)).String(), ""); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if n := w.db.Count(t, "select count(*) from identities where workspace_id = $1", to); n != 1 {
		t.Errorf("%d accounts were restored", n)
	}
	const fresh = "select count(*) from identities where workspace_id = $1 and confirmed_at > now() - interval '1 day'"
	if w.db.Count(t, fresh, to) != 1 {
		t.Error("the days until tokens pause do not begin anew")
	}
	if w.db.Count(t, "select count(*) from outbox where type = 'user.v1.UserDeleted' and workspace_id = $1", to) != 1 {
		t.Error("nobody is told that the first owner is gone")
	}
}

func TestLinesThatAreNoRowsChangeNothing(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	id := w.apply(t, "to")
	part := archive.Part{DB: w.data, Workspaces: w.workspaces}
	for lines, want := range map[string]string{
		"":                       "invalid-archive", // no owner
		"[]":                     "invalid-archive",
		"{}":                     "invalid-archive",
		"{,}":                    "invalid-archive",
		"{\"id\":\"x\"}":         "invalid-archive",
		"{\"name\":\"\\u0000\"}": "invalid-archive",
		"{\"shoe_size\":44}":     "newer-archive",
		"{\"workspace_id\":\"" + postgres.NewID[string]() + "\"}": "newer-archive",
	} {
		in := &entries{names: []string{"data/people.jsonl"}, contents: []*bytes.Buffer{bytes.NewBufferString(lines)}}
		err := part.Load(t.Context(), transfer.Target{Workspace: string(id)}, in, func() error { return nil })
		if errs.CodeOf(err) != want {
			t.Errorf("%s: %v, want %s", lines, err, want)
		}
	}
	if n := w.db.Count(t, "select count(*) from people where workspace_id = $1", id); n != 1 {
		t.Errorf("%d people are left", n)
	}
}

// notes is the usage of a workspace with that many notes.
type notes struct {
	workspace.Notes
	count int32
}

func (notes) Bypass(context.Context) *pg.Bypass { return nil }

func (n notes) Usage(context.Context, tenant.ID) (workspace.Usage, error) {
	return workspace.Usage{Notes: n.count}, nil
}

func TestDownloadsNeedLimitedMemory(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.workspaces.Notes = notes{count: 300_000}
	begun, end, done := make(chan bool), make(chan bool), make(chan error)
	d := archive.NewDownloads(w.workspaces, func(context.Context, workspace.Workspace, io.Writer) error {
		begun <- true
		<-end
		return nil
	})
	for _, slug := range []string{"a", "b", "c", "d"} {
		by := w.ownerOf(t, w.apply(t, slug))
		go func() { done <- d.Download(t.Context(), by, io.Discard) }()
		select {
		case <-begun:
		case err := <-done:
			t.Fatal(err)
		}
	}
	by := w.ownerOf(t, w.apply(t, "fifth"))
	if err := d.Download(t.Context(), by, io.Discard); errs.CodeOf(err) != "busy" {
		t.Errorf("a fifth one: %v", err)
	}
	close(end)
	for range 4 {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	w.workspaces.Notes = notes{count: 300_001}
	if err := d.Download(t.Context(), by, io.Discard); !errors.Is(err, archive.ErrTooLarge) {
		t.Errorf("more notes: %v", err)
	}
}

func TestAFreezeForgetsNoTable(t *testing.T) {
	t.Parallel()
	pgtest.New(t, outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations()).RequireFreezable(t)
}
