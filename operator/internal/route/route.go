// Package route makes a workspace's hosts lead to its stack: by an HTTPRoute, by an Ingress, or by the platform's
// gateway. Its result is the condition Routed.
//
// Without routes of its own, it registers the hosts of a dedicated workspace at the platform, whose gateway forwards
// them to the Service <slug>-nw-gateway-forwarded. A NetworkPolicy admits only that gateway there, and only the
// operator can register a target.
package route

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
)

// Values of Config.Kind.
const (
	None    = "none"
	HTTP    = "httproute"
	Ingress = "ingress"
)

// Config are the settings of workspaces' routes.
type Config struct {
	// Kind is None, HTTP or Ingress.
	Kind string
	// ParentRefs are the Gateways of an HTTPRoute.
	ParentRefs []gatewayv1.ParentReference
	// OmitTimeouts is for Gateways that refuse an HTTPRoute with timeouts.
	OmitTimeouts bool
	// IngressClass and TLSSecret apply to an Ingress. Empty means the cluster's default class, and
	// no TLS.
	IngressClass string
	TLSSecret    string
	Annotations  map[string]string
}

// Router manages the routes of all workspaces.
type Router struct {
	Config
	Client   client.Client
	Registry *registry.Client
	// Platform is the shared stack's user service.
	Platform                           registry.Stack
	PlatformNamespace, PlatformRelease string
	BaseDomain                         string
}

// Ensure creates or repairs the route to the platform or to the dedicated stack, and checks whether it is accepted.
func (r Router) Ensure(
	ctx context.Context, ws *v1alpha1.NoteWorkspace, dedicated bool, platform health.Health,
) (metav1.Condition, error) {
	if r.Kind == None {
		return r.byPlatform(ctx, ws, dedicated, platform)
	}
	have, err := r.apply(ctx, ws, dedicated)
	if condition.IsRefusal(err) {
		return condition.False(condition.ReasonRouteRefused, err.Error()), nil
	}
	if err != nil {
		return metav1.Condition{}, fmt.Errorf("apply the route: %w", err)
	}
	return accepted(have), nil
}

// apply writes the route if one of its fields differs. Fields that others have added stay.
func (r Router) apply(ctx context.Context, ws *v1alpha1.NoteWorkspace, dedicated bool) (client.Object, error) {
	want, err := r.desired(ctx, ws, dedicated)
	if err != nil {
		return nil, err
	}
	have := Empty(r.Kind)
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(want), have); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	wanted, err := runtime.DefaultUnstructuredConverter.ToUnstructured(want)
	if err != nil {
		return nil, err
	}
	there, err := runtime.DefaultUnstructuredConverter.ToUnstructured(have)
	if err != nil {
		return nil, err
	}
	dropUnset(wanted)
	route, isHTTP := have.(*gatewayv1.HTTPRoute)
	if covers(there, wanted) && (!isHTTP || !r.OmitTimeouts || route.Spec.Rules[0].Timeouts == nil) {
		return have, nil
	}
	kind, err := r.Client.GroupVersionKindFor(want)
	if err != nil {
		return nil, err
	}
	u := &unstructured.Unstructured{Object: wanted}
	u.SetGroupVersionKind(kind)
	ctx = report.Changing(ctx)
	owner := client.FieldOwner(stack.FieldOwner)
	err = r.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), owner, client.ForceOwnership)
	if err != nil {
		return nil, err
	}
	report.Log(ctx).InfoContext(ctx, "route applied", "route", want.GetName())
	last := condition.Of(ws, v1alpha1.ConditionRouted).Reason
	existed := last == condition.ReasonRouteAccepted || last == condition.ReasonRouteApplied
	if existed && condition.Settled(ws, v1alpha1.ConditionRouted) {
		report.Event(ctx, condition.EventRouteRestored, "The route had been changed or deleted. It is restored.")
	}
	return have, runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, have)
}

// dropUnset removes fields that Go writes although they are not set.
func dropUnset(object map[string]any) {
	delete(object, "status")
	delete(object, "apiVersion")
	delete(object, "kind")
	unstructured.RemoveNestedField(object, "metadata", "creationTimestamp")
}

// covers reports whether have contains all fields of want with equal values. Lists must be equal.
func covers(have, want any) bool {
	switch want := want.(type) {
	case map[string]any:
		have, ok := have.(map[string]any)
		for k, v := range want {
			ok = ok && covers(have[k], v)
		}
		return ok
	case []any:
		have, ok := have.([]any)
		ok = ok && len(have) == len(want)
		for i := 0; ok && i < len(want); i++ {
			ok = covers(have[i], want[i])
		}
		return ok
	}
	return have == want
}

// accepted reads the result from the route's status.
func accepted(have client.Object) metav1.Condition {
	name := client.ObjectKeyFromObject(have).String()
	route, ok := have.(*gatewayv1.HTTPRoute)
	if !ok {
		return condition.True(condition.ReasonRouteApplied, "the Ingress "+name+" serves the workspace")
	}
	name = "HTTPRoute " + name
	needed := []gatewayv1.RouteConditionType{gatewayv1.RouteConditionAccepted, gatewayv1.RouteConditionResolvedRefs}
	for _, parent := range route.Status.Parents {
		gateway := "the Gateway " + string(parent.ParentRef.Name)
		for _, kind := range needed {
			c := meta.FindStatusCondition(parent.Conditions, string(kind))
			if c == nil || c.ObservedGeneration < route.Generation {
				return condition.Unknown(condition.ReasonRoutePending, name+" waits for "+gateway)
			}
			if c.Status != metav1.ConditionTrue {
				return condition.False(condition.ReasonRouteNotAccepted,
					fmt.Sprintf("%s rejects %s: %s: %s", gateway, name, c.Reason, c.Message))
			}
		}
	}
	if len(route.Status.Parents) < len(route.Spec.ParentRefs) {
		return condition.Unknown(condition.ReasonRoutePending,
			name+" waits for its Gateway: does the Gateway in ROUTE_PARENT_REFS exist, and does its controller run?")
	}
	return condition.True(condition.ReasonRouteAccepted, name+" serves the workspace")
}

// Remove deletes the route to the platform or to the dedicated stack, if there is one.
func (r Router) Remove(ctx context.Context, ws *v1alpha1.NoteWorkspace, dedicated bool) error {
	if dedicated {
		r.stopForwarding(ctx, ws) // a move leaves a forward with each kind
	}
	if r.Kind == None {
		return nil
	}
	have, to := Empty(r.Kind), r.backend(ws, dedicated)
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: to.namespace, Name: nameOf(ws)}, have)
	if err == nil && (metav1.GetControllerOf(have) != nil) == dedicated { // both stacks may be in one namespace
		err = r.Client.Delete(report.Changing(ctx), have)
	}
	if client.IgnoreNotFound(err) != nil && !meta.IsNoMatchError(err) {
		return fmt.Errorf("delete the route: %w", err)
	}
	return nil
}
