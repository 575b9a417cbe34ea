//go:build e2e

package e2e

import (
	"strings"
	"testing"
)

func TestASinglePostgreSQLKeepsTheNotes(t *testing.T) {
	s, folder := ownStack(t), t.TempDir()
	must(t, s.install("--wait"))
	both := s.pair(t)
	upgrade := "helm upgrade noteworks " + packed("noteworks") + " --reset-then-reuse-values "

	s.podWatch.expect(s.namespace, "postgres")
	t.Run("in a folder that the group can write", func(t *testing.T) {
		s.shell(t, folder, `kubectl exec noteworks-postgres-0 -- chmod 2770 /var/lib/postgresql/18/docker
kubectl delete pod noteworks-postgres-0
kubectl rollout status statefulset/noteworks-postgres --timeout 2m`)
	})
	t.Run("over the rollback of a wrong setting", func(t *testing.T) {
		s.shell(t, folder, upgrade+`--set postgres.settings.work_men=8MB
timeout 2m sh -c 'until kubectl get pod noteworks-postgres-0 --output yaml | grep work_men; do sleep 1; done'
helm rollback noteworks
kubectl rollout status statefulset/noteworks-postgres --timeout 5m`)
	})
	s.podWatch.check(t)
	t.Run("when its volume grows by the commands that Helm prints", func(t *testing.T) {
		grow := upgrade + "--wait --set postgres.persistence.size=16Gi"
		_, advice, _ := strings.Cut(s.refuses(t, grow, "cannot grow"), "cannot grow")
		s.shell(t, folder, commands(advice)+grow+`
kubectl wait pvc/data-noteworks-postgres-0 --for jsonpath='{.spec.resources.requests.storage}'=16Gi`)
	})
	t.Run("when the chart noteworks-platform refuses its release", func(t *testing.T) {
		s.refuses(t, "helm upgrade noteworks $CHART", "this is a release of the chart noteworks,")
	})
	both.continues(t, s)
}
