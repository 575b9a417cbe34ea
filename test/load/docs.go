package main

import (
	"fmt"
	"os"
	"slices"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/report"
)

const document = "docs/reference/performance.md"

// write puts the table of a workload, and this machine, into the document at path.
func write(path, workload string, r *measure.Result) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	doc, err := report.Between(string(text), workload, report.Wrapped(r.Title+". "+r.Text)+"\n"+report.Markdown(r))
	if err != nil {
		return err
	}
	doc, err = report.Between(doc, "machine", report.Wrapped(machine()))
	if err != nil {
		return err
	}
	return os.WriteFile(path, []byte(doc), 0o644)
}

// machine describes the machine that the figures are from.
func machine() string {
	m := measure.ThisMachine()
	return fmt.Sprintf("Measured on %d cores (%s) with %d GB of memory and %s. The servers, PostgreSQL and the clients share them.",
		m.Cores, m.CPU, m.Memory>>30, m.Go)
}

func hasNoTable(w workload) bool {
	return w.name != "peers" && !slices.ContainsFunc(documented(), func(d workload) bool { return d.name == w.name })
}
