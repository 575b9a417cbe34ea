package bucket_test

import (
	"bytes"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gocloud.dev/gcerrors"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/testing/s3test"
)

func TestMain(m *testing.M) {
	s3test.UseCredentials()
	os.Exit(m.Run())
}

func TestAPlaceKeepsBlobs(t *testing.T) {
	t.Parallel()
	s3 := s3test.Start(t)
	for name, address := range map[string]string{
		"folder":             "file://" + t.TempDir(),
		"bucket":             s3,
		"prefix in a bucket": strings.Replace(s3, "?", "/a/prefix/?", 1),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, err := bucket.Open(t.Context(), address)
			if err != nil {
				t.Fatal(err)
			}
			defer b.Close()
			if err := b.WriteAll(t.Context(), "one/two", []byte("content"), nil); err != nil {
				t.Fatal(err)
			}
			if got, err := b.ReadAll(t.Context(), "one/two"); err != nil || string(got) != "content" {
				t.Errorf("%q, %v", got, err)
			}
			if err := b.Delete(t.Context(), "one/two"); err != nil {
				t.Fatal(err)
			}
			if _, err := b.ReadAll(t.Context(), "one/two"); gcerrors.Code(err) != gcerrors.NotFound {
				t.Errorf("after it was deleted: %v", err)
			}
		})
	}
}

func TestAPrefixIsAFolderOfTheBucket(t *testing.T) {
	t.Parallel()
	address := s3test.Start(t)
	whole, err := bucket.Open(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	part, err := bucket.Open(t.Context(), strings.Replace(address, "?", "/a/prefix?", 1))
	if err != nil {
		t.Fatal(err)
	}
	if err := part.WriteAll(t.Context(), "key", nil, nil); err != nil {
		t.Fatal(err)
	}
	if there, err := whole.Exists(t.Context(), "a/prefix/key"); err != nil || !there {
		t.Errorf("a/prefix/key: %v, %v", there, err)
	}
}

func TestAFolderHasNothingButTheBlobs(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	b, err := bucket.Open(t.Context(), "file://"+dir)
	if err != nil {
		t.Fatal(err)
	}
	w, err := b.NewWriter(t.Context(), "key", nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(make([]byte, 1<<10)); err != nil {
		t.Fatal(err)
	}
	if half := names(t, dir); len(half) != 1 || half[0] == "key" {
		t.Errorf("while it is written, there are %q", half)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if whole := names(t, dir); !slices.Equal(whole, []string{"key"}) {
		t.Errorf("afterwards, there are %q", whole)
	}
}

func names(t *testing.T, dir string) (all []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return all
}

func TestAWrongURLIsExplained(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for address, want := range map[string]string{
		"":                                      "neither with s3:// nor with file:///",
		"/var/lib/files":                        "neither with s3:// nor with file:///",
		"gs://bucket":                           "neither with s3:// nor with file:///",
		"s3://%zz":                              "not a URL",
		"s3://?region=x":                        "names no bucket",
		"s3://key:secret@bucket?region=x":       "AWS_ACCESS_KEY_ID",
		"s3://bucket":                           "AWS_REGION",
		"s3://bucket?region=x&colour=red":       "colour",
		"s3://bucket?region=x&use_path_style=2": "use_path_style",
		"file://var/lib/files":                  "file:///var/lib/files",
		"file:///tmp?colour=red":                "file:///var/lib/files",
		"file://" + file:                        "not a directory",
		"file://" + file + "-missing":           "no such file or directory",
	} {
		_, err := bucket.Open(t.Context(), address)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "secret") {
			t.Errorf("%q: %v", address, err)
		}
	}
}

// Google's front end appends to Accept-Encoding before its storage checks the signature.
func TestABucketAtGoogleCloudStorageKeepsBlobs(t *testing.T) {
	t.Parallel()
	address, endpoint, _ := strings.Cut(s3test.Start(t), "endpoint=")
	storage, err := url.Parse(endpoint)
	if err != nil {
		t.Fatal(err)
	}
	front := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.Out.URL.Scheme, r.Out.URL.Host = storage.Scheme, storage.Host
		r.Out.Header.Set("Accept-Encoding", r.In.Header.Get("Accept-Encoding")+",gzip(gfe)")
	}})
	defer front.Close()
	b, err := bucket.Open(t.Context(), address+"request_checksum_calculation=when_required&endpoint="+front.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	for key, content := range map[string][]byte{"small": []byte("content"), "in parts": bytes.Repeat([]byte("x"), 20<<20)} {
		if err := b.WriteAll(t.Context(), key, content, nil); err != nil {
			t.Fatal(err)
		}
		if got, err := b.ReadAll(t.Context(), key); err != nil || !bytes.Equal(got, content) {
			t.Errorf("%s: %d bytes, %v", key, len(got), err)
		}
		if err := b.Delete(t.Context(), key); err != nil {
			t.Error(err)
		}
	}
}
