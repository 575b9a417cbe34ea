package cli

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/testing/s3test"
	"noteworks.dev/services/noteworks/retention"
)

// coldBucket returns the URL of a file in a bucket that lists these objects, and refuses to return them.
func coldBucket(t *testing.T, file string, cold ...string) string {
	t.Helper()
	bucket, endpoint, _ := strings.Cut(s3test.Start(t), "endpoint=http://")
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: endpoint})
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet || !slices.Contains(cold, path.Base(r.URL.Path)) {
			forward.ServeHTTP(w, r)
			return
		}
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, "<Error><Code>InvalidObjectState</Code><Message>cold</Message></Error>")
	}))
	t.Cleanup(front.Close)
	return strings.Replace(bucket, "?", "/"+file+"?", 1) + "endpoint=" + front.URL
}

func archiveOf(t *testing.T, at time.Time) []byte {
	t.Helper()
	var whole bytes.Buffer
	w := archive.NewWriter(&whole, archive.Manifest{CreatedAt: at})
	people, err := w.Create("data/people.jsonl", at, false)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.WriteString(people, "{}\n") // Close returns its error
	if _, err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return whole.Bytes()
}

func TestFilesInColdStorageAreListedAndKeptAndStopNoBackup(t *testing.T) {
	t.Parallel()
	day := func(n int) time.Time { return time.Date(2020, 1, n, 3, 0, 0, 0, time.UTC) }
	name := func(n int) string { return day(n).Format("20060102T150405Z.zip") }
	newest := coldBucket(t, name(4), name(1), name(2)+holdSuffix, deletedName)
	folder, _, err := folderOf(t.Context(), newest)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = folder.Close() })
	for i, key := range []string{name(1), name(2), name(3), name(4), name(2) + holdSuffix, deletedName} {
		err = errors.Join(err, folder.WriteAll(t.Context(), key, archiveOf(t, day(i+1)), nil))
	}
	if err != nil {
		t.Fatal(err)
	}

	found, err := prune(t.Context(), newest, retention.Policy{Keep: 1})

	var got []string
	for _, a := range found.Archives {
		got = append(got, a.Name+a.Error)
	}
	const refused = "InvalidObjectState: cold"
	want := []string{deletedName + refused, name(4), name(2), name(1) + refused}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("left are %q, want %q: %v", got, want, err)
	}
}
