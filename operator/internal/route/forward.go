package route

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
)

// Forward makes the platform's gateway forward the workspace's hosts to its dedicated stack.
func (r Router) Forward(ctx context.Context, ws *v1alpha1.NoteWorkspace) error {
	return r.Registry.Forward(ctx, r.Platform, stack.WorkspaceID(ws), r.hosts(ws), stack.ForwardTarget(ws))
}

// byPlatform is Ensure for the kind None, with which the platform's route covers all slugs.
func (r Router) byPlatform(
	ctx context.Context, ws *v1alpha1.NoteWorkspace, dedicated bool, platform health.Health,
) (metav1.Condition, error) {
	if dedicated {
		err := r.Forward(ctx, ws)
		if failure, is := errors.AsType[*registry.Failure](err); is {
			return r.notForwarded(ws, failure, platform), nil
		}
		if err != nil {
			return metav1.Condition{}, fmt.Errorf("forward: %w", err)
		}
	}
	if ws.Spec.Host != "" {
		return condition.True(condition.ReasonRouteByHand, byHand(r.backend(ws, false), ws.Spec.Host)), nil
	}
	message := "the platform's route serves all slugs below " + r.BaseDomain
	return condition.True(condition.ReasonRoutedByPlatform, message), nil
}

// notForwarded returns the condition Routed after the platform did not accept a forward. A dedicated
// stack also works without a platform, by a manual route.
func (r Router) notForwarded(ws *v1alpha1.NoteWorkspace, f *registry.Failure, platform health.Health) metav1.Condition {
	last := condition.Of(ws, v1alpha1.ConditionRouted)
	down := f.Kind == registry.Unavailable || f.Kind == registry.Absent && platform.Installed
	switch {
	case condition.Settled(ws, v1alpha1.ConditionRouted) && (down || f.Kind == registry.Absent):
		return last // gateways remember their forwards
	case down && !condition.IsTrue(last):
		cause := cmp.Or(platform.Blocking(), r.Platform.URL+" does not respond")
		return condition.Unknown(condition.ReasonPlatformUnavailable,
			"the platform's gateway cannot forward to the workspace yet, because "+cause)
	}
	todo := byHand(r.backend(ws, true), r.hosts(ws)...)
	return condition.True(condition.ReasonRouteByHand,
		fmt.Sprintf("the platform does not forward to the workspace (%s), and %s", f.Detail, todo))
}

func byHand(to service, hosts ...string) string {
	return fmt.Sprintf(
		"the operator creates no routes (ROUTE_KIND is none): route %s to port %d of Service %s in namespace %s",
		strings.Join(hosts, " and "), to.port, to.name, to.namespace)
}

// stopForwarding does not block a deletion: a forward that stays only makes the gateway respond that the
// workspace is unavailable.
func (r Router) stopForwarding(ctx context.Context, ws *v1alpha1.NoteWorkspace) {
	if err := r.Registry.Forward(ctx, r.Platform, stack.WorkspaceID(ws), nil, ""); err != nil {
		report.Log(ctx).DebugContext(ctx, "the forward stays in the platform", "error", err)
	}
}
