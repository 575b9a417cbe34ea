//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

// applyRendered renders the chart without the cluster, as Argo CD does, passes the result through a
// filter, applies it, and waits for its Job and its pods.
func (s *stack) applyRendered(t *testing.T, filter string, args ...string) {
	t.Helper()
	s.shell(t, t.TempDir(), fmt.Sprintf(`helm template %s %s --namespace %s %s | %s >rendered.yaml
kubectl delete job --all
kubectl apply --server-side --force-conflicts --filename rendered.yaml
kubectl wait --for condition=Complete job --all --timeout 2m
kubectl rollout status deployment,statefulset --timeout 4m`,
		release, packed("noteworks"), s.namespace, strings.Join(append(values(), args...), " "), filter))
}

func TestARenderingWithoutAClusterInstallsAndTheNextOneChangesNothing(t *testing.T) {
	s := ownStack(t)
	s.applyRendered(t, "cat")
	both := s.pair(t)
	serving := func() map[types.UID]bool {
		pods, err := s.pods(t.Context(), "")
		must(t, err)
		found := map[types.UID]bool{}
		for _, p := range pods {
			if p.Labels["job-name"] == "" {
				found[p.UID] = true
			}
		}
		return found
	}
	before := serving()
	s.keepsSecrets(t, func() { s.applyRendered(t, "cat") })
	if !maps.Equal(before, serving()) {
		t.Error("a pod was replaced")
	}
	both.continues(t, s)
}

// The filter does what OpenShift's admission does: an id of the namespace's range, and the group 0.
func TestTheStackRunsWithTheIDsThatAClusterAssigns(t *testing.T) {
	s := ownStack(t)
	s.applyRendered(t, `sed -E 's/^( +)fsGroupChangePolicy:/\1runAsUser: 1000680000\n\1runAsGroup: 0\n\1fsGroup: 1000680000\n&/'`, "--set", "global.assignedIDs=true")
	s.pair(t).continues(t, s)
}

func TestAnInstallationByHelmKeepsItsPasswordsAndNotesWithoutHelm(t *testing.T) {
	s := ownStack(t)
	_, err := s.helm(append([]string{"install", release, packed("noteworks"), "--wait"}, values()...)...)
	must(t, err)
	both := s.pair(t)
	s.keepsSecrets(t, func() { s.applyRendered(t, "cat") })
	both.continues(t, s)
}
