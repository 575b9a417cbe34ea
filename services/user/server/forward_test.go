package server_test

import (
	"testing"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
)

const otherStack = "http://globex-nw-gateway-forwarded.team.svc:8084"

func (w *world) forwards(token config.Secret) workspacev1connect.ForwardServiceClient {
	client, options := rpc.NewClient(rpc.Config{URL: "http://" + w.server.RPCAddr(), Token: token, Timeout: timeout}, telemetry.Discard())
	w.t.Cleanup(client.CloseIdleConnections)
	return workspacev1connect.NewForwardServiceClient(client, "http://"+w.server.RPCAddr(), options...)
}

func (w *world) setForward(token config.Secret, id, target string, hosts ...string) error {
	_, err := w.forwards(token).SetForward(w.t.Context(), connect.NewRequest(&workspacev1.SetForwardRequest{WorkspaceId: id, Hosts: hosts, Target: target}))
	return err
}

func (w *world) requireForward(host, want string) {
	w.t.Helper()
	found, err := w.forwards("").FindForward(w.t.Context(), connect.NewRequest(&workspacev1.FindForwardRequest{Host: host}))
	if err != nil || found.Msg.GetTarget() != want {
		w.t.Errorf("%s is forwarded to %v (%v); want %q", host, found, err, want)
	}
}

func TestTheForwardedHostsOfAWorkspaceAreThoseOfTheLastRequest(t *testing.T) {
	t.Parallel()
	w, id := newWorkspace(t), newID(t)
	bySlug, custom := newSlug()+".localhost", "notes."+newSlug()+".example"
	for _, step := range []struct {
		hosts      []string
		slug, host string
	}{
		{[]string{bySlug, custom}, otherStack, otherStack},
		{[]string{bySlug}, otherStack, ""},
		{nil, "", ""},
	} {
		if err := w.setForward(operatorToken, id, otherStack, step.hosts...); err != nil {
			t.Fatal(err)
		}
		w.requireForward(bySlug, step.slug)
		w.requireForward(custom, step.host)
	}
}

func TestOnlyTheOperatorForwardsAHost(t *testing.T) {
	t.Parallel()
	w, host := newWorkspace(t), newSlug()+".localhost"
	for token, want := range map[config.Secret]connect.Code{"": connect.CodeUnauthenticated, noteToken: connect.CodePermissionDenied} {
		if err := w.setForward(token, newID(t), otherStack, host); codeOf(err) != want {
			t.Errorf("got %v; want %v", err, want)
		}
	}
	w.requireForward(host, "")
}

func TestTheHostOfALocalWorkspaceIsForwardedOnlyAfterItsRelease(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	local := w.apply(newSlug())
	host := local.GetSlug() + ".localhost"
	if err := w.setForward(operatorToken, newID(t), otherStack, host); codeOf(err) != connect.CodeFailedPrecondition {
		t.Errorf("got %v; want a conflict", err)
	}
	if _, err := w.operator().ReleaseWorkspace(t.Context(), connect.NewRequest(&workspacev1.ReleaseWorkspaceRequest{WorkspaceId: local.GetWorkspaceId()})); err != nil {
		t.Fatal(err)
	}
	if err := w.setForward(operatorToken, newID(t), otherStack, host); err != nil {
		t.Fatal(err)
	}
	w.requireForward(host, otherStack)
}

func TestAForwardNeedsHostNamesAndAnOrigin(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	for _, c := range [][2]string{{"Globex.localhost", otherStack}, {"127.0.0.1", otherStack}, {"globex.localhost", otherStack + "/api"}, {"globex.localhost", ""}} {
		if err := w.setForward(operatorToken, newID(t), c[1], c[0]); codeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("%v: got %v; want an invalid argument", c, err)
		}
	}
}
