package controller

import (
	"strings"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/stack"
)

const pausedMessage = "the stack is paused, so it is not repaired, changed, stopped, moved or upgraded: " +
	"remove the annotation " + v1alpha1.PausedAnnotation + " to resume"

// unapplied says which fields of a ready workspace's spec have no effect, and what to do.
func (o *observation) unapplied(done outcome) (all []string) {
	spec := &o.Workspace.Spec
	if email := o.Have.GetOwnerEmail(); email != "" && !strings.EqualFold(email, spec.Owner.Email) {
		all = append(all, "spec.owner.email is not applied, because it names only the first owner, and the owner is "+
			email+": hand the workspace over to a member with kubectl noteworks make-owner, or, if it is unused, "+
			"delete it with deletionPolicy: Delete and create it again")
	} else if name := strings.TrimSpace(spec.Owner.Name); email != "" && name != "" && name != o.Have.GetOwnerName() {
		all = append(all, "spec.owner.name is not applied, because the owner changes their name in the app")
	}
	if done.restored.Reason == condition.ReasonNotRestored {
		all = append(all, "spec.restoreFrom is not applied, because the workspace has data: "+
			"use spec.recover to replace that")
	}
	if spec.Dedicated != nil && spec.Isolation != v1alpha1.IsolationDedicated {
		all = append(all, "spec.dedicated has no effect without isolation: Dedicated")
	}
	if o.applied.Reason == stack.UpgradeQueued || o.applied.Reason == stack.UpgradeHeld {
		all = append(all, "changes of spec.dedicated wait for the stack's upgrade: see the condition StackReady")
	}
	if o.Workspace.IsPaused() && !o.Paused() {
		all = append(all, "the annotation "+v1alpha1.PausedAnnotation+
			" has no effect without a dedicated stack, or in a rehearsal")
	}
	if o.applied.Overridden != "" {
		all = append(all, "spec.dedicated is not applied where the operator's stacks.values override it: "+
			"ask its administrator to remove "+o.applied.Overridden)
	}
	return all
}
