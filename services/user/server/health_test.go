package server_test

import (
	"testing"

	"connectrpc.com/connect"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

func TestTheOperatorLearnsThatNATSDoesNotAnswer(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	client, options := rpc.NewClient(rpc.Config{URL: "http://" + w.server.RPCAddr(), Token: operatorToken, Timeout: timeout}, telemetry.Discard())
	t.Cleanup(client.CloseIdleConnections)
	health := func() *workspacev1.Health {
		res, err := workspacev1connect.NewHealthServiceClient(client, "http://"+w.server.RPCAddr(), options...).GetHealth(t.Context(), connect.NewRequest(&workspacev1.GetHealthRequest{}))
		if err != nil {
			t.Fatal(err)
		}
		return res.Msg
	}
	servicetest.Eventually(t, "both servers count as up", func() bool { // a slow machine may miss the ping's second
		got := health()
		return !got.GetDatabaseDown() && !got.GetNatsDown()
	})
	w.nats.Down(t)
	servicetest.Eventually(t, "NATS counts as down", func() bool { return health().GetNatsDown() })
}
