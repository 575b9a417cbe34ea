package systemtest

import (
	"context"
	"net"
	"testing"
)

func TestNoOtherProgramCanTakeAPortWhileTheStackStarts(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(w *world) launcher {
		return func(
			ctx context.Context, service string, settings map[string]string,
		) (func(context.Context) error, error) {
			if thief, err := net.Listen("tcp", settings["HTTP_ADDR"]); err == nil {
				t.Errorf("the port of %s was free", service)
				_ = thief.Close()
			}
			return w.stack.LaunchInProcess(ctx, service, settings)
		}
	})
	w.owner()
}
