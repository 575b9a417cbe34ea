package route

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/stack"
)

const (
	// gatewayPort is the port of the gateway's Service in the charts.
	gatewayPort = 8080
	// The workspace of a route in the platform's namespace, because owner references cannot cross
	// namespaces.
	labelNamespace = "noteworks.dev/workspace-namespace"
	labelName      = "noteworks.dev/workspace-name"
)

// Empty returns an object of a kind of routes.
func Empty(kind string) client.Object {
	if kind == Ingress {
		return &networkingv1.Ingress{}
	}
	return &gatewayv1.HTTPRoute{}
}

// WorkspaceOf reads the workspace from the route's labels, because a route in the platform's
// namespace has no owner reference.
func WorkspaceOf(_ context.Context, route client.Object) []reconcile.Request {
	key := types.NamespacedName{Namespace: route.GetLabels()[labelNamespace], Name: route.GetLabels()[labelName]}
	if key.Name == "" {
		return nil
	}
	return []reconcile.Request{{NamespacedName: key}}
}

func nameOf(ws *v1alpha1.NoteWorkspace) string { return ws.SlugOrName() + "-" + string(ws.UID) }

// service is the Service that receives a workspace's requests.
type service struct {
	namespace, name string
	port            int32
}

func (r Router) backend(ws *v1alpha1.NoteWorkspace, dedicated bool) service {
	if dedicated {
		name, port := stack.GatewayService(ws)
		return service{ws.Namespace, name, port}
	}
	return service{r.PlatformNamespace, r.PlatformRelease + "-gateway", gatewayPort}
}

// hosts returns the workspace's host below the base domain, and its own one if it has one.
func (r Router) hosts(ws *v1alpha1.NoteWorkspace) []string {
	all := []string{ws.SlugOrName() + "." + r.BaseDomain}
	if ws.Spec.Host != "" {
		all = append(all, ws.Spec.Host)
	}
	return all
}

// desired returns the route. It is in the namespace of the gateway's Service.
func (r Router) desired(ctx context.Context, ws *v1alpha1.NoteWorkspace, dedicated bool) (client.Object, error) {
	to := r.backend(ws, dedicated)
	about := metav1.ObjectMeta{
		Namespace: to.namespace, Name: nameOf(ws), Annotations: r.Annotations,
		Labels: map[string]string{
			stack.ManagedByLabel: stack.FieldOwner, labelNamespace: ws.Namespace, labelName: ws.Name,
		},
	}
	if dedicated {
		if err := controllerutil.SetControllerReference(ws, &about, r.Client.Scheme()); err != nil {
			return nil, err
		}
	}
	if r.Kind == HTTP {
		return &gatewayv1.HTTPRoute{ObjectMeta: about, Spec: r.httpRoute(ws, to)}, nil
	}
	tls, err := r.certificates(ctx, ws, to.namespace)
	return &networkingv1.Ingress{ObjectMeta: about, Spec: r.ingress(ws, to, tls)}, err
}

func (r Router) httpRoute(ws *v1alpha1.NoteWorkspace, to service) gatewayv1.HTTPRouteSpec {
	spec := gatewayv1.HTTPRouteSpec{CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: r.ParentRefs}}
	for _, h := range r.hosts(ws) {
		spec.Hostnames = append(spec.Hostnames, gatewayv1.Hostname(h))
	}
	backend := gatewayv1.BackendObjectReference{Name: gatewayv1.ObjectName(to.name), Port: &to.port}
	everything := &gatewayv1.HTTPPathMatch{Type: new(gatewayv1.PathMatchPathPrefix), Value: new("/")}
	spec.Rules = []gatewayv1.HTTPRouteRule{{
		Matches:     []gatewayv1.HTTPRouteMatch{{Path: everything}},
		BackendRefs: []gatewayv1.HTTPBackendRef{{BackendRef: gatewayv1.BackendRef{BackendObjectReference: backend}}},
	}}
	if !r.OmitTimeouts {
		// No timeout: the live socket stays open as long as the browser, and downloads take minutes. The
		// gateway limits all other requests itself.
		spec.Rules[0].Timeouts = &gatewayv1.HTTPRouteTimeouts{Request: new(gatewayv1.Duration("0s"))}
	}
	return spec
}

func (r Router) ingress(
	ws *v1alpha1.NoteWorkspace, to service, tls []networkingv1.IngressTLS,
) networkingv1.IngressSpec {
	spec := networkingv1.IngressSpec{TLS: tls}
	if r.IngressClass != "" {
		spec.IngressClassName = &r.IngressClass
	}
	backend := &networkingv1.IngressServiceBackend{
		Name: to.name, Port: networkingv1.ServiceBackendPort{Number: to.port},
	}
	paths := []networkingv1.HTTPIngressPath{
		{Path: "/", PathType: new(networkingv1.PathTypePrefix), Backend: networkingv1.IngressBackend{Service: backend}},
	}
	rule := networkingv1.IngressRuleValue{HTTP: &networkingv1.HTTPIngressRuleValue{Paths: paths}}
	for _, h := range r.hosts(ws) {
		spec.Rules = append(spec.Rules, networkingv1.IngressRule{Host: h, IngressRuleValue: rule})
	}
	return spec
}

// certificates gives spec.host the Secret <host>-tls if that exists, or if cert-manager will issue it.
// Otherwise TLSSecret has to cover it.
func (r Router) certificates(
	ctx context.Context, ws *v1alpha1.NoteWorkspace, namespace string,
) ([]networkingv1.IngressTLS, error) {
	if r.TLSSecret == "" {
		return nil, nil
	}
	common := []networkingv1.IngressTLS{{Hosts: r.hosts(ws), SecretName: r.TLSSecret}}
	if ws.Spec.Host == "" {
		return common, nil
	}
	own := client.ObjectKey{Namespace: namespace, Name: ws.Spec.Host + "-tls"}
	if r.Annotations["cert-manager.io/cluster-issuer"] == "" && r.Annotations["cert-manager.io/issuer"] == "" {
		if err := r.Client.Get(ctx, own, &corev1.Secret{}, client.DisableReadYourWritesConsistency); err != nil {
			return common, client.IgnoreNotFound(err)
		}
	}
	return []networkingv1.IngressTLS{
		{Hosts: r.hosts(ws)[:1], SecretName: r.TLSSecret},
		{Hosts: []string{ws.Spec.Host}, SecretName: own.Name},
	}, nil
}
