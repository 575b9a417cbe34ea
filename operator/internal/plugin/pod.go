package plugin

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"noteworks.dev/operator/internal/outage"
)

// setting returns an environment variable of the pod's first container.
func setting(pod *corev1.Pod, name string) string {
	for _, v := range pod.Spec.Containers[0].Env {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}

// trouble says why a pod does not serve, and which command tells more. Both are empty if it serves, has
// done its work or is being replaced.
func trouble(pod *corev1.Pod) (why, command string) {
	if outage.IsReady(*pod) || pod.Status.Phase == corev1.PodSucceeded || pod.DeletionTimestamp != nil {
		return "", ""
	}
	describe := fmt.Sprintf("kubectl describe pod --namespace %s %s", pod.Namespace, pod.Name)
	logs := fmt.Sprintf("kubectl logs --namespace %s %s", pod.Namespace, pod.Name)
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		switch waiting := c.State.Waiting; {
		case waiting != nil && c.LastTerminationState.Terminated != nil:
			return waiting.Reason + " after " + c.LastTerminationState.Terminated.Reason, logs + " --container " + c.Name + " --previous"
		case waiting != nil:
			return strings.TrimSpace(waiting.Reason + " " + waiting.Message), describe
		case c.State.Running != nil && !c.Ready:
			return "it runs and is not ready; its log says what it waits for", logs + " --container " + c.Name
		}
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return c.Message, describe
		}
	}
	return string(pod.Status.Phase), describe
}
