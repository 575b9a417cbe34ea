//go:build e2e

package e2e

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// underWay is how many requests a killed pod may have been processing, one for each person of
	// the load. All of them are lost.
	underWay = 16
	// unnoticed is how long Kubernetes may still send connections to a dead pod, until the
	// Service's endpoints are updated.
	unnoticed = 5 * time.Second
)

// The kernel kills without a warning: the pod's current requests are lost, but no acknowledged
// change, and the other pod continues. With a gateway pod, new connections also fail until
// Kubernetes has noticed its end, because no proxy in front of the gateways retries them.
func runOutOfMemory(t *testing.T) {
	s := sharedStack(t)
	s.inPairs(t)
	shifts := s.shifts(t, 2)
	load := startLoad(t, s, underWay, 120)
	served := s.alwaysServed(t, services()...)
	for _, chart := range services() {
		began := time.Now()
		s.starve(t, chart)
		took := time.Since(began)
		s.requireRolledOut(t, chart)
		lost, over := load.since(began), time.Duration(0)
		if len(lost) > 0 {
			over = lost[len(lost)-1].began.Sub(lost[0].began)
		}
		t.Logf("%-8s killed after %v: %d requests lost, which began within %v", chart, took.Round(time.Second), len(lost), over.Round(time.Millisecond))
		if over > unnoticed || chart != "gateway" && len(lost) > underWay {
			t.Errorf("a killed pod of %s lost more than its current requests:\n%s", chart, describe(lost))
		}
	}
	load.end()
	served(t)
	for _, result := range shifts.end(t) {
		if result.Outage > healing {
			t.Errorf("there was no response for %v", result.Outage)
		}
	}
}

func TestNATSPostgreSQLOrJaegerRunsOutOfMemory(t *testing.T) {
	s := sharedStack(t)
	// A new Jaeger grows with each trace. One that has served other tests reuses its memory, and outlives the limit.
	killed, err := s.kill(t.Context(), "jaeger")
	must(t, err)
	s.requireReplaced(t, "jaeger", killed)
	for _, chart := range []string{"nats", "postgres", "jaeger"} {
		t.Run(chart, func(t *testing.T) { s.outlives(t, func() { s.starve(t, chart) }) })
	}
}

// starve makes the kernel kill a container for its memory: it lowers the limit to what the
// container uses. Then it deletes the pod and waits for the new one.
func (s *stack) starve(t *testing.T, chart string) {
	t.Helper()
	pods, err := s.pods(t.Context(), chart)
	must(t, err)
	pod := pods[0]
	s.podWatch.expect(pod.Namespace, pod.Name)
	end := s.squeeze(t, pod)
	eventually(t, 2*time.Minute, pod.Name+" is killed for its memory", func(ctx context.Context) error {
		now, err := s.kube.CoreV1().Pods(s.namespace).Get(ctx, pod.Name, metav1.GetOptions{})
		if err == nil && !outOfMemory(now) {
			err = errors.New(stateOf(*now))
		}
		return err
	})
	end()
	must(t, s.kube.CoreV1().Pods(s.namespace).Delete(t.Context(), pod.Name, metav1.DeleteOptions{}))
	s.requireReplaced(t, chart, []string{pod.Name})
}

// squeezing repeatedly lowers a container's memory limit to its usage, so that the next allocation
// exceeds it. It finds the control group, of version 1 or 2, by its name. The kubelet refuses such
// a low limit, so this cannot be done through the API.
const squeezing = `
shopt -s globstar nullglob
found=(/cgroup/**/*"$CONTAINER"*/)
((${#found[@]} > 0)) || { echo "no control group of $CONTAINER"; exit 1; }
lower() { for less in 1048576 65536 4096; do echo $(($(<"$1") - less)) 2>/dev/null >"$2" && return; done; }
while :; do
	for d in "${found[@]}"; do
		[[ -f $d/memory.max ]] && lower "$d/memory.current" "$d/memory.max"
		[[ -f $d/memory.limit_in_bytes ]] && lower "$d/memory.usage_in_bytes" "$d/memory.limit_in_bytes"
	done
	sleep 0.1
done`

// squeeze runs squeezing on the pod's node until end. Its own pod is in kube-system, because the
// test's namespace allows no privileged pods.
func (s *stack) squeeze(t *testing.T, victim corev1.Pod) (end func()) {
	t.Helper()
	_, container, _ := strings.Cut(victim.Status.ContainerStatuses[0].ContainerID, "://")
	privileged, directory := true, corev1.HostPathDirectory
	pods := s.kube.CoreV1().Pods(metav1.NamespaceSystem)
	one, err := pods.Create(t.Context(), &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{GenerateName: "squeeze-"},
		Spec: corev1.PodSpec{
			NodeName: victim.Spec.NodeName, RestartPolicy: corev1.RestartPolicyNever,
			Containers: []corev1.Container{{
				Name: "squeeze", Image: shellImage, ImagePullPolicy: corev1.PullIfNotPresent, Command: []string{"bash", "-c", squeezing},
				Env:             []corev1.EnvVar{{Name: "CONTAINER", Value: container}},
				SecurityContext: &corev1.SecurityContext{Privileged: &privileged, RunAsUser: new(int64)},
				VolumeMounts:    []corev1.VolumeMount{{Name: "cgroup", MountPath: "/cgroup"}},
			}},
			Volumes: []corev1.Volume{{Name: "cgroup", VolumeSource: corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/sys/fs/cgroup", Type: &directory}}}},
		},
	}, metav1.CreateOptions{})
	must(t, err)
	end = func() {
		_ = pods.Delete(context.WithoutCancel(t.Context()), one.Name, *metav1.NewDeleteOptions(0)) // it may be deleted already
	}
	t.Cleanup(end)
	return end
}

// shellImage contains bash. The cluster has it already, for the stack's PostgreSQL.
const shellImage = "docker.io/library/postgres:18.7"

func outOfMemory(p *corev1.Pod) bool {
	const reason = "OOMKilled"
	for _, c := range p.Status.ContainerStatuses {
		for _, ended := range []*corev1.ContainerStateTerminated{c.State.Terminated, c.LastTerminationState.Terminated} {
			if ended != nil && ended.Reason == reason {
				return true
			}
		}
	}
	return false
}
