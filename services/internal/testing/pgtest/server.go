package pgtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/test/testenv"
)

// EnvURL is the variable with the superuser's URL of a running server that test processes share.
const EnvURL = "NOTEWORKS_TEST_POSTGRES"

// EnvBinDir is the variable with the folder of another PostgreSQL, as tools/postgres/fetch fills it.
const EnvBinDir = "NOTEWORKS_TEST_POSTGRES_DIR"

// shared is global, because there is one server for each process.
//
//nolint:gochecknoglobals // see above
var shared struct {
	once    sync.Once
	cluster *cluster
	err     error
}

func sharedServer(t testing.TB) *cluster {
	t.Helper()
	testenv.AwaitRoomForProcess(t)
	template := initialised(t)
	shared.once.Do(func() { shared.cluster, shared.err = findOrStart(template) })
	if shared.err != nil {
		t.Fatalf("PostgreSQL for the tests: %v", shared.err)
	}
	return shared.cluster
}

func findOrStart(template string) (*cluster, error) {
	if url := os.Getenv(EnvURL); url != "" {
		return &cluster{adminURL: url}, nil
	}
	server, _, err := startTemporary(context.Background(), template) // it ends with the process, not with a test
	if err != nil {
		return nil, err
	}
	alive, err := removeAfterExit(server.DataDir(), server.SocketDir())
	return &cluster{adminURL: server.AdminURL(), alive: alive}, err
}

// removeAfterExit starts a shell that waits for the end of this process, even after a kill, and
// then deletes the directories. Keep the result reachable: if it is garbage collected, the shell
// deletes the directories early.
func removeAfterExit(dirs ...string) (io.Closer, error) {
	const script = `cat >/dev/null; for try in 1 2 3 4 5 6 7 8 9; do rm -rf "$@" 2>/dev/null && exit; sleep 0.3; done`
	cmd := exec.Command("sh", append([]string{"-c", script, "sh"}, dirs...)...) //nolint:noctx // it outlives every context on purpose
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	alive, err := cmd.StdinPipe()
	if err != nil {
		return nil, fmt.Errorf("clean-up of the test server: %w", err)
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("clean-up of the test server: %w", err)
	}
	return alive, nil
}

// startTemporary starts a server in a copy of template. stopAndRemove stops it and deletes the
// directory.
func startTemporary(ctx context.Context, template string) (*embeddedpg.Server, string, error) {
	dir, err := openTempDir()
	if err != nil {
		return nil, "", err
	}
	cfg := serverConfig(dir)
	if err := copyFolder(ctx, template, cfg.DataDir); err != nil {
		return nil, "", errors.Join(err, os.RemoveAll(dir))
	}
	server, err := embeddedpg.Start(ctx, cfg)
	if err != nil {
		return nil, "", errors.Join(err, os.RemoveAll(dir))
	}
	return server, dir, nil
}

func serverConfig(dir string) embeddedpg.Config {
	return embeddedpg.Config{DataDir: dir + "/data", BinDir: os.Getenv(EnvBinDir), Settings: embeddedpg.ForTests()}
}

// parentDir has the directories of all servers of this process, and is deleted after its end, even after a kill.
//
//nolint:gochecknoglobals // one for each process
var parentDir struct {
	once  sync.Once
	dir   string
	alive io.Closer
	err   error
}

// openTempDir creates a directory that PostgreSQL's account can enter.
func openTempDir() (string, error) {
	parentDir.once.Do(func() {
		if parentDir.dir, parentDir.err = openDirIn(fastDir()); parentDir.err == nil {
			parentDir.alive, parentDir.err = removeAfterExit(parentDir.dir)
		}
	})
	if parentDir.err != nil {
		return "", parentDir.err
	}
	return openDirIn(parentDir.dir)
}

func openDirIn(parent string) (string, error) {
	dir, err := os.MkdirTemp(parent, "noteworks-test-")
	if err != nil {
		return "", fmt.Errorf("directory for the test server: %w", err)
	}
	if err := os.Chmod(dir, 0o711); err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	return dir, nil
}

// fastDir returns Linux's in-memory directory if it has enough space, else "" for the default. A
// database has about 300 files, so cloning it is much faster in memory.
func fastDir() string {
	const (
		memory = "/dev/shm"
		enough = 4 << 30
	)
	var fs syscall.Statfs_t
	if err := syscall.Statfs(memory, &fs); err != nil || fs.Bavail*uint64(fs.Bsize) < enough {
		return ""
	}
	return memory
}

func stopAndRemove(server *embeddedpg.Server, dir string) error {
	ctx, cancel := background()
	defer cancel()
	return errors.Join(server.Stop(ctx), os.RemoveAll(server.DataDir()), os.RemoveAll(dir))
}
