//go:build alerts

package server

import (
	"os"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/test/recording"
)

// The operator's alerts fire after up to 15 minutes. `make faults-operator` records the metrics of
// these faults in the directory RECORDINGS and checks the alerts against them.
//
//nolint:paralleltest // an operator sees to the whole cluster
func TestTheOperatorsFaultIsRecorded(t *testing.T) {
	const lasts = 17 * time.Minute
	addr := freeAddress(t)
	w := startWorld(t, "ROUTE_KIND=none", "METRICS_ADDR="+addr)
	_, _ = w.run()
	old := w.apply("old")
	old = w.untilCondition(old, v1alpha1.ConditionReady, condition.ReasonReady)

	r, err := recording.Begin(os.Getenv("RECORDINGS"), recording.Fault{
		Name: "no place for backups, a lost database, the user service unreachable, " +
			"and a webhook that rejects the operator's writes",
		Chart: "noteworks-operator",
		Fire: []string{
			"NoteworksReconcileFails", "NoteworksWorkspacesNotReady", "NoteworksBackupsMissing", "NoteworksDataMissing",
		},
	})
	w.must(err)
	record := func(d time.Duration) {
		tick := time.NewTicker(recording.Every)
		defer tick.Stop()
		for began := time.Now(); time.Since(began) < d; <-tick.C {
			_, metrics := get(t, "http://"+addr+"/metrics")
			r.Scrape("noteworks-operator", "noteworks-operator", metrics)
		}
	}
	record(recording.After)

	r.Begins()
	w.must(w.Client.Patch(t.Context(), old, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"backup":{"schedule":"@daily"}}}`))))
	old = w.untilCondition(old, v1alpha1.ConditionBackedUp, condition.ReasonBackupBlocked)
	bringBack := w.platform.LoseNotes()
	w.untilCondition(old, v1alpha1.ConditionReady, condition.ReasonDataMissing)
	record(2 * time.Minute)
	bringBack()
	old = w.untilCondition(old, v1alpha1.ConditionReady, condition.ReasonReady)
	w.platform.Down.Store(true)
	away := w.webhook()
	w.must(w.Client.Create(t.Context(), away))
	for w.Client.Update(t.Context(), old.DeepCopy(), client.DryRunAll) == nil { // until the API server uses the webhook
		w.pass()
	}
	made := w.apply("new")
	w.untilCondition(old, v1alpha1.ConditionReady, condition.ReasonPlatformUnavailable)
	record(lasts)

	r.Ends()
	w.must(w.Client.Delete(t.Context(), away))
	w.platform.Down.Store(false)
	w.must(w.Client.Patch(t.Context(), old, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"backup":null}}`))))
	w.untilCondition(old, v1alpha1.ConditionReady, condition.ReasonReady)
	w.untilCondition(made, v1alpha1.ConditionReady, condition.ReasonReady)
	record(recording.After)
	w.must(r.Close())
}

// webhook returns a webhook for all changes of NoteWorkspaces that does not exist: the API server
// rejects all writes of the operator except to the status.
func (w *world) webhook() *admissionv1.ValidatingWebhookConfiguration {
	nowhere, refuse, none := "https://127.0.0.1:1", admissionv1.Fail, admissionv1.SideEffectClassNone
	return &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: w.namespace},
		Webhooks: []admissionv1.ValidatingWebhook{{
			Name: "nowhere.example.org", AdmissionReviewVersions: []string{"v1"}, SideEffects: &none, FailurePolicy: &refuse,
			ClientConfig: admissionv1.WebhookClientConfig{URL: &nowhere, CABundle: w.Config.CAData},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{v1alpha1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"noteworkspaces"}},
			}},
		}},
	}
}
