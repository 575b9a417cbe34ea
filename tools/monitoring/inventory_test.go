package monitoring

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// metric is a metric in docs/reference/metrics.md.
type metric struct {
	kind   string
	labels []string
}

var line = regexp.MustCompile("^\\| `([a-z0-9_]+)` \\| ([a-z]+) \\| ([a-z0-9_ ]*) \\|")

// inventory returns the metrics that queries may use: those of our programs, of every Go program,
// and the ones that we use of Jaeger 2.13.0, the kubelet and controller-runtime.
func inventory(t *testing.T) map[string]metric {
	t.Helper()
	text, err := os.ReadFile("../../docs/reference/metrics.md")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]metric{
		"go_goroutines":                         {kind: "gauge"},
		"process_cpu_seconds_total":             {kind: "counter"},
		"process_resident_memory_bytes":         {kind: "gauge"},
		"otelcol_receiver_accepted_spans_total": {"counter", []string{"receiver", "transport"}},
		"otelcol_receiver_refused_spans_total":  {"counter", []string{"receiver", "transport"}},

		"kubelet_volume_stats_available_bytes": {"gauge", []string{"persistentvolumeclaim"}},
		"kubelet_volume_stats_capacity_bytes":  {"gauge", []string{"persistentvolumeclaim"}},

		"controller_runtime_reconcile_errors_total": {"counter", []string{"controller"}},
	}
	for row := range strings.Lines(string(text)) {
		m := line.FindStringSubmatch(row)
		if m == nil {
			continue
		}
		found := metric{m[2], strings.Fields(m[3])}
		if found.kind != "histogram" {
			all[m[1]] = found
			continue
		}
		all[m[1]+"_count"], all[m[1]+"_sum"] = metric{"counter", found.labels}, metric{"counter", found.labels}
		all[m[1]+"_bucket"] = metric{"counter", append([]string{"le"}, found.labels...)}
	}
	if len(all) < 40 {
		t.Fatalf("docs/reference/metrics.md has only %d metrics: has its form changed?", len(all))
	}
	return all
}
