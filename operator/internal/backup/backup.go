// Package backup schedules a workspace's NoteWorkspaceBackups, turns each into one archive, and lists the archives
// in the workspace's status. Package transfer runs the Jobs.
//
// The time of a nightly backup comes from the slug. Its archives are named <time>-nightly.zip, and it deletes no
// others. status.archives has at least the newest 60 archives. Each backup refreshes that list, and a separate Job
// does so when the workspace is new, has moved, was recovered or lacks its data, and when the storage changes.
//
// An operator without records lists the storage once before it creates a workspace, and again when its URL changes.
// For 24 hours, a workspace with its own bucket also waits until that has been listed. A deletion with Delete or
// BackUpAndDelete writes the file "deleted" into the folder, so that a new cluster does not expect the data. If the
// storage is down, the deletion goes on without that file after two minutes.
package backup

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/transfer"
)

// Reconciler reconciles NoteWorkspaceBackups. All fields are required.
type Reconciler struct {
	Client client.Client
	Tasks  transfer.Runner
	Sites  site.Sites
	Events events.EventRecorder
	Log    *slog.Logger
	Now    func() time.Time
}

// Setup makes mgr run r when there is a new backup.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	severalInOneProcess := true
	err := ctrl.NewControllerManagedBy(mgr).Named("noteworkspacebackup").
		For(&v1alpha1.NoteWorkspaceBackup{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WithOptions(controller.Options{SkipNameValidation: &severalInOneProcess}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("set up the controller for backups: %w", err)
	}
	return nil
}

// Reconcile starts the backup, or reads how far it is.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	b := &v1alpha1.NoteWorkspaceBackup{}
	if err := r.Client.Get(ctx, req.NamespacedName, b); err != nil || b.DeletionTimestamp != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if b.Complete() || b.Failed() {
		return ctrl.Result{}, client.IgnoreNotFound(r.remember(ctx, b, b.Status))
	}
	status, ended := recall(b)
	if !ended {
		state, err := r.run(ctx, b, &status)
		if err != nil {
			return ctrl.Result{}, fmt.Errorf("backup %s: %w", req, err)
		}
		setState(&status, b.Generation, state)
		ended = state.Done
	}
	if ended {
		if err := r.remember(ctx, b, status); err != nil {
			return ctrl.Result{}, client.IgnoreNotFound(err)
		}
	}
	if err := r.writeStatus(ctx, b, status); err != nil || ended {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	return ctrl.Result{RequeueAfter: r.pause(b)}, nil
}

func setState(status *v1alpha1.NoteWorkspaceBackupStatus, generation int64, state transfer.State) {
	c := condition.False(v1alpha1.BackupRunning, state.Message)
	switch {
	case state.Failed:
		c.Reason = v1alpha1.BackupFailed
	case state.Blocked:
		c.Reason = v1alpha1.BackupBlocked
	case state.Done:
		c = condition.True(v1alpha1.BackupComplete, "the archive has been written and read again")
		status.Bytes, status.Notes = state.Result.Bytes, state.Result.Counts["notes"]
		status.Time = new(metav1.NewTime(state.Result.CreatedAt))
	}
	c.Type, c.ObservedGeneration = v1alpha1.ConditionComplete, generation
	meta.SetStatusCondition(&status.Conditions, c)
}

func (r *Reconciler) writeStatus(
	ctx context.Context, b *v1alpha1.NoteWorkspaceBackup, status v1alpha1.NoteWorkspaceBackupStatus,
) error {
	if equality.Semantic.DeepEqual(b.Status, status) {
		return nil
	}
	next := b.DeepCopy()
	next.Status = status
	if err := r.Client.Status().Patch(ctx, next, client.MergeFrom(b)); err != nil {
		return err
	}
	r.tell(ctx, next, *meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionComplete))
	return nil
}

// pause returns the time until the next look, which grows with the age of the backup.
func (r *Reconciler) pause(b *v1alpha1.NoteWorkspaceBackup) time.Duration {
	const shortest, longest = time.Second, 30 * time.Second
	return max(shortest, min(r.Now().Sub(b.CreationTimestamp.Time)/10, longest))
}

// run runs the task of b. status gets the archive's name.
func (r *Reconciler) run(
	ctx context.Context, b *v1alpha1.NoteWorkspaceBackup, status *v1alpha1.NoteWorkspaceBackupStatus,
) (transfer.State, error) {
	ws := &v1alpha1.NoteWorkspace{}
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: b.Spec.Workspace}, ws)
	switch {
	case apierrors.IsNotFound(err):
		return failed("there is no NoteWorkspace " + b.Spec.Workspace + " in this namespace"), nil
	case err != nil:
		return transfer.State{}, err
	case condition.Of(ws, v1alpha1.ConditionRegistered).Reason == condition.ReasonNamespaceNotAllowed:
		return transfer.State{Blocked: true, Message: "the operator may not work in this namespace"}, nil
	// One that has begun goes on. After a pause, it could overwrite its archive with other data.
	// The schedule begins the first one before the workspace's status is written, so that is no problem yet.
	case status.Archive == "" && !isServed(ws):
		const message = "the workspace is not registered: see its status"
		return transfer.State{Blocked: !isScheduled(b), Message: message}, nil
	}
	if !transfer.IsArchiveName(ws, status.Archive) { // users can write the annotation that it comes from
		if status.Archive, err = r.freeName(ctx, ws, isNightly(b)); err != nil {
			return transfer.State{}, err
		}
		if err := r.remember(ctx, b, *status); err != nil {
			return transfer.State{}, err
		}
	}
	task := r.Sites.In(ws, ws.RunsIn()).Task(transfer.Backup, string(b.UID), status.Archive)
	task.Keep, task.DataID, task.RecoveredFrom = keepOf(ws, b), ws.Status.DataID, ws.Status.RecoveredFrom
	recovered := condition.Of(ws, v1alpha1.ConditionRecovered)
	isRecovering := ws.Spec.Recover != nil && !condition.Settled(ws, v1alpha1.ConditionRecovered) &&
		recovered.Reason != condition.ReasonRecoveryFailed
	if isRecovering || ws.Status.Move.IsRunning() {
		task.Keep = 0 // they need their archive
	}
	state, err := r.Tasks.Run(ctx, task)
	if err != nil || len(state.Result.Archives) == 0 {
		return state, err
	}
	return state, r.reportArchives(ctx, ws, state.Result)
}

// isServed reports whether the user service has the workspace. It keeps the earlier spec if it rejects a change.
func isServed(ws *v1alpha1.NoteWorkspace) bool {
	registered := condition.Of(ws, v1alpha1.ConditionRegistered)
	isRejected := registered.Reason == condition.ReasonInvalidSpec || registered.Reason == condition.ReasonSecretMissing
	return condition.IsTrue(registered) || isRejected && ws.Status.DataID != ""
}

func failed(message string) transfer.State {
	return transfer.State{Done: true, Failed: true, Message: message}
}

// freeName returns a name for now, or for the next second that no other backup has.
func (r *Reconciler) freeName(ctx context.Context, ws *v1alpha1.NoteWorkspace, nightly bool) (string, error) {
	others, err := backupsOf(ctx, r.Client, ws)
	if err != nil {
		return "", err
	}
	taken := map[string]bool{}
	for _, b := range others {
		status, _ := recall(b)
		taken[status.Archive] = true
	}
	name := transfer.ArchiveName
	if nightly {
		name = transfer.NightlyArchiveName
	}
	at := r.Now()
	for taken[name(ws, at)] {
		at = at.Add(time.Second)
	}
	return name(ws, at), nil
}

// reportArchives puts what a backup has found in the storage into its workspace's status and events.
func (r *Reconciler) reportArchives(ctx context.Context, ws *v1alpha1.NoteWorkspace, result transfer.Result) error {
	next := ws.DeepCopy()
	next.Status.Archives = archivesIn(ws, result)
	if last := ws.Status.Archives; last != nil {
		next.Status.Archives.Listing = last.Listing
	}
	if err := r.Client.Status().Patch(ctx, next, client.MergeFrom(ws)); err != nil {
		return client.IgnoreNotFound(err)
	}
	for _, a := range result.Held {
		r.Events.Eventf(ws, nil, corev1.EventTypeWarning, condition.EventArchiveHeld, "BackUp",
			"%s/%s has %d notes, and the next backup has under half of them. It stays until %s.",
			ws.Name, a.Name, a.Notes, a.HeldUntil.Format(time.DateOnly))
	}
	return nil
}

// tell records the end of a backup.
func (r *Reconciler) tell(ctx context.Context, b *v1alpha1.NoteWorkspaceBackup, c metav1.Condition) {
	kind := corev1.EventTypeNormal
	if b.Failed() || c.Reason == v1alpha1.BackupBlocked {
		kind = corev1.EventTypeWarning
	}
	r.Events.Eventf(b, nil, kind, c.Reason, "BackUp", "%.1000s", c.Message)
	r.Log.InfoContext(ctx, "backup is "+c.Reason, slog.String("namespace", b.Namespace), slog.String("workspace", b.Spec.Workspace),
		slog.String("archive", b.Status.Archive), slog.Int64("bytes", b.Status.Bytes), slog.String("message", c.Message))
}
