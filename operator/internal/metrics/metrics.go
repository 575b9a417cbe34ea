// Package metrics reports the conditions of all workspaces to Prometheus.
package metrics

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// Metrics counts the workspaces in a cache by isolation, readiness and backup at each scrape.
type Metrics struct {
	workspaces     client.Reader
	ready, backups *prometheus.Desc
}

// New reads from workspaces, which should be a cache.
func New(workspaces client.Reader) *Metrics {
	return &Metrics{
		workspaces: workspaces,
		ready: prometheus.NewDesc("noteworks_operator_workspaces",
			"NoteWorkspaces by isolation and by their condition Ready.", []string{"isolation", "ready", "reason"}, nil),
		backups: prometheus.NewDesc("noteworks_operator_backups",
			"NoteWorkspaces with a schedule for backups by their condition BackedUp.", []string{"backed_up", "reason"}, nil),
	}
}

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(to chan<- *prometheus.Desc) {
	to <- m.ready
	to <- m.backups
}

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(to chan<- prometheus.Metric) {
	const timeout = 2 * time.Second
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	var all v1alpha1.NoteWorkspaceList
	if err := m.workspaces.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		to <- prometheus.NewInvalidMetric(m.ready, err)
		return
	}
	type kind struct{ isolation, ready, reason string }
	count, backups := map[kind]int{}, map[kind]int{}
	for i := range all.Items {
		k := kind{string(all.Items[i].RunsIn()), "Unknown", "New"}
		if c := meta.FindStatusCondition(all.Items[i].Status.Conditions, v1alpha1.ConditionReady); c != nil {
			k.ready, k.reason = string(c.Status), c.Reason
		}
		count[k]++
		if c := meta.FindStatusCondition(all.Items[i].Status.Conditions, v1alpha1.ConditionBackedUp); c != nil {
			backups[kind{"", string(c.Status), c.Reason}]++
		}
	}
	for k, n := range backups {
		to <- prometheus.MustNewConstMetric(m.backups, prometheus.GaugeValue, float64(n), k.ready, k.reason)
	}
	for k, n := range count {
		to <- prometheus.MustNewConstMetric(m.ready, prometheus.GaugeValue, float64(n), k.isolation, k.ready, k.reason)
	}
}
