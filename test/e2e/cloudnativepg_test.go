//go:build e2e

package e2e

import (
	"os"
	"strconv"
	"strings"
	"testing"
)

// loadCloudNativePG builds its images, which takes minutes, so that only a run with this drill does it.
const loadCloudNativePG = `
make load-cloudnativepg
`

// installCloudNativePG installs the operator with its backup plugin and, beside it, an S3 server with
// an empty bucket. The port is one to which the chart's NetworkPolicy lets PostgreSQL connect.
const installCloudNativePG = `
kubectl apply --server-side --force-conflicts --filename dist/cluster/cloudnativepg.yaml
kubectl apply --filename - <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata: {name: bucket, namespace: cnpg-system}
spec:
  selector: {matchLabels: {app: bucket}}
  template:
    metadata: {labels: {app: bucket}}
    spec:
      containers:
        - name: s3
          image: localhost/s3:1
          command: [sh, -c, "mkdir -p /tmp/s3/buckets/noteworks && exec /s3 :6443 test test-secret /tmp/s3"]
          readinessProbe: {tcpSocket: {port: 6443}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: bucket, namespace: cnpg-system}
spec: {selector: {app: bucket}, ports: [{port: 6443}]}
YAML
kubectl wait --namespace cnpg-system --for condition=Available deploy --all --timeout 2m
`

// Every five minutes, PostgreSQL does this by itself.
const archiveTheLastChanges = `
ask() { kubectl exec noteworks-postgres-1 --container postgres -- psql --tuples-only --no-align --command "$1"; }
last=$(ask 'select pg_walfile_name(pg_switch_wal())')
for _ in {1..60}; do
  [[ $(ask "select last_archived_wal >= '$last' from pg_stat_archiver") == t ]] && exit
  sleep 1
done
exit 1
`

// withCloudNativePG installs it until the test ends.
func (s *stack) withCloudNativePG(t *testing.T) {
	t.Helper()
	folder := t.TempDir()
	operator := openLogbook(t.Context(), s.kube, "cnpg-system")
	t.Cleanup(func() {
		operator.close()
		if t.Failed() {
			t.Log(operator.last(40))
		}
		if os.Getenv("E2E_KEEP") == "" {
			s.shell(t, folder, "kubectl delete --ignore-not-found --timeout 2m -f dist/cluster/cloudnativepg.yaml")
		}
	})
	s.shell(t, folder, "cd "+strconv.Quote(s.root)+loadCloudNativePG)
	s.shell(t, folder, installCloudNativePG)
}

func TestAnUpgradeToCloudNativePGIsRefusedAndItsRecipeKeepsTheNotes(t *testing.T) {
	s, err := newStack()
	must(t, err)
	s.withCloudNativePG(t)
	t.Cleanup(func() {
		s.report(t)
		must(t, s.remove())
	})
	must(t, s.install("--wait", "--set", "postgres.cloudnativepg.instances=1"))
	both := s.pair(t)
	const recipe = "Change the kind of database"
	if err := s.upgrade("--set", "postgres.mode=cloudnativepg"); err == nil || !strings.Contains(err.Error(), recipe) {
		t.Fatalf("the upgrade ends with %v", err)
	}
	s.shell(t, t.TempDir(), documented(t, s.root, "docs/operate/backup.md", recipe))
	both.continues(t, s)
}

func loseAClusterWithCloudNativePG(t *testing.T) {
	lost, err := newStack()
	must(t, err)
	way, folder := guide(t, lost.root, "CloudNativePG"), t.TempDir()
	const mode = "--set postgres.mode=cloudnativepg --set postgres.cloudnativepg.instances=1 "
	here := strings.NewReplacer(
		"https://s3.eu-central-1.amazonaws.com", "http://bucket.cnpg-system:6443",
		"=id=…", "=id=test", "=secret=…", "=secret=test-secret",
		"helm install ", "helm install "+mode, "helm upgrade ", "helm upgrade --wait "+mode,
	)
	lost.withCloudNativePG(t)
	there := true
	t.Cleanup(func() {
		lost.report(t)
		if there {
			must(t, lost.remove())
		}
	})

	lost.shell(t, folder, here.Replace(way.save)+"kubectl wait --for jsonpath='{.status.phase}'=completed backup --all --timeout 2m")
	both := lost.pair(t)
	lost.shell(t, folder, way.keys+archiveTheLastChanges)
	there = false
	must(t, lost.remove())

	s := ownStack(t)
	s.shell(t, folder, here.Replace(way.restore))
	both.continues(t, s)
}
