package testenv_test

import (
	"os"
	"strings"
	"testing"

	"noteworks.dev/test/testenv"
)

func TestASharedFixtureStartsOnceAndOutlivesItsFirstTest(t *testing.T) {
	t.Parallel()
	var owner testing.TB
	fixture := testenv.Share(func(t testing.TB) string {
		owner = t
		return t.TempDir()
	})
	var dir string
	t.Run("first", func(t *testing.T) { dir = fixture.Get(t) })

	if again := fixture.Get(t); again != dir {
		t.Errorf("the second test got %s, and the first %s", again, dir)
	}
	if _, err := os.Stat(dir); err != nil || owner.Context().Err() != nil {
		t.Errorf("the fixture ended with its first test: %v, %v", err, owner.Context().Err())
	}
	if err := fixture.Stop(); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(dir); err == nil || owner.Context().Err() == nil {
		t.Error("Stop left the directory or the context")
	}
}

func TestAFailedCleanUpFailsTheRunAndTheOthersStillRun(t *testing.T) {
	t.Parallel()
	fixture := testenv.Share(func(t testing.TB) bool {
		t.Cleanup(func() { t.Errorf("an error in the %s", "log") })
		t.Cleanup(func() { t.Fatal("it did not stop") })
		return true
	})
	fixture.Get(t)
	err := fixture.Stop()
	if err == nil || !strings.HasSuffix(err.Error(), "it did not stop\nan error in the log\n") {
		t.Errorf("Stop returned %v", err)
	}
}

func TestATestFailsWithTheReasonIfItsFixtureDoesNotStart(t *testing.T) {
	t.Parallel()
	broken := testenv.Share(func(t testing.TB) bool {
		t.Fatal("no server")
		return true
	})
	var test testing.TB
	recorder := testenv.Share(func(t testing.TB) bool {
		test = t
		return true
	})
	recorder.Get(t)
	test.Cleanup(func() { broken.Get(test) })
	if err := recorder.Stop(); err == nil || !strings.Contains(err.Error(), "no server") {
		t.Errorf("the test ended with %v", err)
	}
}
