package server

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"

	"noteworks.dev/services/internal/version"
)

// versionFile is in the data folder. It names the version that last started there, because a PostgreSQL
// that cannot start cannot say so.
const versionFile = "version"

func (s *Server) recordVersion(context.Context) error {
	return os.WriteFile(filepath.Join(s.options.Data, versionFile), []byte(version.Of()+"\n"), 0o600)
}

// lastWriter returns an error that names the version that last ran on the data folder, if that is another.
func (s *Server) lastWriter() error {
	text, _ := os.ReadFile(filepath.Join(s.options.Data, versionFile)) // earlier releases have none
	if last := string(bytes.TrimSpace(text)); last != "" && last != version.Of() {
		return fmt.Errorf("the data was written by Noteworks %.50q, and this is %s", last, version.Of())
	}
	return nil
}
