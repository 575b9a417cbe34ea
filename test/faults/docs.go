package main

import (
	"fmt"
	"os"
	"strings"
	"time"
)

// document contains the table of results between two markers.
const (
	document   = "docs/contribute/fault-tests.md"
	tableBegin = "<!-- faults -->\n| fault | longest pause | recovered after |\n| --- | ---: | ---: |\n"
	tableEnd   = "<!-- /faults -->"
)

// writeDocs replaces the rows of the tested faults and keeps the others.
func writeDocs(results []result) error {
	text, err := os.ReadFile(document)
	if err != nil {
		return err
	}
	changed, err := withResults(string(text), results)
	if err != nil {
		return err
	}
	return os.WriteFile(document, []byte(changed), 0o644)
}

// withResults returns text with the results in its table. New faults are added at the end.
func withResults(text string, results []result) (string, error) {
	before, rest, begins := strings.Cut(text, tableBegin)
	table, after, ends := strings.Cut(rest, tableEnd)
	if !begins || !ends {
		return "", fmt.Errorf("%s has no table of faults: it needs %q and %q", document, tableBegin, tableEnd)
	}
	rows := strings.SplitAfter(strings.TrimSuffix(table, "\n"), "\n")
	for _, r := range results {
		row, replaced := markdownRow(r), false
		for i := range rows {
			if strings.HasPrefix(rows[i], "| "+r.scenario.name+" |") {
				rows[i], replaced = row, true
			}
		}
		if !replaced {
			rows = append(rows, row)
		}
	}
	for i := range rows {
		rows[i] = strings.TrimSuffix(rows[i], "\n")
	}
	return before + tableBegin + strings.Join(rows, "\n") + "\n" + tableEnd + after, nil
}

// markdownRow returns a table row, with failures in bold. The terminal has the details.
func markdownRow(r result) string {
	pause := "–" // not measured
	if r.pause > 0 {
		pause = r.pause.Round(10 * time.Millisecond).String()
	}
	recovered := r.steady.Round(10 * time.Millisecond).String()
	for _, failure := range append(r.found.Findings, r.failed...) {
		recovered += "; **" + strings.NewReplacer("\n", " ", "|", "/").Replace(failure) + "**"
	}
	return fmt.Sprintf("| %s | %s | %s |", r.scenario.name, pause, recovered)
}
