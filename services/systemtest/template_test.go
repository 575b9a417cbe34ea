package systemtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/program"
	noteserver "noteworks.dev/services/note/server"
	"noteworks.dev/services/noteworks/server"
	userserver "noteworks.dev/services/user/server"
	"noteworks.dev/test/testenv"
)

// migratedDataDir returns a data folder whose databases are migrated and empty. Copying them is much faster
// than initdb and the migrations.
func migratedDataDir(t testing.TB) string {
	t.Helper()
	testenv.InstallPostgres(t)
	if err := buildTemplate(); err != nil {
		t.Fatal(err)
	}
	testenv.AwaitRoomForServers(t)
	dir := dataDir(t)
	if out, err := exec.CommandContext(t.Context(), "cp", "-Rp", filepath.Join(templateDir(), "postgres"), dir).CombinedOutput(); err != nil {
		t.Fatalf("copy the databases: %v\n%s", err, out)
	}
	return dir
}

func templateDir() string { return programsDir() + "-data" }

// buildTemplate starts a stack in which the services only migrate, once per run of the tests.
var buildTemplate = sync.OnceValue(func() error { //nolint:gochecknoglobals // the once of the run
	dir, ctx := templateDir(), context.Background()
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(filepath.Join(dir, "index.html"), nil, 0o644)); err != nil {
		return err
	}
	stack := server.New(server.Options{Data: dir, Web: dir, Launch: migrateOnly}, config.Map(nil), io.Discard, io.Discard)
	if err := errors.Join(stack.Start(ctx), stack.Stop(ctx)); err != nil {
		return fmt.Errorf("migrate the template: %w", err)
	}
	// Killing the server loses nothing without fsync, either.
	return os.WriteFile(filepath.Join(dir, "postgres/cluster/postgresql.auto.conf"), []byte("fsync = off\nfull_page_writes = off\n"), 0o600)
})

func migrateOnly(ctx context.Context, service string, settings map[string]string) (func(context.Context) error, error) {
	var said strings.Builder
	p, hasDatabase := map[string]program.Program{"user": userserver.Program(), "note": noteserver.Program()}[service]
	if hasDatabase && p.Execute(ctx, []string{"migrate"}, config.Map(settings), io.Discard, &said) != program.Done {
		return nil, errors.New(said.String())
	}
	return func(context.Context) error { return nil }, nil
}
