package archive_test

import (
	"context"
	"errors"
	"io"
	"testing"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// fixed is a workspace with that many notes.
type fixed struct {
	notes int32
	owner person.Person
}

func (f fixed) Person(context.Context, tenant.ID, person.ID) (person.Person, error) {
	return f.owner, nil
}

func (f fixed) Workspace(_ context.Context, id tenant.ID) (workspace.Workspace, error) {
	return workspace.Workspace{ID: id}, nil
}

func (f fixed) Audit(context.Context, tenant.ID, ...audit.Entry) error { return nil }

func (f fixed) ReserveArchive(context.Context, tenant.ID) (func(), error) { return func() {}, nil }

func (f fixed) Usage(context.Context, tenant.ID) (workspace.Usage, error) {
	return workspace.Usage{Notes: f.notes}, nil
}

func TestDownloadsNeedLimitedMemory(t *testing.T) {
	t.Parallel()
	begun, end, done := make(chan bool), make(chan bool), make(chan error)
	w := fixed{notes: 300_000}
	by := person.Actor{Person: person.Person{Role: person.Owner}}
	d := archive.NewDownloads(w, w, func(context.Context, workspace.Workspace, io.Writer) error {
		begun <- true
		<-end
		return nil
	})
	for range 4 {
		go func() { done <- d.Download(t.Context(), by, io.Discard) }()
		<-begun
	}
	if err := d.Download(t.Context(), by, io.Discard); errs.CodeOf(err) != "busy" {
		t.Errorf("a fifth one: %v", err)
	}
	close(end)
	for range 4 {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	w.notes++
	none := func(context.Context, workspace.Workspace, io.Writer) error { return nil }
	if err := archive.NewDownloads(w, w, none).Download(t.Context(), by, io.Discard); !errors.Is(err, archive.ErrTooLarge) {
		t.Errorf("more notes: %v", err)
	}
}
