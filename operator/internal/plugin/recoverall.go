package plugin

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/condition"
	dedicated "noteworks.dev/operator/internal/stack"
)

// recoveriesAtOnce keeps the databases and the backup storage from having all work at once.
const recoveriesAtOnce = 4

// phase is how far recover --all has come with a workspace.
type phase string

const (
	unaffected phase = ""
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
	// begun has the workspaces whose recovery this run has requested or seen.
	begun map[client.ObjectKey]bool
}

// recoverAll recovers every workspace whose data is missing, and prints a row for each change. It replaces no data
// that is present. After an interruption, the same command continues.
func (p *plugin) recoverAll(ctx context.Context, timeout time.Duration) error {
	m := massRecovery{plugin: p, rows: map[client.ObjectKey]progress{}, begun: map[client.ObjectKey]bool{}}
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
		now := progressOf(ws, m.begun[key])
		m.begun[key] = m.begun[key] || now.phase == recovering
		count[now.phase]++
		m.print(key, now)
		if now.phase == queued {
			waiting = append(waiting, ws)
		}
	}
	for _, ws := range waiting[:min(len(waiting), max(0, recoveriesAtOnce-count[recovering]))] {
		if err := m.requestRecovery(ctx, ws, newRequest(backup.Newest(&ws.Status).Name)); err != nil {
			return nil, err
		}
		m.begun[client.ObjectKeyFromObject(ws)] = true
	}
	return count, nil
}

func progressOf(ws *v1alpha1.NoteWorkspace, begun bool) progress {
	ready, outcome := condition.Of(ws, v1alpha1.ConditionReady), condition.Of(ws, v1alpha1.ConditionRecovered)
	isSeen := ready.ObservedGeneration >= ws.Generation
	isMissing := ready.Reason == condition.ReasonDataMissing
	newest := backup.Newest(&ws.Status)
	switch {
	case ws.DeletionTimestamp != nil:
		return progress{}
	case !isSeen && begun:
		return progress{recovering, "requested"}
	case !isSeen:
		return progress{starting, "the operator has not seen it yet"}
	case outcome.Reason == condition.ReasonRecovering:
		return progress{recovering, outcome.Message}
	case begun && outcome.Reason != condition.ReasonRecovered:
		return progress{failed, ready.Message}
	case begun && (condition.IsTrue(ready) || ws.Spec.Suspended || condition.IsStalled(ready.Reason) && !isMissing):
		return progress{recovered, ready.Message}
	case begun:
		return progress{recovering, "opening"}
	case isMissing && newest != nil:
		return progress{queued, fmt.Sprintf("%s, with %d notes", newest.Name, newest.Notes)}
	case isMissing && ws.Status.Archives == nil:
		return progress{starting, "its archives are being listed"}
	case isMissing:
		return progress{failed, ready.Message}
	case ws.Status.WorkspaceID != "" || ready.Reason == condition.ReasonSuspended:
		return progress{}
	case condition.IsStalled(ready.Reason) && ready.Reason != dedicated.PodsFailing: // pods may yet start
		return progress{failed, ready.Message}
	}
	return progress{starting, ready.Reason}
}

func (m massRecovery) print(key client.ObjectKey, now progress) {
	if now.phase == unaffected || now == m.rows[key] {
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
	say(m.out, "%d recovered, %d failed, %d left as they are.\n", count[recovered], count[failed], count[unaffected])
	if count[failed] > 0 {
		return errWrong
	}
	return nil
}
