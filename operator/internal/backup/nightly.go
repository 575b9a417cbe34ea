package backup

import (
	"fmt"
	"hash/crc32"
	"time"

	"github.com/robfig/cron/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/services/noteworks/retention"
)

// Nightly is the default schedule if nobody has set one. Its backups have their own retention.
const Nightly = retention.Nightly

// Setting is the schedule that holds for a workspace.
type Setting struct {
	// Cron is as in a crontab. It is empty for no backups.
	Cron    string
	Nightly bool
}

// SettingOf takes the operator's default, which is Nightly, a schedule or empty.
func SettingOf(ws *v1alpha1.NoteWorkspace, byDefault string) Setting {
	switch {
	case ws.Spec.Backup != nil:
		return Setting{Cron: ws.Spec.Backup.Schedule}
	case byDefault != Nightly:
		return Setting{Cron: byDefault}
	}
	const firstHour, hours = 1, 4 // in UTC; the hash spreads the workspaces over them
	minute := crc32.ChecksumIEEE([]byte(ws.SlugOrName())) % (hours * 60)
	return Setting{Cron: fmt.Sprintf("%d %d * * *", minute%60, firstHour+minute/60), Nightly: true}
}

func isNightly(b *v1alpha1.NoteWorkspaceBackup) bool { return b.Labels[labelScheduled] == Nightly }

// keepOf returns how many backups of the kind of b are kept.
func keepOf(ws *v1alpha1.NoteWorkspace, b *v1alpha1.NoteWorkspaceBackup) int32 {
	if isNightly(b) {
		return retention.NightlyKeep
	}
	return ws.Spec.Backup.KeepOrDefault()
}

// awaitFirstNight returns the condition BackedUp while a workspace that is older than its nightly schedule waits
// for its time, and otherwise zero. So an upgrade does not back up all workspaces during the day.
func (s Schedule) awaitFirstNight(times cron.Schedule) metav1.Condition {
	const newFor = time.Hour
	since := s.Now
	if c := condition.Of(s.Workspace, v1alpha1.ConditionBackedUp); c.Status == metav1.ConditionUnknown {
		since = c.LastTransitionTime.Time
	}
	first := times.Next(since.UTC())
	if !s.Nightly || since.Sub(s.Workspace.CreationTimestamp.Time) < newFor || !first.After(s.Now) {
		return metav1.Condition{}
	}
	message := "the first nightly backup begins at " + first.Format(time.RFC3339)
	return condition.Unknown(condition.ReasonBackupRunning, message)
}
