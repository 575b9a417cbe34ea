package workflow

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/stack"
)

const (
	// startTimeout limits the start of the Job that copies.
	startTimeout = 2 * time.Minute
	// The copy may take copyTimeout, and a second for each megabyte and for each hundred notes.
	copyTimeout = 10 * time.Minute
	// closedFor is how long the source still tells late requests that the workspace is moving.
	closedFor = 10 * time.Second
)

// moveTarget is valid before the switch.
func (w Workflow) moveTarget() target {
	return target{site: w.Site.Other(), workspaceID: w.Record.Move.WorkspaceID, dataID: w.Record.DataID}
}

func (w Workflow) prepareTarget(ctx context.Context) error {
	to := w.moveTarget()
	prepare := w.removeStaleCopy
	if to.site.Dedicated {
		prepare = w.startStack
	}
	if err := prepare(ctx); err != nil {
		return err
	}
	return to.create(ctx, site.Moving, w.Record.Move.StepStartedAt.Time)
}

func (w Workflow) startStack(ctx context.Context) error {
	state, err := w.Stacks.Apply(ctx, w.Workspace)
	switch {
	case condition.IsRefusal(err):
		return failure(err.Error())
	case err != nil:
		return err
	case condition.IsStalled(state.Reason) && state.Reason != stack.PodsFailing: // pods may fail while others start
		return failure(state.Message)
	case !state.Ready:
		return errors.New(state.Message)
	}
	return nil
}

// removeStaleCopy deletes what an earlier move has left of this data in the platform.
func (w Workflow) removeStaleCopy(ctx context.Context) error {
	to := w.moveTarget()
	have, err := to.site.Get(ctx)
	ours := have.GetOwnerId() == "" || to.dataID != "" && have.GetUserData().GetIdentity().GetId() == to.dataID
	if err != nil || !have.GetPolicy().GetMoving() || !ours || have.GetWorkspaceId() == to.workspaceID {
		return failIfRefused(err)
	}
	if plan.Compare(w.Have, to.dataID) != plan.Present {
		return errors.New("the source does not respond")
	}
	return to.site.Delete(ctx, have)
}

// checkMove finds what would end the move later, while people still work.
func (w Workflow) checkMove(ctx context.Context) error {
	m := w.Record.Move
	if err := w.checkVolume(ctx); err != nil {
		return err
	}
	size := m.Usage.Bytes*3/2 + 16<<20 // the archive has each text twice, compressed
	if _, err := w.run(ctx, w.checkTask(w.moveTarget(), m.Archive, size)); err != nil {
		return err
	}
	// This changes nothing. It shows that the operator reaches both services, and waits for a backlog of events.
	return failIfRefused(w.Site.Settle(ctx, w.Record.WorkspaceID, m.StepStartedAt.Time))
}

// checkVolume compares the workspace with the volume of a new stack's PostgreSQL, which holds it once in its tables
// and once in its log.
func (w Workflow) checkVolume(ctx context.Context) error {
	if w.Site.Dedicated {
		return nil
	}
	var claims corev1.PersistentVolumeClaimList
	ofDatabase := client.MatchingLabels{stack.Label: stack.Name(w.Workspace), "app.kubernetes.io/name": "postgres"}
	if err := w.Live.List(ctx, &claims, client.InNamespace(w.Workspace.Namespace), ofDatabase); err != nil {
		return err
	}
	needed := 2 * w.Record.Move.Usage.Bytes
	for _, claim := range claims.Items {
		if size := claim.Spec.Resources.Requests.Storage(); size.Value() < needed {
			return failure(fmt.Sprintf("the volume of PostgreSQL has %s, and the workspace needs %d MiB: "+
				"set spec.dedicated.storage.postgres", size, needed>>20))
		}
	}
	return nil
}

func (w Workflow) pauseSource(ctx context.Context) error {
	return w.pause(ctx, w.Record.WorkspaceID, w.Record.Move.StepStartedAt.Time)
}

// copySource has time limits, because people wait for it.
func (w Workflow) copySource(ctx context.Context) error {
	m, to := w.Record.Move, w.moveTarget()
	state, err := w.run(ctx, w.copyTask(to, m.Archive))
	if err == nil {
		err = to.verify(ctx)
	}
	if state.Running || state.Done {
		w.Record.StartCopy()
	}
	limit := copyTimeout + time.Duration(m.Usage.Bytes>>20+int64(m.Usage.Notes)/100)*time.Second
	if !m.CopyStarted && state.Message != "" { // without a message, the Job could not be read
		limit = startTimeout
	}
	if _, failed := errors.AsType[failure](err); err != nil && !failed && w.Now.Sub(m.StepStartedAt.Time) > limit {
		return failure(fmt.Sprintf("the copy has not ended after %s: %v", limit, err))
	}
	return err
}

// openTarget sends the source's clients to the target, and then thaws it: plan.Locate relies on that order.
func (w Workflow) openTarget(ctx context.Context) error {
	m := w.Record.Move
	if w.Have.GetPolicy().GetMoving() && w.Workspace.DeletionTimestamp == nil {
		return errors.New("the target is not registered yet")
	}
	// A dedicated source that does not respond is not waited for: its sockets end with its pods.
	err := w.CloseOther(ctx)
	if err != nil && w.Site.Dedicated {
		return fmt.Errorf("the platform: %w", err)
	}
	if err := w.Site.Thaw(ctx, w.Record.WorkspaceID, record.After(m.StepStartedAt.Time, w.Now)); err != nil {
		return err
	}
	paused := w.Now.Sub(cmp.Or(m.PausedAt, &m.StartedAt).Time).Round(time.Second)
	report.Event(ctx, condition.EventWritesResumed, fmt.Sprintf("Writes were paused for %s.", paused))
	return nil
}

// CloseOther closes the workspace's copy in the other stack, if there is one. The platform then forwards with each
// kind of route, because its own may be in use for minutes.
func (w Workflow) CloseOther(ctx context.Context) error {
	other := w.Site.Other()
	have, err := other.Get(ctx)
	if err != nil {
		return err
	}
	if have != nil && have.GetReleasedAt() == nil {
		if _, err := other.Apply(ctx, have, site.Options{Access: site.Moving, ID: have.GetWorkspaceId()}); err != nil {
			return err
		}
	}
	if other.Dedicated {
		return nil
	}
	return w.Router.Forward(ctx, w.Workspace)
}

func (w Workflow) removeSource(ctx context.Context) error {
	serving := w.Workspace.DeletionTimestamp == nil
	if serving && !condition.IsTrue(w.Routed) {
		return errors.New(w.Routed.Message)
	}
	if err := w.Router.Remove(ctx, w.Workspace, !w.Site.Dedicated); err != nil {
		return err
	}
	if serving && w.Now.Sub(w.Record.Move.StepStartedAt.Time) < closedFor {
		return errors.New("it answers the last requests")
	}
	return w.deleteSource(ctx)
}

// ReleaseSource is for a deleted workspace whose move has switched and cannot end. A source that is kept stays frozen.
func (w Workflow) ReleaseSource(ctx context.Context, keepData bool) error {
	if err := w.Router.Remove(ctx, w.Workspace, !w.Site.Dedicated); err != nil {
		return err
	}
	switch {
	case !keepData:
		return w.deleteSource(ctx)
	case w.Site.Dedicated:
		return w.Site.Other().Release(ctx, nil)
	}
	_, err := w.Stacks.Remove(ctx, w.Workspace, true)
	return err
}

func (w Workflow) deleteSource(ctx context.Context) error {
	source := w.Site.Other()
	return w.removeOther(ctx, func(ctx context.Context) error {
		have, err := source.Get(ctx)
		if err != nil || have == nil {
			return err
		}
		return source.Delete(ctx, have)
	})
}

// reopenSource undoes a move before its switch.
func (w Workflow) reopenSource(ctx context.Context) error {
	m, to := w.Record.Move, w.moveTarget()
	if m.PausedAt != nil {
		// If this fails, the controller thaws the source after the move has ended.
		_ = w.Site.Thaw(ctx, w.Record.WorkspaceID, record.After(m.StepStartedAt.Time, w.Now))
	}
	if err := w.Tasks.Cancel(ctx, to.checkID(), to.copyID()); err != nil {
		return err
	}
	return w.removeOther(ctx, to.discard)
}

// removeOther deletes the workspace in the other stack. A dedicated one goes with its volumes, so its services are
// asked only for the sake of an external database.
func (w Workflow) removeOther(ctx context.Context, deleteRows func(context.Context) error) error {
	if w.Site.Dedicated {
		return deleteRows(ctx)
	}
	if d := w.Record.Dedicated; d != nil && d.Postgres != nil {
		_ = deleteRows(ctx) // its services may be gone already
	}
	state, err := w.Stacks.Remove(ctx, w.Workspace, false)
	if err == nil && !state.Gone {
		return errors.New(state.Message)
	}
	return err
}
