package main

import (
	"fmt"
	"strings"

	"noteworks.dev/test/load/measure"
)

// target is a performance target and the function that checks a result against it.
type target struct {
	what, want, workload string
	// judge returns the measured value. ok is false if the result does not contain it.
	judge func(r *measure.Result) (measured string, met, ok bool)
}

func targets() []target {
	return []target{
		{"people who type 5 letters a second each into one note", "400 with p95 ≤ 100 ms", "typing", typingTarget("400 people in one note", 100)},
		{"people who type at the same time, two in each of 400 notes", "800 with p95 ≤ 100 ms", "typing", typingTarget("800 people in 400 notes", 100)},
		{"ten people who type into a note of 300 kB", "p95 ≤ 150 ms", "typing", typingTarget("10 people in a note of 300 kB", 150)},
		{"CPU of a typed letter, with 800 people", "≤ 250 µs", "typing", func(r *measure.Result) (string, bool, bool) {
			v, ok := valuesOf(r, "800 people in 400 notes")
			return fmt.Sprintf("%.0f µs (PostgreSQL %.0f)", v["cpu"], v["database"]), v["cpu"] <= 250, ok
		}},
		{"CPU of a typed letter in a note with 1,000 threads of comments, against none", "≤ 1.1 times", "comments", func(r *measure.Result) (string, bool, bool) {
			none, _ := valuesOf(r, "0 threads")
			v, ok := valuesOf(r, thousands(discussed)+" threads")
			times := v["cpu"] / none["cpu"]
			return fmt.Sprintf("%.2f times", times), times <= 1.1, ok
		}},
		{"a script's notes a second beside an open page, against without", "≥ 90 %", "pages", func(r *measure.Result) (string, bool, bool) {
			alone, _ := valuesOf(r, "without a page")
			v, ok := valuesOf(r, "an open page of the same person")
			share := 100 * v["notes"] / alone["notes"]
			return fmt.Sprintf("%.0f %%", share), share >= 90, ok
		}},
		{"others' changes while a note is shared with 500 people, p95 against before", "≤ 1.5 times", "pages", func(r *measure.Result) (string, bool, bool) {
			v, ok := valuesOf(r, thousands(colleagues)+" pages of others")
			times := v["while"] / v["before"]
			return fmt.Sprintf("%.2f times", times), times <= 1.5, ok
		}},
		{"1,000 changes a second, request to screen", "p50 ≤ 5 ms, p99 ≤ 20 ms", "rates", func(r *measure.Result) (string, bool, bool) {
			v, ok := valuesOf(r, thousands(1000))
			return fmt.Sprintf("p50 %.2f ms, p99 %.2f ms", v["p50"], v["p99"]), v["p50"] <= 5 && v["p99"] <= 20, ok
		}},
		{"highest rate with p99 ≤ 20 ms, nothing lost or out of order", "≥ 1,500 a second", "rates", figure(highest, "%.0f a second", func(v float64) bool { return v >= 1500 })},
		{"CPU of a durable, delivered change at 4,000 a second", "≤ 350 µs", "rates", func(r *measure.Result) (string, bool, bool) {
			v, ok := valuesOf(r, thousands(4000))
			return fmt.Sprintf("%.0f µs (PostgreSQL %.0f)", v["cpu"], v["database"]), v["cpu"] <= 350, ok
		}},
		{"memory of the process for an idle live socket, at 18,000", "≤ 8 kB", "idle", figure("kB of a socket", "%.1f kB", func(v float64) bool { return v <= 8 })},
		{"CPU of a delivery in fan-out", "≤ 10 µs", "fanout", func(r *measure.Result) (string, bool, bool) {
			v, ok := valuesOf(r, thousands(5000)+" viewers")
			return fmt.Sprintf("%.1f µs", v["delivery"]), v["delivery"] <= 10, ok
		}},
		{"10,000 sockets come back without a gap", "≤ 5 s", "reconnect", figure("seconds", "%.1f s, the slowest of three", func(v float64) bool { return v <= 5 })},
		{"search over 1 million notes of one workspace", "p95 ≤ 50 ms", "sizes", judgeSearch},
		{"list of 100,000 notes that one sees as a member of a group", "p95 ≤ 50 ms", "groups", func(r *measure.Result) (string, bool, bool) {
			v, ok := valuesOf(r, groupList)
			return fmt.Sprintf("%.1f ms", v["p95"]), v["p95"] <= 50, ok
		}},
		{"a change of a group of 1,000 people, until an open socket hears of it", "p95 ≤ 1 s", "groups", figure("change of a group", "%.0f ms", func(v float64) bool { return v <= 1000 })},
		{"CPU of a change with 10,000 workspaces and 1 million notes, against 10 and 1,000", "≤ 1.2 times", "tenants", figure("ratio", "%.2f times", func(v float64) bool { return v <= 1.2 })},
		{"others' changes while 300 people sign in at once, p95 against before", "≤ 1.1 times", "signin", func(r *measure.Result) (string, bool, bool) {
			before, _ := valuesOf(r, nobody)
			v, ok := valuesOf(r, morning)
			times := v["p95"] / before["p95"]
			return fmt.Sprintf("%.2f times", times), times <= 1.1, ok
		}},
		{"others' changes while 100 people upload 10 MB each", "p95 ≤ 100 ms", "uploads", typingTarget(sending, 100)},
		{"memory of the process for that", "≤ 100 MB", "uploads", figure(grown, "%.0f MB", func(v float64) bool { return v <= 100 })},
		{"others' changes during a backup of 100,000 notes and 5 GB of files, p95 against without", "≤ 1.1 times", "backup", func(r *measure.Result) (string, bool, bool) {
			alone, _ := valuesOf(r, none)
			v, ok := valuesOf(r, during)
			times := v["p95"] / alone["p95"]
			return fmt.Sprintf("%.2f times", times), times <= 1.1, ok && r.Figures[filesGB] >= 5
		}},
		{"CPU of tracing 10 % of the changes", "≤ 5 %", "tracing", func(r *measure.Result) (string, bool, bool) {
			v, ok := valuesOf(r, "10 %")
			return fmt.Sprintf("%+.1f %%", v["more"]), v["more"] <= 5, ok
		}},
	}
}

func typingTarget(label string, p95 float64) func(*measure.Result) (string, bool, bool) {
	return func(r *measure.Result) (string, bool, bool) {
		v, ok := valuesOf(r, label)
		return fmt.Sprintf("%.0f ms", v["p95"]), v["p95"] <= p95, ok
	}
}

func valuesOf(r *measure.Result, label string) (map[string]float64, bool) {
	row, ok := r.Row(label)
	return row.Values, ok
}

func figure(name, format string, met func(float64) bool) func(r *measure.Result) (string, bool, bool) {
	return func(r *measure.Result) (string, bool, bool) {
		v, ok := r.Figures[name]
		return fmt.Sprintf(format, v), met(v), ok
	}
}

// judgeSearch returns the slowest typical search in the largest workspace.
func judgeSearch(r *measure.Result) (string, bool, bool) {
	worst, ok := 0.0, false
	for _, label := range []string{searchRare, searchUsual, searchTwo, searchReader} {
		if v, has := valuesOf(r, label); has {
			p95, measured := v[fmt.Sprintf("p95 %d", 1_000_000)]
			worst, ok = max(worst, p95), ok || measured
		}
	}
	return fmt.Sprintf("%.1f ms, the slowest kind", worst), worst <= 50, ok
}

// verdicts returns the table of targets. Rows without a new result are copied from doc.
func verdicts(results map[string]*measure.Result, doc string) string {
	var b strings.Builder
	b.WriteString("| what | target | measured | |\n| --- | --- | --- | --- |\n")
	for _, t := range targets() {
		begin := fmt.Sprintf("| %s | %s | ", t.what, t.want)
		r := results[t.workload]
		if r == nil {
			_, before, _ := strings.Cut(doc, begin)
			before, _, known := strings.Cut(before, "\n")
			if !known {
				before = "– | not measured |"
			}
			b.WriteString(begin + before + "\n")
			continue
		}
		measured, verdict := "not reached", "missed"
		if text, met, ok := t.judge(r); ok {
			measured = text
			if met {
				verdict = "met"
			}
		}
		fmt.Fprintf(&b, "%s%s | %s |\n", begin, measured, verdict)
	}
	return b.String()
}
