// Package condition has the reasons of a workspace's conditions and events. Its constructors leave the type,
// the generation and the time to the code that writes the status.
package condition

import (
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
)

// True returns a condition that is true.
func True(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

// False returns a condition that is false.
func False(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

// Unknown returns a condition that could not be checked.
func Unknown(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionUnknown, Reason: reason, Message: message}
}

// IsTrue reports whether c is true.
func IsTrue(c metav1.Condition) bool { return c.Status == metav1.ConditionTrue }

// Of returns a condition in the status of ws, or the zero value.
func Of(ws *v1alpha1.NoteWorkspace, conditionType string) metav1.Condition {
	if c := meta.FindStatusCondition(ws.Status.Conditions, conditionType); c != nil {
		return *c
	}
	return metav1.Condition{}
}

// Settled reports whether the status of ws has the condition as true for the present spec.
func Settled(ws *v1alpha1.NoteWorkspace, conditionType string) bool {
	c := Of(ws, conditionType)
	return IsTrue(c) && c.ObservedGeneration == ws.Generation
}

// IsRefusal reports whether the API server would return err again until somebody changes something. Such an
// error belongs in a condition.
func IsRefusal(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) ||
		meta.IsNoMatchError(err)
}

// Taken returns the condition for ReasonSlugTaken or ReasonHostTaken.
func Taken(ws *v1alpha1.NoteWorkspace, reason string) metav1.Condition {
	if reason == ReasonHostTaken {
		return False(reason, "another workspace has the host "+ws.Spec.Host+
			": choose another spec.host, or remove the host from the other workspace")
	}
	return False(reason, "another workspace has the slug "+ws.SlugOrName()+
		", or the retained data of one in another namespace has it: create a NoteWorkspace with another spec.slug")
}
