package controller

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"log/slog"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"noteworks.dev/operator/api/v1alpha1"
)

// A workspace whose data is retained has no finalizer, so that its object and namespace can be
// deleted without an operator. A ConfigMap beside the operator records it instead. A workspace is
// closed only if it is recorded and the API server says that its object is gone: an incomplete list
// of objects closes nothing.
const (
	// labelRecord marks the records.
	labelRecord = "noteworks.dev/record"
	// recordKey contains the workspace's identity, as a NoteWorkspace in JSON.
	recordKey = "workspace"
)

// ensureFinalizer adds the finalizer or writes the record, so that a deletion is followed by its cleanup.
// A move needs the finalizer, because the record knows only one stack.
func (r *Reconciler) ensureFinalizer(ctx context.Context, w *work) error {
	if w.found.Move.IsRunning() {
		r.recorded.Delete(client.ObjectKeyFromObject(w.ws))
	}
	if w.ws.Spec.DeletionPolicy.RemovesData() || w.found.Move.IsRunning() {
		return r.addFinalizer(ctx, w)
	}
	if err := r.record(ctx, w); err != nil || !controllerutil.ContainsFinalizer(w.ws, Finalizer) {
		return err
	}
	return r.removeFinalizer(ctx, w)
}

// record writes the workspace's record. If there is one of an earlier object with this name, it
// first lets that one go.
func (r *Reconciler) record(ctx context.Context, w *work) error {
	key := client.ObjectKeyFromObject(w.ws)
	if uid, _ := r.recorded.Load(key); uid == w.ws.UID {
		return nil
	}
	configMap, before, err := r.recordOf(ctx, key)
	if err != nil {
		return err
	}
	if before != nil && before.UID != w.ws.UID {
		var held *blocked
		if err := r.releaseOrphan(ctx, before); errors.As(err, &held) {
			return nil // the next reconcile tries again; until then, the record stays that of the earlier object
		} else if err != nil {
			return err
		}
	}
	if before == nil || before.UID != w.ws.UID || before.RunsIn() != w.ws.RunsIn() {
		if err := r.writeRecord(w.changing(ctx), configMap, w.ws); err != nil {
			return err
		}
	}
	r.recorded.Store(key, w.ws.UID)
	return nil
}

// recordOf returns the ConfigMap for the record of the workspace with this name, and the workspace
// in it; nil if there is none.
func (r *Reconciler) recordOf(ctx context.Context, key types.NamespacedName) (*corev1.ConfigMap, *v1alpha1.NoteWorkspace, error) {
	sum := sha256.Sum256([]byte(key.String()))
	configMap := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: r.Config.Namespace, Name: "noteworks-workspace-" + hex.EncodeToString(sum[:10])}}
	err := r.Live.Get(ctx, client.ObjectKeyFromObject(configMap), configMap)
	if apierrors.IsNotFound(err) {
		return configMap, nil, nil
	}
	if err != nil {
		return nil, nil, wrap("read the record of "+key.String(), err)
	}
	ws, err := recordedIn(configMap)
	return configMap, ws, err
}

func recordedIn(c *corev1.ConfigMap) (*v1alpha1.NoteWorkspace, error) {
	ws := &v1alpha1.NoteWorkspace{}
	return ws, wrap("read the ConfigMap "+c.Name, json.Unmarshal([]byte(c.Data[recordKey]), ws))
}

func (r *Reconciler) writeRecord(ctx context.Context, into *corev1.ConfigMap, ws *v1alpha1.NoteWorkspace) error {
	text, err := json.Marshal(&v1alpha1.NoteWorkspace{
		ObjectMeta: metav1.ObjectMeta{Namespace: ws.Namespace, Name: ws.Name, UID: ws.UID},
		Spec:       v1alpha1.NoteWorkspaceSpec{Slug: ws.Spec.Slug, Isolation: ws.RunsIn()},
	})
	if err != nil {
		return err
	}
	next := into.DeepCopy()
	next.Labels = map[string]string{labelRecord: "true", labelManagedBy: managedBy}
	next.Data = map[string]string{recordKey: string(text)}
	if into.UID == "" {
		return wrap("write the record", r.Client.Create(ctx, next, byName))
	}
	return wrap("write the record", vanished(r.Client.Patch(ctx, next, lockedTo(into), byName)))
}

// forget deletes the record of a workspace that has been released.
func (r *Reconciler) forget(ctx context.Context, key types.NamespacedName) error {
	r.recorded.Delete(key)
	configMap, ws, err := r.recordOf(ctx, key)
	if err != nil || ws == nil {
		return err
	}
	return wrap("delete the record", client.IgnoreNotFound(r.Client.Delete(ctx, configMap, client.Preconditions{UID: &configMap.UID}, byName)))
}

// cleanupOrphan releases a recorded workspace whose object is gone.
func (r *Reconciler) cleanupOrphan(ctx context.Context, key types.NamespacedName) (ctrl.Result, error) {
	_, ws, err := r.recordOf(ctx, key)
	if err != nil || ws == nil {
		return ctrl.Result{}, err
	}
	if gone, err := r.isGone(ctx, ws); err != nil || !gone {
		return ctrl.Result{}, err
	}
	var held *blocked
	if err := r.releaseOrphan(ctx, ws); errors.As(err, &held) {
		r.Log.WarnContext(ctx, "a deleted workspace is not closed yet", slog.String("workspace", key.String()), slog.String("because", held.by))
		return ctrl.Result{RequeueAfter: jitter(stackInterval)}, nil
	} else if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.forget(ctx, key)
}

// isGone asks the API server itself. Without the custom resource definition, it knows nothing of any
// workspace, which proves nothing.
func (r *Reconciler) isGone(ctx context.Context, ws *v1alpha1.NoteWorkspace) (bool, error) {
	have := &v1alpha1.NoteWorkspace{}
	err := r.Live.Get(ctx, client.ObjectKeyFromObject(ws), have)
	if apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse) {
		return true, nil
	}
	return err == nil && have.UID == ws.UID && have.DeletionTimestamp != nil, wrap("look for "+client.ObjectKeyFromObject(ws).String(), err)
}

// releaseOrphan releases a workspace without an object, and keeps its data.
func (r *Reconciler) releaseOrphan(ctx context.Context, ws *v1alpha1.NoteWorkspace) (err error) {
	now := metav1.NewTime(r.Now())
	ws.DeletionTimestamp = &now
	w := &work{ws: ws, began: now.Time, tracer: r.Tracer}
	defer func() { w.endTrace(err, r.Now()) }()
	if err = r.release(ctx, w); err == nil {
		r.dataKept(w)
	}
	return err
}

// queueRecorded queues all recorded workspaces once, because some may have lost their objects while
// no operator ran.
func (r *Reconciler) queueRecorded(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	go func() {
		const pause = 5 * time.Second
		for {
			var records corev1.ConfigMapList
			err := r.Live.List(ctx, &records, client.InNamespace(r.Config.Namespace), client.HasLabels{labelRecord})
			if err == nil {
				for i := range records.Items {
					if ws, err := recordedIn(&records.Items[i]); err == nil {
						queue.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(ws)})
					}
				}
				return
			}
			r.Log.WarnContext(ctx, "cannot list the records of workspaces yet", slog.Any("error", err))
			select {
			case <-time.After(pause):
			case <-ctx.Done():
				return
			}
		}
	}()
	return nil
}
