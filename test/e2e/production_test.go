//go:build e2e

package e2e

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// What the checklist expects of its reader. The two definitions stand in for the Prometheus Operator.
const beforeTheChecklist = `
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=notes.example.org -keyout tls.key -out tls.crt
cp %q/config/samples/shared.yaml workspace.yaml
for kind in PodMonitor PrometheusRule; do
  kubectl get crd ${kind,,}s.monitoring.coreos.com || kubectl create --filename - <<YAML
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.monitoring.coreos.com}
spec:
  group: monitoring.coreos.com
  names: {kind: $kind, plural: ${kind,,}s}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
YAML
done
`

// A reader follows the manual in a folder that has the production values.
type reader struct {
	*platform
	folder, environment string
}

// followTheChecklist installs the platform, with more values below noteworks.postgres.
func followTheChecklist(t *testing.T, postgres string) reader {
	t.Helper()
	p, folder := ownPlatform(t), t.TempDir()
	production, err := os.ReadFile(filepath.Join(p.root, "charts/noteworks-platform/values-production.yaml"))
	must(t, err)
	bucket := regexp.MustCompile(`    bucket: .*\n`)
	values := bucket.ReplaceAllLiteral(production, bucket.Find(p.startBucket(t).values))
	values = bytes.Replace(values, []byte("\n  postgres:\n"), []byte("\n  postgres:\n"+postgres), 1)
	must(t, os.WriteFile(filepath.Join(folder, "values.yaml"), values, 0o600))
	p.shell(t, folder, fmt.Sprintf(beforeTheChecklist, p.root))

	r := p.reader(t, folder)
	r.follow(t, "production.md", "Install", "Verify")
	return r
}

func (p *platform) reader(t *testing.T, folder string) reader {
	t.Helper()
	t.Cleanup(func() {
		if p.ctx.Err() == nil {
			p.shell(t, folder, "! kubectl get nw || kubectl delete nw --all")
		}
	})
	return reader{p, folder, fmt.Sprintf("export PATH=%s:$PATH CHART=%q ", p.terminal(t).folder, platformChart()) +
		"SMTP_PASSWORD=secret AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test-secret\n"}
}

func (r reader) run(t *testing.T, script string) {
	t.Helper()
	r.shell(t, r.folder, r.environment+script)
}

func (r reader) follow(t *testing.T, page string, headings ...string) {
	t.Helper()
	var script strings.Builder
	for _, heading := range headings {
		script.WriteString(documented(t, r.root, "docs/operate/"+page, heading))
	}
	r.run(t, script.String())
}

func TestTheChecklistInstallsAndTheManualBacksUpAndRecovers(t *testing.T) {
	r := followTheChecklist(t, "")
	r.run(t, "kubectl noteworks status 2>&1 | tee status; test -z \"$(grep -i warning status)\"")

	r.follow(t, "backup.md", "Back up a workspace")
	r.run(t, "kubectl wait nwb --all --for condition=Complete --timeout 3m")
	r.follow(t, "recovery.md", "Recover from an archive", "Restore from a file", "Restore into a new workspace")
	r.run(t, `kubectl wait nw/acme nw/drill --for condition=Ready --timeout 1m
kubectl wait nw/acme nw/drill --for jsonpath='{.status.usage.notes}'=1 --timeout 2m`)
}

func TestPointInTimeRecoveryWorksAfterTheChecklist(t *testing.T) {
	withCloudNativePG(t)
	lost := followTheChecklist(t, "    mode: cloudnativepg\n    cloudnativepg: {instances: 1}\n")
	way := guide(t, lost.root, "CloudNativePG")
	lost.run(t, inTheTestsBucket(way.save))
	lost.follow(t, "backup.md", "Back up a workspace")
	lost.run(t, "kubectl wait nwb --all --for condition=Complete --timeout 3m")
	lost.run(t, "kubectl get nw acme --output jsonpath='{.status.dataID}' >data-id")
	lost.run(t, way.keys+archiveTheLastChanges)
	lost.logbook.expectOperatorUninstall()
	lost.run(t, "helm uninstall noteworks --wait; kubectl delete nw acme")
	must(t, lost.remove())

	r := ownPlatform(t).reader(t, lost.folder)
	secrets, _, _ := strings.Cut(documented(t, r.root, "docs/operate/production.md", "Install"), "helm install")
	r.run(t, secrets+inTheTestsBucket(way.restore))
	ask := "kubectl exec svc/noteworks-postgres-rw --container postgres -- pg_dump --data-only "
	r.run(t, ask+"notes >notes.sql; grep --quiet --file data-id notes.sql")
}
