package controller

import (
	"context"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/stack"
)

// healthInterval is the time between two checks of the platform.
const healthInterval = 10 * time.Second

// health is the state of a stack.
type health struct {
	// installed means that the Service of its user service exists. Otherwise nothing else is known.
	installed bool
	outages   []outage.Outage
}

// about returns the message for the outages of these parts; empty if there are none.
func (h health) about(parts ...string) string {
	var all []string
	for _, o := range h.outages {
		if slices.Contains(parts, o.Part) {
			all = append(all, o.String())
		}
	}
	return strings.Join(all, "; ")
}

// userServiceDown returns why each call to the user service would only wait for its timeout, or nil.
func (h health) userServiceDown() error {
	if down := h.about(outage.Postgres, outage.User); down != "" {
		return &registry.Failure{Kind: registry.Unavailable, Detail: down}
	}
	return nil
}

// blocking is about the parts without which people cannot open or save notes.
func (h health) blocking() string {
	return h.about(outage.Postgres, outage.User, outage.Note, outage.Gateway)
}

// platformCheck is the last check of the platform, which all its workspaces share.
type platformCheck struct {
	sync.Mutex
	at     time.Time
	result health
}

// checkHealth finds the parts of the workspace's stack that are down.
func (r *Reconciler) checkHealth(ctx context.Context, w *work) (err error) {
	if w.platform, err = r.platformHealth(ctx, healthInterval); err != nil || !w.dedicated() {
		w.health = w.platform
		return err
	}
	if w.ws.Spec.Suspended || w.taken != "" {
		return nil
	}
	if w.health, err = r.healthOf(ctx, w.ws.Namespace, stack.Name(w.ws), r.at(w)); err != nil {
		return err
	}
	// A stack that has run with this spec stays ready during a rollout, with fewer pods, and without NATS.
	w.hasRun = w.found.WorkspaceID != "" && w.registered.generation == w.ws.Generation
	tolerated := w.stack.reason == stack.Progressing || w.stack.reason == stack.PodsFailing && w.health.about(outage.NATS) != ""
	if w.hasRun && tolerated && w.health.installed && w.health.blocking() == "" {
		w.stack = w.yes(stack.Ready, stack.ReadyMessage)
	}
	return nil
}

// platformHealth returns the last check of the platform, or makes a new one if that is older than maxAge.
func (r *Reconciler) platformHealth(ctx context.Context, maxAge time.Duration) (health, error) {
	r.platform.Lock()
	defer r.platform.Unlock()
	if r.Now().Sub(r.platform.at) >= maxAge {
		result, err := r.healthOf(ctx, r.Config.PlatformNamespace, r.Config.PlatformRelease, r.Config.Platform)
		if err != nil {
			return health{}, err
		}
		r.platform.at, r.platform.result = r.Now(), result
	}
	return r.platform.result, nil
}

func (r *Reconciler) healthOf(ctx context.Context, namespace, release string, user registry.Stack) (health, error) {
	if err := r.Live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: release + "-user"}, &corev1.Service{}); err != nil {
		return health{}, wrap("read the user service's Service", client.IgnoreNotFound(err))
	}
	var pods corev1.PodList
	if err := r.Live.List(ctx, &pods, client.InNamespace(namespace), client.MatchingLabels{"app.kubernetes.io/part-of": "noteworks"}); err != nil {
		return health{}, wrap("list the pods of "+release, err)
	}
	s := outage.Stack{Namespace: namespace, Release: release, Pods: pods.Items}
	// The Service has no address while no pod is ready, so the call goes to a pod: a ready one if possible.
	if users := s.Of(outage.User); len(users) > 0 {
		if ip := users[max(0, slices.IndexFunc(users, outage.IsReady))].Status.PodIP; ip != "" {
			user.URL = "http://" + net.JoinHostPort(ip, "8082")
			s.Health, _ = r.Registry.Health(ctx, user) // without an answer, the pods decide
		}
	}
	return health{installed: true, outages: s.Find()}, nil
}

// watchPlatform queues all workspaces when the platform's health has changed.
func (r *Reconciler) watchPlatform(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	go func() {
		var last health
		for tick := time.Tick(healthInterval / 2); ; {
			now, err := r.platformHealth(ctx, healthInterval)
			var all v1alpha1.NoteWorkspaceList
			if err == nil && (now.installed != last.installed || !slices.Equal(now.outages, last.outages)) {
				err = r.Client.List(ctx, &all, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
			}
			for i := range all.Items {
				queue.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&all.Items[i])})
			}
			if err == nil {
				last = now
			} else if ctx.Err() == nil {
				r.Log.WarnContext(ctx, "cannot check the platform", slog.Any("error", err))
			}
			select {
			case <-tick:
			case <-ctx.Done():
				return
			}
		}
	}()
	return nil
}

// unavailable returns the condition Ready during an outage that keeps people out, or nothing.
func (w *work) unavailable() verdict {
	down := w.health.blocking()
	switch {
	case down != "" && !w.dedicated():
		return w.no(ReasonPlatformUnavailable, down)
	case down != "" && w.stack.reason == stack.PodsFailing && w.hasRun:
		return w.no(stack.PodsFailing, down)
	case down != "" && (w.hasRun || w.stack.is()):
		return w.no(ReasonStackUnavailable, down)
	case down != "" && w.stack.reason == stack.Progressing && w.since(v1alpha1.ConditionReady, w.began) > stackInterval:
		return w.no(stack.Progressing, down) // a first start that takes long
	}
	if down = w.platform.about(outage.Gateway); down != "" && w.routed.reason == ReasonRoutedByPlatform {
		return w.no(ReasonPlatformUnavailable, "in the platform, which forwards to this workspace, "+down)
	}
	return verdict{}
}
