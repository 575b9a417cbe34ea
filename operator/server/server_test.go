package server

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/apitest"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/port"
)

// The operator's roles contain both names.
const (
	account = "noteworks-operator"
	home    = "noteworks"
)

// TestMain discards the log of controller-runtime.
func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	m.Run()
}

// world is an API server on which the operator has the rights of its roles.
type world struct {
	testing.TB
	*apitest.World
	platform  *platformtest.Platform
	namespace string
	cfg       Config
}

func startWorld(t testing.TB, settings ...string) *world {
	t.Helper()
	w := &world{TB: t, World: apitest.Start(t)}
	w.namespace = w.Namespace(t)
	w.grant()
	w.platform = platformtest.Start(t, w.Client, "noteworks-user")
	cfg, err := Load(append([]string{
		"OPERATOR_NAMESPACE=" + home, "OPERATOR_SERVICE_ACCOUNT=" + account, "PLATFORM_RELEASE=noteworks", "PLATFORM_NAMESPACE=" + w.namespace,
		"PLATFORM_RPC_URL=" + w.platform.URL, "BASE_DOMAIN=notes.example.org", "METRICS_ADDR=127.0.0.1:0", "USAGE_INTERVAL=1s", "LEADER_ELECTION=false",
		"ROUTE_KIND=httproute", `ROUTE_PARENT_REFS=[{"name":"public"}]`,
	}, settings...))
	w.must(err)
	w.cfg = cfg
	return w
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// grant gives the operator's account the roles of the installation. The tests of a process share
// them.
func (w *world) grant() {
	w.Helper()
	roles, err := os.ReadFile("../../config/rbac/role.yaml")
	w.must(err)
	subject := []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: home, Name: account}}
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: home}}
	w.must(client.IgnoreAlreadyExists(w.Client.Create(w.Context(), namespace)))
	if said, err := w.KubectlReading(w, string(roles), "apply", "--server-side", "-f", "-"); err != nil {
		w.Fatalf("the roles: %v: %s", err, said)
	}
	for _, object := range []client.Object{
		&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: home, Name: account}},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: metav1.ObjectMeta{Name: account}, Subjects: subject,
			RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: account},
		},
		&rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: home, Name: account}, Subjects: subject,
			RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: account},
		},
	} {
		w.must(client.IgnoreAlreadyExists(w.Client.Create(w.Context(), object)))
	}
}

// run starts an operator. stop stops it and waits for its end.
func (w *world) run() (s *Server, stop func()) {
	w.Helper()
	cluster := w.As("system:serviceaccount:" + w.cfg.Namespace + ":" + w.cfg.ServiceAccount)
	s, err := New(w.cfg, cluster, slog.New(slog.NewTextHandler(w.Output(), nil)), telemetry.Discard().Tracers)
	w.must(err)
	ctx, cancel := context.WithCancel(w.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	stop = func() {
		cancel()
		select {
		case err := <-ended:
			if err != nil {
				w.Errorf("run: %v", err)
			}
		case <-time.After(time.Minute):
			w.Error("it does not stop")
		}
		ended <- nil
	}
	w.Cleanup(stop)
	return s, stop
}

func (w *world) apply(name string) *v1alpha1.NoteWorkspace {
	w.Helper()
	ws := &v1alpha1.NoteWorkspace{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: name},
		Spec:       v1alpha1.NoteWorkspaceSpec{Slug: name + "-" + w.namespace, Owner: v1alpha1.Owner{Email: "ann@example.org"}, DeletionPolicy: v1alpha1.DeletionDelete},
	}
	w.must(w.Client.Create(w.Context(), ws))
	return ws
}

// until watches objects of the list's kind until ok accepts one.
func until[T client.Object](w *world, list client.ObjectList, what string, ok func(watch.EventType, T) bool) T {
	w.Helper()
	watching, err := client.NewWithWatch(w.Config, client.Options{Scheme: w.Client.Scheme()})
	w.must(err)
	ctx, cancel := context.WithTimeout(w.Context(), time.Minute)
	defer cancel()
	stream, err := watching.Watch(ctx, list, client.InNamespace(w.namespace))
	w.must(err)
	defer stream.Stop()
	for event := range stream.ResultChan() {
		if object, is := event.Object.(T); is && ok(event.Type, object) {
			return object
		}
	}
	w.Fatalf("never seen: %s", what)
	panic("unreachable")
}

func (w *world) untilCondition(ws *v1alpha1.NoteWorkspace, name, reason string) *v1alpha1.NoteWorkspace {
	w.Helper()
	return until(w, &v1alpha1.NoteWorkspaceList{}, name+" "+reason, func(_ watch.EventType, seen *v1alpha1.NoteWorkspace) bool {
		c := meta.FindStatusCondition(seen.Status.Conditions, name)
		return seen.Name == ws.Name && c != nil && c.Reason == reason && c.ObservedGeneration == seen.Generation
	})
}

func (w *world) accept(route *gatewayv1.HTTPRoute) {
	w.Helper()
	status := gatewayv1.RouteParentStatus{ParentRef: route.Spec.ParentRefs[0], ControllerName: "example.org/gateway"}
	for _, kind := range []string{"Accepted", "ResolvedRefs"} {
		status.Conditions = append(status.Conditions, metav1.Condition{
			Type: kind, Status: metav1.ConditionTrue, Reason: "Accepted", ObservedGeneration: route.Generation, LastTransitionTime: metav1.Now(),
		})
	}
	before := route.DeepCopy()
	route.Status.Parents = []gatewayv1.RouteParentStatus{status}
	w.must(w.Client.Status().Patch(w.Context(), route, client.MergeFrom(before)))
}

//nolint:paralleltest // an operator sees to the whole cluster
func TestWithItsOwnRightsTheOperatorMakesAWorkspaceKeepsItAndLetsItGo(t *testing.T) {
	w := startWorld(t)
	_, stop := w.run()
	ws := w.apply("acme")

	route := until(w, &gatewayv1.HTTPRouteList{}, "a route", func(watch.EventType, *gatewayv1.HTTPRoute) bool { return true })
	w.accept(route)
	w.untilCondition(ws, v1alpha1.ConditionReady, condition.ReasonReady)

	// Watching, not polling, finds manual changes.
	w.must(w.Client.Delete(t.Context(), route))
	again := until(w, &gatewayv1.HTTPRouteList{}, "another route", func(_ watch.EventType, seen *gatewayv1.HTTPRoute) bool { return seen.UID != route.UID })
	w.untilCondition(ws, v1alpha1.ConditionReady, condition.ReasonRoutePending) // so that Ready is about the new route
	w.accept(again)
	w.untilCondition(ws, v1alpha1.ConditionReady, condition.ReasonReady)

	// A change of the spec reaches the user service.
	suspended := ws.DeepCopy()
	suspended.Spec.Suspended = true
	w.must(w.Client.Patch(t.Context(), suspended, client.MergeFrom(ws)))
	w.untilCondition(ws, v1alpha1.ConditionReady, condition.ReasonSuspended)

	// Without changes nothing is written, also after a restart.
	settled := w.version(ws)
	stop()
	w.platform.Calls()
	_, _ = w.run()
	for looks := 0; looks < 3; {
		for _, call := range w.platform.Calls() {
			if call != "GetWorkspace" {
				t.Fatalf("%s is called without a change", call)
			}
			looks++
		}
		w.pass()
	}
	if now := w.version(ws); now != settled {
		t.Errorf("written without a change: version %s, was %s", now, settled)
	}

	w.must(w.Client.Delete(t.Context(), ws))
	until(w, &corev1.EventList{}, "the event about the deletion", func(_ watch.EventType, e *corev1.Event) bool {
		return e.InvolvedObject.UID == ws.UID && e.Reason == condition.EventDataDeleted
	})
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		if len(rows) != 0 {
			t.Errorf("left: %v", rows)
		}
	})
}

// version returns the resource version, which changes with every write.
func (w *world) version(ws *v1alpha1.NoteWorkspace) string {
	w.Helper()
	have := &v1alpha1.NoteWorkspace{}
	w.must(w.Client.Get(w.Context(), client.ObjectKeyFromObject(ws), have))
	return have.ResourceVersion
}

// pass waits for a moment, because a reconcile without writes leaves nothing to wait for.
func (w *world) pass() {
	const moment = 20 * time.Millisecond
	select {
	case <-time.After(moment):
	case <-w.Context().Done():
		w.Fatal(w.Context().Err())
	}
}

//nolint:paralleltest // an operator sees to the whole cluster
func TestMetricsAndHealthAreServed(t *testing.T) {
	addr := freeAddress(t)
	w := startWorld(t, "ROUTE_KIND=none", "METRICS_ADDR="+addr)
	_, _ = w.run()
	ws := w.apply("acme")
	w.untilCondition(ws, v1alpha1.ConditionReady, condition.ReasonReady)
	for _, path := range []string{"/livez", "/readyz"} {
		if code, body := get(t, "http://"+addr+path); code != http.StatusOK {
			t.Errorf("%s answers %d: %s", path, code, body)
		}
	}
	for _, name := range []string{
		`noteworks_operator_workspaces{isolation="Shared",ready="True",reason="Ready"}`,
		fmt.Sprintf(`noteworks_operator_workspace_ready{reason="Ready",workspace="acme",workspace_namespace=%q} 1`,
			w.namespace),
		"controller_runtime_reconcile_total",
	} {
		untilMetric(t, "http://"+addr+"/metrics", name)
	}
}

// freeAddress reserves a port on the loopback interface.
func freeAddress(t *testing.T) string {
	t.Helper()
	address, err := port.ReserveAddress()
	if err != nil {
		t.Fatal(err)
	}
	return address
}

// untilMetric polls until the metric exists: the operator may see a change a moment after the test.
func untilMetric(t *testing.T, url, name string) {
	t.Helper()
	for asked := time.Now(); ; <-time.After(10 * time.Millisecond) {
		_, metrics := get(t, url)
		if strings.Contains(metrics, name) {
			return
		}
		if time.Since(asked) > 30*time.Second {
			t.Fatalf("the metric %s is missing", name)
		}
	}
}

func get(t *testing.T, url string) (int, string) {
	t.Helper()
	res, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res.StatusCode, string(body)
}

//nolint:paralleltest // an operator sees to the whole cluster
func TestOfTwoReplicasOneWorksAndTheOtherFollowsAtOnce(t *testing.T) {
	w := startWorld(t, "ROUTE_KIND=none", "LEADER_ELECTION=true")
	_, stopFirst := w.run()
	first := w.apply("first")
	w.untilCondition(first, v1alpha1.ConditionReady, condition.ReasonReady)
	_, _ = w.run()
	stopFirst()
	second := w.apply("second")
	w.untilCondition(second, v1alpha1.ConditionReady, condition.ReasonReady)
}
