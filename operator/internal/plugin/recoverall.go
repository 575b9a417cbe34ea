package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	dedicated "noteworks.dev/operator/internal/stack"
	"noteworks.dev/services/noteworks/retention"
)

// recoveriesAtOnce keeps the databases and the backup storage from having all work at once.
const recoveriesAtOnce = 4

// phase is how far recover --all has come with a workspace.
type phase string

const (
	skipped    phase = "Skipped"
	starting   phase = "Starting"
	queued     phase = "Queued"
	recovering phase = "Recovering"
	recovered  phase = "Recovered"
	failed     phase = "Failed"
)

// progress is a row of the table.
type progress struct {
	phase  phase
	detail string
}

// massRecovery is one run of recover --all.
type massRecovery struct {
	*plugin
	rows map[client.ObjectKey]progress
	// taken describes the archive of each recovery that this run has requested or seen.
	taken map[client.ObjectKey]string
}

// recoverAll recovers every workspace whose data is missing, and prints a row for each change. It replaces no data
// that is present. After an interruption, the same command continues.
func (p *plugin) recoverAll(ctx context.Context, timeout time.Duration) error {
	m := massRecovery{plugin: p, rows: map[client.ObjectKey]progress{}, taken: map[client.ObjectKey]string{}}
	late := time.After(timeout)
	for tick := time.Tick(time.Second); ; {
		count, err := m.advance(ctx)
		if err != nil {
			return err
		}
		left := count[starting] + count[queued] + count[recovering]
		if left == 0 {
			return m.summarize(count)
		}
		select {
		case <-tick:
		case <-ctx.Done():
			return ctx.Err()
		case <-late:
			return fmt.Errorf("%d are not done within %s; run the command again to continue", left, timeout)
		}
	}
}

// advance requests as many recoveries as may run, and counts the workspaces in each phase.
func (m massRecovery) advance(ctx context.Context) (count map[phase]int, _ error) {
	all, err := m.workspaces(ctx, *m.flags.Namespace, nil)
	if err != nil {
		return nil, err
	}
	count = map[phase]int{}
	var waiting []*v1alpha1.NoteWorkspace
	for i := range all {
		ws, key := &all[i], client.ObjectKeyFromObject(&all[i])
		if _, seen := m.rows[key]; !seen && mayBeOutdated(ws) {
			if err := m.listAgain(ctx, ws); err != nil {
				return nil, err
			}
		}
		now := progressOf(ws, m.taken[key])
		if now.phase == recovering && m.taken[key] == "" {
			m.taken[key] = describeRequest(ws)
		}
		count[now.phase]++
		m.print(key, now)
		if now.phase == queued {
			waiting = append(waiting, ws)
		}
	}
	for _, ws := range waiting[:min(len(waiting), max(0, recoveriesAtOnce-count[recovering]))] {
		archive := folderOf(ws).Archive
		if err := m.requestRecovery(ctx, ws, newRequest(archive.Name)); err != nil {
			return nil, err
		}
		m.taken[client.ObjectKeyFromObject(ws)] = describeArchive(archive)
	}
	return count, nil
}

func describeArchive(a *v1alpha1.Archive) string {
	age := duration.HumanDuration(max(0, time.Since(a.Time.Time)))
	return fmt.Sprintf("%s, %s old, with %d notes", a.Name, age, a.Notes)
}

// describeRequest is for a recovery that began before this run.
func describeRequest(ws *v1alpha1.NoteWorkspace) string {
	name := cmp.Or(ws.Spec.Recover, &v1alpha1.Recover{}).Archive
	for _, a := range cmp.Or(ws.Status.Archives, &v1alpha1.Archives{}).Items {
		if a.Name == name {
			return describeArchive(&a)
		}
	}
	return cmp.Or(name, "without an archive")
}

func needsArchive(ws *v1alpha1.NoteWorkspace) bool {
	reason := condition.Of(ws, v1alpha1.ConditionReady).Reason
	return reason == condition.ReasonDataMissing || reason == condition.ReasonStorageUnreadable
}

// hasOpenedNew reports whether the workspace has begun without earlier data within the last day.
func hasOpenedNew(ws *v1alpha1.NoteWorkspace) bool {
	isOpen := condition.IsTrue(condition.Of(ws, v1alpha1.ConditionReady))
	return isOpen && ws.Status.DataID == string(ws.UID) && time.Since(ws.CreationTimestamp.Time) < 24*time.Hour
}

// mayBeOutdated reports whether somebody may just have repaired or corrected the storage that was listed.
func mayBeOutdated(ws *v1alpha1.NoteWorkspace) bool {
	return hasOpenedNew(ws) || needsArchive(ws) && folderOf(ws).Meaning == plan.Unknown
}

// progressOf takes the description of the archive, if the recovery has begun.
func progressOf(ws *v1alpha1.NoteWorkspace, taken string) progress {
	ready, outcome := condition.Of(ws, v1alpha1.ConditionReady), condition.Of(ws, v1alpha1.ConditionRecovered)
	isSeen := ready.ObservedGeneration >= ws.Generation
	switch {
	case ws.DeletionTimestamp != nil:
		return progress{skipped, "it is being deleted"}
	case !isSeen && taken != "":
		return progress{recovering, "requested"}
	case !isSeen:
		return progress{starting, "the operator has not seen it yet"}
	case outcome.Reason == condition.ReasonRecovering:
		return progress{recovering, outcome.Message}
	case taken == "":
		return progressBeforeRecovery(ws, ready)
	case outcome.Reason != condition.ReasonRecovered:
		return progress{failed, ready.Message}
	case condition.IsTrue(ready), ws.Spec.Suspended, condition.IsStalled(ready.Reason) && !needsArchive(ws):
		return progress{recovered, taken}
	}
	return progress{recovering, "opening"}
}

func progressBeforeRecovery(ws *v1alpha1.NoteWorkspace, ready metav1.Condition) progress {
	isRestoring := condition.Of(ws, v1alpha1.ConditionRestored).Status == metav1.ConditionFalse
	switch folder := folderOf(ws); {
	case (needsArchive(ws) || hasOpenedNew(ws)) && !isListed(ws):
		return progress{starting, "its archives are being listed"}
	case needsArchive(ws) && folder.Meaning == plan.Recoverable:
		return progress{queued, describeArchive(folder.Archive)}
	case needsArchive(ws):
		return progress{failed, ready.Message}
	case ws.Status.DataID == "" && ready.Reason == condition.ReasonSuspended:
		return progress{failed, "it has no data in this cluster, and is checked only when you resume it"}
	case ws.Status.WorkspaceID != "" && !isRestoring:
		return progressWithData(ws, ready)
	case condition.IsStalled(ready.Reason) && ready.Reason != dedicated.PodsFailing: // pods may yet start
		return progress{failed, ready.Message}
	}
	return progress{starting, ready.Reason}
}

// progressWithData also finds a workspace that opened empty, because the operator had the wrong storage then.
func progressWithData(ws *v1alpha1.NoteWorkspace, ready metav1.Condition) progress {
	if earlier := plan.EarlierArchive(ws, ws.Status.Archives, ws.Status.DataID); earlier != nil {
		return progress{failed, backup.EarlierArchiveAdvice(ws, earlier)}
	}
	newest := plan.FolderOf(ws.Status.Archives, "")
	isIgnored := ws.Annotations[plan.IgnoreEarlierArchives] == "true"
	if a := newest.Archive; a != nil && !isIgnored && !retention.SameData(a.DataID, ws.Status.DataID) {
		return progress{failed, "it has other data than its newest archive " + a.Name +
			": recover from that by its name, or keep the present data by backing it up"}
	}
	notes := cmp.Or(ws.Status.Usage, &v1alpha1.Usage{}).Notes
	return progress{skipped, fmt.Sprintf("it is %s with %d notes; %s", ready.Reason, notes, newest.Message)}
}

func (m massRecovery) print(key client.ObjectKey, now progress) {
	last := m.rows[key]
	isIdle := now.phase == skipped || now.phase == queued // only an age or a count can change
	if now == last || isIdle && now.phase == last.phase {
		return
	}
	const row = "%-8s  %-32s  %-10s  %s\n"
	if len(m.rows) == 0 {
		say(m.out, row, "TIME", "WORKSPACE", "STATE", "DETAIL")
	}
	m.rows[key] = now
	say(m.out, row, time.Now().Format(time.TimeOnly), key, now.phase, now.detail)
}

func (m massRecovery) summarize(count map[phase]int) error {
	if len(count) == 0 {
		return errors.New("no NoteWorkspace was found: apply them first, or check --namespace")
	}
	say(m.out, "%d recovered, %d failed, %d left as they are.\n", count[recovered], count[failed], count[skipped])
	if count[failed] > 0 {
		return errWrong
	}
	return nil
}
