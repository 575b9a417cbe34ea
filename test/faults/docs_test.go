package main

import (
	"os"
	"strings"
	"testing"
	"time"

	"noteworks.dev/test/faults/history"
)

func TestResultsReplaceTheirRowsInTheDocument(t *testing.T) {
	t.Parallel()
	const text = "before\n" + tableBegin + "| NATS down | 1s | 1s |\n| a stream deleted | 2s | 2s |\n" + tableEnd + "\nafter"
	got, err := withResults(text, []result{
		{scenario: scenario{name: "NATS down"}, pause: 216 * time.Millisecond, held: []string{"5 kills"}, steady: 1234 * time.Millisecond},
		{scenario: scenario{name: "a new fault"}, found: history.Verdict{Findings: []string{"lost a|b"}}},
	})
	const want = "before\n" + tableBegin +
		"| NATS down | 220ms | 1.23s |\n" +
		"| a stream deleted | 2s | 2s |\n" +
		"| a new fault | – | 0s; **lost a/b** |\n" + tableEnd + "\nafter"
	if err != nil || got != want {
		t.Errorf("%v\n%s", err, got)
	}
}

func TestTheDocumentHasARowForEveryFault(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../" + document)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := withResults(string(text), nil); err != nil {
		t.Error(err)
	}
	for _, s := range scenarios("jaeger") {
		if !strings.Contains(string(text), "\n| "+s.name+" |") {
			t.Errorf("%s has no row for %q: run make faults FAULTS='-docs -only \"%s\"'", document, s.name, s.name)
		}
	}
}
