package controller

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/stack"
)

// Values of RouteConfig.Kind.
const (
	RouteNone    = "none"
	RouteHTTP    = "httproute"
	RouteIngress = "ingress"
)

// RouteConfig are the settings of workspaces' routes.
type RouteConfig struct {
	// Kind is RouteNone, RouteHTTP or RouteIngress.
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

const (
	// gatewayPort is the port of the gateway's Service in the charts.
	gatewayPort = 8080
	// fieldOwner is the field manager of routes.
	fieldOwner = "noteworks-operator"
	// The workspace of a route in the platform's namespace, because owner references cannot cross
	// namespaces.
	labelNamespace = "noteworks.dev/workspace-namespace"
	labelName      = "noteworks.dev/workspace-name"
)

// route creates the workspace's route and checks whether it is accepted.
func (r *Reconciler) route(ctx context.Context, w *work) error {
	switch {
	case w.found.Isolation != w.ws.RunsIn(): // the status must record the switch first
		return nil
	case !w.registered.is():
		if w.routed.status == "" {
			w.routed = w.no(ReasonWaitingForRegistration, "the route is created as soon as the workspace is registered")
		}
		return nil
	case r.Config.Route.Kind == RouteNone:
		return r.routeByPlatform(ctx, w)
	}
	want, have := r.routeOf(w), emptyRoute(r.Config.Route.Kind)
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(want), have)
	if client.IgnoreNotFound(err) != nil && !refusal(err) {
		return wrap("read the route", err)
	}
	if err == nil {
		err = r.repair(ctx, w, want, have)
	} else if apierrors.IsNotFound(err) {
		err = r.reapplyRoute(ctx, w, want, have)
	}
	if refusal(err) {
		w.routed = w.no(ReasonRouteRefused, err.Error())
		return nil
	}
	if err != nil {
		return err
	}
	w.routed = r.accepted(w, have)
	return nil
}

// repair applies the route again if one of its fields differs. Fields that others have added stay.
func (r *Reconciler) repair(ctx context.Context, w *work, want, have client.Object) error {
	wanted, err := runtime.DefaultUnstructuredConverter.ToUnstructured(want)
	if err != nil {
		return wrap("route", err)
	}
	there, err := runtime.DefaultUnstructuredConverter.ToUnstructured(have)
	if err != nil {
		return wrap("route", err)
	}
	dropUnset(wanted)
	route, isHTTP := have.(*gatewayv1.HTTPRoute)
	if covers(there, wanted) && (!isHTTP || !r.Config.Route.OmitTimeouts || route.Spec.Rules[0].Timeouts == nil) {
		return nil
	}
	return r.reapplyRoute(ctx, w, want, have)
}

// reapplyRoute applies the route. It records an event if the route existed before.
func (r *Reconciler) reapplyRoute(ctx context.Context, w *work, want, have client.Object) error {
	made := w.routed.reason == ReasonRouteAccepted || w.routed.reason == ReasonRouteApplied // a route of the operator, not of the platform
	if err := r.applyRoute(w.changing(ctx), w, want, have); err != nil {
		return err
	}
	if made && w.routed.generation == w.ws.Generation {
		r.event(w, corev1.EventTypeNormal, EventRouteRestored, "The route had been changed or deleted. It is restored.")
	}
	return nil
}

func (r *Reconciler) applyRoute(ctx context.Context, w *work, want, have client.Object) error {
	gvk, err := apiutil.GVKForObject(want, r.Client.Scheme())
	if err != nil {
		return wrap("route", err)
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(want)
	if err != nil {
		return wrap("route", err)
	}
	dropUnset(content)
	u := &unstructured.Unstructured{Object: content}
	u.SetGroupVersionKind(gvk)
	err = r.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(fieldOwner), client.ForceOwnership)
	if err != nil {
		return wrap("apply the route", err)
	}
	r.Log.InfoContext(ctx, "route applied", logged(w), slog.String("route", want.GetName()))
	return wrap("route", runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, have))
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
func (r *Reconciler) accepted(w *work, have client.Object) verdict {
	route, ok := have.(*gatewayv1.HTTPRoute)
	if !ok {
		return w.yes(ReasonRouteApplied, "the Ingress "+have.GetNamespace()+"/"+have.GetName()+" serves the workspace")
	}
	name := "HTTPRoute " + route.Namespace + "/" + route.Name
	for _, parent := range route.Status.Parents {
		for _, kind := range []gatewayv1.RouteConditionType{gatewayv1.RouteConditionAccepted, gatewayv1.RouteConditionResolvedRefs} {
			c := meta.FindStatusCondition(parent.Conditions, string(kind))
			if c == nil || c.ObservedGeneration < route.Generation {
				return w.unknown(ReasonRoutePending, fmt.Sprintf("%s waits for the Gateway %s", name, parent.ParentRef.Name))
			}
			if c.Status != metav1.ConditionTrue {
				return w.no(ReasonRouteNotAccepted, fmt.Sprintf("the Gateway %s rejects %s: %s: %s", parent.ParentRef.Name, name, c.Reason, c.Message))
			}
		}
	}
	if len(route.Status.Parents) < len(route.Spec.ParentRefs) {
		return w.unknown(ReasonRoutePending, name+" waits for its Gateway: does the Gateway in ROUTE_PARENT_REFS exist, and does its controller run?")
	}
	return w.yes(ReasonRouteAccepted, name+" serves the workspace")
}

func emptyRoute(kind string) client.Object {
	if kind == RouteIngress {
		return &networkingv1.Ingress{}
	}
	return &gatewayv1.HTTPRoute{}
}

// routeOf returns the desired route. It is in the namespace of the gateway's Service.
func (r *Reconciler) routeOf(w *work) client.Object {
	service, namespace, port := r.backend(w)
	about := metav1.ObjectMeta{
		Namespace: namespace, Name: w.ws.SlugOrName() + "-" + string(w.ws.UID),
		Labels:      map[string]string{labelManagedBy: managedBy, labelNamespace: w.ws.Namespace, labelName: w.ws.Name},
		Annotations: r.Config.Route.Annotations,
	}
	var route client.Object = &gatewayv1.HTTPRoute{ObjectMeta: about, Spec: r.httpRoute(w.ws, service, port)}
	if r.Config.Route.Kind == RouteIngress {
		route = &networkingv1.Ingress{ObjectMeta: about, Spec: r.ingress(w.ws, service, port)}
	}
	if w.dedicated() {
		// Cannot fail: both objects are in one namespace, and the scheme contains both types.
		_ = controllerutil.SetControllerReference(w.ws, route, r.Client.Scheme())
	}
	return route
}

func (r *Reconciler) httpRoute(ws *v1alpha1.NoteWorkspace, service string, port int32) gatewayv1.HTTPRouteSpec {
	spec := gatewayv1.HTTPRouteSpec{CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: r.Config.Route.ParentRefs}}
	for _, h := range r.hosts(ws) {
		spec.Hostnames = append(spec.Hostnames, gatewayv1.Hostname(h))
	}
	backend := gatewayv1.HTTPBackendRef{BackendRef: gatewayv1.BackendRef{
		BackendObjectReference: gatewayv1.BackendObjectReference{Name: gatewayv1.ObjectName(service), Port: &port},
	}}
	// No timeout: the live socket stays open as long as the browser, and downloads take minutes. The
	// gateway limits all other requests itself.
	spec.Rules = []gatewayv1.HTTPRouteRule{{
		Matches:     []gatewayv1.HTTPRouteMatch{{Path: &gatewayv1.HTTPPathMatch{Type: new(gatewayv1.PathMatchPathPrefix), Value: new("/")}}},
		Timeouts:    &gatewayv1.HTTPRouteTimeouts{Request: new(gatewayv1.Duration("0s"))},
		BackendRefs: []gatewayv1.HTTPBackendRef{backend},
	}}
	if r.Config.Route.OmitTimeouts {
		spec.Rules[0].Timeouts = nil
	}
	return spec
}

func (r *Reconciler) ingress(ws *v1alpha1.NoteWorkspace, service string, port int32) networkingv1.IngressSpec {
	spec := networkingv1.IngressSpec{}
	if c := r.Config.Route.IngressClass; c != "" {
		spec.IngressClassName = &c
	}
	prefix := networkingv1.PathTypePrefix
	for _, h := range r.hosts(ws) {
		spec.Rules = append(spec.Rules, networkingv1.IngressRule{Host: h, IngressRuleValue: networkingv1.IngressRuleValue{HTTP: &networkingv1.HTTPIngressRuleValue{
			Paths: []networkingv1.HTTPIngressPath{{Path: "/", PathType: &prefix, Backend: networkingv1.IngressBackend{
				Service: &networkingv1.IngressServiceBackend{Name: service, Port: networkingv1.ServiceBackendPort{Number: port}},
			}}},
		}}})
	}
	if s := r.Config.Route.TLSSecret; s != "" {
		spec.TLS = []networkingv1.IngressTLS{{Hosts: r.hosts(ws), SecretName: s}}
	}
	return spec
}

// backend returns the Service that receives the workspace's requests.
func (r *Reconciler) backend(w *work) (service, namespace string, port int32) {
	if w.dedicated() {
		service, port = stack.GatewayService(w.ws)
		return service, w.ws.Namespace, port
	}
	return r.Config.PlatformRelease + "-gateway", r.Config.PlatformNamespace, gatewayPort
}

// removeRoute deletes the route, if there is one.
func (r *Reconciler) removeRoute(ctx context.Context, w *work) error {
	if r.stopForwarding(ctx, w); r.Config.Route.Kind == RouteNone { // a move leaves a forward with each kind
		return nil
	}
	route, have := r.routeOf(w), emptyRoute(r.Config.Route.Kind)
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(route), have)
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil
	}
	if err != nil {
		return wrap("read the route", err)
	}
	return wrap("delete the route", client.IgnoreNotFound(r.Client.Delete(w.changing(ctx), have)))
}

// hosts returns all host names of the workspace.
func (r *Reconciler) hosts(ws *v1alpha1.NoteWorkspace) []string {
	all := []string{ws.SlugOrName() + "." + r.Config.BaseDomain}
	if ws.Spec.Host != "" {
		all = append(all, ws.Spec.Host)
	}
	return all
}

// url returns the workspace's URL below the platform's domain. spec.host may have no DNS record
// yet.
func (r *Reconciler) url(w *work) string {
	host := r.hosts(w.ws)[0]
	if r.Config.Port != 0 {
		host = net.JoinHostPort(host, strconv.Itoa(r.Config.Port))
	}
	return r.Config.Scheme + "://" + host
}
