package pg

import (
	"context"
	"time"

	"noteworks.dev/services/internal/errs"
)

const (
	// stateFrozen is what the trigger of package freeze raises.
	stateFrozen = "NW001"
	// despiteFreeze switches that trigger off until the transaction ends.
	despiteFreeze = "set_config('noteworks.despite_freeze', 'on', true)"
)

type despiteFreezeKey struct{}

// DespiteFreeze returns a context in which InWorkspace also writes to a frozen workspace. It is for the move
// itself, and for writes that nobody misses if they stay behind.
func DespiteFreeze(ctx context.Context) context.Context {
	return context.WithValue(ctx, despiteFreezeKey{}, true)
}

// ErrMoving returns the error for a write to a frozen workspace.
func ErrMoving() *errs.Error {
	return errs.Unavailable("workspace-moving", "This workspace is moving, and accepts no changes for a moment. Please try again.").
		WithRetryAfter(2 * time.Second)
}

// IsFrozen reports whether a transaction failed because it wrote to a frozen workspace.
func IsFrozen(err error) bool { return sqlState(err) == stateFrozen }
