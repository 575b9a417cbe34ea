package systemtest

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// download begins to download the workspace as c.
func (w *world) download(ctx context.Context, c *client.Client) *http.Response {
	w.t.Helper()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.Base()+"/api/v1/archive", nil)
	w.must(err)
	req.Header.Set("Authorization", "Bearer "+c.Token())
	res, err := client.Loopback().RoundTrip(req)
	w.must(err)
	w.t.Cleanup(func() { _ = res.Body.Close() })
	if res.StatusCode != http.StatusOK {
		body, _ := io.ReadAll(res.Body)
		w.t.Fatalf("%s: %s", res.Status, body)
	}
	return res
}

func TestTheOwnerDownloadsAnArchiveThatRestores(t *testing.T) {
	t.Parallel()
	l := live(startWorld(t, (*world).inThisProcess))
	l.backup("default") // waits for the jobs
	path := filepath.Join(t.TempDir(), "team.zip")
	file, err := os.Create(path)
	l.must(err)
	_, err = io.Copy(file, l.download(l.ctx(), l.ann).Body)
	l.must(errors.Join(err, file.Close()))

	requireSaid(l.world, l.command("archive", "verify", path), "is complete")
	r, err := archive.Open(path)
	l.must(err)
	defer func() { _ = r.Close() }()
	l.requireSame("default", r.Manifest)
	requireSaid(l.world, l.command("restore", path, "--workspace", "other"), "has everything of")
	l.requireSame("other", r.Manifest)
	if said := l.audited(l.ann); said != "archive.downloaded " {
		t.Errorf("the audit log says %q", said)
	}
}

func TestOnlyTheOwnerDownloadsTheWorkspace(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	for name, c := range map[string]struct {
		*client.Client
		code string
	}{
		"a member":                   {bob, "owner-only"},
		"a token that only writes":   {w.with(ann, "write"), "insufficient-scope"},
		"somebody without a session": {client.New(w.url(), nil), "unauthenticated"},
	} {
		var p *client.Problem
		if _, err := c.Do(w.ctx(), http.MethodGet, "/api/v1/archive", nil, nil, nil); !errors.As(err, &p) || p.Code != c.code {
			t.Errorf("%s: %v, want %s", name, err, c.code)
		}
	}
	if said := w.audited(ann); said != "" {
		t.Errorf("the audit log says %q", said)
	}
	_, err := io.Copy(io.Discard, w.download(w.ctx(), w.with(ann, "admin")).Body)
	w.must(err)
}

// A download that nobody reads waits in the middle. It is then stopped by the client, or broken off by the
// note service, which lacks a part of a file.
func TestADownloadOfTheWorkspaceThatEndsEarly(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it moves 64 MB several times")
	s := &settings{of: map[string]map[string]string{}}
	w := startWorld(t, func(w *world) launcher { return s.around(w.inThisProcess()) })
	ann := w.owner()
	n, err := ann.Create(w.ctx(), "Films", "")
	w.must(err)
	w.uploadLarge(ann, n.ID, 64<<20)

	ctx, stop := context.WithCancel(w.ctx())
	w.download(ctx, ann)
	var p *client.Problem
	if _, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/archive", nil, nil, nil); !errors.As(err, &p) || p.Code != "archive-running" {
		t.Errorf("a second download at the same time: %v", err)
	}
	stop()
	servicetest.Eventually(t, "the audit log says that the client has stopped it", func() bool {
		return w.audited(ann) == "archive.downloaded archive.failed canceled "
	})

	broken := w.download(w.ctx(), ann)
	db, err := pgx.Connect(w.ctx(), s.of["note"]["DATABASE_URL"])
	w.must(err)
	defer func() { _ = db.Close(w.ctx()) }()
	_, err = db.Exec(w.ctx(), "select set_config('noteworks.workspace_id', $1, false)", w.claims(ann.Token()).WorkspaceID)
	w.must(err)
	if gone, err := db.Exec(w.ctx(), "delete from file_pieces where number = (select max(number) from file_pieces)"); err != nil || gone.RowsAffected() != 1 {
		t.Fatalf("%v, %v", gone, err)
	}
	if n, err := io.Copy(io.Discard, broken.Body); err == nil {
		t.Errorf("a part of %d bytes looks complete", n)
	}
	servicetest.Eventually(t, "the audit log says why it has failed", func() bool {
		return w.audited(ann) == "archive.downloaded archive.failed canceled archive.downloaded archive.failed not-found "
	})
}

// with returns a client that uses an API token of c.
func (w *world) with(c *client.Client, scope string) *client.Client {
	w.t.Helper()
	return client.New(w.url(), nil).WithToken(w.apiToken(c, scope).Token)
}

// uploadLarge adds a file that cannot be compressed.
func (w *world) uploadLarge(c *client.Client, noteID string, size int) {
	w.t.Helper()
	const id, most = "0190aaaa-0000-7000-8000-00000000000f", 2 << 20
	part := make([]byte, most)
	for at := 0; at < size; at += most {
		_, _ = rand.Read(part) // never fails
		method, path := http.MethodPatch, fmt.Sprintf("/api/v1/files/%s?offset=%d", id, at)
		if at == 0 {
			method, path = http.MethodPost, fmt.Sprintf("/api/v1/notes/%s/files?name=film.mp4&id=%s&size=%d", noteID, id, size)
		}
		_, err := c.Do(w.ctx(), method, path, http.Header{"Content-Type": {"application/octet-stream"}}, part, nil)
		w.must(err)
	}
}

// audited returns what the audit log says about downloads of the workspace, oldest first.
func (w *world) audited(owner *client.Client) (said string) {
	w.t.Helper()
	var page struct {
		Items []struct {
			Action, ActorID string
			Details         struct{ Reason string }
		}
	}
	_, err := owner.Do(w.ctx(), http.MethodGet, "/api/v1/audit?limit=100", nil, nil, &page)
	w.must(err)
	for _, e := range page.Items {
		switch e.Action {
		case "archive.downloaded":
			said = e.Action + " " + said
		case "archive.failed":
			said = e.Action + " " + e.Details.Reason + " " + said
		default:
			continue
		}
		if e.ActorID != owner.User().ID {
			w.t.Errorf("%s: by %q", e.Action, e.ActorID)
		}
	}
	return said
}
