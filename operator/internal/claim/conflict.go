package claim

import (
	"cmp"
	"strings"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
)

// Conflict returns the reason why another of all workspaces has the slug or the host of ws, or "". Hosts of shared
// workspaces are left to the user service. A dedicated stack has its own user service, which knows no other
// workspace, so its conflicts are found here, before a stack is created.
func Conflict(ws *v1alpha1.NoteWorkspace, rec *record.Record, all []v1alpha1.NoteWorkspace, baseDomain string) string {
	for i := range all {
		other := &all[i]
		if other.UID == ws.UID || !competes(ws, rec, other) || !precedes(other, ws, rec) {
			continue
		}
		if reason := collision(ws, other, baseDomain); reason != "" {
			return reason
		}
	}
	return ""
}

// competes reports whether the operator has to decide between the two.
func competes(ws *v1alpha1.NoteWorkspace, rec *record.Record, other *v1alpha1.NoteWorkspace) bool {
	sameSlug := other.SlugOrName() == ws.SlugOrName()
	switch {
	case sameSlug && other.Namespace == ws.Namespace:
		return rec.Owner.UID != ws.UID
	case cmp.Or(rec.Isolation, ws.RunsIn()) == v1alpha1.IsolationDedicated,
		other.RunsIn() == v1alpha1.IsolationDedicated:
		return true
	}
	return sameSlug && other.Status.WorkspaceID != "" && !rec.Known() // an emptied database would accept it
}

// collision returns the reason why the two workspaces cannot both have their host names; empty if
// they can.
func collision(mine, other *v1alpha1.NoteWorkspace, baseDomain string) string {
	spelled, _ := strings.CutSuffix(other.Spec.Host, "."+baseDomain)
	if other.SlugOrName() == mine.SlugOrName() || spelled == mine.SlugOrName() {
		return condition.ReasonSlugTaken
	}
	if mine.Spec.Host == "" {
		return ""
	}
	spelled, _ = strings.CutSuffix(mine.Spec.Host, "."+baseDomain)
	if mine.Spec.Host == other.Spec.Host || spelled == other.SlugOrName() {
		return condition.ReasonHostTaken
	}
	return ""
}

// precedes orders workspaces by registration, then age, then name, so that every reconcile comes to
// the same result.
func precedes(other, ws *v1alpha1.NoteWorkspace, rec *record.Record) bool {
	lostStatus := len(ws.Status.Conditions) == 0 && rec.Owner.UID == ws.UID && rec.Known()
	if mine, theirs := hasAddress(ws) || lostStatus, hasAddress(other); mine != theirs {
		return theirs
	}
	return cmp.Or(
		other.CreationTimestamp.Compare(ws.CreationTimestamp.Time),
		cmp.Compare(other.Namespace, ws.Namespace),
		cmp.Compare(other.Name, ws.Name)) < 0
}

// hasAddress reports whether ws has been registered, and has not lost a conflict since. An outage changes nothing.
func hasAddress(ws *v1alpha1.NoteWorkspace) bool {
	reason := condition.Of(ws, v1alpha1.ConditionRegistered).Reason
	return ws.Status.WorkspaceID != "" && reason != condition.ReasonSlugTaken && reason != condition.ReasonHostTaken
}
