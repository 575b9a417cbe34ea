package apitest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"noteworks.dev/test/testenv"
)

// startTimeout allows for busy processors; an idle machine needs three seconds.
const startTimeout = 90 * time.Second

// server is an API server with the custom resources that the operator uses.
type server struct {
	config     *rest.Config // of an administrator
	kubectl    string
	kubeconfig string    // the same as a file, for kubectl
	alive      io.Closer // see removeAfterExit
}

// shared is the only global variable of the package: each process starts one server.
//
//nolint:gochecknoglobals // see above
var shared = testenv.Share(func(t testing.TB) *server {
	tools := os.Getenv("KUBEBUILDER_ASSETS")
	if tools == "" {
		testenv.Make(t, ".tools/bin/kube-apiserver")
		tools = filepath.Dir(testenv.Make(t, ".tools/bin/etcd"))
	}
	s, err := start(tools, testenv.Repository(t))
	if err != nil {
		t.Fatalf("start the API server for the tests: %v", err)
	}
	return s
})

func start(tools, root string) (*server, error) {
	dir, err := os.MkdirTemp("", "noteworks-apitest-")
	if err != nil {
		return nil, err
	}
	alive, err := removeAfterExit(dir)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	ctrllog.SetLogger(logr.Discard()) // otherwise controller-runtime warns that no logger is set
	s, err := startIn(dir, tools, root)
	if err != nil {
		return nil, errors.Join(err, alive.Close())
	}
	s.alive = alive
	return s, nil
}

func startIn(dir, tools, root string) (*server, error) {
	for _, name := range []string{"etcd", "kube-apiserver", "kubectl"} {
		if _, err := os.Stat(filepath.Join(tools, name)); err != nil {
			return nil, fmt.Errorf("%s is missing: %w", name, err)
		}
	}
	routes, err := gatewayCRD(root)
	if err != nil {
		return nil, err
	}
	log := filepath.Join(dir, "log")
	out, err := os.Create(log)
	if err != nil {
		return nil, err
	}
	defer func() { _ = out.Close() }() // the servers have their own file descriptors

	plane := &envtest.ControlPlane{
		Etcd: &envtest.Etcd{Path: filepath.Join(tools, "etcd"), DataDir: filepath.Join(dir, "etcd"), StartTimeout: startTimeout, Out: out, Err: out},
		APIServer: &envtest.APIServer{
			Path: filepath.Join(tools, "kube-apiserver"), CertDir: filepath.Join(dir, "certificates"), StartTimeout: startTimeout, Out: out, Err: out,
		},
	}
	if err := os.Mkdir(plane.APIServer.CertDir, 0o700); err != nil {
		return nil, err
	}
	// Each stack has eight Services; envtest's default range has room for only 254.
	plane.APIServer.Configure().Set("service-cluster-ip-range", "10.0.0.0/16").Set("endpoint-reconciler-type", "none").Set("profiling", "false")
	if err := plane.Start(); err != nil {
		return nil, fmt.Errorf("start: %w\n%s", err, tail(log))
	}
	user, err := plane.AddUser(envtest.User{Name: "admin", Groups: []string{"system:masters"}}, &rest.Config{QPS: -1}) // the server has its own limits
	if err != nil {
		return nil, err
	}
	kubeconfig, err := user.KubeConfig()
	if err != nil {
		return nil, err
	}
	s := &server{config: user.Config(), kubectl: filepath.Join(tools, "kubectl"), kubeconfig: filepath.Join(dir, "kubeconfig")}
	if err := os.WriteFile(s.kubeconfig, kubeconfig, 0o600); err != nil {
		return nil, err
	}
	_, err = envtest.InstallCRDs(s.config, envtest.CRDInstallOptions{
		Scheme: Scheme(), MaxTime: startTimeout, ErrorIfPathMissing: true,
		Paths: []string{filepath.Join(root, "config/crd/noteworks.dev_noteworkspaces.yaml"), filepath.Join(root, "config/crd/noteworks.dev_noteworkspacebackups.yaml"), routes},
	})
	return s, err
}

// gatewayCRD returns the file with HTTPRoute's schema, which is part of the Gateway API's Go
// module.
func gatewayCRD(root string) (string, error) {
	list := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/gateway-api") //nolint:noctx // it looks into a file
	list.Dir = root
	dir, err := list.Output()
	if err != nil {
		return "", fmt.Errorf("find the module of the Gateway API: %w", err)
	}
	return filepath.Join(strings.TrimSpace(string(dir)), "config/crd/standard/gateway.networking.k8s.io_httproutes.yaml"), nil
}

// removeAfterExit starts a shell that kills the servers and removes dir after this process has ended
// in any way. It knows them by dir in their command lines. Keep a reference to the result: when it is
// garbage collected, the shell does the same.
func removeAfterExit(dir string) (io.Closer, error) {
	const script = `cat >/dev/null; pkill -KILL -f "^[^ ]*/(etcd|kube-apiserver) .*$1/"; for try in 1 2 3 4 5 6 7 8 9; do rm -rf "$1" 2>/dev/null && sleep 0.5 && [ ! -e "$1" ] && exit; sleep 0.5; done`
	shell := exec.Command("sh", "-c", script, "sh", dir) //nolint:noctx // it outlives every context on purpose
	shell.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	alive, err := shell.StdinPipe()
	if err != nil {
		return nil, err
	}
	return alive, shell.Start()
}

// tail returns the last lines of a log.
func tail(file string) []byte {
	text, _ := os.ReadFile(file) // an unreadable log is an empty one
	lines := bytes.SplitAfter(text, []byte("\n"))
	return bytes.Join(lines[max(0, len(lines)-20):], nil)
}
