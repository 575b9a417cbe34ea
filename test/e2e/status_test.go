//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// statusTarget is the time within which the status names an outage, and is right again after it.
const statusTarget = time.Minute

func TestTheStatusNamesThePartThatIsDown(t *testing.T) {
	m := thePlatform(t).team(t)
	term := m.terminal(t)
	shared, dedicated := sample(t, m.root, "shared.yaml", newSlug("acme")), sample(t, m.root, "dedicated.yaml", newSlug("solo"))
	m.apply(t, shared)
	m.apply(t, dedicated)
	m.ready(t, dedicated, 3*time.Minute)

	scaled := m.away
	// The operator would scale a dedicated stack up again, so its pod is kept from starting.
	unscheduled := func(t *testing.T, part string) func() {
		m.podWatch.expect(m.ns, part)
		return m.until(t, "kubectl cordon --selector kubernetes.io/os; kubectl delete pod --namespace "+m.ns+" --selector app.kubernetes.io/component="+part,
			"kubectl uncordon --selector kubernetes.io/os")
	}
	crashing := func(t *testing.T, part string) func() {
		m.podWatch.expect(m.namespace, part)
		m.away(t, part)
		return m.until(t, "kubectl set env deploy/noteworks-"+part+" SHUTDOWN_LINGER=soon; kubectl scale deploy/noteworks-"+part+" --replicas 1",
			"kubectl set env deploy/noteworks-"+part+" SHUTDOWN_LINGER-")
	}
	for _, c := range []struct {
		w     *v1alpha1.NoteWorkspace
		part  string
		stop  func(*testing.T, string) (back func())
		ready metav1.ConditionStatus
		says  string
	}{
		{shared, "gateway", scaled, metav1.ConditionFalse, "the gateway is down, so nobody can open the app: it has no pod"},
		{shared, "user", scaled, metav1.ConditionFalse, "the user service is down, so nobody can sign in: it has no pod"},
		{shared, "note", crashing, metav1.ConditionFalse, "the note service is down, so nobody can open or save notes: its pod"},
		{shared, "postgres", scaled, metav1.ConditionFalse, "PostgreSQL is down, so the data is unavailable: it has no pod"},
		{shared, "nats", scaled, metav1.ConditionTrue, "NATS is down, so live updates are paused: it has no pod"},
		{dedicated, "note", unscheduled, metav1.ConditionFalse, "the note service is down"},
		{dedicated, "postgres", unscheduled, metav1.ConditionFalse, "PostgreSQL is down"},
		{dedicated, "nats", unscheduled, metav1.ConditionTrue, "NATS is down, so live updates are paused"},
	} {
		t.Run(string(c.w.Spec.Isolation)+" without "+c.part, func(t *testing.T) {
			term := terminal{t, term.folder}
			back := c.stop(t, c.part)
			t.Logf("named after %v", m.says(t, c.w, statusTarget, c.ready, c.says).Round(time.Second))
			status := "kubectl noteworks status --namespace " + m.ns + " " + c.w.Name
			term.expect("kubectl get nw --namespace "+m.ns, 0)
			term.expect(status, 1, c.says, "To do: ")
			back()
			eventually(t, 2*time.Minute, "the pods are ready again", m.runs())
			m.says(t, c.w, statusTarget, metav1.ConditionTrue, "")
		})
	}
}

func TestTheStatusNamesAnExternalServerThatDoesNotAnswer(t *testing.T) {
	m := thePlatform(t).team(t)
	term := m.terminal(t)
	const nowhere = "postgres://notes:secret@postgres.invalid/notes"
	must(t, m.api.Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: m.ns, Name: "external"}, StringData: map[string]string{
		"user-url": nowhere, "user-migrate-url": nowhere, "note-url": nowhere, "note-migrate-url": nowhere, "user": "u", "note": "n", "gateway": "g",
	}}))
	secret := v1alpha1.SecretReference{Name: "external"}
	for _, c := range []struct {
		name     string
		external v1alpha1.Dedicated
		ready    metav1.ConditionStatus
		says     string
	}{
		{"postgres", v1alpha1.Dedicated{Postgres: &v1alpha1.ExternalPostgres{SecretRef: secret}}, metav1.ConditionFalse, "PostgreSQL is down, so the data is unavailable"},
		{"nats", v1alpha1.Dedicated{NATS: &v1alpha1.ExternalNATS{URL: "nats://nats.invalid:4222", SecretRef: secret}}, metav1.ConditionTrue, "NATS is down, so live updates are paused"},
	} {
		w := sample(t, m.root, "dedicated.yaml", newSlug(c.name))
		w.Name, w.Spec.Dedicated, c.external.Profile = c.name, &c.external, v1alpha1.ProfileDev
		m.apply(t, w)
		m.says(t, w, 2*statusTarget, c.ready, c.says+": the external server does not respond") // the stack has to start, too
		term.expect("kubectl noteworks status --namespace "+m.ns+" "+w.Name, 1, c.says+": the external server does not respond")
		m.gone(t, w, time.Minute)
	}
}

func TestTheStatusHasTheCureForARoleThatBypassesRowSecurity(t *testing.T) {
	m := thePlatform(t).team(t)
	term := m.terminal(t)
	var w *v1alpha1.NoteWorkspace
	for _, name := range []string{"first", "second"} {
		w = sample(t, m.root, "shared.yaml", newSlug(name))
		w.Name = name
		m.apply(t, w)
		m.ready(t, w, time.Minute)
	}
	const psql = "kubectl exec noteworks-postgres-0 -- psql --username postgres --command "
	const down, cure = "the note service is down, so nobody can open or save notes: ", "alter role note_app nobypassrls"
	status := "kubectl noteworks status --namespace " + m.ns + " " + w.Name

	back := m.until(t, psql+"'alter role note_app bypassrls'", psql+"'"+cure+"'")
	m.says(t, w, statusTarget, metav1.ConditionFalse, down+"the role note_app bypasses")
	term.expect(status, 1, cure)

	m.podWatch.expect(m.namespace, "note")
	term.expect("kubectl delete pod --selector app.kubernetes.io/component=note --namespace "+m.namespace, 0)
	m.says(t, w, statusTarget, metav1.ConditionFalse, down+"its migration refuses")
	term.expect(status, 1, cure)

	back()
	m.says(t, w, 2*statusTarget, metav1.ConditionTrue, "")
}

// until runs the commands begin, and returns a function that runs end once.
func (s *stack) until(t *testing.T, begin, end string) (back func()) {
	t.Helper()
	folder := t.TempDir()
	back = sync.OnceFunc(func() { s.shell(t, folder, end) })
	t.Cleanup(back)
	s.shell(t, folder, begin)
	return back
}

// says waits until Ready has this status, and these words as the first problem in its message. No words mean
// no problem.
func (m *team) says(t *testing.T, w *v1alpha1.NoteWorkspace, limit time.Duration, status metav1.ConditionStatus, words string) time.Duration {
	t.Helper()
	return eventually(t, limit, "Ready says "+words, func(ctx context.Context) error {
		if err := m.api.Get(ctx, ctrl.ObjectKeyFromObject(w), w); err != nil {
			return err
		}
		c := meta.FindStatusCondition(w.Status.Conditions, v1alpha1.ConditionReady)
		if c == nil || c.Status != status {
			return fmt.Errorf("it is %+v", c)
		}
		problem := strings.TrimPrefix(strings.TrimPrefix(c.Message, "people can use the workspace at "+w.Status.URL), "; but ")
		if !strings.HasPrefix(problem, words) || words == "" && problem != "" {
			return fmt.Errorf("it says %q", c.Message)
		}
		return nil
	})
}
