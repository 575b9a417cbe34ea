package testenv

import (
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Shared is a fixture that the tests of a package share, such as a running service. The first test
// that needs it starts it, and Main stops it after the last test.
type Shared[T any] struct {
	start func(testing.TB) T
	once  sync.Once
	owner *owner
	value T
}

// Share returns a fixture that has not started. The TB that start receives lasts until Main ends, and
// with it its context, clean-ups and temporary directories.
func Share[T any](start func(testing.TB) T) *Shared[T] {
	return &Shared[T]{start: start}
}

// Get returns the running fixture. It fails t if the fixture has failed.
func (s *Shared[T]) Get(t testing.TB) T {
	t.Helper()
	s.once.Do(func() {
		s.owner = &owner{TB: t}
		s.owner.ctx, s.owner.cancel = context.WithCancel(context.WithoutCancel(t.Context()))
		s.owner.run(func() { s.value = s.start(s.owner) })
	})
	if s.owner.Failed() {
		t.Fatalf("the shared fixture has failed:\n%s", s.owner.messages())
	}
	return s.value
}

// Stop runs the fixture's clean-ups, and returns an error if it has failed at any time.
func (s *Shared[T]) Stop() error {
	if s.owner == nil {
		return nil
	}
	s.owner.cancel()
	for _, cleanup := range slices.Backward(s.owner.cleanups) {
		s.owner.run(cleanup)
	}
	if s.owner.Failed() {
		return fmt.Errorf("the shared fixture has failed:\n%s", s.owner.messages())
	}
	return nil
}

// Main runs the tests, stops their fixtures, and returns the exit code. Call it in TestMain.
func Main(m *testing.M, fixtures ...interface{ Stop() error }) int {
	code := m.Run()
	for _, fixture := range fixtures {
		if err := fixture.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			code = 1
		}
	}
	return code
}

// owner is the TB of a shared fixture.
type owner struct {
	testing.TB // the first test: only package testing can implement the interface from scratch

	ctx    context.Context
	cancel context.CancelFunc

	mu       sync.Mutex
	cleanups []func()
	failed   bool
	log      strings.Builder
}

// run calls do in a goroutine, because FailNow ends the goroutine that calls it.
func (o *owner) run(do func()) {
	var done sync.WaitGroup
	done.Go(do)
	done.Wait()
}

func (o *owner) messages() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.log.String()
}

func (o *owner) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.log.Write(p)
}

func (o *owner) Cleanup(do func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.cleanups = append(o.cleanups, do)
}

func (o *owner) Fail() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.failed = true
}

func (o *owner) Failed() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.failed
}

func (o *owner) FailNow() {
	o.Fail()
	runtime.Goexit()
}

func (o *owner) TempDir() string {
	dir, err := os.MkdirTemp("", "noteworks-shared-")
	if err != nil {
		o.Fatal(err)
	}
	o.Cleanup(func() {
		if err := os.RemoveAll(dir); err != nil {
			o.Error(err)
		}
	})
	return dir
}

func (o *owner) Error(args ...any) {
	o.Log(args...)
	o.Fail()
}

func (o *owner) Fatal(args ...any) {
	o.Log(args...)
	o.FailNow()
}

func (o *owner) Context() context.Context          { return o.ctx }
func (o *owner) Helper()                           {}
func (o *owner) Output() io.Writer                 { return o }
func (o *owner) Log(args ...any)                   { _, _ = fmt.Fprintln(o, args...) }
func (o *owner) Logf(format string, args ...any)   { o.Log(fmt.Sprintf(format, args...)) }
func (o *owner) Errorf(format string, args ...any) { o.Error(fmt.Sprintf(format, args...)) }
func (o *owner) Fatalf(format string, args ...any) { o.Fatal(fmt.Sprintf(format, args...)) }
