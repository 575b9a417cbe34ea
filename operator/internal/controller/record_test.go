package controller_test

import (
	"context"
	"net/http"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/claim"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
)

// open reports whether people can enter the workspace.
func (w *world) open(ws *v1alpha1.NoteWorkspace) (open bool) {
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		row := rows[string(ws.UID)]
		open = row != nil && row.GetReleasedAt() == nil
	})
	return open
}

// records returns how many workspaces are recorded.
func (w *world) records() int {
	w.Helper()
	var all corev1.ConfigMapList
	w.must(w.Client.List(w.Context(), &all, client.InNamespace(w.releasedIn), client.HasLabels{"noteworks.dev/record"}))
	return len(all.Items)
}

// intercepted returns a client of the API server whose calls go through funcs.
func (w *world) intercepted(funcs interceptor.Funcs) client.Client {
	w.Helper()
	direct, err := client.NewWithWatch(w.Config, client.Options{Scheme: w.Client.Scheme()})
	w.must(err)
	return interceptor.NewClient(direct, funcs)
}

func TestARetainedWorkspaceNeedsNoOperatorToGoAndIsClosedByTheNextOne(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*v1alpha1.NoteWorkspace){
		"a new one": func(*v1alpha1.NoteWorkspace) {},
		"one with the finalizer of an earlier version": func(ws *v1alpha1.NoteWorkspace) {
			ws.Finalizers = []string{claim.Finalizer}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := startWorld(t, route.HTTP)
			ws := w.apply("acme", change)
			w.reconcile(ws)
			w.must(w.Client.Delete(t.Context(), ws))
			if !w.gone(ws) || !w.open(ws) {
				t.Fatal("the object waits for an operator, or the workspace is closed without one")
			}
			w.reconciler = w.start(route.HTTP)
			w.platform.Down.Store(true)
			if again := w.reconcile(ws).RequeueAfter; again == 0 || again > time.Minute {
				t.Errorf("while the platform is away, the next attempt is after %s", again)
			}
			w.platform.Down.Store(false)
			w.reconcile(ws)
			if w.open(ws) || len(w.routes()) > 0 || w.records() != 1 || !w.heard(condition.EventDataKept) {
				t.Errorf("open: %t, routes: %d, records: %d, or there is no event", w.open(ws), len(w.routes()), w.records())
			}
		})
	}
}

func TestAnObjectThatIsOnlyMissingFromAListClosesNothing(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.HTTP)
	ws := w.apply("acme")
	w.reconcile(ws)
	resource := schema.GroupResource{Group: "noteworks.dev", Resource: "noteworkspaces"}
	without := func(missing error) client.Client {
		return w.intercepted(interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
				if _, is := obj.(*v1alpha1.NoteWorkspace); is {
					return missing
				}
				return c.Get(ctx, key, obj, opts...)
			},
		})
	}
	w.reconciler.Client = without(apierrors.NewNotFound(resource, "acme"))
	w.reconcile(ws)
	if !w.open(ws) || w.records() != 1 {
		t.Fatal("the cache has no such object, and the workspace is closed")
	}
	w.reconciler.Live = without(apierrors.NewGenericServerResponse(http.StatusNotFound, "get", resource, "acme", "404 page not found", 0, true))
	if _, err := w.try(w.reconciler, ws); err == nil || !w.open(ws) || w.records() != 1 {
		t.Fatal("the API server does not know the resource, and the workspace is closed, or nobody tries again")
	}
}

func TestADeletedWorkspaceThatTheCacheStillHasIsNoError(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	cached := []*v1alpha1.NoteWorkspace{w.get(ws)} // without the finalizer
	w.reconcile(ws)
	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = true })
	cached = append(cached, w.get(ws)) // with an outdated status
	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Finalizers = nil })
	w.must(w.Client.Delete(t.Context(), ws))
	for _, old := range cached {
		w.reconciler.Client = w.intercepted(interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
				if into, is := obj.(*v1alpha1.NoteWorkspace); is {
					old.DeepCopyInto(into)
					return nil
				}
				return c.Get(ctx, key, obj, opts...)
			},
		})
		if _, err := w.try(w.reconciler, ws); err != nil {
			t.Error(err)
		}
	}
}

func TestARecordThatIsDeletedWhileItIsWrittenIsNoError(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	first := w.apply("acme")
	w.reconcile(first)
	w.must(w.Client.Delete(t.Context(), first))
	second := w.apply("acme")
	deleted := false
	w.reconciler.Client = w.intercepted(interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			if _, is := obj.(*corev1.ConfigMap); is && !deleted {
				deleted = true
				w.must(c.Delete(ctx, obj))
			}
			return c.Patch(ctx, obj, patch, opts...)
		},
	})
	if _, err := w.try(w.reconciler, second); err != nil || !deleted {
		t.Errorf("the record was deleted: %t; error: %v", deleted, err)
	}
	w.reconcile(second)
	if w.records() != 1 {
		t.Errorf("there are %d records", w.records())
	}
}

func TestANewObjectOfTheSameNameTakesOverWhatNobodyHasReleased(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	w.reconcile(ws)
	w.must(w.Client.Delete(t.Context(), ws))
	next := w.apply("acme")
	w.reconciler = w.start(route.None)
	w.reconcile(next)
	w.ready(next)
	if id := w.get(next).Status.WorkspaceID; id != string(ws.UID) {
		t.Errorf("the id is %s, not that of the retained data", id)
	}
}

func TestAWorkspaceWhoseObjectWasLostIsTakenOverOnlyInItsNamespace(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	lost := w.apply("acme")
	w.reconcile(lost)
	w.must(w.Client.Delete(t.Context(), lost))
	w.must(w.Client.Delete(t.Context(), w.secret("acme-owner")))
	w.must(w.Client.DeleteAllOf(t.Context(), &corev1.ConfigMap{}, client.InNamespace(w.releasedIn)))
	w.reconciler = w.start(route.None)

	rival := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Namespace = w.Namespace(t) })
	w.reconcile(rival)
	w.notReady(rival, condition.ReasonSlugTaken)

	next := w.apply("acme")
	w.reconcile(next)
	w.ready(next)
	if id := w.get(next).Status.WorkspaceID; id != string(lost.UID) || !w.heard(condition.EventAdopted) {
		t.Errorf("the id is %s, not that of the data, or no event says so", id)
	}
	if w.secret("acme-owner") != nil {
		t.Error("there is a Secret with an unused password")
	}
}

func TestADedicatedStackThatIsRetainedKeepsItsVolumes(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme", dedicated)
	w.stacks.set(stack.State{Reason: stack.Progressing, Message: "coming"})
	w.reconcile(ws)
	w.must(w.Client.Delete(t.Context(), ws))
	w.stacks.removal = stack.State{Reason: stack.Removing, Message: "waits for Pod acme-nw-postgres-0"}
	if again := w.reconcile(ws).RequeueAfter; again == 0 {
		t.Error("nobody looks again")
	}
	w.stacks.removal = stack.State{Gone: true}
	w.reconcile(ws)
	if !w.stacks.kept[0] || w.records() != 1 {
		t.Errorf("data kept: %v, records: %d", w.stacks.kept, w.records())
	}
}
