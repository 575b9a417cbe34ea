// Package preflight holds the results of checking the servers that a service depends on. The command
// `check` prints them, and a starting service logs them or waits until none is a failure.
//
// Imports only the standard library.
package preflight

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
)

// Status says whether a service can work with what a check found.
type Status string

// The statuses, as Print writes them.
const (
	Passed  Status = "ok"
	Warning Status = "warning" // the service works, with a limit or a risk
	Failed  Status = "FAILED"
)

// Result is the outcome of one check. It never contains a password.
type Result struct {
	Name   string // what was checked, such as "PostgreSQL version"
	Status Status
	Found  string // in one line
	Cure   string // what an administrator does about it; empty if the check passed
}

// Pass returns the result of a check that passed.
func Pass(name, found string) Result {
	return Result{Name: name, Status: Passed, Found: found}
}

// Warn returns a result that does not stop the service.
func Warn(name, found, cure string) Result {
	return Result{Name: name, Status: Warning, Found: found, Cure: cure}
}

// Fail returns a result that stops the service.
func Fail(name, found, cure string) Result {
	return Result{Name: name, Status: Failed, Found: found, Cure: cure}
}

// Results are the outcomes of several checks, in the order in which they ran.
type Results []Result

// Err returns all failures with their cures in one line, or nil if there is none.
func (rs Results) Err() error {
	var failures []string
	for _, r := range rs {
		if r.Status == Failed {
			failures = append(failures, r.Found+": "+r.Cure)
		}
	}
	if len(failures) == 0 {
		return nil
	}
	return errors.New(strings.Join(failures, "; "))
}

// Print writes one line for each result, and its cure below it.
func (rs Results) Print(w io.Writer) {
	for _, r := range rs {
		_, _ = fmt.Fprintf(w, "%-8s %s: %s\n", r.Status, r.Name, r.Found)
		if r.Cure != "" {
			_, _ = fmt.Fprintf(w, "%-8s cure: %s\n", "", r.Cure)
		}
	}
}

// Log writes a warning for each result that has not passed.
func (rs Results) Log(ctx context.Context, log *slog.Logger) {
	for _, r := range rs {
		if r.Status != Passed {
			log.WarnContext(ctx, "check did not pass", slog.String("check", r.Name),
				slog.String("status", string(r.Status)), slog.String("found", r.Found), slog.String("cure", r.Cure))
		}
	}
}
