package main

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"noteworks.dev/test/load/measure"
)

func TestTheBudgetIsJudgedByEveryRow(t *testing.T) {
	t.Parallel()
	r := &measure.Result{}
	put(r, "people sign in", map[string]float64{"p95": 100, "p99": 900})
	if err := judge(r); err != nil || r.Text != "The budget holds." {
		t.Errorf("%q, %v", r.Text, err)
	}
	put(r, "a backup runs", map[string]float64{"p95": 100.1})
	if err := judge(r); !errors.Is(err, errMissed) || r.Text != "The budget is missed while a backup runs." {
		t.Errorf("%q, %v", r.Text, err)
	}
}

func TestARaceThatMeasuresItsClientsOrOtherWorkFails(t *testing.T) {
	t.Parallel()
	for load, want := range map[string]string{"clients": "bottleneck", "others": "not quiet"} {
		if err := checkLoad(map[string]float64{load: 95}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", load, err)
		}
	}
	if err := checkLoad(map[string]float64{"clients": 30, "others": 3}); err != nil {
		t.Error(err)
	}
}

func TestOneRunWritesEveryTableOfTheDocument(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(filepath.Join("..", "..", document))
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "performance.md")
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	r := &measure.Result{Title: "New", Text: "Figures."}
	r.Columns = []measure.Column{{Key: "p95", Title: "p95", Format: "%.0f"}}
	put(r, "a row", map[string]float64{"p95": 7})
	for _, w := range documented() {
		if err := write(path, w.name, r); err != nil {
			t.Fatal(err)
		}
	}
	if text, err = os.ReadFile(path); err != nil {
		t.Fatal(err)
	}
	const table = "New. Figures.\n\n|  | p95 |\n| --- | ---: |\n| a row | 7 |\n"
	places := len(regexp.MustCompile(`<!-- \w+ -->`).FindAll(text, -1)) - 4 // the machine, peers, compare and waits
	if got := strings.Count(string(text), table); got != places || got != len(documented()) {
		t.Errorf("%d of %d places have a new table:\n%s", got, places, text)
	}
}

func TestTheDocumentTakesOnlyItsOwnTablesAndOnlyWhole(t *testing.T) {
	t.Parallel()
	for names, only := range map[string]string{"": "", "all soak": "", "neighbours": "video"} {
		err := run(t.Context(), options{docs: true, only: only}, strings.Fields(names))
		if err == nil || !strings.Contains(err.Error(), "whole tables") {
			t.Errorf("%q: %v", names, err)
		}
	}
}

func TestAWorkloadThatDoesNotExistIsRefused(t *testing.T) {
	t.Parallel()
	if _, err := choose([]string{"rates", "rtaes"}); err == nil || !strings.Contains(err.Error(), `"rtaes"`) {
		t.Errorf("got %v", err)
	}
	if all, err := choose([]string{"all"}); err != nil || len(all) != len(documented()) {
		t.Errorf("all are %d, %v", len(all), err)
	}
	if none, err := choose(nil); err != nil || len(none) != 1 || none[0].name != "screen" {
		t.Errorf("without a name: %v, %v", none, err)
	}
}

func TestNumbersAreToldWithCommas(t *testing.T) {
	t.Parallel()
	for n, want := range map[int]string{7: "7", 999: "999", 1000: "1,000", 18_000: "18,000", 1_000_007: "1,000,007"} {
		if got := thousands(n); got != want {
			t.Errorf("%d reads %q", n, got)
		}
	}
}
