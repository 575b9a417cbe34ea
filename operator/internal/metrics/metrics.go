// Package metrics reports the conditions of all workspaces to Prometheus.
package metrics

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// Metrics counts the workspaces in a cache by isolation, readiness and backup, and reports each of them.
type Metrics struct {
	workspaces     client.Reader
	ready, backups *prometheus.Desc
	// These have a series for each workspace.
	isReady, isBackedUp, lastBackup *prometheus.Desc
}

// New reads from workspaces, which should be a cache.
func New(workspaces client.Reader) *Metrics {
	// Prometheus gives the label namespace to the operator's pod. make generate reads the literals below.
	return &Metrics{
		workspaces: workspaces,
		isReady: prometheus.NewDesc("noteworks_operator_workspace_ready",
			"1 if the condition Ready is true, and otherwise 0.",
			[]string{"workspace_namespace", "workspace", "reason"}, nil),
		isBackedUp: prometheus.NewDesc("noteworks_operator_workspace_backed_up",
			"1 if the condition BackedUp is true, and 0 if it is false.",
			[]string{"workspace_namespace", "workspace", "reason"}, nil),
		lastBackup: prometheus.NewDesc("noteworks_operator_workspace_last_backup_timestamp_seconds",
			"When the last complete backup was taken.",
			[]string{"workspace_namespace", "workspace"}, nil),
		ready: prometheus.NewDesc("noteworks_operator_workspaces",
			"NoteWorkspaces by isolation and by their condition Ready.", []string{"isolation", "ready", "reason"}, nil),
		backups: prometheus.NewDesc("noteworks_operator_backups",
			"NoteWorkspaces with a schedule for backups by their condition BackedUp.",
			[]string{"backed_up", "reason"}, nil),
	}
}

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(to chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{m.ready, m.backups, m.isReady, m.isBackedUp, m.lastBackup} {
		to <- d
	}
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
	values := map[string]float64{"True": 1}
	for _, ws := range all.Items {
		report := func(d *prometheus.Desc, value float64, more ...string) {
			labels := append([]string{ws.Namespace, ws.Name}, more...)
			to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, labels...)
		}
		k := kind{string(ws.RunsIn()), "Unknown", "New"}
		if c := meta.FindStatusCondition(ws.Status.Conditions, v1alpha1.ConditionReady); c != nil {
			k.ready, k.reason = string(c.Status), c.Reason
		}
		count[k]++
		report(m.isReady, values[k.ready], k.reason)
		if c := meta.FindStatusCondition(ws.Status.Conditions, v1alpha1.ConditionBackedUp); c != nil {
			backups[kind{"", string(c.Status), c.Reason}]++
			if c.Status != metav1.ConditionUnknown {
				report(m.isBackedUp, values[string(c.Status)], c.Reason)
			}
		}
		if last := ws.Status.Backup; last != nil && last.Time != nil {
			report(m.lastBackup, float64(last.Time.Unix()))
		}
	}
	for k, n := range backups {
		to <- prometheus.MustNewConstMetric(m.backups, prometheus.GaugeValue, float64(n), k.ready, k.reason)
	}
	for k, n := range count {
		to <- prometheus.MustNewConstMetric(m.ready, prometheus.GaugeValue, float64(n), k.isolation, k.ready, k.reason)
	}
}
