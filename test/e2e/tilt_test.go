//go:build e2e && tilt

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

func TestTiltInstallsEverythingFromANewClone(t *testing.T) {
	d := newDeveloper(t)
	if said := d.run(t, "ci"); strings.Contains(said, "uncategorized") {
		t.Error("an object belongs to no resource of the Tiltfile")
	}
	d.pair(t) // in the workspace "default"
	d.team(t).requireFirstWorkspace(t)
}

func TestTiltBringsSavedFilesIntoTheirPodsAndKeepsTheDataOverADown(t *testing.T) {
	d := newDeveloper(t)
	stop := d.up(t)
	both := d.pair(t)
	before, err := d.pods(t.Context(), "note")
	must(t, err)
	for i := range 10 { // each program takes a fifth of the pod's memory
		d.savesGo(t, before[0].Name, fmt.Sprint("version ", i))
	}
	d.savesWeb(t)
	after, err := d.pods(t.Context(), "")
	must(t, err)
	for _, pod := range after {
		if part := pod.Labels["app.kubernetes.io/component"]; (part == "note" || part == "gateway") && pod.Status.ContainerStatuses[0].RestartCount > 0 {
			t.Errorf("%s has restarted: %s", pod.Name, stateOf(pod))
		}
	}

	stop()
	d.down(t)
	eventually(t, 2*time.Minute, "no pod is left", func(ctx context.Context) error {
		pods, err := d.pods(ctx, "")
		for _, pod := range pods {
			if pod.Status.Phase != corev1.PodSucceeded { // Kubernetes deletes the operator's Jobs after ten minutes
				return fmt.Errorf("%s is still there", pod.Name)
			}
		}
		return err
	})
	d.up(t)
	both.continues(t, d.stack)
}

// savesGo saves a file of the note service, and waits until this pod answers with its text.
func (d *developer) savesGo(t *testing.T, pod, text string) {
	t.Helper()
	must(t, os.WriteFile(filepath.Join(d.clone, "services/note/saved.go"), fmt.Appendf(nil, `package main

import "net/http"

func init() {
	go http.ListenAndServe(":8099", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte(%q)) }))
}
`, text), 0o600))
	took := eventually(t, 2*time.Minute, "the same pod answers with the saved code", func(ctx context.Context) error {
		answer, err := d.kube.CoreV1().Pods(d.namespace).ProxyGet("http", pod, "8099", "/", nil).DoRaw(ctx)
		if err == nil && string(answer) != text {
			err = fmt.Errorf("it answers %q", answer)
		}
		return err
	})
	t.Logf("from saving to the answer: %v", took.Round(100*time.Millisecond))
}

// savesWeb saves a file of the web app, and waits until the same gateway serves it for a workspace.
func (d *developer) savesWeb(t *testing.T) {
	t.Helper()
	gateway, err := d.pods(t.Context(), "gateway")
	must(t, err)
	d.shell(t, d.clone, `sed -i 's|</head>|<meta name="saved"></head>|' web/index.html`)
	took := eventually(t, 3*time.Minute, "the page has the saved tag", func(ctx context.Context) error {
		return d.command(ctx, t, d.clone, `curl --silent --header 'Host: acme.localhost:8080' http://127.0.0.1:8080/ | grep 'name="saved"'`).Run()
	})
	t.Logf("from saving a web file to the page: %v", took.Round(100*time.Millisecond))
	if now, err := d.pods(t.Context(), "gateway"); err != nil || now[0].UID != gateway[0].UID {
		t.Errorf("the gateway's pod was replaced: %v", err)
	}
}

func TestTiltRefusesAClusterThatIsNotForDevelopment(t *testing.T) {
	c, err := theCluster()
	must(t, err)
	for name, other := range map[string]struct{ context, server, says string }{
		"another name":  {"production", "https://127.0.0.1:1", "for a cluster of kind only"},
		"only the name": {"kind-production", "https://127.0.0.2:1", "is not this machine"},
	} {
		config, err := clientcmd.Load(fmt.Appendf(nil, "{apiVersion: v1, kind: Config, current-context: %s, contexts: [{name: %[1]s, context: {cluster: %[1]s}}], clusters: [{name: %[1]s, cluster: {server: %[2]q}}]}", other.context, other.server))
		must(t, err)
		file := filepath.Join(t.TempDir(), "kubeconfig")
		must(t, clientcmd.WriteToFile(*config, file))
		cmd := tilt(t.Context(), t, c.root, "alpha", "tiltfile-result")
		cmd.Env = append(cmd.Env, "KUBECONFIG="+file)
		if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), other.says) {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
}

// A developer has a copy of the repository in which nothing was built, and a namespace for Tilt. The
// copy is reached by a link, and has a space in its path.
type developer struct {
	*platform
	clone string
}

func newDeveloper(t *testing.T) *developer {
	t.Helper()
	d := &developer{platform: &platform{stack: ownStack(t)}, clone: filepath.Join(t.TempDir(), "link")}
	folder := filepath.Join(t.TempDir(), "my projects")
	must(t, errors.Join(os.Mkdir(folder, 0o750), os.Symlink(folder, d.clone)))
	// The files keep their times, so that make does not fetch the tools again.
	d.shell(t, t.TempDir(), fmt.Sprintf(`cd %q
git ls-files -z --cached --others --exclude-standard | tar --create --null --files-from - --ignore-failed-read | tar --extract --directory %q
for fetched in .tools web/node_modules; do ln -sfn "$PWD/$fetched" %[2]q/$fetched; done`, d.root, d.clone))
	t.Cleanup(func() {
		d.down(t)
		d.shell(t, t.TempDir(), "kubectl delete --ignore-not-found --timeout 1m crd noteworkspaces.noteworks.dev noteworkspacebackups.noteworks.dev")
	})
	return d
}

func tilt(ctx context.Context, t *testing.T, folder string, args ...string) *exec.Cmd {
	program, err := filepath.Abs("../../.tools/tilt/tilt")
	must(t, err)
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env = folder, append(os.Environ(), "PWD="+folder, "TILT_DISABLE_ANALYTICS=1", "TILT_DEV_DIR="+t.TempDir(), "TILT_PORT=0")
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) } // so that it ends what it has started
	cmd.WaitDelay = 30 * time.Second
	return cmd
}

// run runs a command of Tilt to its end, and returns its output.
func (d *developer) run(t *testing.T, command string) string {
	t.Helper()
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.Context()), 15*time.Minute)
	defer cancel()
	out, err := tilt(ctx, t, d.clone, command, "--namespace", d.namespace).CombinedOutput()
	if err != nil {
		t.Fatalf("tilt %s: %v\n%s", command, err, tail(string(out)))
	}
	t.Logf("tilt %s took %v", command, time.Since(began).Round(time.Second))
	return string(out)
}

// up starts `tilt up` and waits until a sample is ready.
func (d *developer) up(t *testing.T) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	cmd := tilt(ctx, t, d.clone, "up", "--stream", "--namespace", d.namespace)
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	must(t, err)
	said := func() string { text, _ := os.ReadFile(log.Name()); return string(text) }
	cmd.Stdout, cmd.Stderr = log, log
	must(t, cmd.Start())
	stop = func() {
		cancel()
		_ = cmd.Wait() // it was told to end
	}
	t.Cleanup(func() {
		if stop(); t.Failed() {
			t.Log(tail(regexp.MustCompile(`.*"level":"DEBUG".*\n`).ReplaceAllString(said(), "")))
		}
	})
	took := eventually(t, 15*time.Minute, "everything runs", func(ctx context.Context) error {
		if text := said(); strings.Contains(text, "Build Failed") || strings.Contains(text, "ERROR: Traceback") {
			t.Fatal("Tilt waits for a correction")
		}
		return errors.Join(d.runs(append(allCharts(), operatorRelease)...)(ctx), d.api.Get(ctx, ctrl.ObjectKey{Namespace: d.namespace, Name: "acme"}, &v1alpha1.NoteWorkspace{}))
	})
	t.Logf("tilt up took %v", took.Round(time.Second))
	return stop
}

func (d *developer) down(t *testing.T) {
	t.Helper()
	d.logbook.expectOperatorUninstall()
	d.run(t, "down")
}
