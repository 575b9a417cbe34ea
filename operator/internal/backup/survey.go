package backup

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
	"noteworks.dev/services/noteworks/retention"
)

const (
	surveyName, surveyKey = "noteworks-archives", "survey"
	// ownBucketsFor is how long after a survey a new workspace's own bucket is checked, which no survey covers.
	ownBucketsFor = 24 * time.Hour
)

// Survey is what the backup storage had when the operator began without any record. Such an operator is new, or
// its cluster was lost, and only the storage can tell which.
type Survey struct {
	Began time.Time `json:"began"`
	// Pending means that the storage has not been listed yet.
	Pending bool `json:"pending,omitempty"`
	// Folders are the workspaces, as namespace/name. Incomplete means that there are more.
	Folders    []string `json:"folders,omitempty"`
	Incomplete bool     `json:"incomplete,omitempty"`
}

// Covers reports whether a new workspace has to wait for a look into its folder.
func (s Survey) Covers(ws *v1alpha1.NoteWorkspace) bool {
	if ws.Spec.Backup.BucketOrNil() != nil {
		return ws.CreationTimestamp.Time.Before(s.Began.Add(ownBucketsFor))
	}
	return s.Pending || s.Incomplete || slices.Contains(s.Folders, ws.Namespace+"/"+ws.Name)
}

// Surveyor keeps the survey in a ConfigMap in the operator's namespace.
type Surveyor struct {
	Client    client.Client
	Live      client.Reader
	Tasks     transfer.Runner
	Namespace string
}

// Get returns the survey. The zero value covers no workspace.
func (s Surveyor) Get(ctx context.Context) (survey Survey, _ error) {
	var stored corev1.ConfigMap
	if err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: surveyName}, &stored); err != nil {
		return survey, client.IgnoreNotFound(err)
	}
	err := json.Unmarshal([]byte(stored.Data[surveyKey]), &survey)
	return survey, err
}

// Save replaces the survey.
func (s Surveyor) Save(ctx context.Context, survey Survey) error {
	text, err := json.Marshal(survey)
	if err != nil {
		return err
	}
	stored := corev1apply.ConfigMap(surveyName, s.Namespace).WithData(map[string]string{surveyKey: string(text)})
	return s.Client.Apply(ctx, stored, client.FieldOwner(stack.FieldOwner), client.ForceOwnership,
		client.DisableReadYourWritesConsistency)
}

// Find looks for archives of an earlier workspace that was not deleted on purpose. Until it knows, it returns the
// condition Registered.
func (s Surveyor) Find(
	ctx context.Context, survey Survey, ws *v1alpha1.NoteWorkspace,
) (_ record.Archives, waiting metav1.Condition, _ error) {
	if survey.Pending && ws.Spec.Backup.BucketOrNil() == nil {
		id := fmt.Sprintf("folders-%x", survey.Began.Unix())
		state, err := s.Tasks.Run(ctx, transfer.Task{Kind: transfer.Folders, ID: id, Workspace: ws, Archive: "any.zip"})
		if waiting = s.waitingFor(state); err != nil || waiting.Status != "" {
			return "", waiting, err
		}
		survey = Survey{Began: survey.Began, Folders: state.Result.Folders, Incomplete: state.Result.Omitted > 0}
		if err := s.Save(ctx, survey); err != nil || !survey.Covers(ws) {
			return record.NoArchives, waiting, err
		}
	}
	state, err := s.Tasks.Run(ctx, listTask(ws, "find-"+string(ws.UID)))
	if waiting = s.waitingFor(state); err != nil || waiting.Status != "" {
		return "", waiting, err
	}
	isLive := func(a retention.Archive) bool { return a.Time.After(state.Result.DeletedAt) }
	if slices.ContainsFunc(state.Result.Archives, isLive) {
		return record.EarlierArchives, waiting, nil
	}
	return record.NoArchives, waiting, nil
}

func (s Surveyor) waitingFor(state transfer.State) metav1.Condition {
	todo := outage.BeforeToDo + "if it lasts, solve that; or, to create workspaces without this check, " +
		"run kubectl delete configmap " + surveyName + " --namespace " + s.Namespace
	switch {
	case state.Blocked || state.Failed:
		const message = "the backup storage may have this workspace, and cannot be read: "
		return condition.False(condition.ReasonStorageUnreadable, message+state.Message+todo)
	case !state.Done:
		const message = "a Job checks whether the backup storage has this workspace: "
		return condition.False(condition.ReasonListingArchives, message+state.Message+todo)
	}
	return metav1.Condition{}
}
