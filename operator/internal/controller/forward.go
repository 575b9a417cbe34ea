package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/stack"
)

// routeByPlatform is the step route for RouteNone. The platform's route covers all slugs, and its gateway
// forwards the hosts of a dedicated workspace to that workspace's stack.
func (r *Reconciler) routeByPlatform(ctx context.Context, w *work) error {
	if w.dedicated() {
		var failure *registry.Failure
		err := r.Registry.Forward(ctx, r.Config.Platform, w.id(), r.hosts(w.ws), stack.ForwardTarget(w.ws))
		if errors.As(err, &failure) {
			w.routed = r.notForwarded(w, failure)
			return nil
		}
		if err != nil {
			return wrap("forward", err)
		}
	}
	w.routed = w.yes(ReasonRoutedByPlatform, "the platform's route serves all slugs below "+r.Config.BaseDomain)
	if host := w.ws.Spec.Host; host != "" {
		w.routed = w.yes(ReasonRouteByHand, byHand(host, r.Config.PlatformRelease+"-gateway", r.Config.PlatformNamespace, gatewayPort))
	}
	return nil
}

// notForwarded returns the condition Routed after the platform did not accept a forward. A dedicated
// stack also works without a platform, by a manual route.
func (r *Reconciler) notForwarded(w *work, failure *registry.Failure) verdict {
	down := failure.Kind == registry.Unavailable || failure.Kind == registry.Absent && w.platform.installed
	switch {
	case w.routed.is() && w.routed.generation == w.ws.Generation && (down || failure.Kind == registry.Absent):
		return w.routed // gateways remember their forwards
	case down && !w.routed.is():
		return w.unknown(ReasonPlatformUnavailable, fmt.Sprintf(
			"the platform's gateway cannot forward to the workspace yet, because %s", cmp.Or(w.platform.blocking(), r.Config.Platform.URL+" does not respond")))
	}
	service, namespace, port := r.backend(w)
	return w.yes(ReasonRouteByHand, fmt.Sprintf("the platform does not forward to the workspace (%s), and %s",
		failure.Detail, byHand(strings.Join(r.hosts(w.ws), " and "), service, namespace, port)))
}

func byHand(hosts, service, namespace string, port int32) string {
	return fmt.Sprintf("the operator creates no routes (ROUTE_KIND is none): route %s to port %d of Service %s in namespace %s", hosts, port, service, namespace)
}

// stopForwarding does not block a deletion: a forward that stays leads to a Service that is gone, and
// the gateway then answers that there is no workspace.
func (r *Reconciler) stopForwarding(ctx context.Context, w *work) {
	if !w.dedicated() {
		return
	}
	if err := r.Registry.Forward(ctx, r.Config.Platform, w.id(), nil, ""); err != nil {
		r.Log.DebugContext(ctx, "the forward stays in the platform", logged(w), slog.Any("error", err))
	}
}
