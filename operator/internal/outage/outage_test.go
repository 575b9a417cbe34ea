package outage_test

import (
	"maps"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"

	"noteworks.dev/operator/internal/outage"
)

// states says for each part what its pods do, separated by spaces. A server without an entry is external.
type states map[string]string

func stackOf(parts states) outage.Stack {
	s := outage.Stack{Namespace: "notes", Release: "prod"}
	for part, pods := range parts {
		for i, state := range strings.Fields(pods) {
			pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{
				Namespace: s.Namespace,
				Name:      "prod-" + part + "-" + string(rune('0'+i)), Labels: map[string]string{"app.kubernetes.io/instance": "prod", "app.kubernetes.io/component": part},
			}}
			for _, server := range []string{"postgres", "nats"} {
				if _, own := parts[server]; own {
					pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "prod-" + server + "-" + part}}})
				}
			}
			container := corev1.ContainerStatus{Name: part}
			switch state {
			case "ready":
				pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			case "waits":
				container.State.Running = &corev1.ContainerStateRunning{}
			case "crashes":
				container.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 3}
			}
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{container}
			s.Pods = append(s.Pods, pod)
		}
	}
	return s
}

func TestThePartThatIsDownIsNamedAndThoseThatWaitForItAreNot(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		external string
		changed  states
		health   *workspacev1.Health
		want     []string
	}{
		"nothing":            {},
		"one of two pods":    {changed: states{"note": "ready crashes", "nats": "waits ready"}},
		"no gateway":         {changed: states{"gateway": ""}, want: []string{"the gateway is down, so nobody can open the app: it has no pod. To do: check its replicas and events: kubectl describe deployment --namespace notes prod-gateway"}},
		"a pod without node": {changed: states{"note": "pending"}, want: []string{"the note service is down, so nobody can open or save notes: its pod prod-note-0 has not started"}},
		"a crashing service": {changed: states{"user": "crashes", "note": "waits"}, want: []string{
			"the user service is down, so nobody can sign in: its pod prod-user-0 crashes (exit code 3). " +
				"To do: kubectl logs --namespace notes prod-user-0 --container user --previous",
		}},
		"no PostgreSQL":       {changed: states{"postgres": "", "user": "waits", "note": "waits"}, want: []string{"PostgreSQL is down, so the data is unavailable: it has no pod. To do: check its replicas and events: kubectl describe statefulset"}},
		"crashing PostgreSQL": {changed: states{"postgres": "crashes", "user": "waits"}, want: []string{"PostgreSQL is down, so the data is unavailable: its pod prod-postgres-0 crashes"}},
		"unreachable PostgreSQL": {
			changed: states{"user": "waits"}, health: &workspacev1.Health{DatabaseDown: true}, want: []string{"PostgreSQL is down, so the data is unavailable: its pod is ready, but"},
		},
		"external PostgreSQL": {external: "postgres", changed: states{"user": "waits", "note": "waits"}, want: []string{"PostgreSQL is down, so the data is unavailable: the external server does not respond"}},
		"external and up":     {external: "nats"},
		"external NATS":       {external: "nats", health: &workspacev1.Health{NatsDown: true}, want: []string{"NATS is down, so live updates are paused: the external server does not respond"}},
		"three at once":       {changed: states{"nats": "", "gateway": "crashes", "postgres": ""}, want: []string{"PostgreSQL is down", "the gateway is down", "NATS is down, so live updates are paused: it has no pod"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			parts := states{"postgres": "ready", "nats": "ready", "user": "ready", "note": "ready", "gateway": "ready"}
			maps.Copy(parts, c.changed)
			delete(parts, c.external)
			s := stackOf(parts)
			s.Health = c.health
			found := s.Find()
			if len(found) != len(c.want) {
				t.Fatalf("found %q; want %q", found, c.want)
			}
			for i, want := range c.want {
				if !strings.HasPrefix(found[i].String(), want) {
					t.Errorf("found %q; want %q", found[i], want)
				}
			}
		})
	}
}

func TestAServiceThatRefusesItsDatabaseIsNamedWithTheCure(t *testing.T) {
	t.Parallel()
	const cure = "run `alter role app nobypassrls`"
	refusing := &workspacev1.Health{
		DatabaseDown: true, Bypass: &workspacev1.RowSecurityBypass{Cause: "it bypasses", Cure: cure, Refusing: true},
	}
	running := stackOf(states{"user": "waits", "note": "waits", "gateway": "ready"})
	running.Health, running.NoteHealth = refusing, refusing
	starting := stackOf(states{"user": "crashes", "note": "crashes", "gateway": "ready"})
	for _, pod := range starting.Pods {
		if end := pod.Status.ContainerStatuses[0].LastTerminationState.Terminated; end != nil {
			end.Message = "note: migrate: nothing was changed: " + cure + "\n"
		}
	}
	for _, s := range []outage.Stack{running, starting} {
		if found := s.Find(); len(found) != 2 || found[0].ToDo != cure || found[1].ToDo != cure {
			t.Errorf("found %q", found)
		}
	}
}

func TestEventsThatAreNotPublishedAreNamedUnlessNATSIsDown(t *testing.T) {
	t.Parallel()
	s := stackOf(states{"postgres": "ready", "nats": "ready", "user": "ready", "note": "ready", "gateway": "ready"})
	s.NoteHealth = &workspacev1.Health{
		Stall: &workspacev1.PublishingStall{Cause: "the stream NOTE is full", Fix: "look", Service: "user"},
	}
	const want = "events are not being published, so live updates are paused: the stream NOTE is full. " +
		"To do: look: kubectl logs --namespace notes deployment/prod-user"
	if found := s.Find(); len(found) != 1 || found[0].String() != want {
		t.Errorf("found %q; want %q", found, want)
	}
	s.Health = &workspacev1.Health{NatsDown: true}
	if found := s.Find(); len(found) != 1 || found[0].Part != outage.NATS {
		t.Errorf("found %q; want only NATS", found)
	}
}
