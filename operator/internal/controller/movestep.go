package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
)

const (
	// pauseTimeout limits the step Pausing, and startTimeout the start of the Job that copies.
	pauseTimeout, startTimeout = 45 * time.Second, 2 * time.Minute
	// The copy may take copyTimeout, and a second for each megabyte and for each hundred notes.
	copyTimeout = 10 * time.Minute
	// closedFor is how long the source still tells late requests that the workspace is moving.
	closedFor = 10 * time.Second
)

// prepareTarget starts the target's stack, and creates an empty workspace there that is closed and frozen.
func (r *Reconciler) prepareTarget(ctx context.Context, w *work) error {
	to, id := w.other(), w.found.Move.WorkspaceID
	if to.dedicated() {
		state, err := r.Stacks.Apply(ctx, to.ws)
		switch {
		case refusal(err):
			return moveFailure(err.Error())
		case err != nil:
			return err
		case needsSomebody(state.Reason) && state.Reason != stack.PodsFailing: // pods may fail while others start
			return moveFailure(state.Message)
		case !state.Ready:
			return waitingFor(state.Message)
		}
	}
	if err := r.closeIn(ctx, to, id); err != nil {
		return failIfRefused(err)
	}
	return failIfRefused(r.setFrozen(ctx, w, to, id, true))
}

// failIfRefused makes a failure of each answer that a second call would get again.
func failIfRefused(err error) error {
	var f *registry.Failure
	if errors.As(err, &f) && f.Kind != registry.Unavailable && f.Kind != registry.Absent {
		return moveFailure(f.Detail)
	}
	return err
}

// closeIn closes the workspace in one stack, so that its gateway asks clients to try again. With newID, it creates it.
func (r *Reconciler) closeIn(ctx context.Context, in *work, newID string) (err error) {
	want := r.wanted(in)
	want.NewId, want.Policy.Suspended, want.Policy.Moving = newID, true, true
	if want.SignIn, err = r.signIn(ctx, in.ws); err != nil {
		return err
	}
	_, err = r.Registry.Apply(in.changing(ctx), r.at(in), want)
	return err
}

// setFrozen freezes or thaws the workspace with this id in one stack. Each service waits for the events that the other
// has published, and may publish some itself, so a freeze asks each of them twice. The check waits for them, too.
func (r *Reconciler) setFrozen(ctx context.Context, w, in *work, id string, frozen bool) error {
	m, task := w.found.Move, r.StackOf(in.ws)
	want := &archivev1.FreezeWorkspaceRequest{WorkspaceId: id, Frozen: frozen, DecidedAt: m.StepStartedAt.UnixMicro(), Settle: frozen || m.Step == v1alpha1.MoveChecking}
	services := []registry.Stack{task.Note, task.User}
	if frozen {
		services = append(services, services...)
	}
	var failed error
	for _, service := range services {
		if err := r.Registry.Freeze(w.changing(ctx), service, want); err != nil {
			if failed = fmt.Errorf("%s: %w", service.URL, err); frozen {
				break
			}
		}
	}
	return failed
}

// checkMove finds what would end the move later, while people still work.
func (r *Reconciler) checkMove(ctx context.Context, w *work) error {
	if err := r.checkVolume(ctx, w); err != nil {
		return err
	}
	task := r.moveTask(w, "check")
	task.Move.CheckBytes = w.usage().Bytes*3/2 + 16<<20 // the archive has each text twice, compressed
	if err := r.runMove(ctx, task); err != nil {
		return err
	}
	// This changes nothing. It shows that the operator reaches both services, and waits for a backlog of events.
	return failIfRefused(r.setFrozen(ctx, w, w, w.found.WorkspaceID, false))
}

// checkVolume compares the workspace with the volume of a new stack's PostgreSQL, which holds it once in its tables
// and once in its log.
func (r *Reconciler) checkVolume(ctx context.Context, w *work) error {
	var claims corev1.PersistentVolumeClaimList
	err := r.Live.List(ctx, &claims, client.InNamespace(w.ws.Namespace), client.MatchingLabels{stack.Label: stack.Name(w.ws), "app.kubernetes.io/name": "postgres"})
	for _, claim := range claims.Items {
		if size, needed := claim.Spec.Resources.Requests.Storage(), 2*w.usage().Bytes; !w.dedicated() && size.Value() < needed {
			return moveFailure(fmt.Sprintf("the volume of PostgreSQL has %s, and the workspace needs %d MiB: set spec.dedicated.storage.postgres", size, needed>>20))
		}
	}
	return err
}

func (r *Reconciler) pauseSource(ctx context.Context, w *work) error {
	err := r.setFrozen(ctx, w, w, w.found.WorkspaceID, true)
	if err != nil && r.inStep(w) > pauseTimeout {
		return moveFailure("writes could not be paused: " + err.Error())
	}
	return failIfRefused(err)
}

func (r *Reconciler) copyData(ctx context.Context, w *work) error {
	err := r.runMove(ctx, r.moveTask(w, "copy"))
	limit := copyTimeout + time.Duration(w.usage().Bytes>>20+int64(w.usage().Notes)/100)*time.Second
	var running waitingFor
	if !errors.As(err, &running) {
		limit = startTimeout
	}
	var failure moveFailure
	if err != nil && !errors.As(err, &failure) && r.inStep(w) > limit {
		return moveFailure(fmt.Sprintf("the copy has not ended after %s: %v", limit, err))
	}
	return err
}

func (r *Reconciler) inStep(w *work) time.Duration {
	return r.Now().Sub(w.found.Move.StepStartedAt.Time)
}

func (w *work) moveArchive() string {
	return transfer.ArchiveName(w.ws, w.ws.Status.Move.StartedAt.Time)
}

func (r *Reconciler) moveTask(w *work, what string) transfer.Task {
	m, task, to := w.found.Move, r.StackOf(w.ws), r.StackOf(w.other().ws)
	task.ID, task.Archive, task.Bucket = what+"-"+m.WorkspaceID, w.moveArchive(), w.ws.Spec.Backup.BucketOrNil()
	task.Move = &transfer.Move{User: to.User, Note: to.Note, WorkspaceID: m.WorkspaceID, TraceParent: m.TraceParent}
	return task
}

// runMove returns a waitingFor only while the Job's pod runs.
func (r *Reconciler) runMove(ctx context.Context, task transfer.Task) error {
	state, err := r.Transfers.Run(ctx, task)
	switch {
	case err != nil:
		return err
	case state.Blocked || state.Failed:
		return moveFailure(state.Message)
	case state.Running:
		return waitingFor(state.Message)
	case !state.Done:
		return errors.New(state.Message)
	}
	return nil
}

// openTarget thaws the target, which the step register has opened, and sends the source's clients there. The platform
// forwards to a dedicated stack with each kind of route, because the old route may be in use for minutes.
func (r *Reconciler) openTarget(ctx context.Context, w *work) error {
	m, from := w.found.Move, w.other()
	if err := r.setFrozen(ctx, w, w, m.WorkspaceID, false); err != nil {
		return err
	}
	if err := w.requireTarget(); err != nil {
		return err
	}
	// A dedicated source that does not answer is not waited for: its sockets end with its pods.
	if err := r.closeIn(ctx, from, ""); !from.dedicated() {
		if err == nil {
			err = r.Registry.Forward(w.changing(ctx), r.Config.Platform, w.id(), r.hosts(w.ws), stack.ForwardTarget(w.ws))
		}
		if err != nil {
			return fmt.Errorf("the platform: %w", err)
		}
	}
	r.event(w, corev1.EventTypeNormal, EventWritesResumed, fmt.Sprintf("Writes were paused for %s.", r.Now().Sub(m.PausedAt.Time).Round(time.Second)))
	return nil
}

// requireTarget returns an error unless the workspace is open in the target, with the data that was copied.
func (w *work) requireTarget() error {
	switch {
	case !w.stack.is():
		return waitingFor(w.stack.message)
	case !w.registered.is():
		return waitingFor(w.registered.message)
	case w.found.WorkspaceID != w.found.Move.WorkspaceID:
		return waitingFor("the target has lost the copy; the source is kept, and the archive " + w.moveArchive() + " has everything")
	}
	return nil
}

func (r *Reconciler) removeSource(ctx context.Context, w *work) error {
	if err := w.requireTarget(); err != nil {
		return err
	}
	if !w.routed.is() {
		return waitingFor(w.routed.message)
	}
	if err := r.removeRoute(ctx, w.other()); err != nil {
		return err
	}
	if r.inStep(w) < closedFor {
		return waitingFor("")
	}
	return r.removeData(ctx, w.other(), "")
}

// reopenSource undoes a move before its switch.
func (r *Reconciler) reopenSource(ctx context.Context, w *work) (err error) {
	if w.found.Move.PausedAt != nil {
		err = r.setFrozen(ctx, w, w, w.found.WorkspaceID, false)
	}
	return errors.Join(err, r.removeData(ctx, w.other(), w.found.Move.WorkspaceID))
}

// removeData deletes the workspace in one stack; with onlyID, only if it has that id. A dedicated stack goes with its
// volumes, so its services are asked only for the sake of an external database.
func (r *Reconciler) removeData(ctx context.Context, in *work, onlyID string) error {
	var err error
	if d := in.ws.Spec.Dedicated; !in.dedicated() || d != nil && d.Postgres != nil {
		var have *workspacev1.Workspace
		if have, err = r.Registry.Get(ctx, r.at(in), in.id()); err == nil && (onlyID == "" || have.GetWorkspaceId() == onlyID) {
			err = r.Registry.Delete(in.changing(ctx), r.at(in), in.id())
		}
	}
	if !in.dedicated() {
		if registry.Is(err, registry.NotFound) {
			return nil
		}
		return wrap("the platform", err)
	}
	state, err := r.Stacks.Remove(ctx, in.ws, false)
	if err == nil && !state.Gone {
		return waitingFor(state.Message)
	}
	return err
}
