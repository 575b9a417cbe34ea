//go:build e2e

package e2e

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/test/port"
)

const valuesWithABucket = `noteworks-operator:
  defaults:
    backup: {schedule: "0 3 * * *"}
  backup:
    volume: {size: ""}
    bucket: {url: "s3://backups/notes?region=us-east-1&use_path_style=true&endpoint=http://%s", existingSecret: bucket}
`

const createBucketSecret = `kubectl create secret generic bucket \
  --from-literal AWS_ACCESS_KEY_ID=test --from-literal AWS_SECRET_ACCESS_KEY=test-secret
`

// bucket is an S3 server outside the cluster, behind a proxy that counts writes and can deny reads.
type bucket struct {
	values []byte // for the chart noteworks-platform
	folder string
	s3     http.Handler
	writes atomic.Int64
	// unreadable has the names of the workspaces whose archives are listed, but not returned.
	unreadable sync.Map
}

// startBucket needs this machine to be the node, as with `make cluster`.
func (s *stack) startBucket(t *testing.T) *bucket {
	t.Helper()
	address, err := port.ReserveAddress()
	must(t, err)
	b := &bucket{folder: t.TempDir(), s3: httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: address})}
	s.shell(t, s.root, "make .tools/s3/s3")
	const serve = "cd %q; mkdir -p buckets/backups; exec %q/.tools/s3/s3 %s test test-secret $PWD"
	s.background(t, fmt.Sprintf(serve, b.folder, s.root, address))
	eventually(t, time.Minute, "the S3 server listens", func(ctx context.Context) error {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})

	nodes, err := s.kube.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	must(t, err)
	node := nodes.Items[0].Status.Addresses[0].Address
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", net.JoinHostPort(node, "0"))
	must(t, err)
	front := &httptest.Server{Listener: listener, Config: &http.Server{Handler: b, ReadHeaderTimeout: time.Minute}}
	front.Start()
	t.Cleanup(front.Close)
	b.values = fmt.Appendf(nil, valuesWithABucket, listener.Addr())
	return b
}

func (b *bucket) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, denied := b.unreadable.Load(path.Base(path.Dir(r.URL.Path)))
	switch {
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		b.writes.Add(1)
	case denied && strings.HasSuffix(r.URL.Path, ".zip"):
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, "<Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>")
		return
	}
	b.s3.ServeHTTP(w, r)
}

// contents returns the hash of each object by its key.
func (b *bucket) contents(t *testing.T) map[string]string {
	t.Helper()
	hashes := map[string]string{}
	objects := os.DirFS(filepath.Join(b.folder, "buckets/backups"))
	must(t, fs.WalkDir(objects, ".", func(key string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(objects, key)
		hashes[key] = fmt.Sprintf("%x", sha256.Sum256(content))
		return err
	}))
	return hashes
}
