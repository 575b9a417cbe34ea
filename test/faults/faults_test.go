package main

import "testing"

func TestEveryFaultHasANameOfItsOwnAndSaysWhatItBreaks(t *testing.T) {
	t.Parallel()
	names := map[string]bool{}
	for _, s := range scenarios("jaeger") {
		if names[s.name] || s.name == "" || s.row == "" || s.plays == nil && s.breaks == nil {
			t.Errorf("%q, %q", s.name, s.row)
		}
		names[s.name] = true
	}
	for name := range alertings() {
		if !names[name] {
			t.Errorf("there are alerts for %q, but no such fault", name)
		}
	}
	if len((options{only: "NATS down"}).chosen()) == 0 || len((options{only: "no such"}).chosen()) != 0 {
		t.Error("-only selects the wrong faults")
	}
}

func TestARecordingLeavesOutTheFaultsWithoutAlerts(t *testing.T) {
	t.Parallel()
	chosen := (options{only: "user service down", alerts: t.TempDir()}).chosen()
	if len(chosen) != 1 || chosen[0].name != "the user service down" {
		t.Errorf("%d faults are chosen; want only the one with an alert", len(chosen))
	}
}
