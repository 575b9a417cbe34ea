//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// replicationCut is longer than the timeouts of requests, statements, readiness and the relay's lease.
const replicationCut = 35 * time.Second

// The scripts of the drill get $stack, the release, and $primary, the pod of PostgreSQL's primary.
const (
	signalReceivers = `
for pod in $stack-postgres-{1,2,3}; do
  [[ $pod == "$primary" ]] || kubectl exec $pod -c postgres -- \
    bash -c 'kill -%s $(psql -tAc "select pid from pg_stat_wal_receiver")'
done`
	// Its processes are frozen first: as on a dead node, they send nothing more.
	killPrimary = `
kubectl exec $primary -c postgres -- bash -c 'kill -STOP -1'
kubectl delete pod $primary --grace-period 1`
	// As kubectl cnpg promote does.
	switchOver = `
next=$stack-postgres-$((${primary##*-} % 3 + 1))
kubectl patch cluster $stack-postgres --subresource status --type merge --patch "status:
  {targetPrimary: $next, targetPrimaryTimestamp: '$(date -u +%FT%T.000000Z)', phase: Switchover in progress}"`
)

// One stack after the other: two cores cannot recover both at the same time.
func TestTheProfileHALosesNothingWhilePeopleType(t *testing.T) {
	withCloudNativePG(t)
	p := ownPlatform(t)
	chart := platformChart("ha", "kind") + " --wait --values test/e2e/testdata/one-node.yaml"
	m := p.team(t)
	p.shell(t, p.root, "helm install noteworks "+chart)

	const servers = "%s.postgres.settings.shared_buffers=500MB,%[1]s.nats.podAnnotations.new=yes"
	upgrade := "helm upgrade noteworks " + chart + " --set " + fmt.Sprintf(servers, "noteworks")
	for _, part := range services() {
		upgrade += ",noteworks." + part + ".image.tag=" + nextTag()
	}
	passed := t.Run("the platform", func(t *testing.T) {
		w := sample(t, p.root, "shared.yaml", "acme")
		m.haStack(t, w, p.namespace, release).drill(t, upgrade)
	})
	if !passed {
		return
	}

	upgrade += ",global.imageTag=" + nextTag() + "," + fmt.Sprintf(servers, "noteworks-operator.stacks.values")
	t.Run("a dedicated stack", func(t *testing.T) {
		w := sample(t, p.root, "dedicated.yaml", "globex")
		w.Spec.Dedicated = &v1alpha1.Dedicated{Profile: v1alpha1.ProfileHA}
		m.haStack(t, w, m.ns, "globex-nw").drill(t, upgrade)
	})
}

// drill causes each fault while 20 people type. The command upgrade changes all parts of the stack.
func (s *haStack) drill(t *testing.T, upgrade string) {
	t.Helper()
	defer s.typing(t, 20)()
	s.watch(t)
	s.step(t, "the primary dies after a cut of replication", func() {
		s.run(t, fmt.Sprintf(signalReceivers, "STOP"))
		s.requireNoWrites(t, replicationCut)
		s.expectNewPrimary()
		s.run(t, killPrimary+fmt.Sprintf(signalReceivers, "CONT"))
	})
	s.step(t, "a switchover", func() {
		s.expectNewPrimary()
		s.run(t, switchOver)
	})
	s.step(t, "a NATS server dies", func() { s.killStreamLeader(t) })
	s.step(t, "an upgrade of all parts", func() {
		s.expectNewPrimary()
		s.shell(t, s.root, upgrade)
	})
}

// An haStack is a stack of the profile ha, with a workspace in which people type.
type haStack struct {
	*moving
	place   *stack // its namespace
	release string
	primary string
	deposed string // the primary that must be replaced in this step

	// Guarded by mu.
	lastEvent      time.Time
	longestSilence time.Duration
}

func (m *team) haStack(t *testing.T, w *v1alpha1.NoteWorkspace, namespace, release string) *haStack {
	t.Helper()
	m.apply(t, w)
	m.ready(t, w, 10*time.Minute)
	s := &haStack{moving: m.occupy(t, w, "8080"), release: release}
	s.place = &stack{cluster: m.cluster, namespace: namespace}
	s.interval = 4 * time.Second
	s.awaitHealth(t)
	return s
}

func (s *haStack) awaitHealth(t *testing.T) {
	t.Helper()
	eventually(t, 10*time.Minute, s.release+" is healthy", func(ctx context.Context) error {
		<-time.After(time.Second) // the lists are expensive for a small machine
		if err := s.checkDatabase(ctx); err != nil {
			return err
		}
		return errors.Join(s.checkRollouts(ctx), s.place.runs()(ctx))
	})
}

func (s *haStack) checkDatabase(ctx context.Context) error {
	var c unstructured.Unstructured
	c.SetAPIVersion("postgresql.cnpg.io/v1")
	c.SetKind("Cluster")
	key := ctrl.ObjectKey{Namespace: s.place.namespace, Name: s.release + "-postgres"}
	if err := s.api.Get(ctx, key, &c); err != nil {
		return err
	}
	phase, _, _ := unstructured.NestedString(c.Object, "status", "phase")
	ready, _, _ := unstructured.NestedInt64(c.Object, "status", "readyInstances")
	s.primary, _, _ = unstructured.NestedString(c.Object, "status", "currentPrimary")
	if phase != "Cluster in healthy state" || ready != 3 || s.primary == s.deposed {
		return fmt.Errorf("%s: %d instances are ready, and the primary is %s", phase, ready, s.primary)
	}
	return nil
}

func (s *haStack) checkRollouts(ctx context.Context) error {
	key := ctrl.ObjectKey{Namespace: s.place.namespace, Name: s.release + "-nats"}
	var nats appsv1.StatefulSet
	if err := s.api.Get(ctx, key, &nats); err != nil || nats.Status.UpdatedReplicas != 3 {
		return errors.Join(err, errors.New("NATS is not rolled out"))
	}
	for _, part := range services() {
		var d appsv1.Deployment
		key.Name = s.release + "-" + part
		if err := s.api.Get(ctx, key, &d); err != nil || d.Status.UpdatedReplicas < 3 {
			return errors.Join(err, errors.New(part+" is not rolled out"))
		}
	}
	return nil
}

// killStreamLeader kills the server that leads the stream of notes.
func (s *haStack) killStreamLeader(t *testing.T) {
	t.Helper()
	pods := s.kube.CoreV1().Pods(s.place.namespace)
	text, err := pods.ProxyGet("http", s.release+"-nats-0", "8222", "/jsz", map[string]string{"streams": "1"}).
		DoRaw(t.Context())
	must(t, err)
	_, stream, _ := strings.Cut(string(text), `"name": "NOTE"`)
	_, leader, found := strings.Cut(stream, `"leader": "`)
	if !found {
		t.Fatalf("the stream has no leader: %s", text)
	}
	leader, _, _ = strings.Cut(leader, `"`)
	s.podWatch.expect(s.place.namespace, leader)
	s.place.shell(t, t.TempDir(), "kubectl delete pod --grace-period 1 "+leader)
}

// watch measures the longest time without a live event, until the test ends.
func (s *haStack) watch(t *testing.T) {
	t.Helper()
	ctx, reader := t.Context(), colleague(t, s.owner)
	s.lastEvent = time.Now()
	var watching sync.WaitGroup
	t.Cleanup(watching.Wait)
	watching.Go(func() {
		for tick := time.Tick(time.Second); ctx.Err() == nil; <-tick {
			live, err := reader.Watch(ctx, "")
			if err != nil {
				_ = reader.Refresh(ctx) // the token may have expired
				continue
			}
			_ = live.View(ctx, s.note.ID) // Next reports a broken socket
			for f, err := live.Next(ctx); err == nil; f, err = live.Next(ctx) {
				if strings.HasPrefix(f.Event, "note.") {
					s.sawEvent()
				}
			}
			live.Close()
		}
	})
}

func (s *haStack) sawEvent() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.longestSilence = max(s.longestSilence, time.Since(s.lastEvent))
	s.lastEvent = time.Now()
}

func (s *haStack) confirmed() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.typed)
}

// awaitWork waits for new writes and live events. It returns their longest pauses since its last call.
func (s *haStack) awaitWork(t *testing.T) (write, live time.Duration) {
	t.Helper()
	began := time.Now()
	eventually(t, 2*time.Minute, "people work in "+s.w.Name, func(context.Context) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		if slices.ContainsFunc(s.saved, began.After) || s.lastEvent.Before(began) {
			return fmt.Errorf("the last event came at %v, and words were saved at %v", s.lastEvent, s.saved)
		}
		write, live = s.longest, s.longestSilence
		s.longest, s.longestSilence = 0, 0
		return nil
	})
	return write, live
}

// step causes a fault, waits until the stack has recovered, and logs the pauses.
func (s *haStack) step(t *testing.T, name string, fault func()) {
	t.Helper()
	fault()
	s.awaitHealth(t)
	write, live := s.awaitWork(t)
	t.Logf("%s: writes paused for %.0f s, live changes for %.0f s", name, write.Seconds(), live.Seconds())
	s.podWatch.check(t)
	if t.Failed() {
		t.FailNow()
	}
}

// expectNewPrimary lets the primary restart, and requires another one at the end of the step.
func (s *haStack) expectNewPrimary() {
	s.deposed = s.primary
	s.podWatch.expect(s.place.namespace, s.primary)
}

func (s *haStack) run(t *testing.T, script string) {
	t.Helper()
	s.place.shell(t, t.TempDir(), fmt.Sprintf("stack=%s primary=%s%s", s.release, s.primary, script))
}

// requireNoWrites allows only the responses that were under way, one for each person.
func (s *haStack) requireNoWrites(t *testing.T, period time.Duration) {
	t.Helper()
	before := s.confirmed()
	<-time.After(period)
	if n := s.confirmed() - before; n > 20 {
		t.Fatalf("%s has confirmed %d words that no replica has", s.release, n)
	}
}
