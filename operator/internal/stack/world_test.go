package stack

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/apitest"
)

// A world is a namespace on a real API server. It counts writes and can make them fail.
type world struct {
	*testing.T
	client.Client // the administrator's; its writes are not counted
	namespace     string
	counted       client.Client

	mu     sync.Mutex
	writes []string
	fails  int    // which of the next writes fails; 0 for none
	loses  string // the name of an object that somebody deletes just before it is patched
}

var errInjected = errors.New("injected network error")

func startWorld(t *testing.T) *world {
	t.Helper()
	server := apitest.Start(t)
	w := &world{T: t, Client: server.Client, namespace: server.Namespace(t)}
	watched, err := client.NewWithWatch(server.Config, client.Options{Scheme: apitest.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	w.counted = interceptor.NewClient(watched, interceptor.Funcs{
		// Limits lists to the test's namespace, because other tests have stacks on this server.
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			return c.List(ctx, list, append(opts, client.InNamespace(w.namespace))...)
		},
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			if err := w.wrote("create", o); err != nil {
				return err
			}
			return c.Create(ctx, o, opts...)
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
			if err := w.wrote("update", o); err != nil {
				return err
			}
			return c.Update(ctx, o, opts...)
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			if err := w.wrote("patch", o); err != nil {
				return err
			}
			if o.GetName() == w.loses {
				if err := c.Delete(ctx, o); err != nil {
					return err
				}
			}
			return c.Patch(ctx, o, p, opts...)
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			if err := w.wrote("delete", o); err != nil {
				return err
			}
			return c.Delete(ctx, o, opts...)
		},
		Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
			if err := w.wrote("apply", o); err != nil {
				return err
			}
			return c.Apply(ctx, o, opts...)
		},
	})
	return w
}

// wrote records a write, and fails it if its turn has come.
func (w *world) wrote(verb string, o any) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	text, _ := json.Marshal(o) // for messages only
	var what struct {
		Kind     string
		Metadata struct{ Name string }
	}
	_ = json.Unmarshal(text, &what)
	w.writes = append(w.writes, verb+" "+what.Kind+" "+what.Metadata.Name)
	if w.fails--; w.fails == 0 {
		return errInjected
	}
	return nil
}

// written returns the writes since the last call.
func (w *world) written() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	writes := w.writes
	w.writes = nil
	return writes
}

func (w *world) engine(change func(*Config)) *Engine {
	w.Helper()
	config := Config{Version: "1.0.0", BaseDomain: "notes.example.org", OperatorNamespace: "noteworks", OperatorServiceAccount: "operator"}
	change(&config)
	e, err := New(w.counted, config)
	if err != nil {
		w.Fatal(err)
	}
	return e
}

// version sets the platform's version and image tag.
func version(v string) func(*Config) { return func(c *Config) { c.Version, c.ImageTag = v, v } }

// workspace creates a NoteWorkspace with a small dedicated stack.
func (w *world) workspace(name string, change func(*v1alpha1.NoteWorkspaceSpec)) *v1alpha1.NoteWorkspace {
	w.Helper()
	ws := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: name}}
	ws.Spec = v1alpha1.NoteWorkspaceSpec{
		Owner: v1alpha1.Owner{Email: "ann@example.org"}, Isolation: v1alpha1.IsolationDedicated,
		Dedicated: &v1alpha1.Dedicated{Profile: v1alpha1.ProfileDev},
	}
	change(&ws.Spec)
	if err := w.Create(w.Context(), ws); err != nil {
		w.Fatal(err)
	}
	return ws
}

func plain(*v1alpha1.NoteWorkspaceSpec) {}

func slug(of string) func(*v1alpha1.NoteWorkspaceSpec) {
	return func(s *v1alpha1.NoteWorkspaceSpec) { s.Slug = of }
}

func (w *world) apply(e *Engine, ws *v1alpha1.NoteWorkspace) State {
	w.Helper()
	state, err := e.Apply(w.Context(), ws)
	if err != nil {
		w.Fatal(err)
	}
	return state
}

func (w *world) remove(e *Engine, ws *v1alpha1.NoteWorkspace, keepData bool) State {
	w.Helper()
	state, err := e.Remove(w.Context(), ws, keepData)
	if err != nil {
		w.Fatal(err)
	}
	return state
}

// get reads an object of the namespace.
func get[T client.Object](w *world, name string, into T) T {
	w.Helper()
	if err := w.Get(w.Context(), client.ObjectKey{Namespace: w.namespace, Name: name}, into); err != nil {
		w.Fatal(err)
	}
	return into
}

func (w *world) gone(name string, o client.Object) bool {
	w.Helper()
	err := w.Get(w.Context(), client.ObjectKey{Namespace: w.namespace, Name: name}, o)
	if client.IgnoreNotFound(err) != nil {
		w.Fatal(err)
	}
	return err != nil
}

// change updates an object as a user does.
func change[T client.Object](w *world, name string, o T, edit func(T)) {
	w.Helper()
	get(w, name, o)
	edit(o)
	if err := w.Update(w.Context(), o, client.FieldOwner("kubectl-edit")); err != nil {
		w.Fatal(err)
	}
}

// live does the work of the controllers: it sets the pods of all workloads of a stack to ready.
func (w *world) live(ws *v1alpha1.NoteWorkspace) {
	w.Helper()
	var deployments appsv1.DeploymentList
	var sets appsv1.StatefulSetList
	for _, list := range []client.ObjectList{&deployments, &sets} {
		if err := w.List(w.Context(), list, client.InNamespace(w.namespace), client.MatchingLabels{Label: Name(ws)}); err != nil {
			w.Fatal(err)
		}
	}
	for i := range deployments.Items {
		d := &deployments.Items[i]
		n := *d.Spec.Replicas
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n,
			Conditions: []appsv1.DeploymentCondition{
				{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue},
				{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, Reason: "NewReplicaSetAvailable"},
			}}
		if err := w.Status().Update(w.Context(), d); err != nil {
			w.Fatal(err)
		}
	}
	for i := range sets.Items {
		s := &sets.Items[i]
		n := *s.Spec.Replicas
		s.Status = appsv1.StatefulSetStatus{ObservedGeneration: s.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, CurrentReplicas: n,
			AvailableReplicas: n, CurrentRevision: "r", UpdateRevision: "r"}
		if err := w.Status().Update(w.Context(), s); err != nil {
			w.Fatal(err)
		}
	}
}

// passwords returns the contents of a stack's Secrets.
func (w *world) passwords(release string) map[string]string {
	w.Helper()
	var list corev1.SecretList
	if err := w.List(w.Context(), &list, client.InNamespace(w.namespace), client.MatchingLabels{Label: release}); err != nil {
		w.Fatal(err)
	}
	found := map[string]string{}
	for i := range list.Items {
		found[list.Items[i].Name] = dataDigest(&list.Items[i])
	}
	return found
}

// claim creates a volume claim of a stack, bound, and with the finalizer of a claim in use.
func (w *world) claim(name, release, class string) *corev1.PersistentVolumeClaim {
	w.Helper()
	c := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: name, Finalizers: []string{"kubernetes.io/pvc-protection"}, Labels: map[string]string{
			Label: release, "app.kubernetes.io/instance": release, "app.kubernetes.io/name": "postgres",
		}},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}, StorageClassName: &class, VolumeName: "v",
			Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}
	if err := w.Create(w.Context(), c); err != nil {
		w.Fatal(err)
	}
	c.Status.Phase = corev1.ClaimBound
	c.Status.Capacity = c.Spec.Resources.Requests
	if err := w.Status().Update(w.Context(), c); err != nil {
		w.Fatal(err)
	}
	return c
}
