package pg

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/retry"
)

const (
	// maxAttempts limits the attempts of one transaction. With the pauses they take about a second,
	// if the context allows it.
	maxAttempts  = 8
	firstBackoff = 4 * time.Millisecond
	maxBackoff   = 250 * time.Millisecond
)

// InWorkspace runs fn in a transaction that sees the rows of one workspace, and commits when fn
// returns nil. After a deadlock or serialization failure it rolls back and runs fn again, so fn
// must limit its effects to tx and to variables that it sets anew. Errors of fn are returned
// unchanged, and so is the error of an ended context. Failures of the connection, the pool or a
// lock become errs.Unavailable.
func (db *DB) InWorkspace(ctx context.Context, workspaceID string, fn func(tx *gorm.DB) error) error {
	if err := checkWorkspace(workspaceID); err != nil {
		return err
	}
	// The id is a UUID, so it is safe in the statement's text.
	begin := "begin; select set_config('noteworks.workspace_id', '" + workspaceID + "', true)"
	if ctx.Value(despiteFreezeKey{}) != nil {
		begin += ", " + despiteFreeze
	}
	if ctx.Value(plannedOnceKey{}) != nil {
		begin += ", " + genericPlans
	}
	return db.transact(ctx, begin, fn)
}

type plannedOnceKey struct{}

// PlannedOnce returns a context whose transactions of InWorkspace keep one plan for each statement. Planning a read
// can take ten times as long as running it. The plan must suit all arguments.
func PlannedOnce(ctx context.Context) context.Context {
	return context.WithValue(ctx, plannedOnceKey{}, true)
}

func checkWorkspace(id string) error {
	if parsed, err := uuid.Parse(id); err != nil || parsed.String() != id {
		return errs.Invalid("invalid-workspace", "a workspace's id must be a UUID in canonical form")
	}
	return nil
}

// Tx is InWorkspace without a workspace: it can neither read nor write tenant rows.
func (db *DB) Tx(ctx context.Context, fn func(tx *gorm.DB) error) error {
	return db.transact(ctx, "begin", fn)
}

func (db *DB) transact(ctx context.Context, begin string, fn func(tx *gorm.DB) error) error {
	return db.run(ctx, func(ctx context.Context) (*hooks, error) { return db.attempt(ctx, begin, fn) })
}

// run repeats attempt until it succeeds, fails permanently, or has used up maxAttempts.
func (db *DB) run(ctx context.Context, attempt func(context.Context) (*hooks, error)) error {
	if _, nested := ctx.Value(hooksKey{}).(*hooks); nested {
		return errors.New("a transaction inside another one would wait for a second connection: use the outer tx")
	}
	ctx, endSpan := db.traceTransaction(ctx)
	var done *hooks
	again := retry.Policy{
		MaxAttempts: maxAttempts, FirstPause: firstBackoff, MaxPause: maxBackoff,
		Retryable: func(err error) bool { return retryable(err) || db.cannotGrow(err) },
	}
	err := again.Do(ctx, func() (err error) {
		done, err = db.once(ctx, attempt)
		return err
	})
	endSpan(err)
	if err != nil {
		return meaning(ctx, err)
	}
	done.run()
	return nil
}

// cannotGrow reports whether the server has refused a further connection, while the pool has some that
// the next attempt can use.
func (db *DB) cannotGrow(err error) bool {
	if !IsState(err, codeTooManyConnections) {
		return false
	}
	pool := db.pool.Stat()
	return pool.TotalConns() > pool.ConstructingConns()
}

// once makes one attempt in its turn. If it leaves a transaction open, also after a panic, the end of its
// context rolls it back.
func (db *DB) once(ctx context.Context, attempt func(context.Context) (*hooks, error)) (*hooks, error) {
	release, err := db.awaitTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	ctx, end := context.WithCancel(ctx)
	defer end()
	return attempt(ctx)
}

// attempt runs one transaction, and returns the functions to call after the commit.
func (db *DB) attempt(ctx context.Context, begin string, fn func(tx *gorm.DB) error) (*hooks, error) {
	after := &hooks{}
	tx, err := db.begin(withBegin(context.WithValue(ctx, hooksKey{}, after), begin))
	if err != nil {
		return nil, err
	}
	if err := fn(tx); err != nil {
		tx.Rollback()
		return nil, err
	}
	return after, unlessDone(ctx, func() error { return tx.Commit().Error })
}

// begin waits for a connection and its first answer. The caller ends the context, which
// rolls back a transaction that starts too late.
func (db *DB) begin(ctx context.Context) (*gorm.DB, error) {
	begun := make(chan *gorm.DB, 1)
	go func() { begun <- db.gorm.WithContext(ctx).Begin() }()
	tx, err := await(ctx, db.queue, begun, nil, 0)
	if err == nil {
		err = tx.Error
	}
	db.reached(ctx, err)
	if err != nil {
		return nil, fmt.Errorf("begin: %w", err)
	}
	return tx, nil
}

type hooksKey struct{}

// hooks holds the functions to call after the commit.
type hooks struct{ fns []func() }

func (h *hooks) run() {
	for _, fn := range h.fns {
		fn()
	}
}

// AfterCommit runs fn after tx has been committed, on the goroutine of InWorkspace or Tx. After a
// rollback or before a retry, fn is dropped. fn must be quick and cannot fail. fn never runs if tx
// does not come from this package.
func AfterCommit(tx *gorm.DB, fn func()) {
	if h, ok := tx.Statement.Context.Value(hooksKey{}).(*hooks); ok {
		h.fns = append(h.fns, fn)
	}
}
