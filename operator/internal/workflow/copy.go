package workflow

import (
	"context"
	"errors"
	"slices"
	"time"

	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/transfer"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// A move and a recovery copy in the same way. The target is an empty workspace with a new id, closed and frozen. A
// Job loads an archive into it, with the data's identity in the same transactions, and compares the two. The record
// names the target only after both of its databases have shown that identity.

// pauseTimeout limits the attempts to freeze a source.
const pauseTimeout = 45 * time.Second

// target is the workspace that a copy fills.
type target struct {
	site                site.Site
	workspaceID, dataID string
	// rules are those that a recovery keeps; nil for a move.
	rules *workspacev1.OwnerRules
}

// pause freezes the source, in a step that began at since.
func (w Workflow) pause(ctx context.Context, id string, since time.Time) error {
	err := w.Site.Freeze(ctx, id, since)
	if err != nil && w.Now.Sub(since) > pauseTimeout {
		return failure("writes could not be paused: " + err.Error())
	}
	return failIfRefused(err)
}

// create makes the empty target.
func (t target) create(ctx context.Context, access site.Access, decided time.Time) error {
	options := site.Options{Access: access, ID: t.workspaceID, OwnerRules: t.rules}
	if _, err := t.site.Apply(ctx, nil, options); err != nil {
		return failIfRefused(err)
	}
	return failIfRefused(t.site.Freeze(ctx, t.workspaceID, decided))
}

// verify checks that the target has the copy.
func (t target) verify(ctx context.Context) error {
	have, err := t.site.Get(ctx)
	switch state := plan.Compare(have, t.dataID); {
	case err != nil:
		return err
	case state.IsMissing() || have.GetWorkspaceId() != t.workspaceID:
		return failure("the target has lost the copy")
	case state == plan.Unconfirmed:
		return errors.New("the target's note service does not respond")
	}
	return nil
}

// discard deletes the target, and no other workspace.
func (t target) discard(ctx context.Context) error {
	have, err := t.site.Get(ctx)
	if err != nil || have.GetWorkspaceId() != t.workspaceID {
		return err
	}
	return t.site.Delete(ctx, have)
}

func (t target) checkID() string { return "check-" + t.workspaceID }
func (t target) copyID() string  { return "copy-" + t.workspaceID }

// copyTask returns the task that fills the target.
func (w Workflow) copyTask(to target, archive string) transfer.Task {
	task := w.Site.Task(transfer.Copy, to.copyID(), archive)
	task.ToID, task.DataID, task.Recoveries = to.workspaceID, to.dataID, slices.Clone(w.Record.Recoveries)
	task.TraceParent = w.Record.TraceParent()
	task.Urgent = true
	if to.site.Dedicated != w.Site.Dedicated {
		task.ToUser, task.ToNote = to.site.User, to.site.Note
	}
	return task
}

// checkTask returns the task that finds what would end the copy, before anything has changed.
func (w Workflow) checkTask(to target, archive string, bytes int64) transfer.Task {
	task := w.copyTask(to, archive)
	task.ID, task.CheckBytes, task.Urgent = to.checkID(), bytes, false
	return task
}

// run runs a task as a step.
func (w Workflow) run(ctx context.Context, task transfer.Task) (transfer.State, error) {
	state, err := w.Tasks.Run(ctx, task)
	switch {
	case err != nil:
		return transfer.State{}, err
	case state.Blocked || state.Failed:
		return state, failure(state.Message)
	case state.Running && !state.Done:
		return state, working(state.Message)
	case !state.Done:
		return state, errors.New(state.Message)
	}
	return state, nil
}
