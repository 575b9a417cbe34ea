package systemtest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// leaks matches internal details that no response may contain: terms of Go, its libraries and SQL.
var leaks = regexp.MustCompile(`(?i)goroutine \d|panic|\.go:\d|runtime error|sqlstate|pgx|postgres|gorm|relation "|\bselect\b.+\bfrom\b|insert into|` +
	`rest\.[A-Z]|json:|strconv|reflect|\bgin\b|unmarshal|oapi|nil pointer|/home/|/root/|127\.0\.0\.1|jwt|ed25519`)

// insides is the same for internal callers, who may know the message format.
var insides = regexp.MustCompile(`(?i)goroutine \d|panic|\.go:\d|runtime error|sqlstate|pgx|postgres|gorm|relation "|insert into|nil pointer|/home/|/root/`)

// requireRefusal requires a problem with one of the statuses and without internal details.
func (a *attacked) requireRefusal(what string, got answered, statuses ...int) (code string) {
	a.t.Helper()
	var p struct {
		Type, Title, Code, TraceID string
		Status                     int
	}
	err := json.Unmarshal([]byte(got.text), &p)
	withoutID := strings.ReplaceAll(got.text, p.TraceID, "") // random hex digits can spell ed25519
	switch {
	case !slices.Contains(statuses, got.status):
		a.t.Errorf("%s: answered %d, not %v: %.300s", what, got.status, statuses, got.text)
	case err != nil || got.header.Get("Content-Type") != "application/problem+json":
		a.t.Errorf("%s: answered with no problem but with %q: %.300s", what, got.header.Get("Content-Type"), got.text)
	case p.Status != got.status || p.Type == "" || p.Title == "":
		a.t.Errorf("%s: a problem of status %d says %s", what, got.status, got.text)
	case !a.documented[p.Code]:
		a.t.Errorf("%s: docs/reference/errors.md does not know the code %q", what, p.Code)
	case !traceID.MatchString(p.TraceID):
		a.t.Errorf("%s: no trace can be found by %q", what, p.TraceID)
	case leaks.MatchString(withoutID):
		a.t.Errorf("%s: tells of its insides by %q: %s", what, leaks.FindString(withoutID), got.text)
	case got.header.Get("Cache-Control") != "no-store" || got.header.Get("X-Content-Type-Options") != "nosniff":
		a.t.Errorf("%s: a refusal that may be kept or guessed at: %v", what, got.header)
	}
	return p.Code
}

var traceID = regexp.MustCompile(`^[0-9a-f]{32}$`)

// documentedCodes returns the codes with a status from the tables in docs/reference/errors.md.
func documentedCodes(t *testing.T) map[string]bool {
	t.Helper()
	codes := map[string]bool{}
	for _, row := range regexp.MustCompile("(?m)^\\| \\d{3} \\| ([a-z`, -]+) \\|").FindAllStringSubmatch(page(t, "reference/errors.md"), -1) {
		for code := range strings.SplitSeq(row[1], ", ") {
			codes[strings.Trim(code, "`")] = true
		}
	}
	if len(codes) < 50 {
		t.Fatalf("only %d codes are documented", len(codes))
	}
	return codes
}

// page returns a page of the documentation.
func page(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../../docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
