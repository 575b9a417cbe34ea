package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/report"
)

// The document and the folder of its curves.
const (
	document = "docs/performance.md"
	pictures = "docs/performance"
)

// curves returns the curves of each workload.
func curves() map[string][]report.Curve {
	return map[string][]report.Curve{
		"rates": {
			{
				File: "latency", Title: "From the request to the other person's screen", X: "changes a second", Y: "ms", XKey: "rate", XScale: report.Logarithmic, YScale: report.Logarithmic,
				Lines: []report.Line{{Name: "half are faster", Key: "p50"}, {Name: "99 of 100", Key: "p99"}, {Name: "999 of 1,000", Key: "p99.9"}}, Target: 20, TargetName: "held: 99 of 100 within 20 ms",
			},
			{
				File: "cpu", Title: "CPU of a change", X: "changes a second", Y: "µs", XKey: "rate", XScale: report.Logarithmic,
				Lines: []report.Line{{Name: "together", Key: "cpu"}, {Name: "Noteworks", Key: "allinone"}, {Name: "PostgreSQL", Key: "database"}, {Name: "load generator", Key: "generator"}}, Target: 350, TargetName: "target at 4,000: 350 µs",
			},
		},
		"fanout": {{
			File: "fanout", Title: "CPU of a delivery, by the viewers of a note", X: "viewers", Y: "µs", XKey: "viewers", XScale: report.Logarithmic, YScale: report.Logarithmic,
			Lines: []report.Line{{Name: "a delivery", Key: "delivery"}, {Name: "of the generator", Key: "generator"}}, Target: 10, TargetName: "target: 10 µs",
		}},
		"soak": {{
			File: "soak", Title: "Memory of the process under steady load", X: "minutes", Y: "MB", XKey: "minutes",
			Lines: []report.Line{{Name: "resident", Key: "resident"}, {Name: "heap in use", Key: "heap"}},
		}},
	}
}

// excerpt selects the part of a result that the document shows. The terminal and the results'
// directory have all of it.
type excerpt struct {
	columns []string // keys
	rows    []int    // positions; nil for all
}

func excerpts() map[string]excerpt {
	return map[string]excerpt{
		"rates":     {columns: []string{"p50", "p99", "cpu", "resident"}},
		"anchors":   {columns: []string{"rate", "p50", "p99"}},
		"fanout":    {columns: []string{"p50", "p99", "write", "delivery"}},
		"typing":    {columns: []string{"p50", "p95", "p99", "cpu"}},
		"comments":  {columns: []string{"p95", "cpu", "open p50", "open p95"}},
		"pages":     {columns: []string{"notes", "requests", "before", "while"}},
		"groups":    {columns: []string{"p50", "p95"}},
		"idle":      {columns: []string{"empty", "full", "rested", "each"}, rows: []int{0}},
		"reconnect": {columns: []string{"live", "cpu"}},
		"sizes":     {columns: []string{"p50 1000", "p50 100000", "p50 1000000"}},
		"signin":    {columns: []string{"p50", "p95", "p99", "all in"}},
		"uploads":   {columns: []string{"p50", "p95", "p99", "MB"}},
		"backup":    {columns: []string{"p50", "p95", "p99"}},
		"tracing":   {columns: []string{"cpu", "more", "kB"}},
		"tenants":   {columns: []string{"cpu", "p50", "p99", "resident"}},
		"soak":      {columns: []string{"p50", "p99", "cpu", "resident", "goroutines"}, rows: []int{0, 9}},
	}
}

// of returns a copy of r with only the selected columns and rows.
func (e excerpt) of(r *measure.Result) *measure.Result {
	part := *r
	part.Columns = slices.DeleteFunc(slices.Clone(r.Columns), func(c measure.Column) bool { return !slices.Contains(e.columns, c.Key) })
	if e.rows != nil {
		part.Rows = nil
		for i, row := range r.Rows {
			if slices.Contains(e.rows, i) {
				part.Rows = append(part.Rows, row)
			}
		}
	}
	return &part
}

// documented lists the results that have a table in the document. screen is part of rates.
func documented() []string {
	return slices.DeleteFunc(append(namesOf(workloads()), "anchors"), func(name string) bool { return name == "screen" })
}

// write puts the results in dir into the document and draws their curves. Sections without a new
// result stay unchanged.
func write(dir string) error {
	text, err := os.ReadFile(document)
	if err != nil {
		return err
	}
	results := map[string]*measure.Result{}
	doc := string(text)
	for _, name := range documented() {
		r, ok, err := measure.Load(dir, name)
		if err != nil {
			return err
		}
		if !ok {
			continue
		}
		results[name] = r
		if doc, err = report.Between(doc, name, section(r)); err != nil {
			return err
		}
		if err := draw(r); err != nil {
			return err
		}
	}
	if doc, err = report.Between(doc, "targets", verdicts(results, doc)); err != nil {
		return err
	}
	if rates := results["rates"]; rates != nil {
		if doc, err = report.Between(doc, "machine", machine(rates)); err != nil {
			return err
		}
	}
	return os.WriteFile(document, []byte(doc), 0o644)
}

// section returns the document's text for a result: its table and an explanation.
func section(r *measure.Result) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n%s", report.Wrapped(fmt.Sprintf("%s. %s Measured on %s.", r.Title, r.Text, r.Taken.Format(time.DateOnly))), report.Markdown(excerpts()[r.Workload].of(r)))
	for _, c := range curves()[r.Workload] {
		fmt.Fprintf(&b, "\n![%s](performance/%s.svg)\n", c.Title, c.File)
	}
	return b.String()
}

func draw(r *measure.Result) error {
	for _, c := range curves()[r.Workload] {
		svg, err := report.SVG(r, c)
		if err != nil {
			return err
		}
		if err := os.MkdirAll(pictures, 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(pictures, c.File+".svg"), []byte(svg), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// machine describes the machine, and compares a change with its single operations.
func machine(r *measure.Result) string {
	m := r.Machine
	text := fmt.Sprintf("Measured on %d cores of an %s with %d GB of memory, %s, on %s. The program, PostgreSQL, NATS and the load generator share them.",
		m.Cores, m.CPU, m.Memory>>30, m.Go, r.Taken.Format(time.DateOnly))
	row, ok := r.Row(thousands(1000))
	if ok && r.Figures[bareParts] > 0 {
		text += fmt.Sprintf(" At 1,000 changes a second, the median change takes %.1f times as long as its single operations alone: two round trips, a commit, a publish and a push.",
			row.Values["p50"]/r.Figures[bareParts])
	}
	return report.Wrapped(text)
}
