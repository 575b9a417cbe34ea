//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	noteworks "noteworks.dev"
	"noteworks.dev/test/client"
	"noteworks.dev/test/e2e/forward"
	"noteworks.dev/test/proxy"
)

// release is the name of the suite's Helm releases.
const release = "noteworks"

// allCharts of the dev stack.
func allCharts() []string { return []string{"user", "note", "gateway", "nats", "postgres", "jaeger"} }

// stack is an installation in its own namespace, which accepts only restricted pods.
type stack struct {
	*cluster
	namespace string
	logbook   *logbook
	tunnels   *forward.Tunnels
	ctx       context.Context // ends with the stack
	end       context.CancelFunc

	mu       sync.Mutex
	listener map[string]*proxy.Proxy // by "service port"

	hadFault  atomic.Bool
	installed time.Duration // what `helm install --wait` took
}

// shared is the installation for all tests that leave it unchanged.
var shared = sync.OnceValues(func() (*stack, error) { //nolint:gochecknoglobals // the once of the run
	s, err := newStack()
	if err != nil {
		return nil, err
	}
	keep.Lock()
	keep.stacks = append(keep.stacks, s)
	keep.Unlock()
	return s, s.install("--wait")
})

// keep contains the stacks that TestMain removes.
var keep struct { //nolint:gochecknoglobals // the once of the run
	sync.Mutex
	stacks []*stack
}

func TestMain(m *testing.M) {
	code := m.Run()
	err := removeSharedPlatform()
	for _, s := range keep.stacks {
		err = errors.Join(err, s.remove())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = max(code, 1)
	}
	os.Exit(code)
}

// sharedStack returns the shared installation. If the test fails, it logs the installation's state.
func sharedStack(t *testing.T) *stack {
	t.Helper()
	s, err := shared()
	if s != nil {
		t.Cleanup(func() { s.report(t) })
	}
	must(t, err)
	eventually(t, 2*time.Minute, "the stack is ready after the previous test", s.runs())
	return s
}

// ownStack returns an empty namespace for one test.
func ownStack(t *testing.T) *stack {
	t.Helper()
	s, err := newStack()
	must(t, err)
	t.Cleanup(func() {
		s.report(t)
		if err := s.remove(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func newStack() (*stack, error) {
	c, err := theCluster()
	if err != nil {
		return nil, err
	}
	ctx, end := context.WithCancel(context.Background())
	s := &stack{
		cluster: c, namespace: "noteworks-e2e-" + strings.ToLower(rand.Text()[:6]), ctx: ctx, end: end,
		listener: map[string]*proxy.Proxy{},
	}
	_, err = c.kube.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace, Labels: map[string]string{
		"pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/enforce-version": "latest",
	}}}, metav1.CreateOptions{})
	if err != nil {
		end()
		return nil, err
	}
	s.tunnels = forward.NewTunnels(c.config, c.kube, s.namespace)
	s.logbook = openLogbook(ctx, c.kube, s.namespace)
	return s, nil
}

// remove deletes the namespace, unless E2E_KEEP is set. It returns an error if the logs contain
// errors.
func (s *stack) remove() error {
	s.end()
	s.logbook.close()
	var wrong error
	if lines := s.logbook.errors(); len(lines) > 0 {
		wrong = fmt.Errorf("unexpected lines in the logs of %s:\n%s", s.namespace, strings.Join(lines, "\n"))
	}
	for _, l := range s.listener {
		l.Close()
	}
	s.tunnels.Close()
	if os.Getenv("E2E_KEEP") != "" {
		fmt.Printf("kept: namespace %s\n", s.namespace)
		return wrong
	}
	const timeout = 3 * time.Minute
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if err := s.kube.CoreV1().Namespaces().Delete(ctx, s.namespace, metav1.DeleteOptions{}); err != nil {
		return errors.Join(wrong, err)
	}
	// No clients are left, so the pods need no time to stop.
	if err := s.kube.CoreV1().Pods(s.namespace).DeleteCollection(ctx, metav1.DeleteOptions{GracePeriodSeconds: ptr.To[int64](1)}, metav1.ListOptions{}); err != nil {
		return errors.Join(wrong, err)
	}
	_, err := within(ctx, timeout, func(ctx context.Context) error {
		_, err := s.kube.CoreV1().Namespaces().Get(ctx, s.namespace, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			return nil
		}
		return errors.Join(fmt.Errorf("namespace %s is still there", s.namespace), err)
	})
	return errors.Join(wrong, err)
}

// name returns the name of a chart's objects.
func (s *stack) name(chart string) string { return release + "-" + chart }

// helm runs the helm command in the stack's namespace. Its error contains helm's output.
func (s *stack) helm(args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(s.ctx, 6*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, filepath.Join(s.root, ".tools/bin/helm"), append(args, "--namespace", s.namespace)...)
	cmd.Dir = s.root
	var out, trouble strings.Builder
	cmd.Stdout, cmd.Stderr = &out, &trouble
	if err := cmd.Run(); err != nil {
		return out.String(), fmt.Errorf("helm %s: %w\n%s", strings.Join(args, " "), err, trouble.String())
	}
	return out.String(), nil
}

// values returns the arguments for each install and upgrade: the profile dev, and the files in
// E2E_VALUES, for example with the location of the images.
func values() []string {
	args := []string{"--values", "charts/noteworks/values-dev.yaml"}
	for _, file := range strings.FieldsFunc(os.Getenv("E2E_VALUES"), func(r rune) bool { return r == ',' }) {
		args = append(args, "--values", file)
	}
	return args
}

// nextTag returns a second tag of the same images, for upgrades.
func nextTag() string { return cmp.Or(os.Getenv("E2E_NEXT_TAG"), noteworks.Version()+"-next") }

// packed returns the path of a chart's archive, written by `make helm-package`.
func packed(chart string) string { return "dist/charts/" + chart + "-" + noteworks.Version() + ".tgz" }

func (s *stack) install(args ...string) error {
	began := time.Now()
	_, err := s.helm(append(append([]string{"install", release, packed("noteworks"), "--timeout", "4m"}, values()...), args...)...)
	s.installed = time.Since(began)
	return err
}

func (s *stack) upgrade(args ...string) error {
	_, err := s.helm(append(append([]string{"upgrade", release, packed("noteworks"), "--timeout", "4m"}, values()...), args...)...)
	return err
}

// service returns a local address that leads to a port of a chart's Service.
func (s *stack) service(t *testing.T, chart, port string) string {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	key := chart + " " + port
	if l := s.listener[key]; l != nil {
		return l.Addr()
	}
	source, err := forward.Watch(s.ctx, s.kube, s.namespace, s.name(chart), port)
	must(t, err)
	l, err := forward.Listen(source, s.tunnels)
	must(t, err)
	s.listener[key] = l
	return l.Addr()
}

// gateway returns the URL of the workspace.
func (s *stack) gateway(t *testing.T) string {
	t.Helper()
	_, port, err := net.SplitHostPort(s.service(t, "gateway", "http"))
	must(t, err)
	return "http://localhost:" + port
}

// person signs up a new person.
func (s *stack) person(t *testing.T, name string) *client.Client {
	t.Helper()
	c := client.New(s.gateway(t), nil)
	eventually(t, 20*time.Second, "sign up", func(ctx context.Context) error {
		return c.Register(ctx, fmt.Sprintf("%s-%s@example.com", strings.ToLower(name), strings.ToLower(rand.Text()[:8])), name, password)
	})
	return c
}

const password = "correct horse battery staple"
