package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// annotationRun repeats a backup's status. Velero and kubectl restore annotations and no status, and a restored
// backup that ran again would push the real archives out of keep.
const annotationRun = "noteworks.dev/run"

// run is the value of annotationRun.
type run struct {
	// UID is that of the object for which the Job was started.
	UID    types.UID                          `json:"uid"`
	Status v1alpha1.NoteWorkspaceBackupStatus `json:"status"`
}

// remember writes the annotation, if it differs.
func (r *Reconciler) remember(
	ctx context.Context, b *v1alpha1.NoteWorkspaceBackup, status v1alpha1.NoteWorkspaceBackupStatus,
) error {
	text, err := json.Marshal(run{b.UID, status})
	if err != nil || b.Annotations[annotationRun] == string(text) {
		return err
	}
	before := b.DeepCopy()
	metav1.SetMetaDataAnnotation(&b.ObjectMeta, annotationRun, string(text))
	return r.Client.Patch(ctx, b, client.MergeFrom(before))
}

// recall returns the status of b with what its annotation knows, and whether it has ended. A restored object has.
func recall(b *v1alpha1.NoteWorkspaceBackup) (status v1alpha1.NoteWorkspaceBackupStatus, ended bool) {
	var last run
	_ = json.Unmarshal([]byte(b.Annotations[annotationRun]), &last) // a new backup has none
	was := (v1alpha1.NoteWorkspaceBackup{Status: last.Status})
	if was.Complete() && was.Status.Time != nil || was.Failed() {
		return last.Status, true
	}
	status = *b.Status.DeepCopy()
	status.Archive = cmp.Or(status.Archive, last.Status.Archive)
	if last.UID == b.UID || last.UID == "" && !looksRestored(b) {
		return status, false
	}
	setState(&status, b.Generation, failed("this object was restored without its result, and does not run again"))
	return status, true
}

// looksRestored is for objects without the annotation, such as those of releases before 0.5.0.
func looksRestored(b *v1alpha1.NoteWorkspaceBackup) bool {
	const clockSkew = 10 * time.Minute
	scheduled, err := time.Parse(timeInName, strings.TrimPrefix(b.Name, b.Spec.Workspace+"-"))
	late := err == nil && isScheduled(b) && b.CreationTimestamp.Sub(scheduled) > clockSkew
	return late || b.Labels["velero.io/restore-name"] != ""
}
