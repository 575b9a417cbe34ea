// Package apitest gives each test its own namespace on a real Kubernetes API server with
// NoteWorkspace and HTTPRoute.
//
// Each test process has one server. The first test that needs it starts it, and it ends with the
// process, also after a panic or a kill. It is kube-apiserver with an etcd that does not flush,
// from the folder KUBEBUILDER_ASSETS or else from `make tools`. No controllers run: there is no
// garbage collection, namespaces are never removed, and a Deployment creates no pods.
//
// Test-only. Imports testing, controller-runtime's envtest and the API types.
package apitest

import (
	"context"
	"os/exec"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgo "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/testenv"
)

// World is one test's access to the API server.
type World struct {
	// Config is the administrator's configuration. Copy it before you change it.
	Config *rest.Config
	// Client is the administrator's client, without a cache.
	Client client.Client
	// Kubeconfig is the path of the same configuration as a file for kubectl.
	Kubeconfig string

	kubectl string
}

// Start returns the process's API server and starts it if necessary. Most objects stay after a test, so
// work in a Namespace. It makes t a long test.
func Start(t testing.TB) *World {
	t.Helper()
	testenv.Long(t, "it needs an API server")
	s := shared.Get(t)
	w := &World{Config: rest.CopyConfig(s.config), Kubeconfig: s.kubeconfig, kubectl: s.kubectl}
	w.Client = clientOf(t, w.Config)
	return w
}

// Namespace creates a namespace for this test alone. Its workspaces are deleted when t ends.
func (w *World) Namespace(t testing.TB) string {
	t.Helper()
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "test-"}}
	if err := w.Client.Create(t.Context(), namespace); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.deleteWorkspaces(t, namespace.Name) })
	return namespace.Name
}

// deleteWorkspaces deletes them in spite of their finalizers. The operator lists all workspaces of the
// cluster, so those of finished tests would slow down every later one.
func (w *World) deleteWorkspaces(t testing.TB, namespace string) {
	t.Helper()
	ctx := context.WithoutCancel(t.Context())
	var all v1alpha1.NoteWorkspaceList
	if err := w.Client.List(ctx, &all, client.InNamespace(namespace)); err != nil {
		t.Fatal(err)
	}
	noFinalizers := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))
	for _, ws := range all.Items {
		if err := w.Client.Patch(ctx, &ws, noFinalizers); client.IgnoreNotFound(err) != nil {
			t.Error(err)
		}
		if err := w.Client.Delete(ctx, &ws); client.IgnoreNotFound(err) != nil {
			t.Error(err)
		}
	}
}

// As returns the configuration of a user, whose rights come from roles. A service account is
// system:serviceaccount:<namespace>:<name>.
func (w *World) As(user string, groups ...string) *rest.Config {
	config := rest.CopyConfig(w.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: append(groups, "system:authenticated")}
	return config
}

// ClientAs returns a client for the user of As, without a cache.
func (w *World) ClientAs(t testing.TB, user string, groups ...string) client.Client {
	t.Helper()
	return clientOf(t, w.As(user, groups...))
}

// Kubectl runs kubectl as the administrator and returns its output, standard error included.
func (w *World) Kubectl(t testing.TB, arguments ...string) (string, error) {
	return w.KubectlReading(t, "", arguments...)
}

// KubectlReading is Kubectl with standard input, for `kubectl apply -f -`.
func (w *World) KubectlReading(t testing.TB, input string, arguments ...string) (string, error) {
	t.Helper()
	command := exec.CommandContext(t.Context(), w.kubectl, append([]string{"--kubeconfig", w.Kubeconfig}, arguments...)...)
	command.Stdin = strings.NewReader(input)
	out, err := command.CombinedOutput()
	return string(out), err
}

// Scheme contains the types that the operator's tests use.
func Scheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgo.AddToScheme, gatewayv1.Install, v1alpha1.AddToScheme} {
		if err := add(scheme); err != nil {
			panic(err) // two types with the same name; no test could run
		}
	}
	return scheme
}

func clientOf(t testing.TB, config *rest.Config) client.Client {
	t.Helper()
	c, err := client.New(config, client.Options{Scheme: Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	return c
}
