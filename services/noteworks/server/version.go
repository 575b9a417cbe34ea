package server

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"noteworks.dev/services/internal/version"
)

// versionFile is in the data folder. It names the version that last started there, because a PostgreSQL
// that cannot start cannot say so. During an upgrade, a second line names the version for which the databases were
// dumped. Each successful start removes that line, also one of an earlier release.
const versionFile, dumpedLine = "version", "\ndumped for "

func (s *Server) recordVersion(context.Context) error {
	return writePrivate(s.path(versionFile), []byte(version.Of()+"\n"))
}

func recordDump(data, last string) error {
	return writePrivate(filepath.Join(data, versionFile), []byte(last+dumpedLine+version.Of()+"\n"))
}

func readVersion(data string) (last, dumpedFor string) {
	text, _ := os.ReadFile(filepath.Join(data, versionFile)) // earlier releases have none
	last, dumpedFor, _ = strings.Cut(string(text), dumpedLine)
	return strings.TrimSpace(last), strings.TrimSpace(dumpedFor)
}

// lastWriter returns an error that names the version that last ran on the data folder, if that is another.
func (s *Server) lastWriter() error {
	if last, _ := readVersion(s.options.Data); last != "" && last != version.Of() {
		return fmt.Errorf("the data was written by Noteworks %.50q, and this is %s", last, version.Of())
	}
	return nil
}
