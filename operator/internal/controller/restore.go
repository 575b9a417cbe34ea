package controller

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
)

// Transfers runs backups and restores. *transfer.Jobs implements it.
type Transfers interface {
	Run(ctx context.Context, t transfer.Task) (transfer.State, error)
}

// restore restores the archive in spec.restoreFrom into a new workspace. Nobody can enter before it is
// complete.
func (r *Reconciler) restore(ctx context.Context, w *work) error {
	from := w.ws.Spec.RestoreFrom
	if !w.isFilling() {
		return nil
	}
	if !w.registered.is() {
		w.restored = w.no(ReasonWaitingForRegistration, "the archive is restored as soon as the workspace is registered")
		return nil
	}
	task := r.taskFor(w, "restore")
	task.Restore, task.Archive, task.Bucket = true, from.Archive, from.Bucket
	state, err := r.Transfers.Run(ctx, task)
	switch {
	case err != nil:
		return wrap("restore", err)
	case state.Blocked || state.Failed:
		w.restored = w.no(ReasonRestoreFailed, state.Message)
		return nil
	case !state.Done:
		w.restored = w.no(ReasonRestoring, fmt.Sprintf("%s is being restored: %s", from.Archive, state.Message))
		return nil
	}
	if state.Result.CreatedAt.IsZero() && w.restored.reason == ReasonRestoreFailed {
		w.restored = w.no(ReasonRestoreFailed, fmt.Sprintf("the workspace has other data than %s: remove spec.restoreFrom to open it as it is, or delete it and create it again", from.Archive))
		return nil
	}
	if state.Result.CreatedAt.IsZero() {
		w.restored = w.yes(ReasonNotRestored, "the workspace had data already, which is kept")
		r.event(w, corev1.EventTypeWarning, ReasonNotRestored, fmt.Sprintf("%s was not restored, because the workspace had data already.", from.Archive))
		return r.register(ctx, w)
	}
	w.restored = w.yes(ReasonRestored, fmt.Sprintf("everything of %s is there, with equal hashes", from.Archive))
	r.event(w, corev1.EventTypeNormal, ReasonRestored, "People sign in with their passwords from "+from.Archive+".")
	if err := r.register(ctx, w); err != nil { // which opens it
		return err
	}
	secret, err := r.ownerSecret(ctx, w) // whose password is of no use any more
	if err != nil || secret == nil || !ours(w, secret) {
		return err
	}
	w.found.OwnerSecret = ""
	return r.deleteSecret(w.changing(ctx), secret)
}

// isFilling reports whether the workspace still waits for an archive.
func (w *work) isFilling() bool { return w.ws.Spec.RestoreFrom != nil && !w.restored.is() }

// isClosed reports whether nobody may enter.
func (w *work) isClosed() bool { return w.ws.Spec.Suspended || w.isFilling() || w.deleted() }

// taskFor returns a task of the workspace itself.
func (r *Reconciler) taskFor(w *work, what string) transfer.Task {
	t := r.StackOf(w.ws)
	t.ID = what + "-" + string(w.ws.UID)
	return t
}

// StackOf returns a task for the stack of ws.
func (r *Reconciler) StackOf(ws *v1alpha1.NoteWorkspace) transfer.Task {
	t := transfer.Task{Workspace: ws, User: r.Config.Platform, Note: r.Config.PlatformNotes}
	if ws.RunsIn() == v1alpha1.IsolationDedicated {
		t.User = registry.Stack{URL: stack.UserRPC(ws), Audience: stack.Audience(ws)}
		t.Note = registry.Stack{URL: stack.NoteRPC(ws), Audience: stack.NoteAudience(ws)}
	}
	return t
}
