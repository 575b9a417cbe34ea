//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"
)

// No kubelet runs these nodes, which the scheduler does not notice. The first is so large that it would get
// all pods. The pods tolerate the taints of nodes that do not respond.
const extraNodes = `
node() {
  kubectl create --filename - <<YAML
apiVersion: v1
kind: Node
metadata: {name: $1, labels: {kubernetes.io/hostname: $1, e2e: extra}}
spec: {taints: [{key: $3, effect: NoSchedule}]}
status: {capacity: {cpu: $2, memory: $2Gi, ephemeral-storage: 100Gi, pods: 100}}
YAML
}
node worker-1 64 e2e
node worker-2 2 e2e
node worker-3 2 e2e
node control-plane 2 node-role.kubernetes.io/control-plane
cat >nodes.yaml <<YAML
note:
  nodeSelector: {e2e: extra}
  tolerations:
    - {key: e2e, operator: Exists}
    - {key: node.kubernetes.io/not-ready, operator: Exists}
    - {key: node.kubernetes.io/unreachable, operator: Exists}
YAML`

const applyNoteService = `
helm template %[1]s charts/noteworks --values charts/noteworks/values-%[2]s.yaml --values nodes.yaml \
  --set note.autoscaling.enabled=false,note.replicas=%[3]d \
  --show-only charts/note/templates/serviceaccount.yaml --show-only charts/note/templates/deployment.yaml |
  kubectl apply --filename -`

func TestTheSchedulerSpreadsPodsBesideATaintedControlPlane(t *testing.T) {
	s, folder := ownStack(t), t.TempDir()
	t.Cleanup(func() {
		s.shell(t, folder, `kubectl delete deployment,replicaset --all
kubectl delete node --selector e2e=extra
kubectl delete pod --all --force`)
	})
	s.shell(t, folder, extraNodes)
	schedule := func(release, profile string, replicas int) (podsByNode map[string]int) {
		s.shell(t, folder, fmt.Sprintf(applyNoteService, release, profile, replicas))
		eventually(t, 30*time.Second, "the pods of "+release+" are scheduled", func(ctx context.Context) error {
			pods, err := s.pods(ctx, "note,app.kubernetes.io/instance="+release)
			podsByNode = map[string]int{}
			for _, p := range pods {
				podsByNode[p.Spec.NodeName]++
			}
			if err == nil && (len(pods) < replicas || podsByNode[""] > 0) {
				err = fmt.Errorf("they are on %v", podsByNode)
			}
			return err
		})
		return podsByNode
	}

	if got := schedule("small", "small", 2); len(got) != 2 {
		t.Errorf("without zones, the pods of small are on %v", got)
	}
	if got := schedule("ha", "ha", 4); !slices.Equal(slices.Sorted(maps.Values(got)), []int{1, 1, 2}) {
		t.Errorf("the pods of ha are on %v", got)
	}
	s.shell(t, folder, `kubectl label node worker-1 worker-2 topology.kubernetes.io/zone=a
kubectl label node worker-3 topology.kubernetes.io/zone=b`)
	if got := schedule("zones", "small", 2); got["worker-3"] != 1 {
		t.Errorf("with zones, the pods of small are on %v", got)
	}
}
