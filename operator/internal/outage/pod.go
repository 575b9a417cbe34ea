package outage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Diagnosis says why a pod does not serve. Its texts stay the same for each restart.
type Diagnosis struct {
	// Cause continues a sentence that begins with the pod.
	Cause string
	ToDo  string
	// Lasting means that the problem does not solve itself.
	Lasting bool
}

// manyRestarts is the number of restarts from which a container keeps crashing. Fewer are normal while its
// dependencies start.
const manyRestarts = 3

// migrationRefused precedes the problem and its cure in the last line of the command migrate.
const migrationRefused = "migrate: nothing was changed: "

// Diagnose returns the zero value for a pod that serves, has done its work or is being replaced.
func Diagnose(pod *corev1.Pod) Diagnosis {
	if IsReady(*pod) || pod.Status.Phase == corev1.PodSucceeded || pod.DeletionTimestamp != nil {
		return Diagnosis{}
	}
	describe := fmt.Sprintf("kubectl describe pod --namespace %s %s", pod.Namespace, pod.Name)
	logs := fmt.Sprintf("kubectl logs --namespace %s %s", pod.Namespace, pod.Name)
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			waitsForVolume := strings.Contains(c.Message, "PersistentVolumeClaim")
			lasts := c.Reason == corev1.PodReasonUnschedulable && !waitsForVolume
			return Diagnosis{"has no node: " + c.Message, describe, lasts}
		}
	}
	for _, c := range containers(pod) {
		if found := ofContainer(&c, describe, logs+" --container "+c.Name+" --previous"); found.Cause != "" {
			return found
		}
	}
	if isRunning(pod) {
		return Diagnosis{Cause: "runs and is not ready", ToDo: "read what it waits for: " + logs + " --all-containers"}
	}
	return Diagnosis{Cause: "has not started", ToDo: describe}
}

func ofContainer(c *corev1.ContainerStatus, describe, logs string) Diagnosis {
	waiting := cmp.Or(c.State.Waiting, &corev1.ContainerStateWaiting{})
	end := cmp.Or(lastEnd(c), &corev1.ContainerStateTerminated{})
	keepsCrashing := waiting.Reason == "CrashLoopBackOff" || end.ExitCode != 0 && c.RestartCount >= manyRestarts
	_, cure, isRefused := strings.Cut(end.Message, migrationRefused)
	switch {
	case c.Ready:
	case isRefused && hasCrashed(c):
		return Diagnosis{"has a migration that refuses the database", strings.TrimSpace(cure), keepsCrashing}
	case end.Reason == "OOMKilled":
		return Diagnosis{"needs more memory than the limit of its container " + c.Name + " (OOMKilled)",
			"raise limits.memory, in spec.dedicated.resources or in the chart's values", true}
	case strings.Contains(waiting.Reason, "Image"): // ErrImagePull, ImagePullBackOff and the like take turns
		return Diagnosis{"waits for the image " + c.Image + ", which cannot be pulled (ImagePullBackOff)",
			"check the registry, the tag and the pull secrets: " + describe, true}
	case keepsCrashing, hasCrashed(c):
		return Diagnosis{fmt.Sprintf("crashes (exit code %d)", end.ExitCode), logs, keepsCrashing}
	case strings.HasSuffix(waiting.Reason, "Error"):
		return Diagnosis{"cannot start (" + waiting.Reason + "): " + waiting.Message, describe, true}
	}
	return Diagnosis{}
}

// IsReady reports whether a pod gets requests.
func IsReady(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// isRunning reports whether a container runs, and none has crashed.
func isRunning(pod *corev1.Pod) bool {
	runs := false
	for _, c := range containers(pod) {
		if hasCrashed(&c) {
			return false
		}
		runs = runs || c.State.Running != nil
	}
	return runs
}

// hasCrashed reports whether a container has failed and does not run now.
func hasCrashed(c *corev1.ContainerStatus) bool {
	return c.State.Running == nil && lastEnd(c) != nil && lastEnd(c).ExitCode != 0
}

func lastEnd(c *corev1.ContainerStatus) *corev1.ContainerStateTerminated {
	return cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
}

func containers(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}
