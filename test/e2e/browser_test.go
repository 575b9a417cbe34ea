//go:build e2e

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
)

// inBrowsers takes the tutorial's steps in the app, at the URL in the workspace's status.
func (p *platform) inBrowsers(t *testing.T, name string) *v1alpha1.NoteWorkspace {
	t.Helper()
	w := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Namespace: p.namespace, Name: name}}
	(&team{platform: p}).ready(t, w, time.Minute)
	// Chromium aborts its requests whenever this machine gains or loses the network interface of a pod.
	p.shell(t, t.TempDir(), "kubectl wait nw --all --for jsonpath='{.status.archives.listing}' --timeout 2m")
	// Nobody has asked for this backup.
	p.shell(t, t.TempDir(), "kubectl wait nw/"+name+" --for condition=BackedUp --timeout 3m\n"+
		"kubectl wait nwb --all --for condition=Complete --timeout 3m")
	owner, err := p.kube.CoreV1().Secrets(p.namespace).Get(t.Context(), w.Status.OwnerSecret, metav1.GetOptions{})
	must(t, err)
	browsers := exec.CommandContext(t.Context(), "npm", "run", "--silent", "e2e", "--", "tutorial")
	browsers.Dir = filepath.Join(p.root, "web")
	browsers.Env = append(os.Environ(), "KIND=cluster", "NO_COLOR=1", "BASE_URL="+w.Status.URL,
		"OWNER_EMAIL="+string(owner.Data["email"]), "OWNER_PASSWORD="+string(owner.Data["password"]))
	began := time.Now()
	if out, err := browsers.CombinedOutput(); err != nil {
		t.Fatalf("at %s: %v\n%s", w.Status.URL, err, tail(string(out)))
	}
	t.Logf("the browsers took %v at %s", time.Since(began).Round(time.Second), w.Status.URL)
	return w
}

func (p *platform) ownerOf(t *testing.T, w *v1alpha1.NoteWorkspace) *client.Client {
	t.Helper()
	owner, err := p.kube.CoreV1().Secrets(p.namespace).Get(t.Context(), w.Status.OwnerSecret, metav1.GetOptions{})
	must(t, err)
	c := client.New(w.Status.URL, nil)
	must(t, c.Login(t.Context(), string(owner.Data["email"]), string(owner.Data["password"])))
	return c
}

func tail(text string) string { return text[max(0, len(text)-20_000):] }
