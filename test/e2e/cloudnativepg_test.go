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
ask() { kubectl exec svc/noteworks-postgres-rw --container postgres -- psql --tuples-only --no-align --command "$1"; }
last=$(ask 'select pg_walfile_name(pg_switch_wal())')
for _ in {1..60}; do
  [[ $(ask "select last_archived_wal >= '$last' from pg_stat_archiver") == t ]] && exit
  sleep 1
done
exit 1
`

// withCloudNativePG installs it until the test ends.
func withCloudNativePG(t *testing.T) {
	t.Helper()
	c, err := theCluster()
	must(t, err)
	s := &stack{cluster: c, namespace: "cnpg-system"}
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
	withCloudNativePG(t)
	s := ownPlatform(t).stack
	s.shell(t, t.TempDir(), "helm install noteworks $CHART --wait --set noteworks.postgres.cloudnativepg.instances=1")
	both := s.pair(t)
	const recipe = "Change the kind of database"
	s.refuses(t, "helm upgrade noteworks $CHART --set noteworks.postgres.mode=cloudnativepg", recipe)
	s.shell(t, t.TempDir(), documented(t, s.root, "docs/operate/backup.md", recipe))
	both.continues(t, s)
}

func inTheTestsBucket(recipe string) string {
	return strings.NewReplacer(
		"https://s3.eu-central-1.amazonaws.com", "http://bucket.cnpg-system:6443",
		"=id=…", "=id=test", "=secret=…", "=secret=test-secret",
	).Replace(recipe)
}

// The backup begins on three running instances, whose pods all get the plugin.
func loseAClusterWithCloudNativePG(t *testing.T) {
	withCloudNativePG(t)
	lost := ownPlatform(t)
	way, folder := guide(t, lost.root, "CloudNativePG"), t.TempDir()
	lost.shell(t, folder, "echo 'noteworks: {postgres: {mode: cloudnativepg}}' >values.yaml")
	lost.shell(t, folder, "helm install noteworks $CHART --wait --values values.yaml")
	lost.shell(t, folder, inTheTestsBucket(way.save))
	both := lost.pair(t)
	lost.shell(t, folder, way.keys+archiveTheLastChanges)
	must(t, lost.remove())

	s := ownPlatform(t).stack
	s.shell(t, folder, inTheTestsBucket(way.restore))
	both.continues(t, s)
}
