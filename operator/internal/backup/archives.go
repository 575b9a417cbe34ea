package backup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/transfer"
	"noteworks.dev/services/noteworks/retention"
)

// List returns the workspace's archives for its status. It runs one Job for each new value of occasion, and
// returns the earlier list with pending until that has ended. After a failure, it tries again only with retry.
func List(
	ctx context.Context, tasks transfer.Runner, ws *v1alpha1.NoteWorkspace, occasion string, retry bool,
) (list *v1alpha1.Archives, pending bool, err error) {
	bucket, last := ws.Spec.Backup.BucketOrNil(), ws.Status.Archives
	sum := sha256.Sum256(fmt.Append(nil, ws.UID, occasion, bucket))
	id := "list-" + hex.EncodeToString(sum[:10])
	if last != nil && last.Listing == id && (last.Error == "" || !retry) {
		return last, false, nil
	}
	state, err := tasks.Run(ctx, listTask(ws, id))
	if err != nil {
		return nil, false, fmt.Errorf("list the archives: %w", err)
	}
	if !state.Done && !state.Blocked {
		return last, true, nil
	}
	list = archivesIn(ws, state.Result)
	if state.Blocked || state.Failed {
		list = cmp.Or(last.DeepCopy(), list)
		list.Error = state.Message
	}
	list.Listing = id
	return list, false, nil
}

func listTask(ws *v1alpha1.NoteWorkspace, id string) transfer.Task {
	bucket := ws.Spec.Backup.BucketOrNil()
	return transfer.Task{Kind: transfer.List, ID: id, Workspace: ws, Archive: transfer.AnyArchive(ws), Bucket: bucket}
}

func archivesIn(ws *v1alpha1.NoteWorkspace, result transfer.Result) *v1alpha1.Archives {
	list := &v1alpha1.Archives{Omitted: result.Omitted}
	for _, a := range result.Archives {
		item := v1alpha1.Archive{
			Name: ws.Name + "/" + a.Name, Time: metav1.NewTime(a.Time), DataID: a.DataID, Notes: a.Notes,
			Bytes: a.Bytes,
		}
		if !a.HeldUntil.IsZero() {
			item.HeldUntil = new(metav1.NewTime(a.HeldUntil))
		}
		list.Items = append(list.Items, item)
	}
	return list
}

// Newest returns the newest archive of the workspace's own data, or nil. If that has no identity, any counts.
func Newest(status *v1alpha1.NoteWorkspaceStatus) *v1alpha1.Archive {
	if status.Archives == nil {
		return nil
	}
	for i, a := range status.Archives.Items {
		if status.DataID == "" || retention.SameData(a.DataID, status.DataID) {
			return &status.Archives.Items[i]
		}
	}
	return nil
}

// Advice names the newest archive and the next command, for a workspace whose data is missing.
func Advice(ws *v1alpha1.NoteWorkspace, status *v1alpha1.NoteWorkspaceStatus) string {
	const bringBack = outage.BeforeToDo + "bring the database back, or "
	name := ws.Name + " --namespace " + ws.Namespace
	switch newest := Newest(status); {
	case newest != nil:
		return fmt.Sprintf("the newest archive is %s, with %d notes", newest.Name, newest.Notes) +
			bringBack + "recover from that archive: kubectl noteworks recover " + name
	case status.Archives == nil:
		return "a Job is listing its archives" + bringBack + "choose one: kubectl noteworks backups " + name
	case len(status.Archives.Items) > 0:
		return "there are only archives of other data" + bringBack + "choose one: kubectl noteworks backups " + name
	case status.Archives.Error != "":
		return "its archives cannot be listed (" + status.Archives.Error + ")" + bringBack +
			"name an archive, or --empty to start without notes: kubectl noteworks recover " + name + " ARCHIVE"
	}
	return "there is no archive" + bringBack + "start without notes: kubectl noteworks recover " + name + " --empty"
}
