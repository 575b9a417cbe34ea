package backup

import (
	"context"
	"crypto/sha256"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/transfer"
)

// ListAgain is an annotation of a NoteWorkspace. Each new value has its folder listed again, and then ends
// status.archives.listing.
const ListAgain = "noteworks.dev/list-archives"

// Storage finds out what the backup storage has.
type Storage struct {
	Client client.Client
	Live   client.Reader
	Tasks  transfer.Runner
	// Namespace is the operator's own, and URL is the platform's storage.
	Namespace, URL string
}

// List returns the workspace's folder. It runs one Job for each storage and occasion. Until that has ended, the list
// is nil, and waiting says why. With retry, a folder whose meaning is unknown is listed again when that Job is gone.
func (s Storage) List(
	ctx context.Context, ws *v1alpha1.NoteWorkspace, occasion string, retry bool,
) (list *v1alpha1.Archives, waiting string, _ error) {
	bucket, again := ws.Spec.Backup.BucketOrNil(), ws.Annotations[ListAgain]
	id := "list-" + digest(ws.UID, occasion, bucket, s.URL, again)
	if last := ws.Status.Archives; last != nil && last.Listing == id+again {
		list = last
	}
	if list != nil && (!retry || plan.FolderOf(list, ws.Status.DataID).Meaning != plan.Unknown) {
		return list, "", nil
	}
	task := transfer.Task{Kind: transfer.List, ID: id, Workspace: ws, Archive: transfer.AnyArchive(ws), Bucket: bucket}
	state, err := s.Tasks.Run(ctx, task)
	if err != nil {
		return nil, "", fmt.Errorf("list the archives: %w", err)
	}
	if !state.Done && !state.Blocked {
		return list, state.Message, nil
	}
	list = archivesIn(ws, state.Result)
	if state.Blocked || state.Failed {
		list.Error = state.Message
	}
	list.Listing = id + again
	return list, "", nil
}

func digest(parts ...any) string {
	return fmt.Sprintf("%.10x", sha256.Sum256(fmt.Append(nil, parts...)))
}

func archivesIn(ws *v1alpha1.NoteWorkspace, result transfer.Result) *v1alpha1.Archives {
	list := &v1alpha1.Archives{
		Omitted: result.Omitted, DeletedAt: optional(result.DeletedAt), Installation: result.Installation,
	}
	for _, a := range result.Archives {
		list.Items = append(list.Items, v1alpha1.Archive{
			Name: ws.Name + "/" + a.Name, Time: metav1.NewTime(a.Time).Rfc3339Copy(), DataID: a.DataID,
			Notes: a.Notes, Bytes: a.Bytes, HeldUntil: optional(a.HeldUntil), Error: a.Error,
			Installation: a.Installation,
		})
	}
	return list
}

func optional(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return new(metav1.NewTime(t).Rfc3339Copy())
}

// Advice says what the folder of a workspace without data means, and names the next command.
func Advice(ws *v1alpha1.NoteWorkspace, folder plan.Folder) string {
	name := ws.Name + " --namespace " + ws.Namespace
	advice := folder.Message + outage.BeforeToDo + "bring the database back, or "
	if folder.Meaning == plan.Recoverable {
		return advice + "recover from that archive: kubectl noteworks recover " + name
	}
	return advice + "see its archives with kubectl noteworks backups " + name +
		", and name one, or --empty to start without notes: kubectl noteworks recover " + name + " ARCHIVE"
}

// EarlierArchiveAdvice asks for a decision about the result of plan.EarlierArchive.
func EarlierArchiveAdvice(ws *v1alpha1.NoteWorkspace, archive *v1alpha1.Archive) string {
	name := ws.Name + " --namespace " + ws.Namespace
	return "it has other data than its earlier archive " + archive.Name + outage.BeforeToDo +
		"recover from that: kubectl noteworks recover " + name + " " + archive.Name +
		", or keep the present data: kubectl annotate nw " + name + " " + plan.IgnoreEarlierArchives + "=true"
}
