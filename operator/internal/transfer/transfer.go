// Package transfer backs up, restores and copies workspaces, each by a Kubernetes Job in the operator's own
// namespace. The Job runs the operator's image with the commands of package cli, and the chart
// noteworks-operator describes its pod in a suspended CronJob.
//
// It guarantees:
//   - Run is idempotent: it starts a task once, and then reports how far it is. Another replica of the
//     operator can go on at any time.
//   - A Job's tokens are valid for the stacks of its workspace only, and end with it.
//   - With the credentials of the platform's bucket, a workspace reaches only the archives of its own
//     namespace.
//
// Imports Kubernetes' client and the API types, and the packages registry and stack.
package transfer

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/registry"
)

// Config are the platform's settings for backups.
type Config struct {
	// Template is the CronJob that describes a Job's pod.
	Template types.NamespacedName
	// Store is the URL of the folder or bucket for archives whose workspaces name no bucket. It may be
	// empty.
	Store string
	// AtOnce is how many Jobs may run at the same time.
	AtOnce int
}

// Task is a backup, a restore, or a part of a move.
type Task struct {
	// ID is the task's own, and becomes a part of the Job's name.
	ID string
	// User and Note are the internal ports of the workspace's stack.
	User, Note registry.Stack
	Workspace  *v1alpha1.NoteWorkspace
	// Archive is the archive's name in Bucket, or in the platform's store if that is nil.
	Archive string
	Bucket  *v1alpha1.Bucket
	// Restore fills the workspace from the archive. Otherwise it is backed up.
	Restore bool
	// Keep is how many backups of the workspace are kept. 0 keeps all.
	Keep int32
	// Move copies the frozen workspace to another stack, by way of the archive.
	Move *Move
}

// Move is the target of a copy.
type Move struct {
	User, Note  registry.Stack
	WorkspaceID string
	// CheckBytes, if set, only checks both stacks, and that there is room for an archive of this size.
	CheckBytes  int64
	TraceParent string
}

// State says how far a task is.
type State struct {
	// Blocked means that somebody has to solve what Message says before the task can start.
	Blocked bool
	// Running means that its pod has started.
	Running bool
	// Done means that the task has ended, and Failed that it did so without success.
	Done, Failed bool
	// Message says what the task waits for, or why it has failed.
	Message string
	Result  Result
}

// Result is what a Job says about its archive.
type Result struct {
	Bytes     int64            `json:"bytes"`
	CreatedAt time.Time        `json:"createdAt"`
	Counts    map[string]int64 `json:"counts"`
}

// Jobs runs tasks.
type Jobs struct {
	// Client reads Jobs, CronJobs, pods and Secrets from the API server, not from a cache.
	Client client.Client
	Tokens *registry.Tokens
	Config Config

	starting sync.Mutex // so that AtOnce holds
}

const (
	// label marks Jobs. Its value is the name of the CronJob.
	label = "noteworks.dev/transfer"
	// accessVolume is the volume of the template that gets the tokens.
	accessVolume = "access"
	accessPath   = "/var/run/noteworks"
)

// problem is a reason not to start that somebody has to solve.
type problem string

func (p problem) Error() string { return string(p) }

// Run starts the task, or says how far it is. A task that has failed starts again when its Job is gone,
// some minutes later.
func (j *Jobs) Run(ctx context.Context, t Task) (State, error) {
	state, err := j.run(ctx, t)
	var p problem
	if errors.As(err, &p) {
		return State{Blocked: true, Message: string(p)}, nil
	}
	return state, err
}

func (j *Jobs) run(ctx context.Context, t Task) (State, error) {
	job := &batchv1.Job{}
	err := j.Client.Get(ctx, types.NamespacedName{Namespace: j.Config.Template.Namespace, Name: nameOf(t)}, job)
	if apierrors.IsNotFound(err) {
		job, err = j.start(ctx, t)
	}
	if err != nil {
		return State{}, fmt.Errorf("the Job %s: %w", nameOf(t), err)
	}
	if job == nil {
		return State{Message: fmt.Sprintf("waits for others to end: %d run at the same time", j.Config.AtOnce)}, nil
	}
	return j.state(ctx, t, job)
}

// ArchiveName returns the name for a backup of this time. Names of later ones sort after it.
func ArchiveName(ws *v1alpha1.NoteWorkspace, at time.Time) string {
	return ws.Name + "/" + at.UTC().Format("20060102T150405Z") + ".zip"
}

// LastArchiveName returns the name for the backup of a deleted workspace. Keep applies only to the
// names of ArchiveName, so a later workspace with the same name does not delete it.
func LastArchiveName(ws *v1alpha1.NoteWorkspace) string {
	return strings.TrimSuffix(ArchiveName(ws, ws.DeletionTimestamp.Time), ".zip") + "-last.zip"
}

func nameOf(t Task) string { return "noteworks-" + t.ID }

// start creates the Job. It returns nil if too many others run.
func (j *Jobs) start(ctx context.Context, t Task) (*batchv1.Job, error) {
	j.starting.Lock()
	defer j.starting.Unlock()
	var template batchv1.CronJob
	err := j.Client.Get(ctx, j.Config.Template, &template)
	if apierrors.IsNotFound(err) {
		return nil, problem(fmt.Sprintf("there is no CronJob %s, which describes the pods of backups: install the operator's chart of this version", j.Config.Template))
	}
	if err != nil {
		return nil, err
	}
	var others batchv1.JobList
	if err := j.Client.List(ctx, &others, client.InNamespace(template.Namespace), client.MatchingLabels{label: template.Name}); err != nil {
		return nil, err
	}
	running := 0
	for _, o := range others.Items {
		if _, ended := end(&o); !ended {
			running++
		}
	}
	if running >= j.Config.AtOnce && (t.Move == nil || t.Move.CheckBytes > 0) { // people wait for a copy
		return nil, nil //nolint:nilnil // Run says so
	}
	job, err := j.build(&template, t)
	if err != nil {
		return nil, err
	}
	if _, err := j.credentials(ctx, t); err != nil { // before a pod waits for them
		return nil, err
	}
	if err := j.Client.Create(ctx, job); err != nil {
		return nil, err
	}
	return job, nil
}

// build returns the Job for a task.
func (j *Jobs) build(template *batchv1.CronJob, t Task) (*batchv1.Job, error) {
	at, err := j.address(t)
	if err != nil {
		return nil, err
	}
	job := &batchv1.Job{ObjectMeta: *template.Spec.JobTemplate.ObjectMeta.DeepCopy(), Spec: *template.Spec.JobTemplate.Spec.DeepCopy()}
	job.Namespace, job.Name = template.Namespace, nameOf(t)
	if job.Labels == nil {
		job.Labels = map[string]string{}
	}
	job.Labels[label] = template.Name
	job.Annotations = map[string]string{"noteworks.dev/workspace": client.ObjectKeyFromObject(t.Workspace).String()}
	if t.Restore || t.Move != nil { // a second pod could not tell what the first one has done from what was there before
		once := int32(0)
		job.Spec.BackoffLimit = &once
	}
	pod := &job.Spec.Template.Spec
	container := &pod.Containers[0]
	container.Args = arguments(t, at)
	if t.Move != nil {
		container.Env = append(container.Env, corev1.EnvVar{Name: "TRACEPARENT", Value: t.Move.TraceParent})
	}
	readable := int32(0o440) // for the pod's user
	for i := range pod.Volumes {
		if pod.Volumes[i].Name == accessVolume {
			pod.Volumes[i].VolumeSource = corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: job.Name, DefaultMode: &readable}}
		}
	}
	if t.Bucket != nil {
		container.EnvFrom = nil // the platform's credentials
		for _, key := range bucketKeys() {
			container.Env = append(container.Env, corev1.EnvVar{Name: key, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
				LocalObjectReference: corev1.LocalObjectReference{Name: job.Name}, Key: key,
			}}})
		}
	}
	return job, nil
}

// address returns the archive's URL.
func (j *Jobs) address(t Task) (string, error) {
	store, name := j.Config.Store, t.Workspace.Namespace+"/"+t.Archive
	if t.Bucket != nil {
		store, name = t.Bucket.URL, t.Archive
	}
	if store == "" {
		return "", problem("the platform has no place for backups: set backup.volume.size or backup.bucket.url in the operator's chart, or spec.backup.bucket here")
	}
	folder, options, hasOptions := strings.Cut(store, "?")
	at := strings.TrimSuffix(folder, "/") + "/" + name
	if hasOptions {
		at += "?" + options
	}
	return at, nil
}

func arguments(t Task, archive string) []string {
	args := []string{
		"backup", archive, "--workspace", t.Workspace.SlugOrName(), "-o", "json",
		"--server", t.User.URL, "--token-file", accessPath + "/user", "--server", t.Note.URL, "--token-file", accessPath + "/note",
		"--wait-for", "30s", // network policies admit a new pod a moment after its start
	}
	if t.Restore {
		args[0] = "restore"
		return append(args, "--if-new", "--compare")
	}
	if m := t.Move; m != nil {
		args[0] = "copy"
		return append(args, "--to-server", m.User.URL, "--to-token-file", accessPath+"/to-user", "--to-server", m.Note.URL, "--to-token-file", accessPath+"/to-note",
			"--to-id", m.WorkspaceID, "--check", strconv.FormatInt(m.CheckBytes, 10))
	}
	if t.Keep > 0 {
		args = append(args, "--keep", strconv.Itoa(int(t.Keep)))
	}
	return args
}

// end returns the condition with which the Job has ended.
func end(job *batchv1.Job) (batchv1.JobConditionType, bool) {
	for _, c := range job.Status.Conditions {
		if (c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed) && c.Status == corev1.ConditionTrue {
			return c.Type, true
		}
	}
	return "", false
}

// state reads how far the Job is from its pods.
func (j *Jobs) state(ctx context.Context, t Task, job *batchv1.Job) (State, error) {
	how, ended := end(job)
	if !ended {
		if err := j.grant(ctx, t, job); err != nil {
			return State{}, err
		}
	}
	var pods corev1.PodList
	if err := j.Client.List(ctx, &pods, client.InNamespace(job.Namespace), client.MatchingLabels{batchv1.JobNameLabel: job.Name}); err != nil {
		return State{}, err
	}
	said := terminationLog(pods.Items)
	switch {
	case !ended:
		started := slices.ContainsFunc(pods.Items, func(p corev1.Pod) bool { return p.Status.Phase != corev1.PodPending })
		return State{Running: started, Message: cmp.Or(waiting(pods.Items), "runs as the Job "+job.Namespace+"/"+job.Name)}, nil
	case how == batchv1.JobFailed:
		return State{Done: true, Failed: true, Message: cmp.Or(strings.TrimSpace(strings.TrimPrefix(said, "noteworks: ")), "the Job "+job.Namespace+"/"+job.Name+" has failed")}, nil
	}
	s := State{Done: true}
	if err := json.Unmarshal([]byte(said), &s.Result); err != nil {
		return State{}, fmt.Errorf("read the result of the Job %s: %w", job.Name, err)
	}
	return s, nil
}

// terminationLog returns what the newest container that has ended said.
func terminationLog(pods []corev1.Pod) (said string) {
	var at time.Time
	for _, p := range pods {
		for _, c := range p.Status.ContainerStatuses {
			if e := c.State.Terminated; e != nil && !e.FinishedAt.Time.Before(at) {
				said, at = e.Message, e.FinishedAt.Time
			}
		}
	}
	return said
}

// waiting says why no pod has started.
func waiting(pods []corev1.Pod) string {
	for _, p := range pods {
		for _, c := range p.Status.Conditions {
			if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
				return fmt.Sprintf("the pod %s cannot start: %s", p.Name, c.Message)
			}
		}
		for _, c := range p.Status.ContainerStatuses {
			if w := c.State.Waiting; w != nil && w.Message != "" {
				return fmt.Sprintf("the pod %s cannot start: %s: %s", p.Name, w.Reason, w.Message)
			}
		}
	}
	return ""
}
