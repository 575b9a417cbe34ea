package background_test

import (
	"context"
	"testing"

	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/testing/lifecycletest"
)

func TestLifecycle(t *testing.T) { //nolint:paralleltest // compares goroutines
	lifecycletest.Stress(t, func() lifecycletest.Lifecycle {
		return background.New(func(ctx context.Context) { <-ctx.Done() })
	})
}
