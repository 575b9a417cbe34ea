// Package health checks a stack's pods and servers, and says whether an outage keeps people out. Package outage
// has the words for it.
package health

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/registry"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// Interval is the time between two checks of the platform.
const Interval = 10 * time.Second

// Health is the state of a stack.
type Health struct {
	// Installed means that the Service of its user service exists. Otherwise nothing else is known.
	Installed bool
	// Emptied means that the user service's database has lost its tables. Only new pods create them.
	Emptied bool
	// Restart is the command that replaces the pods of both services.
	Restart string

	outages []outage.Outage
}

// About returns the message for the outages of these parts; empty if there are none.
func (h Health) About(parts ...string) string {
	var all []string
	for _, o := range h.outages {
		if slices.Contains(parts, o.Part) {
			all = append(all, o.String())
		}
	}
	return strings.Join(all, "; ")
}

// Blocking is About for the parts without which people cannot open or save notes.
func (h Health) Blocking() string {
	return h.About(outage.Postgres, outage.User, outage.Note, outage.Gateway)
}

// LiveUpdatesPaused is About for the parts without which people do not see the changes of others.
func (h Health) LiveUpdatesPaused() string {
	return h.About(outage.NATS, outage.Outbox)
}

// UserServiceDown returns why each call to the user service would only wait for its timeout, or nil.
func (h Health) UserServiceDown() error {
	if down := h.About(outage.Postgres, outage.User); down != "" {
		return &registry.Failure{Kind: registry.Unavailable, Detail: down}
	}
	return nil
}

// Equal reports whether two checks had the same result.
func (h Health) Equal(other Health) bool {
	return h.Installed == other.Installed && h.Emptied == other.Emptied && slices.Equal(h.outages, other.outages)
}

// Check checks one release of the chart noteworks.
type Check struct {
	Live               client.Reader
	Registry           *registry.Client
	Namespace, Release string
	User, Note         registry.Stack
}

// Run returns the release's health now.
func (c Check) Run(ctx context.Context) (Health, error) {
	err := c.Live.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: c.Release + "-user"}, &corev1.Service{})
	if apierrors.IsNotFound(err) {
		return Health{}, nil
	}
	if err != nil {
		return Health{}, fmt.Errorf("read the user service's Service: %w", err)
	}
	var pods corev1.PodList
	ours := client.MatchingLabels{"app.kubernetes.io/part-of": "noteworks"}
	if err := c.Live.List(ctx, &pods, client.InNamespace(c.Namespace), ours); err != nil {
		return Health{}, fmt.Errorf("list the pods of %s: %w", c.Release, err)
	}
	s := outage.Stack{Namespace: c.Namespace, Release: c.Release, Pods: pods.Items}
	s.Health = c.ask(ctx, s.Of(outage.User), c.User.Audience)
	s.NoteHealth = c.ask(ctx, s.Of(outage.Note), c.Note.Audience)
	return Health{
		Installed: true, Emptied: s.Health.GetTablesMissing(), outages: s.Find(),
		Restart: fmt.Sprintf("kubectl rollout restart deployment --namespace %s %s-user %[2]s-note",
			c.Namespace, c.Release),
	}, nil
}

// ask returns what a service reports. Without a response it returns nil, and the pods decide. The Service has no
// address while no pod is ready, so the call goes to a pod: a ready one if possible.
func (c Check) ask(ctx context.Context, pods []corev1.Pod, audience string) *workspacev1.Health {
	if len(pods) == 0 {
		return nil
	}
	ip := pods[max(0, slices.IndexFunc(pods, outage.IsReady))].Status.PodIP
	if ip == "" {
		return nil
	}
	pod := registry.Stack{URL: "http://" + net.JoinHostPort(ip, "8082"), Audience: audience}
	health, _ := c.Registry.Health(ctx, pod)
	return health
}

// Cache has the last check of the platform, which all its workspaces share.
type Cache struct {
	mu     sync.Mutex
	at     time.Time
	result Health
}

// Get returns the last result, or runs the check if that is older than maxAge.
func (c *Cache) Get(ctx context.Context, check Check, now func() time.Time, maxAge time.Duration) (Health, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now().Sub(c.at) >= maxAge {
		result, err := check.Run(ctx)
		if err != nil {
			return Health{}, err
		}
		c.at, c.result = now(), result
	}
	return c.result, nil
}
