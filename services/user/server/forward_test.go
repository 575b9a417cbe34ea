package server_test

import (
	"testing"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/telemetry"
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
	w, id := startWorld(t), newID(t)
	for _, step := range []struct {
		hosts      []string
		slug, host string
	}{
		{[]string{"globex.localhost", "notes.globex.example"}, otherStack, otherStack},
		{[]string{"globex.localhost"}, otherStack, ""},
		{nil, "", ""},
	} {
		if err := w.setForward(operatorToken, id, otherStack, step.hosts...); err != nil {
			t.Fatal(err)
		}
		w.requireForward("globex.localhost", step.slug)
		w.requireForward("notes.globex.example", step.host)
	}
}

func TestOnlyTheOperatorForwardsAHost(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	for token, want := range map[config.Secret]connect.Code{"": connect.CodeUnauthenticated, noteToken: connect.CodePermissionDenied} {
		if err := w.setForward(token, newID(t), otherStack, "globex.localhost"); codeOf(err) != want {
			t.Errorf("got %v; want %v", err, want)
		}
	}
	w.requireForward("globex.localhost", "")
}

func TestTheHostOfALocalWorkspaceIsForwardedOnlyAfterItsRelease(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	local := w.apply("acme")
	if err := w.setForward(operatorToken, newID(t), otherStack, "acme.localhost"); codeOf(err) != connect.CodeFailedPrecondition {
		t.Errorf("got %v; want a conflict", err)
	}
	if _, err := w.operator().ReleaseWorkspace(t.Context(), connect.NewRequest(&workspacev1.ReleaseWorkspaceRequest{WorkspaceId: local.GetWorkspaceId()})); err != nil {
		t.Fatal(err)
	}
	if err := w.setForward(operatorToken, newID(t), otherStack, "acme.localhost"); err != nil {
		t.Fatal(err)
	}
	w.requireForward("acme.localhost", otherStack)
}

func TestAForwardNeedsHostNamesAndAnOrigin(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	for _, c := range [][2]string{{"Globex.localhost", otherStack}, {"127.0.0.1", otherStack}, {"globex.localhost", otherStack + "/api"}, {"globex.localhost", ""}} {
		if err := w.setForward(operatorToken, newID(t), c[1], c[0]); codeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("%v: got %v; want an invalid argument", c, err)
		}
	}
}
