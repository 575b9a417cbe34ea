package systemtest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect"
	"github.com/google/uuid"
	"github.com/pquerna/otp/totp"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/api/gen/archive/v1/archivev1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/test/client"
)

// operated is a stack in which the test does what the operator does in a move.
type operated struct {
	*world
	admin      cli.Access
	workspaces workspacev1connect.WorkspaceServiceClient
	id         string // of the workspace
}

func operate(w *world) *operated {
	w.t.Helper()
	url, token := w.stack.UserRPC()
	o := &operated{world: w, workspaces: workspacev1connect.NewWorkspaceServiceClient(&http.Client{Transport: bearer{token, http.DefaultTransport}}, url)}
	text, err := os.ReadFile(filepath.Join(w.data, "admin.json"))
	w.must(err)
	w.must(json.Unmarshal(text, &o.admin))
	o.id = w.do(client.New(w.url(), nil), http.MethodGet, "/api/v1/workspace", nil)
	return o
}

func (o *operated) freeze(frozen bool, decided int64) error {
	return o.sendFreeze(&archivev1.FreezeWorkspaceRequest{Frozen: frozen, Settle: frozen, DecidedAt: decided},
		"note", "user", "note", "user")
}

// awaitEvents returns when the note service has processed the user service's events. The workspace stays open.
func (o *operated) awaitEvents() error {
	return o.sendFreeze(&archivev1.FreezeWorkspaceRequest{Settle: true, DecidedAt: 2}, "user", "note")
}

func (o *operated) sendFreeze(request *archivev1.FreezeWorkspaceRequest, services ...string) error {
	request.WorkspaceId = o.id
	asAdmin := &http.Client{Transport: bearer{o.admin.Token, http.DefaultTransport}}
	for _, service := range services {
		calls := archivev1connect.NewArchiveServiceClient(asAdmin, o.admin.Services[service])
		if _, err := calls.FreezeWorkspace(o.ctx(), connect.NewRequest(request)); err != nil {
			return err
		}
	}
	return nil
}

func (o *operated) apply(newID string, closed bool) error {
	_, err := o.workspaces.ApplyWorkspace(o.ctx(), connect.NewRequest(&workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: o.id, NewId: newID, Slug: o.slug, Title: "Noteworks",
		Policy: &workspacev1.Policy{Suspended: closed, Moving: closed},
	}))
	return err
}

// becomesTarget replaces the workspace by an empty one that is closed and frozen.
func (o *operated) becomesTarget() {
	o.t.Helper()
	if err := o.apply(uuid.NewString(), true); connect.CodeOf(err) != connect.CodeFailedPrecondition {
		o.t.Fatalf("a move into a workspace that exists: %v", err)
	}
	o.remove()
	o.createTarget()
}

func (o *operated) remove() {
	o.t.Helper()
	request := connect.NewRequest(&workspacev1.DeleteWorkspaceRequest{WorkspaceId: o.id})
	_, err := o.workspaces.DeleteWorkspace(o.ctx(), request)
	o.must(err)
}

func (o *operated) createTarget() {
	o.t.Helper()
	o.id = uuid.NewString()
	o.must(o.apply(o.id, true))
	o.must(o.freeze(true, 1))
}

// copyTo runs the command of the operator's Job, and returns its complaint.
func (o *operated) copyTo(to *operated, archive string, more ...string) string {
	args := append([]string{"copy", archive, "--data", o.data, "--to-id", to.id}, more...)
	token := filepath.Join(o.t.TempDir(), "token")
	o.must(os.WriteFile(token, []byte(to.admin.Token), 0o600))
	for _, url := range to.admin.Services {
		args = append(args, "--to-server", url, "--to-token-file", token)
	}
	var out, complaint bytes.Buffer
	if cli.Run(o.t.Context(), args, &out, &complaint) == 0 {
		return ""
	}
	return complaint.String()
}

func TestAMovedWorkspaceKeepsItsSessionsAndSecrets(t *testing.T) {
	t.Parallel()
	l := live(startWorld(t, nil))
	from, to := operate(l.world), operate(startWorld(t, nil))
	var offer, scim struct{ Secret, Token string }
	gus := l.signUp("gus")
	l.code(gus, http.MethodPost, "/api/v1/me/factors/offer", fields{"currentPassword": password}, &offer)
	codeAt := func(at time.Time) string { code, _ := totp.GenerateCode(offer.Secret, at); return code }
	l.tell(gus, http.MethodPost, "/api/v1/me/factors", fields{"factorCode": codeAt(time.Now())})
	l.code(l.ann, http.MethodPost, "/api/v1/scim-token", nil, &scim)
	hook, _ := l.webhook(l.bob)
	archive := filepath.Join(t.TempDir(), "move.zip")

	to.becomesTarget()
	requireSaid(l.world, from.copyTo(to, archive, "--check", "9000000000000000"), "MB free")
	requireSaid(l.world, from.copyTo(to, archive), "still accepts writes")
	socket := l.watch(l.bob, "")
	last := l.page(gus, "Last words", "")
	for version := range 2 { // the second change is indexed two seconds later, when the workspace is frozen
		_, err := gus.Change(l.ctx(), last, version+1, fmt.Sprint(version))
		l.must(err)
	}
	l.must(from.freeze(true, 1))
	if complaint := from.copyTo(to, archive, "--check", "1") + from.copyTo(to, archive); complaint != "" {
		t.Fatal(complaint)
	}
	if complaint := from.copyTo(to, archive); complaint != "" {
		t.Errorf("a second run, as after an eviction: %s", complaint)
	}
	l.must(l.bob.Refresh(l.ctx())) // after the copy, and still valid in the target
	to.refused(l.bob.At(to.stack.URL()), "workspace-moving", http.MethodPost, "/api/v1/auth/refresh", nil)
	l.must(to.freeze(false, 2))
	l.must(to.apply("", false))
	l.must(from.apply("", true))
	for {
		frame, err := socket.Next(l.ctx())
		if l.must(err); frame.Code == "workspace-moving" {
			break
		}
	}

	ann, bob := l.ann.At(to.stack.URL()), l.bob.At(to.stack.URL())
	servicetest.Eventually(t, "the target opens", func() bool { return ann.Refresh(to.ctx()) == nil })
	to.must(bob.Refresh(to.ctx()))
	to.tell(client.New(to.stack.URL(), nil), http.MethodPost, "/api/v1/auth/login",
		fields{"email": "gus@example.com", "password": password, "factorCode": codeAt(time.Now().Add(30 * time.Second))})
	to.tell(ann.WithToken(scim.Token), http.MethodGet, "/scim/v2/Users", nil)
	requireSaid(to.world, to.shown(bob, "/api/v1/webhooks"), hook, "localhost")
	requireSaid(to.world, to.shown(ann, "/api/v1/audit?limit=100"), "note.shared", "workspace.created", "isolation")
	l.worksIn(to.world)

	// The archive is an ordinary one.
	var manifest struct{ Counts map[string]int }
	l.must(json.Unmarshal([]byte(l.command("archive", "verify", archive, "-o", "json")), &manifest))
	tables := fmt.Sprint(manifest.Counts)
	requireSaid(l.world, tables, "people")
	if strings.Contains(tables, "sessions") || strings.Contains(tables, "webhooks") {
		t.Errorf("the archive has %s", tables)
	}
}

func TestAMoveIsRefusedIfItWouldStopWebhooks(t *testing.T) {
	t.Parallel()
	from := operate(startWorld(t, nil))
	to := operate(startWorld(t, func(w *world) launcher {
		launch := w.inThisProcess()
		return func(ctx context.Context, service string, given map[string]string) (func(context.Context) error, error) {
			given["WEBHOOKS_DISABLED"] = "true"
			return launch(ctx, service, given)
		}
	}))
	archive := filepath.Join(t.TempDir(), "move.zip")
	if complaint := from.copyTo(to, archive, "--check", "1"); complaint != "" {
		t.Errorf("without webhooks: %s", complaint)
	}
	from.webhook(from.owner())
	requireSaid(from.world, from.copyTo(to, archive, "--check", "1"), "note.webhooks.enabled")
}

func TestAFrozenWorkspaceIsReadButNotWrittenAndOthersGoOn(t *testing.T) {
	t.Parallel()
	l := live(startWorld(t, nil))
	o := operate(l.world)
	neighbour := client.New(strings.Replace(l.stack.URL(), "localhost", "other.localhost", 1), nil)
	email, secret := l.stack.Owner("other")
	l.must(neighbour.Login(l.ctx(), email, secret))

	// Both type all the time, so that their edits share transactions.
	var (
		typing       sync.WaitGroup
		stop         atomic.Bool
		acknowledged atomic.Int64
	)
	types := func(c *client.Client, id string, each func(err error)) {
		for length, turn := 0, 0; !stop.Load(); turn++ {
			change := []any{[]any{0, "x"}, length}[:min(length+1, 2)]
			_, err := c.Do(t.Context(), http.MethodPost, noteAt(id, "/changes"), nil, fields{"version": length + 1, "change": change, "key": fmt.Sprint(turn)}, nil)
			if each(err); err == nil {
				length++
			}
		}
	}
	mine, theirs := l.page(l.ann, "Mine", ""), l.page(neighbour, "Theirs", "")
	typing.Go(func() {
		types(l.ann, mine, func(err error) {
			if err == nil {
				acknowledged.Add(1)
			}
		})
	})
	typing.Go(func() {
		types(neighbour, theirs, func(err error) {
			if err != nil {
				t.Errorf("in the other workspace: %v", err)
			}
		})
	})
	defer typing.Wait()
	defer stop.Store(true)
	servicetest.Eventually(t, "some edits", func() bool { return acknowledged.Load() > 10 })
	l.must(o.freeze(true, 2))
	frozen := l.note(l.ann, mine).Body

	for _, write := range []struct {
		method, path string
		body         any
	}{
		{http.MethodPost, "/api/v1/notes", fields{"title": "New"}},
		{http.MethodDelete, noteAt(mine), nil},
		{http.MethodPost, noteAt(mine, "/threads"), fields{"body": "Hm"}},
		{http.MethodPut, noteAt(mine, "/pin"), nil},
		{http.MethodPatch, "/api/v1/me", fields{"name": "Anna"}},
		{http.MethodPost, "/api/v1/scim-token", nil},
		{http.MethodPost, "/api/v1/auth/logout", nil},
	} {
		header, err := l.ann.Do(l.ctx(), write.method, write.path, nil, write.body, nil)
		if client.StatusOf(err) != http.StatusServiceUnavailable || !strings.Contains(err.Error(), "workspace-moving") || header.Get("Retry-After") == "" {
			t.Errorf("%s %s: %v", write.method, write.path, err)
		}
	}
	l.must(l.ann.Refresh(l.ctx()))
	for _, path := range []string{
		"/api/v1/me", "/api/v1/users", "/api/v1/notes?q=plan&match=best", "/api/v1/tags", "/api/v1/notifications", "/api/v1/files/" + l.file,
		noteAt(l.plan.ID, "/threads"), noteAt(l.plan.ID, "/revisions"), noteAt(l.plan.ID, "/shares"),
	} {
		l.tell(l.ann, http.MethodGet, path, nil)
	}
	l.tell(l.ann.WithToken(l.token.Token), http.MethodGet, noteAt(mine), nil)
	requireSaid(l.world, l.read(l.link), "Grüße")
	l.watch(l.bob, "")

	if err := o.freeze(false, 1); connect.CodeOf(err) != connect.CodeFailedPrecondition {
		t.Errorf("an earlier decision that arrives late: %v", err)
	}
	if now := l.note(l.ann, mine).Body; now != frozen || int64(len(now)) < acknowledged.Load() {
		t.Errorf("the text had %d letters at the freeze and has %d now; %d were acknowledged", len(frozen), len(now), acknowledged.Load())
	}
	l.must(o.freeze(false, 3))
	servicetest.Eventually(t, "edits go on", func() bool { return acknowledged.Load() > int64(len(frozen)) })
}
