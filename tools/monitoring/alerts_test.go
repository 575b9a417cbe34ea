package monitoring

import (
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/prometheus/prometheus/promql/parser"
	"gopkg.in/yaml.v3"
)

// alerts returns the rules of a stack and of the operator, as Prometheus parses them.
func alerts(t *testing.T, args ...string) map[string]rulefmt.Rule {
	t.Helper()
	all := map[string]rulefmt.Rule{}
	collect(t, all, render(t, args...))
	collect(t, all, renderChart(t, "noteworks-operator"))
	return all
}

// alertsOf returns the rules of one chart.
func alertsOf(t *testing.T, chart string) map[string]rulefmt.Rule {
	t.Helper()
	all := map[string]rulefmt.Rule{}
	collect(t, all, renderChart(t, chart))
	return all
}

func collect(t *testing.T, all map[string]rulefmt.Rule, objects []map[string]any) {
	t.Helper()
	spec, err := yaml.Marshal(one(t, objects, "PrometheusRule", "-alerts")["spec"])
	if err != nil {
		t.Fatal(err)
	}
	groups, errs := rulefmt.Parse(spec, false, model.UTF8Validation, parser.NewParser(parser.Options{}), slog.New(slog.DiscardHandler))
	for _, err := range errs {
		t.Errorf("Prometheus would refuse the rules: %v", err)
	}
	if groups == nil {
		t.FailNow()
	}
	for _, g := range groups.Groups {
		for _, r := range g.Rules {
			if _, twice := all[r.Alert]; twice {
				t.Errorf("there are two alerts %s", r.Alert)
			}
			all[r.Alert] = r
		}
	}
}

func TestAlertsUseExistingMetricsAndAreDocumented(t *testing.T) {
	t.Parallel()
	runbook, err := os.ReadFile("../../docs/operate/alerts.md")
	if err != nil {
		t.Fatal(err)
	}
	var played strings.Builder // the faults of `make faults-alerts` and `make faults-operator`, with the alerts that they cause
	for _, file := range []string{"../../test/faults/alerts.go", "../../operator/server/alerts_test.go"} {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		played.Write(source)
	}
	known, all := inventory(t), alerts(t)
	for name, rule := range all {
		for _, fault := range faults(rule.Expr, known) {
			t.Errorf("%s: %s\n\t%s", name, fault, rule.Expr)
		}
		if s := rule.Labels["severity"]; s != "critical" && s != "warning" {
			t.Errorf("%s: its severity is %q", name, s)
		}
		for _, said := range []string{"summary", "description"} {
			if len(rule.Annotations[said]) < 15 {
				t.Errorf("%s: its %s is %q", name, said, rule.Annotations[said])
			}
		}
		anchor := strings.ToLower(name)
		if !strings.HasSuffix(rule.Annotations["runbook_url"], "/docs/operate/alerts.md#"+anchor) {
			t.Errorf("%s: its runbook is %s", name, rule.Annotations["runbook_url"])
		}
		if !strings.Contains(string(runbook), "\n### "+name+"\n") {
			t.Errorf("%s: docs/operate/alerts.md has no section", name)
		}
		critical := strings.Contains(string(runbook), "### "+name+"\n\n**Critical.**")
		if critical != (rule.Labels["severity"] == "critical") {
			t.Errorf("%s: its severity is %s, which docs/operate/alerts.md does not say", name, rule.Labels["severity"])
		}
		needsKubelet := strings.Contains(rule.Expr, "kubelet_") // the fault tests run without one
		if !needsKubelet && !strings.Contains(played.String(), `"`+name+`"`) {
			t.Errorf("%s: no fault test causes it", name)
		}
		for _, fault := range unknownLabels(rule, known) {
			t.Errorf("%s: %s", name, fault)
		}
	}
	for _, heading := range regexp.MustCompile(`(?m)^### (Noteworks\w+)$`).FindAllStringSubmatch(string(runbook), -1) {
		if _, ok := all[heading[1]]; !ok {
			t.Errorf("docs/operate/alerts.md explains %s, which does not exist", heading[1])
		}
	}
}

// unknownLabels finds labels in an alert's annotations that its query removes.
func unknownLabels(rule rulefmt.Rule, known map[string]metric) []string {
	expr, err := parser.NewParser(parser.Options{}).ParseExpr(rule.Expr)
	if err != nil {
		return nil // another check reports this
	}
	var kept []string
	parser.Inspect(expr, func(n parser.Node, path []parser.Node) error {
		if a, ok := n.(*parser.AggregateExpr); ok {
			kept = append(kept, a.Grouping...)
		}
		if v, ok := n.(*parser.VectorSelector); ok && !slices.ContainsFunc(path, func(p parser.Node) bool { _, ok := p.(*parser.AggregateExpr); return ok }) {
			kept = append(kept, append(known[v.Name].labels, targets()...)...)
		}
		return nil
	})
	var faults []string
	for _, text := range rule.Annotations {
		for _, used := range regexp.MustCompile(`\$labels\.(\w+)`).FindAllStringSubmatch(text, -1) {
			if !slices.Contains(kept, used[1]) {
				faults = append(faults, fmt.Sprintf("its text uses the label %s, which its query removes", used[1]))
			}
		}
	}
	return faults
}

func TestTracingAlertsExistOnlyWithJaeger(t *testing.T) {
	t.Parallel()
	if _, ok := alerts(t, "--set", "jaeger.enabled=false,global.tracing.enabled=false")["NoteworksSpansRefused"]; ok {
		t.Error("there is an alert for Jaeger without Jaeger")
	}
}

// forOf returns how long an alert's query must have results.
func forOf(r rulefmt.Rule) time.Duration { return time.Duration(r.For) }
