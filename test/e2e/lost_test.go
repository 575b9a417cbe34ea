//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
	"noteworks.dev/test/port"
)

const valuesWithABucket = `noteworks-operator:
  defaults:
    backup: {schedule: "0 3 * * *"}
  backup:
    volume: {size: ""}
    bucket: {url: "s3://backups/notes?region=us-east-1&use_path_style=true&endpoint=http://%s", existingSecret: bucket}
    bucketPorts: [%s]
`

const createBucketSecret = `kubectl create secret generic bucket \
  --from-literal AWS_ACCESS_KEY_ID=test --from-literal AWS_SECRET_ACCESS_KEY=test-secret
`

// valuesForABucket starts an S3 server outside the cluster. The node must be this machine, as with `make cluster`.
func (s *stack) valuesForABucket(t *testing.T) []byte {
	t.Helper()
	nodes, err := s.kube.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	must(t, err)
	reserved, err := port.ReserveAddress()
	must(t, err)
	_, number, _ := net.SplitHostPort(reserved)
	address := net.JoinHostPort(nodes.Items[0].Status.Addresses[0].Address, number)
	s.shell(t, s.root, "make .tools/s3/s3")
	const serve = "mkdir -p buckets/backups; exec %q/.tools/s3/s3 %s test test-secret $PWD"
	s.background(t, fmt.Sprintf(serve, s.root, address))
	return fmt.Appendf(nil, valuesWithABucket, address, number)
}

// saved is what the owner of a workspace knows.
type saved struct {
	w               *v1alpha1.NoteWorkspace
	email, password string
	note            client.Note
}

// Only the bucket and the files in Git outlive the first installation.
func loseAClusterWithArchives(t *testing.T) {
	lost, git := ownPlatform(t), t.TempDir()
	must(t, os.WriteFile(filepath.Join(git, "values.yaml"), lost.valuesForABucket(t), 0o600))
	lost.shell(t, git, createBucketSecret+"helm install noteworks $CHART --values values.yaml --wait")
	m, term := lost.team(t), lost.terminal(t)
	var all []saved
	var objects []string
	samples := map[string]string{"acme": "shared.yaml", "initech": "shared.yaml", "globex": "dedicated.yaml"}
	for name, file := range samples {
		w := sample(t, m.root, file, name)
		w.Name, w.Namespace = name, m.ns
		text, err := yaml.Marshal(w)
		must(t, err)
		objects = append(objects, string(text))
		m.apply(t, w)
		m.ready(t, w, 4*time.Minute)
		m.backedUp(t, w) // by the default schedule
		_, note, _ := m.mainJob(t, w)
		term.expect("kubectl noteworks backup "+name+" --wait --timeout 2m --namespace "+m.ns, 0)
		owner, err := m.kube.CoreV1().Secrets(m.ns).Get(t.Context(), name+"-owner", metav1.GetOptions{})
		must(t, err)
		all = append(all, saved{w, string(owner.Data["email"]), string(owner.Data["password"]), note})
	}
	must(t, os.WriteFile(filepath.Join(git, "workspace.yaml"), []byte(strings.Join(objects, "---\n")), 0o600))
	term.expect("kubectl delete namespace --timeout 3m "+m.ns, 0)
	must(t, lost.remove())

	m.platform = ownPlatform(t)
	must(t, m.api.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: m.ns}}))
	t.Cleanup(func() {
		m.reportTeam(t)
		m.shell(t, git, "kubectl delete namespace --timeout 3m "+m.ns)
	})
	began := time.Now()
	commands := subsection(t, m.root, "docs/operate/recovery.md", "From the archives")
	commands = strings.TrimSpace(commands) + " --timeout 8m >table"
	m.shell(t, git, "export PATH="+term.folder+":$PATH\n"+createBucketSecret+commands)
	t.Logf("from the first command to three recovered workspaces took %v", time.Since(began).Round(time.Second))
	term.expect("cat "+git+"/table", 0, "3 recovered, 0 failed")
	for _, one := range all {
		owner := client.New(m.site(t, one.w), nil)
		eventually(t, findEachOther, "the owner of "+one.w.Name+" reads the note", func(ctx context.Context) error {
			if err := owner.Login(ctx, one.email, one.password); err != nil {
				return err
			}
			got, err := owner.Note(ctx, one.note.ID)
			if err == nil && got.Body != one.note.Body {
				t.Fatalf("the note is %q", got.Body)
			}
			return err
		})
	}
}

// subsection returns the commands below a heading of the third level.
func subsection(t *testing.T, root, page, heading string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, page))
	must(t, err)
	_, section, _ := strings.Cut(string(text), "\n### "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n##")
	if commands(section) == "" {
		t.Fatalf("%s has no commands under %q", page, heading)
	}
	return commands(section)
}
