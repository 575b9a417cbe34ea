package controller

import (
	"context"
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/claim"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/report"
)

// cleanUpOrphans closes the recorded workspaces whose object with this name is gone, or with the zero key, all
// whose objects are gone. Their data is kept.
func (r *Reconciler) cleanUpOrphans(ctx context.Context, owner client.ObjectKey) (result ctrl.Result, err error) {
	all, err := r.records().List(ctx, owner)
	for _, rec := range all {
		again, failed := r.cleanUp(ctx, rec)
		err = errors.Join(err, failed)
		if again {
			result.RequeueAfter = jitter(stackInterval / 3)
		}
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return result, nil
}

// cleanUp closes a workspace only if the API server says that its object is gone: an incomplete cache closes nothing.
func (r *Reconciler) cleanUp(ctx context.Context, listed *record.Record) (again bool, err error) {
	ws, cached := listed.Object(), &v1alpha1.NoteWorkspace{}
	if ws.UID == "" {
		return false, nil
	}
	err = r.Client.Get(ctx, client.ObjectKeyFromObject(ws), cached)
	if err == nil && cached.UID == ws.UID && !claim.IsReleased(cached) && !listed.IsLegacy() {
		return false, nil
	}
	defer r.lock(ws)()
	rec, err := r.records().Get(ctx, listed.Namespace, listed.Slug)
	switch {
	case err != nil:
		return false, err
	case listed.IsLegacy() && rec.Exists():
		return false, r.dropLegacy(ctx, listed, rec)
	case listed.IsLegacy():
		rec = listed
	case rec.Owner != listed.Owner:
		return false, nil
	}
	if gone, err := r.claims().OwnerIsGone(ctx, rec); err != nil || !gone {
		return false, err
	}
	ws.DeletionTimestamp = new(metav1.NewTime(r.Now()))
	o := r.begin(ws)
	o.Record, o.ownsRecord = rec, true
	ctx = o.report.Into(ctx)
	defer func() { o.report.End(ctx, err, r.Now()) }()
	if o.refusal, err = r.refusal(ctx, ws.Namespace); err != nil {
		return false, err
	}
	done, err := r.runPasses(ctx, o)
	waiting := done.waiting
	if waiting.Reason == condition.ReasonDeletionBlocked {
		report.Log(ctx).WarnContext(ctx, "a deleted workspace is not closed yet", "because", waiting.Message)
	}
	return waiting.Status != "", err
}

// dropLegacy deletes an earlier release's record once its slug has a new one, with the route of a replaced object.
func (r *Reconciler) dropLegacy(ctx context.Context, legacy, current *record.Record) error {
	if legacy.Owner != current.Owner {
		o := r.begin(legacy.Object())
		err := r.router().Remove(o.report.Into(ctx), o.Workspace, false)
		o.report.End(ctx, err, r.Now())
		if err != nil {
			return err
		}
	}
	return r.records().Delete(ctx, legacy)
}

// sweep cleans up once a minute until ctx ends. Objects may vanish while no operator runs, or be replaced by one
// with another slug.
func (r *Reconciler) sweep(ctx context.Context) error {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if _, err := r.cleanUpOrphans(ctx, client.ObjectKey{}); err != nil && ctx.Err() == nil {
			r.Log.WarnContext(ctx, "cannot clean up deleted workspaces yet", "error", err)
		}
	}, time.Minute)
	return nil
}
