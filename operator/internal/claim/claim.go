// Package claim decides which NoteWorkspace gets a slug, a host and a record. It fills a new record with what the
// status and the stacks know.
package claim

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/workflow"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// Claims gives records to objects.
type Claims struct {
	// Live reads from the API server.
	Live   client.Reader
	Sites  site.Sites
	Stacks workflow.Stacks
	Router route.Router
	Now    time.Time
}

// ErrOwned means that another object with the same slug has the record.
var ErrOwned = errors.New("another NoteWorkspace has the record")

// Take makes ws the owner of rec. The caller saves it. If only the platform can say where the workspace is, and
// does not respond, the error is a *registry.Failure.
func (c Claims) Take(
	ctx context.Context, ws *v1alpha1.NoteWorkspace, rec *record.Record, platform health.Health,
) error {
	if rec.Stage() != record.Unrecorded && ws.DeletionTimestamp != nil {
		return ErrOwned // it must not delete data that it never had
	}
	if rec.Owner.UID != "" {
		if err := c.evict(ctx, rec); err != nil {
			return err
		}
	}
	switch rec.Stage() {
	case record.Unrecorded, record.Claimed:
		if err := c.locate(ctx, ws, rec, platform); err != nil {
			return err
		}
	case record.Settled:
		rec.EndMove() // its failure belongs to a generation of the earlier object
	case record.Leaving:
		// A dedicated stack lost its pods with that object, so the move begins again.
		rec.AdvanceMove(v1alpha1.MoveCancelling, c.Now)
	case record.Switched: // the move goes on
	}
	rec.Take(ws)
	return nil
}

// evict removes the platform's route of an owner that is gone. The garbage collector removes its other objects.
func (c Claims) evict(ctx context.Context, rec *record.Record) error {
	gone, err := c.OwnerIsGone(ctx, rec)
	if err != nil {
		return err
	}
	if !gone {
		return ErrOwned
	}
	return c.Router.Remove(ctx, rec.Object(), false)
}

// OwnerIsGone asks the API server itself. Without the custom resource definition, it knows nothing of any
// workspace, which proves nothing.
func (c Claims) OwnerIsGone(ctx context.Context, rec *record.Record) (bool, error) {
	have := rec.Object()
	err := c.Live.Get(ctx, client.ObjectKeyFromObject(have), have)
	if apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse) {
		return true, nil
	}
	if err != nil {
		return false, fmt.Errorf("look for %s/%s: %w", rec.Namespace, rec.Owner.Name, err)
	}
	return have.UID != rec.Owner.UID || IsReleased(have), nil
}

// Finalizer keeps a deleted object until its data is deleted, too.
const Finalizer = "noteworks.dev/data"

// IsReleased reports whether ws is deleted, and only the finalizers of others keep it.
func IsReleased(ws *v1alpha1.NoteWorkspace) bool {
	return ws.DeletionTimestamp != nil && !controllerutil.ContainsFinalizer(ws, Finalizer)
}

func (c Claims) locate(ctx context.Context, ws *v1alpha1.NoteWorkspace, rec *record.Record, h health.Health) error {
	rec.UseStack(cmp.Or(ws.Spec.Dedicated, rec.Dedicated))
	if ws.Status.WorkspaceID != "" || ws.DeletionTimestamp != nil {
		rec.FillFromStatus(ws)
		return nil
	}
	stackExists, err := c.Stacks.Exists(ctx, ws)
	if err != nil {
		return err
	}
	var inPlatform *workspacev1.Workspace
	if stackExists || ws.Spec.Isolation == v1alpha1.IsolationDedicated {
		inPlatform, err = c.Sites.In(ws, v1alpha1.IsolationShared).Get(ctx)
	}
	// A dedicated stack also works without a platform, or beside one that is not this operator's.
	noPlatform := registry.Is(err, registry.NotPermitted) ||
		!h.Installed && (registry.Is(err, registry.Absent) || registry.Is(err, registry.Broken))
	if err != nil && !noPlatform {
		return err
	}
	rec.Locate(plan.Locate(ws.Spec.Isolation, inPlatform, stackExists))
	if rec.IsDedicated() && rec.Isolation != ws.Spec.Isolation && rec.Stage() == record.Unrecorded {
		rec.Identify(stack.WorkspaceID(ws), "") // its settings are unknown, so an empty database is not a new one
	}
	return nil
}
