//go:build e2e

package e2e

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
	"noteworks.dev/test/e2e/forward"
)

const operatorRelease = "noteworks-operator"

// platform is an installed stack with the operator.
type platform struct{ *stack }

// operated is the platform of three releases that the tests of the operator share, or nil.
var operated struct { //nolint:gochecknoglobals // the once of the run
	sync.Mutex
	platform *platform
	err      error
}

func installSharedPlatform() (*platform, error) {
	s, err := newStack()
	if err != nil {
		return nil, err
	}
	p := &platform{s}
	if _, err := p.helm("install", "noteworks-crds", packed("noteworks-crds"), "--take-ownership"); err != nil {
		return p, err
	}
	return p, p.installOperator()
}

// removeSharedPlatform makes room for another operator. The next call of thePlatform installs it again.
func removeSharedPlatform() error {
	operated.Lock()
	defer operated.Unlock()
	p := operated.platform
	operated.platform, operated.err = nil, nil
	if p == nil {
		return nil
	}
	return p.remove()
}

// remove also deletes the platform's objects outside its namespace. It can be called twice.
func (p *platform) remove() error {
	if errors.Is(p.ctx.Err(), context.Canceled) {
		return nil
	}
	err := p.stack.remove()
	if os.Getenv("E2E_KEEP") != "" {
		return err
	}
	ours := ctrl.MatchingLabels{"app.kubernetes.io/part-of": "noteworks"}
	for _, kind := range []metav1.TypeMeta{
		{APIVersion: "rbac.authorization.k8s.io/v1", Kind: "ClusterRoleBinding"},
		{APIVersion: "rbac.authorization.k8s.io/v1", Kind: "ClusterRole"},
		{APIVersion: "apiextensions.k8s.io/v1", Kind: "CustomResourceDefinition"},
	} {
		list := &metav1.PartialObjectMetadataList{TypeMeta: kind}
		err = errors.Join(err, p.api.List(context.Background(), list, ours))
		for _, o := range list.Items {
			// The cluster may have a developer's workspaces, whose definition the shared platform takes over.
			if o.Annotations["meta.helm.sh/release-namespace"] == p.namespace && !p.hasWorkspaces() {
				o.TypeMeta = kind
				err = errors.Join(err, p.api.Delete(context.Background(), &o))
			}
		}
	}
	return err
}

func (p *platform) hasWorkspaces() bool {
	var all v1alpha1.NoteWorkspaceList
	return p.api.List(context.Background(), &all) == nil && len(all.Items) > 0
}

// ownPlatform returns an empty namespace for the chart noteworks-platform, in a cluster without an operator.
func ownPlatform(t *testing.T) *platform {
	t.Helper()
	must(t, removeSharedPlatform())
	s, err := newStack()
	must(t, err)
	p := &platform{s}
	t.Cleanup(func() {
		p.report(t)
		must(t, p.remove())
	})
	return p
}

// platformChart returns the arguments of helm for the chart noteworks-platform with some of its values files.
func platformChart(profiles ...string) string {
	args := packed("noteworks-platform") + " --timeout 10m"
	for _, name := range profiles {
		args += " --values charts/noteworks-platform/values-" + name + ".yaml"
	}
	if files := os.Getenv("E2E_VALUES"); files != "" {
		return args + " --values " + files
	}
	return args + " --set global.loadedImages=true"
}

func apiClient(config *rest.Config) (ctrl.Client, error) {
	log.SetLogger(logr.Discard()) // without a logger, the library prints a warning
	scheme := runtime.NewScheme()
	kinds := runtime.NewSchemeBuilder(clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, v1alpha1.AddToScheme)
	if err := kinds.AddToScheme(scheme); err != nil {
		return nil, err
	}
	return ctrl.New(config, ctrl.Options{Scheme: scheme})
}

// installOperator installs the operator and the stack as releases of their own.
func (p *platform) installOperator() error {
	if err := p.install("--wait", "--set-json", "user.workspaces=[]",
		"--set", "user.rpc.callers.operator="+p.namespace+"/"+operatorRelease,
		"--set", "note.rpc.callers.operator="+p.namespace+"/"+operatorRelease); err != nil {
		return err
	}
	_, err := p.helm(p.operatorArgs("install")...)
	return err
}

// installAnew replaces the platform by one with new databases, streams, passwords and keys. Only the
// volume with the backups stays.
func (p *platform) installAnew(t *testing.T) {
	t.Helper()
	began := time.Now()
	p.logbook.expectOperatorUninstall()
	for _, name := range []string{operatorRelease, release} {
		_, err := p.helm("uninstall", name, "--wait")
		must(t, err)
	}
	here, kept := ctrl.InNamespace(p.namespace), ctrl.MatchingLabels{"app.kubernetes.io/instance": release}
	must(t, errors.Join(
		p.api.DeleteAllOf(t.Context(), &corev1.PersistentVolumeClaim{}, here, kept),
		p.api.DeleteAllOf(t.Context(), &corev1.Secret{}, here, kept),
		p.api.DeleteAllOf(t.Context(), &corev1.ConfigMap{}, here, ctrl.HasLabels{"noteworks.dev/record"}),
	))
	eventually(t, 2*time.Minute, "only the volume with the backups is left", func(ctx context.Context) error {
		var volumes corev1.PersistentVolumeClaimList
		if err := p.api.List(ctx, &volumes, here); err != nil {
			return err
		}
		if n := len(volumes.Items); n != 1 {
			return fmt.Errorf("there are %d volumes", n)
		}
		return nil
	})
	must(t, p.installOperator())
	t.Logf("an empty installation took %v", time.Since(began).Round(time.Second))
}

func (p *platform) operatorArgs(verb string, more ...string) []string {
	args := []string{verb, operatorRelease, packed("noteworks-operator"), "--wait", "--timeout", "3m", "--values", "charts/noteworks-operator/values-dev.yaml"}
	for _, file := range strings.FieldsFunc(os.Getenv("E2E_VALUES"), func(r rune) bool { return r == ',' }) {
		args = append(args, "--values", file)
	}
	return append(args, more...)
}

func thePlatform(t *testing.T) *platform {
	t.Helper()
	operated.Lock()
	defer operated.Unlock()
	if operated.platform == nil {
		operated.platform, operated.err = installSharedPlatform()
	}
	p, err := operated.platform, operated.err
	if p != nil {
		t.Cleanup(func() { p.report(t) })
	}
	must(t, err)
	return p
}

// team is a namespace for workspaces.
type team struct {
	*platform
	ns      string
	tunnels *forward.Tunnels
}

// team creates a namespace for one test. Its workspaces are deleted with it.
func (p *platform) team(t *testing.T) *team {
	t.Helper()
	ns, err := p.kube.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
		GenerateName: "team-", Labels: map[string]string{"pod-security.kubernetes.io/enforce": "restricted"},
	}}, metav1.CreateOptions{})
	must(t, err)
	m := &team{platform: p, ns: ns.Name, tunnels: forward.NewTunnels(p.config, p.kube, ns.Name)}
	t.Cleanup(func() {
		m.reportTeam(t)
		m.tunnels.Close()
		if os.Getenv("E2E_KEEP") != "" {
			return
		}
		const timeout = 5 * time.Minute // a stack of the profile ha can take over two
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		if err := p.kube.CoreV1().Namespaces().Delete(ctx, ns.Name, metav1.DeleteOptions{}); !apierrors.IsNotFound(err) {
			must(t, err)
		}
		_, err := within(ctx, timeout, func(ctx context.Context) error {
			if _, err := p.kube.CoreV1().Namespaces().Get(ctx, ns.Name, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
				return errors.Join(errors.New("namespace "+ns.Name+" is still there"), err)
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	})
	return m
}

// reportTeam logs the state of the namespace if the test failed.
func (m *team) reportTeam(t *testing.T) {
	if !t.Failed() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 15*time.Second)
	defer cancel()
	var b strings.Builder
	var all v1alpha1.NoteWorkspaceList
	if err := m.api.List(ctx, &all, ctrl.InNamespace(m.ns)); err != nil {
		fmt.Fprintln(&b, err)
	}
	for _, w := range all.Items {
		status, _ := yaml.Marshal(w.Status)
		fmt.Fprintf(&b, "=== %s\n%s\n", w.Name, status)
	}
	pods, _ := m.kube.CoreV1().Pods(m.ns).List(ctx, metav1.ListOptions{})
	for _, p := range pods.Items {
		fmt.Fprintf(&b, "%-40s %s\n", p.Name, stateOf(p))
	}
	events, _ := m.kube.CoreV1().Events(m.ns).List(ctx, metav1.ListOptions{})
	for _, e := range events.Items {
		if e.Type != corev1.EventTypeNormal {
			fmt.Fprintf(&b, "%s %s: %s\n", e.InvolvedObject.Name, e.Reason, e.Message)
		}
	}
	t.Log(b.String())
}

// sample returns the NoteWorkspace in one of the sample files, with another slug.
func sample(t *testing.T, root, file, slug string) *v1alpha1.NoteWorkspace {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "config/samples", file))
	must(t, err)
	for part := range strings.SplitSeq(string(text), "\n---\n") {
		var w v1alpha1.NoteWorkspace
		must(t, yaml.UnmarshalStrict([]byte(part), &w))
		if w.Kind == "NoteWorkspace" {
			w.Spec.Slug = slug
			return &w
		}
	}
	t.Fatalf("%s contains no NoteWorkspace", file)
	return nil
}

// newSlug returns an unused slug, because all tests share the platform.
func newSlug(prefix string) string { return prefix + "-" + strings.ToLower(rand.Text()[:6]) }

func (m *team) apply(t *testing.T, w *v1alpha1.NoteWorkspace) {
	t.Helper()
	w.Namespace, w.ResourceVersion, w.UID = m.ns, "", ""
	w.Status = v1alpha1.NoteWorkspaceStatus{}
	must(t, m.api.Create(t.Context(), w))
}

// change patches the spec as `kubectl patch --type=merge` would.
func (m *team) change(t *testing.T, w *v1alpha1.NoteWorkspace, patch string) {
	t.Helper()
	must(t, m.api.Patch(t.Context(), w, ctrl.RawPatch(types.MergePatchType, []byte(patch))))
}

// becomes waits until a condition of the workspace's current generation has this status and, unless
// empty, this reason. It returns how long that took.
func (m *team) becomes(t *testing.T, w *v1alpha1.NoteWorkspace, limit time.Duration, condition string, status metav1.ConditionStatus, reason string) time.Duration {
	t.Helper()
	return eventually(t, limit, fmt.Sprintf("%s is %s=%s %s", w.Name, condition, status, reason), func(ctx context.Context) error {
		if err := m.api.Get(ctx, ctrl.ObjectKeyFromObject(w), w); err != nil {
			return err
		}
		c := meta.FindStatusCondition(w.Status.Conditions, condition)
		if c == nil || c.Status != status || reason != "" && c.Reason != reason || c.ObservedGeneration != w.Generation {
			return fmt.Errorf("it is %+v at generation %d", c, w.Generation)
		}
		return nil
	})
}

func (m *team) ready(t *testing.T, w *v1alpha1.NoteWorkspace, limit time.Duration) time.Duration {
	t.Helper()
	return m.becomes(t, w, limit, v1alpha1.ConditionReady, metav1.ConditionTrue, "")
}

// gone deletes the workspace, waits until its object is deleted, and returns how long that took.
func (m *team) gone(t *testing.T, w *v1alpha1.NoteWorkspace, limit time.Duration) time.Duration {
	t.Helper()
	must(t, m.api.Delete(t.Context(), w))
	return eventually(t, limit, w.Name+" is deleted", func(ctx context.Context) error {
		var now v1alpha1.NoteWorkspace
		err := m.api.Get(ctx, ctrl.ObjectKeyFromObject(w), &now)
		if apierrors.IsNotFound(err) {
			return nil
		}
		return errors.Join(fmt.Errorf("it is still there: %+v", now.Status.Conditions), err)
	})
}

// site returns a local address that leads to the workspace's gateway: the platform's, or that of a
// dedicated stack.
func (m *team) site(t *testing.T, w *v1alpha1.NoteWorkspace) string {
	t.Helper()
	port := ""
	if w.Spec.Isolation == v1alpha1.IsolationDedicated {
		source, err := forward.Watch(m.ctx, m.kube, m.ns, m.dedicatedService(t, w, "gateway"), "http")
		must(t, err)
		l, err := forward.Listen(source, m.tunnels)
		must(t, err)
		t.Cleanup(l.Close)
		_, port, err = net.SplitHostPort(l.Addr())
		must(t, err)
	} else {
		var err error
		_, port, err = net.SplitHostPort(m.service(t, "gateway", "http"))
		must(t, err)
	}
	return "http://" + w.SlugOrName() + ".localhost:" + port
}

// dedicatedService returns the name of a Service in a dedicated stack.
func (m *team) dedicatedService(t *testing.T, w *v1alpha1.NoteWorkspace, part string) string {
	t.Helper()
	list, err := m.kube.CoreV1().Services(m.ns).List(t.Context(), metav1.ListOptions{LabelSelector: "app.kubernetes.io/name=" + part})
	must(t, err)
	list.Items = slices.DeleteFunc(list.Items, func(s corev1.Service) bool { return strings.HasSuffix(s.Name, "-forwarded") })
	if len(list.Items) != 1 {
		t.Fatalf("%s has %d Services of %s", w.Name, len(list.Items), part)
	}
	return list.Items[0].Name
}

// owner signs in with the credentials in the Secret <name>-owner.
func (m *team) owner(t *testing.T, w *v1alpha1.NoteWorkspace) *client.Client {
	t.Helper()
	secret, err := m.kube.CoreV1().Secrets(m.ns).Get(t.Context(), w.Name+"-owner", metav1.GetOptions{})
	must(t, err)
	c := client.New(m.site(t, w), nil)
	eventually(t, 20*time.Second, "the owner signs in", func(ctx context.Context) error {
		return c.Login(ctx, string(secret.Data["email"]), string(secret.Data["password"]))
	})
	return c
}

// colleague returns a person who joins by the owner's invitation.
func colleague(t *testing.T, owner *client.Client) *client.Client {
	t.Helper()
	c, email := client.New(owner.Base(), nil), newSlug("bob")+"@example.com"
	code, err := owner.Invite(t.Context(), email)
	must(t, err)
	must(t, c.Join(t.Context(), code, email, "Bob", password))
	return c
}
