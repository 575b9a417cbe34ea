package main

import (
	"fmt"
	"os"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/report"
)

const document = "docs/reference/performance.md"

// write puts the results of one run, by their workloads, into the document at path.
func write(path string, results map[string]*measure.Result) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	doc := string(text)
	if len(results) > 1 {
		said := "Unless noted otherwise, the figures are from one run of `make bench-all`. " + machine()
		if doc, err = report.Between(doc, "machine", report.Wrapped(said)); err != nil {
			return err
		}
	}
	for name, r := range results {
		if doc, err = report.Between(doc, name, report.Wrapped(r.Title+". "+r.Text)+"\n"+report.Markdown(r)); err != nil {
			return err
		}
	}
	return os.WriteFile(path, []byte(doc), 0o644)
}

// machine describes the machine that the figures are from.
func machine() string {
	m := measure.ThisMachine()
	return fmt.Sprintf("Measured on %d cores (%s) with %d GB of memory and %s. The servers, PostgreSQL and the clients share them.",
		m.Cores, m.CPU, m.Memory>>30, m.Go)
}
