package oauth

import (
	"regexp"
	"testing"
)

// FuzzDestination reads the scheme as browsers do, which skip blanks and control characters.
func FuzzDestination(f *testing.F) {
	for _, uri := range []string{"https://app.example.org/back", "http://[::1]:1/", "app://back", " JavaScript:x", "java\tscript:x", "data:,x", "//app.example.org"} {
		f.Add(uri)
	}
	skipped, scheme, script := regexp.MustCompile(`^[\x00- ]+|[\t\n\r]`), regexp.MustCompile(`^(?i)[a-z][a-z0-9+.-]*:`), regexp.MustCompile(`^(?i)(javascript|data|blob):`)
	f.Fuzz(func(t *testing.T, uri string) {
		if read := skipped.ReplaceAllString(uri, ""); destination(uri) != "" && (!scheme.MatchString(read) || script.MatchString(read)) {
			t.Errorf("a browser would be sent to %q, and stay in the workspace's origin", uri)
		}
	})
}
