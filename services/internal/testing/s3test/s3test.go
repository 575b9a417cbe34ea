// Package s3test gives each test its own S3 server, which keeps the objects in a folder.
//
// Test-only. Imports testing and servicetest.
package s3test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
)

const key, secret = "test", "test-secret"

// UseCredentials makes the AWS clients of this process, and of those that it starts, use the
// credentials of the servers. Call it in TestMain, since all tests of a process share them.
func UseCredentials() {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID": key, "AWS_SECRET_ACCESS_KEY": secret, "AWS_EC2_METADATA_DISABLED": "true",
	} {
		if err := os.Setenv(name, value); err != nil {
			panic(err)
		}
	}
}

// Server is the server of one test, with one bucket.
type Server struct {
	// URL is that of the bucket, and does not change.
	URL  string
	port int
	dir  string
	stop func()
}

// Start starts a server with one empty bucket, and returns the bucket's URL. It ends with t.
func Start(t testing.TB) string {
	t.Helper()
	return New(t).URL
}

// New is Start for tests that stop the server meanwhile.
func New(t testing.TB) *Server {
	t.Helper()
	const bucket = "test"
	s := &Server{port: servicetest.ReservePort(t), dir: t.TempDir()}
	s.URL = fmt.Sprintf("s3://%s?region=us-east-1&use_path_style=true&endpoint=http://127.0.0.1:%d", bucket, s.port)
	if err := os.MkdirAll(filepath.Join(s.dir, "buckets", bucket), 0o700); err != nil {
		t.Fatal(err)
	}
	s.Up(t)
	return s
}

// Up starts the server after Down, with the existing objects.
func (s *Server) Up(t testing.TB) {
	t.Helper()
	s.stop = servicetest.StartTool(t, "s3", s.port, fmt.Sprintf("127.0.0.1:%d", s.port), key, secret, s.dir)
}

// Down stops the server.
func (s *Server) Down() { s.stop() }
