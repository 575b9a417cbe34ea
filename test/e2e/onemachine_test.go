//go:build e2e

package e2e

import (
	"archive/zip"
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/services/noteworks/root"
	noteterminal "noteworks.dev/services/noteworks/terminal"
	"noteworks.dev/test/client"
)

func moveFromOneMachine(t *testing.T) {
	s := ownStack(t)
	ctx := t.Context()
	home, data := s.oneMachine(t)
	ann, bob := client.New(home, nil), client.New(home, nil)
	must(t, ann.Register(ctx, "ann@example.com", "Ann", password))
	must(t, bob.Register(ctx, "bob@example.com", "Bob", password))
	note, err := ann.Create(ctx, "Hello", "hello, Bob")
	must(t, err)
	must(t, ann.Share(ctx, note.ID, bob.User().ID, "viewer"))
	file, before := archiveAtRest(t, func(path string) { runCommand(t, "backup", path, "--data", data) })

	account := s.namespace + "/oncall"
	_, err = s.kube.CoreV1().ServiceAccounts(s.namespace).Create(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: "oncall"}}, metav1.CreateOptions{})
	must(t, err)
	must(t, s.install("--wait", "--set", "user.rpc.callers.admin="+account, "--set", "note.rpc.callers.admin="+account))
	var there []string
	for _, service := range []string{"user", "note"} {
		token := filepath.Join(t.TempDir(), service)
		must(t, os.WriteFile(token, []byte(s.token(t, "oncall", "noteworks-"+service)), 0o600))
		there = append(there, "--server", "http://"+s.service(t, service, "8082"), "--token-file", token)
	}
	runCommand(t, append([]string{"restore", file}, there...)...)

	moved := client.New(s.gateway(t), nil)
	must(t, moved.Login(ctx, "bob@example.com", password))
	read, err := moved.Note(ctx, note.ID)
	must(t, err)
	if read.Body != "hello, Bob" {
		t.Errorf("Bob reads %q", read.Body)
	}
	eventually(t, time.Minute, "all hashes are equal", func(context.Context) error {
		_, again := archiveAtRest(t, func(path string) { runCommand(t, append([]string{"backup", path}, there...)...) })
		if !reflect.DeepEqual(again, before) {
			return errors.New("the archive of the cluster differs")
		}
		return nil
	})

	var made struct{ URL string }
	must(t, json.Unmarshal(runCommand(t, append([]string{"reset-password", "owner@noteworks.example", "-o", "json"}, there...)...), &made))
	must(t, client.New(s.gateway(t), nil).ResetPassword(ctx, made.URL, password))
}

// oneMachine starts the program that `make up` runs. It returns its address and its data folder.
func (s *stack) oneMachine(t *testing.T) (url, data string) {
	t.Helper()
	data, err := os.MkdirTemp("", "noteworks-e2e-") // PostgreSQL's account cannot enter t.TempDir
	must(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(data) })
	must(t, os.Chmod(data, 0o755))
	program := exec.CommandContext(s.ctx, "bin/noteworks", "--port", "0", "--data", data)
	program.Dir = s.root
	program.Cancel = func() error { return program.Process.Signal(os.Interrupt) }
	out, err := program.StdoutPipe()
	must(t, err)
	must(t, program.Start())
	t.Cleanup(func() {
		_ = program.Process.Signal(os.Interrupt)
		_ = program.Wait()
	})
	address := regexp.MustCompile(`http://localhost:\d+`)
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if url = address.FindString(lines.Text()); url != "" {
			go func() {
				for lines.Scan() { // otherwise the program would wait for a reader
				}
			}()
			return url, data
		}
	}
	t.Fatal("noteworks ended without an address")
	return "", ""
}

// runCommand runs a command of the single program, and returns what it printed.
func runCommand(t *testing.T, args ...string) []byte {
	t.Helper()
	var out bytes.Buffer
	if status := root.Run(t.Context(), args, noteterminal.Env{Out: &out, Err: &out, Getenv: os.Getenv}); status != 0 {
		t.Fatalf("noteworks %v: status %d\n%s", args, status, &out)
	}
	return out.Bytes()
}

// archiveAtRest calls write until it has written an archive in which no background job waits. It
// returns the file, and the names, sizes and hashes in its manifest, except those of the audit log,
// which records each download and restore.
func archiveAtRest(t *testing.T, write func(path string)) (path string, entries []any) {
	t.Helper()
	eventually(t, time.Minute, "no job waits", func(context.Context) error {
		path = filepath.Join(t.TempDir(), "workspace.zip")
		write(path)
		z, err := zip.OpenReader(path)
		must(t, err)
		defer func() { _ = z.Close() }()
		f, err := z.Open("manifest.json")
		must(t, err)
		var manifest struct {
			Counts  map[string]int
			Entries []any
		}
		must(t, json.NewDecoder(f).Decode(&manifest))
		if entries = manifest.Entries; len(entries) == 0 || manifest.Counts["jobs"] > 0 {
			return fmt.Errorf("the archive has %d entries, and the rows %v", len(entries), manifest.Counts)
		}
		return nil
	})
	return path, slices.DeleteFunc(entries, func(e any) bool {
		entry, _ := e.(map[string]any)
		return entry["name"] == "data/audit_entries.jsonl"
	})
}
