package transfer_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/internal/transfer"
	"noteworks.dev/services/noteworks/retention"
)

// agedJobs gives every object that it reads this age.
type agedJobs struct {
	client.Client
	age time.Duration
}

func (c agedJobs) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	err := c.Client.Get(ctx, key, o)
	o.SetCreationTimestamp(metav1.NewTime(time.Now().Add(-c.age)))
	return err
}

func TestAJobWithoutAPodIsNotSaidToRunAndAnEvictionIsNoFailure(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.run(w.task("a"))
	for age, warns := range map[time.Duration]bool{time.Second: false, time.Minute: true} {
		w.jobs.Client = agedJobs{w.Client, age}
		if s := w.run(w.task("a")); s.Running || strings.Contains(s.Message, "quota") != warns {
			t.Errorf("after %s: %+v", age, s)
		}
	}
	rule := w.job("a").Spec.PodFailurePolicy.Rules[0]
	if rule.Action != batchv1.PodFailurePolicyActionIgnore || rule.OnPodConditions[0].Type != corev1.DisruptionTarget {
		t.Errorf("the rule for failures is %+v", rule)
	}
	w.must(w.jobs.Cancel(t.Context(), "a", "unknown"))
	var left batchv1.JobList
	w.must(w.Client.List(t.Context(), &left, client.InNamespace(w.operator)))
	if len(left.Items) > 0 {
		t.Error("a cancelled Job stays")
	}
}

func TestASidecarNeitherKeepsAJobRunningNorGivesItsResult(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.run(w.task("a"))
	template := w.job("a").Spec.Template
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace, pod.Name = w.operator, "a"
	w.must(w.Client.Create(t.Context(), pod))
	ended := func(message string) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: message}}
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{
		{Name: "backup", State: ended(`{"bytes":12}`)},
		{Name: "agent", State: ended("")},
		{Name: "proxy", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
	}
	w.must(w.Client.Status().Update(t.Context(), pod))
	for range 2 {
		if s := w.run(w.task("a")); !s.Done || s.Result.Bytes != 12 || *w.job("a").Spec.ActiveDeadlineSeconds != 1 {
			t.Errorf("got %+v, or the Job goes on", s)
		}
		w.must(client.IgnoreNotFound(w.Client.Delete(t.Context(), pod))) // as at the deadline
	}
}

func TestAThousandArchivesAreCutToTheNewestThatFit(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	var printed transfer.Result
	for i := range int64(1000) {
		at := time.Unix(1_800_000_000-i*86_413, 0).UTC()
		printed.Archives = append(printed.Archives, retention.Archive{
			Name: at.Format("20060102T150405Z.zip"), Time: at.Add(3 * time.Second), DataID: "id",
			Notes: 90_000 - 37*i, Bytes: 9_000_000_000 - 7_654_321*i,
		})
	}
	printed.Archives[1].DataID, printed.Archives[1].Error = "", "damaged"
	printed.Archives[900].DataID = "earlier"
	text, err := json.Marshal(printed)
	w.must(err)
	message := transfer.TerminationMessage(text)
	w.run(w.task("a"))
	w.end("a", batchv1.JobComplete, message)
	got := w.run(w.task("a")).Result
	n := len(got.Archives)
	if len(message) > 4096 || n < 60 || n+int(got.Omitted) != 1000 || got.Archives[0] != printed.Archives[0] {
		t.Errorf("%d bytes have %d archives, and omit %d", len(message), n, got.Omitted)
	}
	if last := got.Archives[n-1]; last != printed.Archives[900] {
		t.Errorf("the list ends with %+v, not with the archive of earlier data", last)
	}
}
