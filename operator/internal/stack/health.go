package stack

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"noteworks.dev/operator/internal/outage"
)

// A finding is a problem of an object, with its severity.
type finding struct {
	rank            int
	reason, message string
}

// Severities, worst first. Problems that do not solve themselves come first.
const (
	failing = iota
	pending
	starting
)

// judge returns the stack's state: ready, or the worst problem of its objects, pods and volume
// claims.
func judge(objects []*unstructured.Unstructured, pods []corev1.Pod, claims []corev1.PersistentVolumeClaim) State {
	var found []finding
	for i := range pods {
		found = append(found, ofPod(&pods[i])...)
	}
	for i := range claims {
		found = append(found, ofClaim(&claims[i])...)
	}
	for _, o := range objects {
		found = append(found, ofObject(o)...)
	}
	if len(found) == 0 {
		return State{Ready: true, Reason: Ready, Message: ReadyMessage}
	}
	worst := slices.MinFunc(found, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), strings.Compare(a.message, b.message))
	})
	return State{Reason: worst.reason, Message: worst.message}
}

// judgeSuspended returns the state of a suspended stack, which should have no pods.
func judgeSuspended(pods []corev1.Pod) State {
	if len(pods) > 0 {
		return State{Reason: Suspending, Message: fmt.Sprintf("waits for %d of its pods to stop, such as %s", len(pods), pods[0].Name)}
	}
	return State{Reason: Suspended, Message: "the stack runs no pods; its volumes and passwords are kept. Set spec.suspended to false to start it again"}
}

// ofObject applies the rules of kstatus: has the cluster reached the object's spec?
func ofObject(o *unstructured.Unstructured) []finding {
	if at := o.GetDeletionTimestamp(); at != nil {
		return []finding{{starting, Progressing, fmt.Sprintf("%s is being deleted; it is created again afterwards%s", called(o), held(o.GetFinalizers()))}}
	}
	if o.GetKind() == "PersistentVolumeClaim" {
		return nil // ofClaim checks these
	}
	result, err := status.Compute(o)
	if err != nil {
		return []finding{{starting, Progressing, fmt.Sprintf("%s: %v", called(o), err)}}
	}
	text := fmt.Sprintf("%s: %s", called(o), result.Message)
	if total, ready := podsOf(o); ready < total {
		text = fmt.Sprintf("%s: %d of %d pods ready", called(o), ready, total)
	}
	if refusal := replicaFailure(o); refusal != "" {
		return []finding{{failing, PodsFailing, fmt.Sprintf("%s: cannot create pods: %s", called(o), refusal)}}
	}
	switch result.Status {
	case status.CurrentStatus:
		return nil
	case status.FailedStatus:
		return []finding{{failing, PodsFailing, text + ": " + result.Message}}
	default:
		return []finding{{starting, Progressing, text}}
	}
}

// podsOf returns the number of wanted and of ready pods of a workload.
func podsOf(o *unstructured.Unstructured) (total, ready int64) {
	if o.GetKind() != "Deployment" && o.GetKind() != "StatefulSet" {
		return 0, 0
	}
	total, _, _ = unstructured.NestedInt64(o.Object, "spec", "replicas")
	ready, _, _ = unstructured.NestedInt64(o.Object, "status", "readyReplicas")
	return total, ready
}

// replicaFailure returns why a Deployment cannot create pods, for example a quota or Pod Security.
func replicaFailure(o *unstructured.Unstructured) string {
	conditions, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
	for _, c := range conditions {
		if of, _ := c.(map[string]any); of["type"] == "ReplicaFailure" && of["status"] == "True" {
			message, _ := of["message"].(string)
			return message
		}
	}
	return ""
}

func ofClaim(c *corev1.PersistentVolumeClaim) []finding {
	switch {
	case c.DeletionTimestamp != nil:
		return []finding{{pending, VolumesPending, fmt.Sprintf("PersistentVolumeClaim %s is being deleted%s", c.Name, held(c.Finalizers))}}
	case c.Status.Phase == corev1.ClaimBound:
		return nil
	case c.Status.Phase == corev1.ClaimLost:
		return []finding{{failing, VolumesPending, fmt.Sprintf("PersistentVolumeClaim %s has lost its volume: restore it from a backup", c.Name)}}
	case c.Spec.StorageClassName == nil || *c.Spec.StorageClassName == "":
		return []finding{{pending, VolumesPending, fmt.Sprintf("PersistentVolumeClaim %s waits: the cluster has no default storage class; "+
			"set spec.dedicated.storage.className of a new NoteWorkspace, or define a default class", c.Name)}}
	}
	return []finding{{pending, VolumesPending, fmt.Sprintf("PersistentVolumeClaim %s waits for a volume of storage class %s: see kubectl describe pvc %s",
		c.Name, *c.Spec.StorageClassName, c.Name)}}
}

// ofPod returns a pod's problem, if it will not solve itself.
func ofPod(p *corev1.Pod) []finding {
	found := outage.Diagnose(p)
	if !found.Lasting {
		return nil
	}
	return []finding{{failing, PodsFailing, "pod " + p.Name + " " + found.Cause + outage.BeforeToDo + found.ToDo}}
}

func held(finalizers []string) string {
	if len(finalizers) == 0 {
		return ""
	}
	return ", blocked by the finalizer " + strings.Join(finalizers, ", ")
}
