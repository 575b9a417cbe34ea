package server

import (
	"strings"
	"testing"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/engine"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/charts"
	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
)

// team returns the same world, with another namespace for workspaces.
func (w *world) team() *world {
	other := *w
	other.namespace = w.Namespace(w)
	return &other
}

// runConfined starts an operator in the platform's namespace, with the chart's rights for these teams.
func (w *world) runConfined(teams ...*world) (stop func()) {
	w.Helper()
	w.cfg.Namespace, w.cfg.Namespaces = w.namespace, nil
	var listed []any
	for _, team := range teams {
		listed, w.cfg.Namespaces = append(listed, team.namespace), append(w.cfg.Namespaces, team.namespace)
	}
	chart, err := charts.Load(charts.Operator)
	w.must(err)
	values := map[string]any{"namespaces": listed, "serviceAccount": map[string]any{"name": account}}
	release := common.ReleaseOptions{Name: "confined", Namespace: w.namespace, IsInstall: true}
	top, err := util.ToRenderValues(chart, values, release, nil)
	w.must(err)
	files, err := engine.Render(chart, top)
	w.must(err)
	ours := client.MatchingLabels{"app.kubernetes.io/instance": release.Name}
	var before rbacv1.RoleBindingList
	w.must(w.Client.List(w.Context(), &before, ours))
	for _, binding := range before.Items {
		w.must(w.Client.Delete(w.Context(), &binding))
	}
	rights := files["noteworks-operator/templates/rights.yaml"]
	if said, err := w.KubectlReading(w, rights, "apply", "-f", "-"); err != nil {
		w.Fatalf("the rights: %v: %s", err, said)
	}
	own := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: account}}
	w.must(client.IgnoreAlreadyExists(w.Client.Create(w.Context(), own)))
	_, stop = w.run()
	return stop
}

// untilRefused waits until ws is refused with these words.
func (w *world) untilRefused(ws *v1alpha1.NoteWorkspace, words string) {
	w.Helper()
	until(w, &v1alpha1.NoteWorkspaceList{}, words, func(_ watch.EventType, seen *v1alpha1.NoteWorkspace) bool {
		c := condition.Of(seen, v1alpha1.ConditionReady)
		return seen.UID == ws.UID && c.Reason == condition.ReasonNamespaceNotAllowed &&
			strings.Contains(c.Message, words)
	})
}

func (w *world) untilEvent(ws *v1alpha1.NoteWorkspace, reason string) {
	w.Helper()
	until(w, &corev1.EventList{}, "the event "+reason, func(_ watch.EventType, e *corev1.Event) bool {
		return e.InvolvedObject.UID == ws.UID && e.Reason == reason
	})
}

func (w *world) isOpen(ws *v1alpha1.NoteWorkspace) (is bool) {
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		for _, row := range rows {
			is = is || row.GetSlug() == ws.Spec.Slug && row.GetReleasedAt() == nil
		}
	})
	return is
}

//nolint:paralleltest // an operator sees to the whole cluster
func TestAWorkspaceInAnUnlistedNamespaceIsRefusedAndTakesNoSlug(t *testing.T) {
	w := startWorld(t, "ROUTE_KIND=none")
	listed, unlisted := w.team(), w.team()
	w.runConfined(listed)

	first := unlisted.apply("acme")
	unlisted.untilRefused(first, "add "+unlisted.namespace)
	second := &v1alpha1.NoteWorkspace{Spec: first.Spec}
	second.Namespace, second.Name = listed.namespace, "acme"
	w.must(w.Client.Create(t.Context(), second))
	listed.untilCondition(second, v1alpha1.ConditionReady, condition.ReasonReady)

	if said, err := w.Kubectl(t, "delete", "nw", "acme", "-n", unlisted.namespace, "--timeout", "1m"); err != nil {
		t.Fatal(err, said)
	}
	if !w.isOpen(second) {
		t.Error("the deletion of the refused object has closed the other's workspace")
	}
}

//nolint:paralleltest // an operator sees to the whole cluster
func TestAWorkspaceIsClosedWhileItsNamespaceIsOffTheListAndOpensAgain(t *testing.T) {
	w := startWorld(t, "ROUTE_KIND=none")
	stays, leaves := w.team(), w.team()
	stop := w.runConfined(stays, leaves)
	ws := leaves.untilCondition(leaves.apply("acme"), v1alpha1.ConditionReady, condition.ReasonReady)
	stop()

	stop = w.runConfined(stays)
	leaves.untilRefused(ws, "is closed, and its data is kept")
	if w.isOpen(ws) {
		t.Error("it is open")
	}
	rival := &v1alpha1.NoteWorkspace{Spec: ws.Spec}
	rival.Namespace, rival.Name, rival.Spec.Isolation = stays.namespace, "rival", v1alpha1.IsolationDedicated
	w.must(w.Client.Create(t.Context(), rival))
	stays.untilCondition(rival, v1alpha1.ConditionReady, condition.ReasonSlugTaken)
	stop()

	w.runConfined(stays, leaves)
	again := leaves.untilCondition(ws, v1alpha1.ConditionReady, condition.ReasonReady)
	if !w.isOpen(ws) || again.Status.DataID != ws.Status.DataID {
		t.Errorf("open: %t, with the data %q, was %q", w.isOpen(ws), again.Status.DataID, ws.Status.DataID)
	}
}

// The deletion of a namespace removes its RoleBindings and its workspaces in any order.
//
//nolint:paralleltest // an operator sees to the whole cluster
func TestWithoutItsRoleBindingAWorkspaceStaysOpenUntilItIsDeleted(t *testing.T) {
	w := startWorld(t, "ROUTE_KIND=none")
	team := w.team()
	w.runConfined(team)
	ws := team.untilCondition(team.apply("acme"), v1alpha1.ConditionReady, condition.ReasonReady)

	w.must(w.Client.DeleteAllOf(t.Context(), &rbacv1.RoleBinding{}, client.InNamespace(team.namespace)))
	team.untilRefused(ws, "helm upgrade")
	if !w.isOpen(ws) {
		t.Error("it is closed")
	}

	w.must(w.Client.Delete(t.Context(), ws))
	team.untilEvent(ws, condition.EventDataDeleted)
	if w.isOpen(ws) {
		t.Error("it is open")
	}
}
