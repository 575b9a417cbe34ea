package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/site"
)

// lists reports whether workspaces may be in a namespace.
func (c *Config) lists(namespace string) bool {
	return len(c.Namespaces) == 0 || slices.Contains(c.Namespaces, namespace) ||
		namespace == c.Namespace || namespace == c.PlatformNamespace
}

// refusal returns the condition for a namespace in which the operator may not work, or the zero value. A listed one
// lacks its RoleBinding if it was created after the last helm upgrade.
func (r *Reconciler) refusal(ctx context.Context, namespace string) (metav1.Condition, error) {
	if len(r.Config.Namespaces) == 0 {
		return metav1.Condition{}, nil
	}
	if !r.Config.lists(namespace) {
		return condition.False(condition.ReasonNamespaceNotAllowed, fmt.Sprintf("the operator is confined to other "+
			"namespaces: ask its administrator to add %s to its chart's value namespaces", namespace)), nil
	}
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: namespace, Resource: "secrets", Verb: "get"},
	}}
	err := r.Client.Create(ctx, review, client.DisableReadYourWritesConsistency)
	if err != nil || review.Status.Allowed {
		return metav1.Condition{}, wrap("check the permissions", err)
	}
	return condition.False(condition.ReasonNamespaceNotAllowed, fmt.Sprintf("the namespace %s is listed, but the "+
		"operator has no RoleBinding in it: ask its administrator to run helm upgrade again", namespace)), nil
}

// refuse reports the refusal, and returns the time until the next reconcile. The record keeps its owner, so the
// workspace opens again when its namespace is allowed.
func (r *Reconciler) refuse(ctx context.Context, o *observation) (time.Duration, error) {
	ws, ready := o.Workspace, o.refusal
	done := unchanged(o)
	o.stack, done.registered, done.routed = o.refusal, o.refusal, o.refusal
	if done.backedUp.Status != "" {
		done.backedUp = condition.False(condition.ReasonBackupBlocked, o.refusal.Message)
	}
	switch {
	case !o.ownsRecord:
		o.Record = &record.Record{Isolation: ws.RunsIn()} // never saved
	case r.Config.lists(ws.Namespace): // a missing RoleBinding is nobody's decision to close it
		ready.Message = withRemark(ready.Message, r.restrict(ctx, o, done))
	default:
		remark := "the workspace is closed, and its data is kept"
		if err := r.close(ctx, o); err != nil {
			remark = "the workspace is perhaps NOT closed, because its user service has not confirmed it"
			o.unanswered = err
		}
		ready.Message = withRemark(ready.Message, remark)
	}
	return jitter(min(r.Config.UsageInterval, stackInterval)), r.writeStatus(ctx, o, done, ready)
}

// close releases the workspace, as a deletion with the policy Retain does. The pods of a dedicated stack stay.
func (r *Reconciler) close(ctx context.Context, o *observation) error {
	in := r.Sites().In(o.Workspace, o.Record.Isolation)
	sites := []site.Site{in}
	if o.Record.Moving() {
		sites = append(sites, in.Other())
	}
	var failed error
	for _, s := range sites {
		have, err := s.Get(ctx)
		if err == nil && have != nil && have.GetReleasedAt() == nil {
			err = s.Release(ctx, have)
		}
		if err == nil {
			err = r.removeRoute(ctx, o, s.Dedicated)
		}
		failed = errors.Join(failed, err)
	}
	return wrap("close the workspace", failed)
}

// removeRoute leaves a route in a refused namespace to the garbage collector.
func (r *Reconciler) removeRoute(ctx context.Context, o *observation, dedicated bool) error {
	err := r.router().Remove(ctx, o.Workspace, dedicated)
	if o.isRefused() && apierrors.IsForbidden(err) {
		return nil
	}
	return err
}

func (o *observation) isRefused() bool { return o.refusal.Status != "" }

// competitors returns the workspaces that may have a slug or a host. One that was taken off the list keeps its own,
// because its data and its route are still there.
func (c *Config) competitors(all []v1alpha1.NoteWorkspace) []v1alpha1.NoteWorkspace {
	return slices.DeleteFunc(all, func(ws v1alpha1.NoteWorkspace) bool {
		return !c.lists(ws.Namespace) && ws.Status.WorkspaceID == ""
	})
}
