//go:build linux

package main

import (
	"archive/tar"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// The test program also acts as the service. It writes its size into a file, which identifies the
// version, and waits for SIGTERM.
const noteEnv = "LIVE_TEST_NOTE"

func TestMain(m *testing.M) {
	if note := os.Getenv(noteEnv); note != "" {
		service(note)
	}
	os.Exit(m.Run())
}

func service(note string) {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	self, err := os.Stat("/proc/self/exe")
	if err != nil {
		panic(err)
	}
	f, err := os.OpenFile(note, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		panic(err)
	}
	_, _ = fmt.Fprintf(f, "%s has %d bytes\n", os.Args[0], self.Size())
	<-stop
	_, _ = fmt.Fprintln(f, "terminated")
	os.Exit(7)
}

func TestANewerProgramReplacesTheRunningOne(t *testing.T) {
	note, socket := filepath.Join(t.TempDir(), "note"), fmt.Sprintf("@noteworks-live-test-%d", os.Getpid())
	t.Setenv(noteEnv, note)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	program, err := os.ReadFile(self)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan int, 1)
	go func() {
		code, err := (&runner{program: self, socket: socket, out: io.Discard, grace: 10 * time.Second}).run(ctx)
		if err != nil {
			t.Error(err)
		}
		ended <- code
	}()
	says(t, note, fmt.Sprintf("%s has %d bytes\n", self, len(program)))

	for range 5 {
		program = append(program, '+')
		if err := unpack(archive(t, "user", program), socket, ""); err != nil {
			t.Fatal(err)
		}
		says(t, note, fmt.Sprintf("terminated\n%s has %d bytes\n", self, len(program)))
	}

	if err := unpack(archive(t, "user", []byte("no program")), socket, ""); err == nil || !strings.Contains(err.Error(), "not started") {
		t.Errorf("an invalid program: %v", err)
	}
	says(t, note, fmt.Sprintf("terminated\n%s has %d bytes\n", self, len(program))) // the previous program runs again
	if n := programsInMemory(t); n != 1 {
		t.Errorf("%d programs are in memory; want only the running one", n)
	}

	cancel()
	select {
	case code := <-ended:
		if code != 7 {
			t.Errorf("it ended with %d, not with the program's exit code", code)
		}
	case <-time.After(20 * time.Second):
		t.Fatal("it did not end")
	}
}

func programsInMemory(t *testing.T) (n int) {
	t.Helper()
	open, err := filepath.Glob("/proc/self/fd/*")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range open {
		if target, _ := os.Readlink(file); strings.HasPrefix(target, "/memfd:program") {
			n++
		}
	}
	return n
}

func TestANewerWebAppReplacesAllFilesOfTheEarlierOne(t *testing.T) {
	t.Parallel()
	site := t.TempDir()
	for _, name := range []string{"./assets/old.js", "./assets/new.js"} {
		if err := unpack(archive(t, siteArchive, archive(t, name, []byte("code")).Bytes()), "", site); err != nil {
			t.Fatal(err)
		}
	}
	if files, _ := filepath.Glob(site + "/*/*"); len(files) != 1 || filepath.Base(files[0]) != "new.js" {
		t.Errorf("the files are %q", files)
	}
}

func archive(t *testing.T, name string, content []byte) *bytes.Buffer {
	t.Helper()
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	if err := w.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: int64(len(content))}); err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(content); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return &b
}

// says waits until the file note ends with this text.
func says(t *testing.T, note, end string) {
	t.Helper()
	tick, deadline := time.NewTicker(10*time.Millisecond), time.After(20*time.Second)
	defer tick.Stop()
	for {
		text, _ := os.ReadFile(note)
		if strings.HasSuffix(string(text), end) {
			return
		}
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("the note does not end with %q:\n%s", end, text)
		}
	}
}
