// Package stack manages the stacks of dedicated workspaces: it renders the charts, applies the
// differences, deletes objects that are no longer rendered, and reports whether the stack is ready.
// Its only record is one ConfigMap for each stack, so another replica of the operator can continue
// at any time. Imports Kubernetes, Helm's engine and the charts. Knows nothing of a workspace's
// data.
package stack

import (
	"cmp"
	"fmt"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Reasons of a State. They are the reasons of the condition StackReady. Their comments are in
// docs/reference/conditions.md, too; package condition explains those without one.
const (
	// The dedicated stack is running.
	Ready = "StackReady"
	// The stack is starting or changing; the message names what is missing. (Reconciling)
	Progressing = "Progressing"
	// The message names a failing pod and the reason.
	PodsFailing = "PodsFailing"
	// A volume is missing. Check the storage class and the free space. (Reconciling)
	VolumesPending = "VolumesPending"
	// The spec cannot be rendered, or would replace the database; the message names the field or object.
	Invalid       = "StackInvalid"
	SecretMissing = "SecretMissing"
	Suspended     = "Suspended"
	// The stack's pods are stopping. (Reconciling)
	Suspending = "Suspending"
	// The stack is being upgraded. (Reconciling)
	Upgrading = "Upgrading"
	// Other stacks are upgraded first.
	UpgradeQueued = "UpgradeQueued"
	// The upgrade of another stack failed. Repair that one first.
	UpgradeHeld = "UpgradeHeld"
	SlugTaken   = "SlugTaken"
	// The stack is being removed.
	Removing = "StackRemoving"
	// The stack is gone.
	Removed = "StackRemoved"
)

// IsStopped reports whether a reason is that of a stack whose pods have stopped, or are stopping.
func IsStopped(reason string) bool { return reason == Suspended || reason == Suspending }

// NamespaceNotAllowed is the reason of StackReady if the operator may not apply the stack.
const NamespaceNotAllowed = "NamespaceNotAllowed"

// ReadyMessage is the message for the reason Ready.
const ReadyMessage = "the stack is running"

// FieldOwner is the field manager of all rendered fields.
const FieldOwner = "noteworks-operator"

// Config are the platform's settings for all dedicated stacks.
type Config struct {
	// Version of the platform. Stacks with another version are upgraded, a few at a time.
	Version string
	// The images' registry, tag and pull policy. Default: the charts' values.
	ImageRegistry, ImageTag, PullPolicy string
	// Names of image pull Secrets. A namespace that lacks one gets a copy of the operator's.
	PullSecrets []string
	// The domain above all slugs.
	BaseDomain string
	// Values of the chart noteworks. They override all others.
	Values map[string]any
	// Rehearsal sets the chart's value global.rehearsal, whatever Values say. It reaches all stacks
	// at once, because one that waited for its upgrade would still send mail.
	Rehearsal bool
	// The operator's own service account, which may register workspaces with a stack.
	OperatorNamespace, OperatorServiceAccount string
	// The platform's release, whose gateway forwards requests to the stacks.
	PlatformNamespace, PlatformRelease string
	// How many stacks may be upgraded at the same time. Default: 1.
	UpgradeAtOnce int
	// How long an upgrade may take before the upgrades of other stacks stop. Default: 10 minutes.
	UpgradeTimeout time.Duration
	// The clock. Default: time.Now.
	Now func() time.Time
}

// State is the state of a stack.
type State struct {
	// Ready means that all objects are as rendered and all pods are ready. Otherwise, Reason and
	// Message describe the worst problem and what to do.
	Ready           bool
	Reason, Message string
	// Version is the last version with which the stack was ready; empty before the first time.
	Version string
	// Overridden lists the values of the platform that replace those of the spec.
	Overridden string
	// Changed means that something was written to the cluster.
	Changed bool
	// Gone means that only retained objects are left.
	Gone bool
}

// Engine creates, updates and removes stacks. Its methods are safe for concurrent use with
// different workspaces.
type Engine struct {
	client   client.Client
	config   Config
	revision string
	charts   platform

	mu       sync.Mutex
	rendered map[client.ObjectKey]rendering
}

// New returns an engine that uses c. c must not read Secrets from a cache, because the operator
// cannot list them. Other kinds may come from a cache that contains all objects with the label
// Label and their managedFields.
func New(c client.Client, config Config) (*Engine, error) {
	config.UpgradeAtOnce = max(1, config.UpgradeAtOnce)
	config.UpgradeTimeout = cmp.Or(config.UpgradeTimeout, 10*time.Minute)
	if config.Now == nil {
		config.Now = time.Now
	}
	charts, err := loadPlatform(config)
	if err != nil {
		return nil, fmt.Errorf("dedicated stacks: %w", err)
	}
	return &Engine{
		client: c, config: config, charts: charts, revision: charts.revision,
		rendered: map[client.ObjectKey]rendering{},
	}, nil
}

// Kinds returns an object of each kind to watch. Secrets are missing because they must not be
// cached, and so are the kinds of other operators. Each object's controller is its NoteWorkspace,
// except for the ConfigMap that records the stack.
func Kinds() []client.Object {
	return []client.Object{
		&appsv1.Deployment{}, &appsv1.StatefulSet{}, &autoscalingv2.HorizontalPodAutoscaler{},
		&corev1.ConfigMap{}, &corev1.Service{}, &corev1.ServiceAccount{},
		&networkingv1.NetworkPolicy{}, &policyv1.PodDisruptionBudget{},
	}
}
