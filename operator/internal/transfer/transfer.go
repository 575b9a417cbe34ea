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
// Imports Kubernetes' client and the API types, and the packages registry, retention and stack.
package transfer

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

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
	// ReadOnly fails every task that would write to a backup storage, as a rehearsal needs it.
	ReadOnly bool
}

// ReadOnlyMessage is the reason for that failure.
const ReadOnlyMessage = "this installation is a rehearsal (global.rehearsal), and writes to no backup storage"

// Jobs runs tasks.
type Jobs struct {
	// Client reads Jobs, CronJobs, pods, namespaces and Secrets from the API server, not from a cache.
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
	if j.Config.ReadOnly && !t.onlyReadsStorage() {
		return State{Done: true, Failed: true, Message: ReadOnlyMessage}, nil
	}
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

// Cancel deletes the Jobs of these tasks with their pods, if they exist.
func (j *Jobs) Cancel(ctx context.Context, ids ...string) error {
	for _, id := range ids {
		job := &batchv1.Job{}
		job.Namespace, job.Name = j.Config.Template.Namespace, nameOf(Task{ID: id})
		err := j.Client.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationBackground))
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete the Job %s: %w", job.Name, err)
		}
	}
	return nil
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
	// The namespace's UID is the installation's id: unlike any stored value, a copy of the cluster gets a new one.
	var own corev1.Namespace
	if err := j.Client.Get(ctx, types.NamespacedName{Name: template.Namespace}, &own); err != nil {
		return nil, err
	}
	job, err := j.build(&template, t, string(own.UID))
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
	if running >= j.Config.AtOnce && !t.Urgent {
		return nil, nil //nolint:nilnil // Run says so
	}
	if _, err := j.credentials(ctx, t); err != nil { // before a pod waits for them
		return nil, err
	}
	err = j.Client.Create(ctx, job)
	switch {
	case apierrors.IsForbidden(err): // such as by a quota
		return nil, problem(err.Error())
	case apierrors.IsAlreadyExists(err): // another workspace has started the same task meanwhile
		err = j.Client.Get(ctx, client.ObjectKeyFromObject(job), job)
	}
	return job, err
}

// build returns the Job for a task.
func (j *Jobs) build(template *batchv1.CronJob, t Task, installation string) (*batchv1.Job, error) {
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
	if t.Kind != Backup { // a failure would only repeat itself, while people wait
		job.Spec.BackoffLimit = new(int32(0))
	}
	job.Spec.PodFailurePolicy = &batchv1.PodFailurePolicy{Rules: []batchv1.PodFailurePolicyRule{{
		Action: batchv1.PodFailurePolicyActionIgnore, // an eviction is none: each command can run again
		OnPodConditions: []batchv1.PodFailurePolicyOnPodConditionsPattern{
			{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue},
		},
	}}}
	pod := &job.Spec.Template.Spec
	container := &pod.Containers[0]
	container.Args = arguments(t, at, j.Config.Store, installation)
	if t.TraceParent != "" {
		container.Env = append(container.Env, corev1.EnvVar{Name: "TRACEPARENT", Value: t.TraceParent})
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
	if t.Kind == Folders {
		name = t.Archive
	}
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
