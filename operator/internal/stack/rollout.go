package stack

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// A member is a stack as the upgrade order sees it.
type member struct {
	key             string // namespace/name of its NoteWorkspace
	revision, whole string // the applied revision; the last one with which the stack was ready
	started         time.Time
	wasWhole        bool
	suspended       bool
}

// rolling reports whether the stack is being upgraded to the target. A stack that was never ready
// is being created, not upgraded.
func (m member) rolling(target string) bool {
	return m.revision == target && m.whole != target && m.whole != ""
}

// waiting reports whether the stack still needs the upgrade. A suspended stack has no pods and is
// upgraded at once.
func (m member) waiting(target string) bool { return m.revision != target && !m.suspended }

// A rollout limits how many stacks are upgraded at the same time.
type rollout struct {
	target  string
	atOnce  int
	timeout time.Duration
}

// decide returns whether the stack self may be upgraded now. If not, it also returns the reason and
// a message.
//
// Stacks are upgraded in the order of their names, so every reconcile comes to the same result
// without shared state. A stale view only delays upgrades. A stack that was not ready before its
// upgrade takes a place until the timeout, but does not hold others afterwards: its failure says
// nothing about the new version.
func (w rollout) decide(self string, fleet []member, now time.Time) (goes bool, reason, message string) {
	fleet = slices.SortedFunc(slices.Values(fleet), func(a, b member) int { return strings.Compare(a.key, b.key) })
	free, before, done := w.atOnce, 0, 0
	for _, m := range fleet {
		late := now.Sub(m.started) > w.timeout
		switch {
		case m.key == self:
		case m.rolling(w.target) && late && m.wasWhole:
			return false, UpgradeHeld, fmt.Sprintf("stays at its version: the upgrade of %s to %s was not ready within %s; the upgrade continues when that stack is ready",
				m.key, versionOf(w.target), w.timeout)
		case m.rolling(w.target) && !late:
			free--
		case m.waiting(w.target) && m.key < self:
			before++
		case m.whole == w.target:
			done++
		}
	}
	if before < free {
		return true, "", ""
	}
	return false, UpgradeQueued, fmt.Sprintf("waits for its upgrade to %s: %d of %d stacks are upgraded, %d at a time, %d before this one",
		versionOf(w.target), done, len(fleet), w.atOnce, before)
}

// fleet returns all dedicated stacks that have a workspace, except those that the operator may not change.
func (e *Engine) fleet(ctx context.Context) ([]member, error) {
	var parents corev1.ConfigMapList
	if err := e.client.List(ctx, &parents, client.HasLabels{Label, setLabel}); err != nil {
		return nil, fmt.Errorf("list the stacks: %w", err)
	}
	var all v1alpha1.NoteWorkspaceList
	if err := e.client.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the workspaces: %w", err)
	}
	takesPart := map[types.UID]bool{}
	for _, ws := range all.Items {
		state := meta.FindStatusCondition(ws.Status.Conditions, v1alpha1.ConditionStackReady)
		takesPart[ws.UID] = !ws.IsPaused() && (state == nil || state.Reason != NamespaceNotAllowed)
	}
	var found []member
	for i := range parents.Items {
		p := parentIn(&parents.Items[i])
		if !takesPart[p.ownerUID] || parents.Items[i].Annotations[toolingAnnotation] != tooling {
			continue
		}
		found = append(found, member{
			key: parents.Items[i].Namespace + "/" + p.owner, revision: p.revision, whole: p.whole,
			started: p.started, wasWhole: p.wasWhole, suspended: p.suspended,
		})
	}
	return found, nil
}
