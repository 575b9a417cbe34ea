package cli

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/testing/s3test"
	"noteworks.dev/services/noteworks/command"
)

func TestMain(m *testing.M) {
	s3test.UseCredentials()
	os.Exit(m.Run())
}

func TestABackupThatCannotBeReadAgainFailsAndIsNotKept(t *testing.T) {
	t.Parallel()
	var whole bytes.Buffer
	w := archive.NewWriter(&whole, archive.Manifest{})
	entry, err := w.Create("files/1/a.txt", time.Now(), true)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.WriteString(entry, "what was written") // Close returns its error
	if _, err := w.Close(); err != nil {
		t.Fatal(err)
	}
	bucket, query, _ := strings.Cut(s3test.Start(t), "?")
	s := &session{progress: command.ProgressOn(io.Discard)}
	for _, name := range []string{"file://" + t.TempDir() + "/team.zip", bucket + "/team.zip?" + query} {
		write := func(content []byte) error {
			written, err := s.write(t.Context(), name, func(to io.Writer) error {
				_, err := to.Write(content)
				return err
			})
			if err != nil {
				return err
			}
			return written.Close()
		}
		folder, _, err := folderOf(t.Context(), name)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = folder.Close() })
		for what, damaged := range map[string][]byte{
			"a changed byte": bytes.Replace(whole.Bytes(), []byte("written"), []byte("writteN"), 1), "no end": whole.Bytes()[:whole.Len()-30],
		} {
			if err := write(damaged); err == nil || !strings.Contains(err.Error(), "cannot be read again") {
				t.Errorf("%s with %s: %v", name, what, err)
			}
			if left, err := folder.List(nil).Next(t.Context()); !errors.Is(err, io.EOF) {
				t.Errorf("%s with %s leaves %+v, %v", name, what, left, err)
			}
		}
		if err := write(whole.Bytes()); err != nil {
			t.Errorf("%s without damage: %v", name, err)
		}
	}
}
