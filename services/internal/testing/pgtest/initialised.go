package pgtest

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/test/testenv"
)

// initialised returns a data folder as a first start leaves it. Copying it takes a tenth of initdb's time. It is
// kept in .tools for this account, this PostgreSQL, and these arguments of initdb.
func initialised(t testing.TB) string {
	t.Helper()
	testenv.InstallPostgres(t)
	root := testenv.Repository(t)
	source := filepath.Join(root, "services/internal/embeddedpg/initialise.go")
	programs := cmp.Or(os.Getenv(EnvBinDir), filepath.Join(root, ".tools/postgres"))
	sum := sha256.New()
	for _, file := range []string{source, filepath.Join(programs, "version")} {
		text, err := os.ReadFile(file)
		must(t, err)
		sum.Write(text)
	}
	kept := filepath.Join(root, ".tools", fmt.Sprintf("initialised-%d-%.6x", os.Geteuid(), sum.Sum(nil)))
	defer testenv.Lock(t, source)()
	if _, err := os.Stat(kept); err != nil {
		initialise(t, kept)
	}
	return kept
}

func initialise(t testing.TB, kept string) {
	t.Helper()
	dir, err := openTempDir()
	must(t, err)
	defer func() { must(t, os.RemoveAll(dir)) }()
	server, err := embeddedpg.Start(t.Context(), serverConfig(dir))
	must(t, err)
	must(t, server.Stop(t.Context()))
	must(t, os.RemoveAll(kept+".new"))
	must(t, copyFolder(t.Context(), server.DataDir(), kept+".new"))
	must(t, os.Rename(kept+".new", kept))
}

// copyFolder keeps owners and permissions.
func copyFolder(ctx context.Context, from, to string) error {
	if out, err := exec.CommandContext(ctx, "cp", "-Rp", from, to).CombinedOutput(); err != nil {
		return fmt.Errorf("copy %s: %w: %s", from, err, out)
	}
	return nil
}
