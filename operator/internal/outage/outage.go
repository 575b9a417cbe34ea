// Package outage finds the parts of a stack that are down, and says what to do. The operator and the
// plugin print the same words. Imports Kubernetes' types and the generated messages.
package outage

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// The parts of a stack, as in the label app.kubernetes.io/component.
const (
	Postgres = "postgres"
	User     = "user"
	Note     = "note"
	Gateway  = "gateway"
	NATS     = "nats"
)

// Outbox is the part of the user or the note service that publishes its events.
const Outbox = "outbox"

// Outage is a part that is down. Its texts stay the same while its cause does.
type Outage struct {
	Part string
	// What names the part, the effect and the cause.
	What string
	ToDo string
}

// BeforeToDo separates the two texts of an outage in a message.
const BeforeToDo = ". To do: "

func (o Outage) String() string { return o.What + BeforeToDo + o.ToDo }

// Stack is a release of the chart noteworks.
type Stack struct {
	Namespace, Release string
	// Pods are those of the namespace; they may include other releases.
	Pods []corev1.Pod
	// Health is what the user service reports, and NoteHealth what the note service does. Both may be nil.
	Health, NoteHealth *workspacev1.Health
}

// Find returns the parts that are down, NATS or the outboxes last. It leaves out those that only wait for a part
// before them.
func (s Stack) Find() (found []Outage) {
	down := func(part, effect, cause, todo string) {
		found = append(found, Outage{part, effect + ": " + cause, todo})
	}
	if s.databaseDown() {
		cause, todo := s.ofServer(Postgres)
		down(Postgres, "PostgreSQL is down, so the data is unavailable", cause, todo)
	}
	for _, service := range [][2]string{
		{User, "the user service is down, so nobody can sign in"},
		{Note, "the note service is down, so nobody can open or save notes"},
		{Gateway, "the gateway is down, so nobody can open the app"},
	} {
		part := service[0]
		if bypass := s.bypass(part); bypass.GetRefusing() {
			down(part, service[1], bypass.GetCause()+", and the database has several workspaces", bypass.GetCure())
		} else if !s.serves(part) && (len(found) == 0 || part == Gateway || !s.waits(part)) {
			cause, todo := s.ofPods(part, "deployment")
			down(part, service[1], cause, todo)
		}
	}
	if s.Health.GetNatsDown() || s.owns(NATS) && !s.serves(NATS) {
		cause, todo := s.ofServer(NATS)
		down(NATS, "NATS is down, so live updates are paused", cause, todo)
		return found
	}
	return append(found, s.stalls()...)
}

// stalls returns an outage for each service whose events are not being published.
func (s Stack) stalls() (found []Outage) {
	for _, health := range []*workspacev1.Health{s.Health, s.NoteHealth} {
		stall := health.GetStall()
		if stall == nil {
			continue
		}
		logs := fmt.Sprintf("kubectl logs --namespace %s deployment/%s-%s", s.Namespace, s.Release, stall.GetService())
		found = append(found, Outage{
			Part: Outbox,
			What: "events are not being published, so live updates are paused: " + stall.GetCause(),
			ToDo: stall.GetFix() + ": " + logs,
		})
	}
	return found
}

// bypass returns why row-level security does not apply to a service, or nil.
func (s Stack) bypass(part string) *workspacev1.RowSecurityBypass {
	return map[string]*workspacev1.Health{User: s.Health, Note: s.NoteHealth}[part].GetBypass()
}

// databaseDown also concludes it from the services, because one that has never reached its database cannot
// be asked.
func (s Stack) databaseDown() bool {
	switch {
	case s.owns(Postgres) && !s.serves(Postgres):
		return true
	case s.Health != nil:
		return s.Health.GetDatabaseDown() && !s.bypass(User).GetRefusing()
	}
	return !s.owns(Postgres) && s.waits(User) && s.waits(Note)
}

// ofServer explains why PostgreSQL or NATS is down.
func (s Stack) ofServer(part string) (cause, todo string) {
	logs := fmt.Sprintf("kubectl logs --namespace %s deployment/%s-user --all-containers", s.Namespace, s.Release)
	switch {
	case !s.owns(part):
		return "the external server does not respond", "check that server, the network and the credentials; this names its address and the error: " + logs
	case s.serves(part):
		return "its pod is ready, but the services cannot reach it", logs
	}
	return s.ofPods(part, "statefulset")
}

// ofPods explains why no pod of a part is ready.
func (s Stack) ofPods(part, kind string) (cause, todo string) {
	pods := s.Of(part)
	if len(pods) == 0 {
		return "it has no pod", fmt.Sprintf("check its replicas and events: kubectl describe %s --namespace %s %s-%s", kind, s.Namespace, s.Release, part)
	}
	// A pod that runs may only wait for one that crashes.
	pod := &pods[max(0, slices.IndexFunc(pods, func(p corev1.Pod) bool { return !isRunning(&p) }))]
	found := Diagnose(pod)
	return "its pod " + pod.Name + " " + found.Cause, found.ToDo
}

// Of returns the pods of a part by name, without those of Jobs and those that are being deleted.
func (s Stack) Of(part string) (pods []corev1.Pod) {
	for _, pod := range s.Pods {
		ours := pod.Labels["app.kubernetes.io/instance"] == s.Release && pod.Labels["app.kubernetes.io/component"] == part ||
			pod.Labels["cnpg.io/cluster"] == s.Release+"-"+part
		if ours && pod.Labels["job-name"] == "" && pod.DeletionTimestamp == nil && pod.Status.Phase != corev1.PodFailed {
			pods = append(pods, pod)
		}
	}
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	return pods
}

func (s Stack) serves(part string) bool { return slices.ContainsFunc(s.Of(part), IsReady) }

// waits reports whether a part has a pod that runs without crashing, and none that is ready.
func (s Stack) waits(part string) bool {
	return !s.serves(part) && slices.ContainsFunc(s.Of(part), func(pod corev1.Pod) bool { return isRunning(&pod) })
}

// owns reports whether PostgreSQL or NATS is part of the stack: it has a pod, or a service mounts a password
// that its chart has made.
func (s Stack) owns(server string) bool {
	for _, service := range []string{User, Note, Gateway} {
		for _, pod := range s.Of(service) {
			if slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return mounts(v, s.Release+"-"+server+"-"+service) }) {
				return true
			}
		}
	}
	return len(s.Of(server)) > 0
}

func mounts(v corev1.Volume, secret string) bool {
	return v.Secret != nil && v.Secret.SecretName == secret || v.Projected != nil &&
		slices.ContainsFunc(v.Projected.Sources, func(p corev1.VolumeProjection) bool { return p.Secret != nil && p.Secret.Name == secret })
}
