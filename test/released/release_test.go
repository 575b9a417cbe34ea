package released

import (
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	noteworks "noteworks.dev"
	"noteworks.dev/test/local"
	"noteworks.dev/test/testenv"
)

const repository = "../.."

// tools/contract/release sets these flags.
var (
	newRelease = flag.String("release", "", "the `folder` of a new release to fill")   //nolint:gochecknoglobals // a flag
	itsProgram = flag.String("program", "", "the noteworks `program` of that release") //nolint:gochecknoglobals // a flag
)

// unpacked is a directory with a folder for each release.
var unpacked = testenv.Share(func(t testing.TB) string { //nolint:gochecknoglobals // TestMain removes it
	dir := t.TempDir()
	for _, release := range All() {
		run(t, exec.CommandContext(t.Context(), "tar", "-xzf", release.Commit+".tar.gz", "-C", dir))
	}
	return dir
})

func TestMain(m *testing.M) { os.Exit(testenv.Main(m, unpacked)) }

// latest returns the folder of the release whose contracts must hold.
func latest(t *testing.T) string {
	t.Helper()
	return filepath.Join(unpacked.Get(t), Last().Commit)
}

// releasesWith returns the folders of the releases that have a file.
func releasesWith(t *testing.T, file string) []string {
	t.Helper()
	all, err := filepath.Glob(filepath.Join(unpacked.Get(t), "*", file))
	if err != nil || len(all) == 0 {
		t.Fatalf("no release has %s (error %v)", file, err)
	}
	for i := range all {
		all[i] = filepath.Dir(all[i])
	}
	return all
}

// eachRelease runs a test for each release that has a file, all in parallel.
func eachRelease(t *testing.T, file string, test func(t *testing.T, release string)) {
	t.Helper()
	for _, release := range releasesWith(t, file) {
		t.Run(filepath.Base(release), func(t *testing.T) {
			t.Parallel()
			test(t, release)
		})
	}
}

func TestEveryReleaseIsComplete(t *testing.T) {
	t.Parallel()
	if *newRelease != "" {
		record(t, *newRelease, local.At(*itsProgram).With("OUTBOUND_PRIVATE_NETWORKS=127.0.0.1/32"))
	}
	all := releasesWith(t, "openapi")
	for _, file := range []string{"version.txt", "proto", "crd", "charts", "settings.txt", "flags.txt", "data.tar.xz", "keys.json", "data.json"} {
		if have := releasesWith(t, file); !slices.Equal(have, all) {
			t.Errorf("of %v, only %v have %s", all, have, file)
		}
	}
}

func TestTheListAgreesWithTheArchivesAndTheChangelog(t *testing.T) {
	t.Parallel()
	archives, err := filepath.Glob("*.tar.gz")
	must(t, err)
	if len(archives) != len(All()) {
		t.Errorf("list.go has %d releases, and the archives are %v", len(All()), archives)
	}
	changelog, err := os.ReadFile(filepath.Join(repository, "CHANGELOG.md"))
	must(t, err)
	for _, release := range All() {
		version, err := os.ReadFile(filepath.Join(unpacked.Get(t), release.Commit, "version.txt"))
		must(t, err)
		if got := strings.TrimSpace(string(version)); got != release.Version {
			t.Errorf("%s is version %s, and list.go says %s", release.Commit, got, release.Version)
		}
		for _, want := range []string{release.Commit, fmt.Sprintf("\n| %d | ", release.DataFormat)} {
			if !strings.Contains(string(changelog), want) {
				t.Errorf("the changelog lacks %q of %s", want, release.Version)
			}
		}
	}
}

// Recording a release forces the next number, so that an upgrade never names images that nodes already have.
func TestTheVersionIsThatOfNoRelease(t *testing.T) {
	t.Parallel()
	eachRelease(t, "version.txt", func(t *testing.T, release string) {
		text, err := os.ReadFile(filepath.Join(release, "version.txt"))
		must(t, err)
		if version := strings.TrimSpace(string(text)); version == noteworks.Version() {
			t.Errorf("%s is released: put the next number into the file VERSION, and run make generate", version)
		}
	})
}

// record writes the settings and flags of this source tree, and the data of the program.
func record(t *testing.T, release string, program local.Program) {
	t.Helper()
	for file, lines := range map[string][]string{"settings.txt": settings(t), "flags.txt": flags(t)} {
		must(t, os.WriteFile(filepath.Join(release, file), []byte(strings.Join(lines, "\n")+"\n"), 0o644))
	}
	data := filepath.Join(openDir(t), "data")
	running := func(do func(*local.Stack)) {
		stack, err := program.Start(t.Context(), data, t.Output(), "--web", webDir(t))
		must(t, err)
		defer func() {
			_, err := stack.Stop()
			must(t, err)
		}()
		do(stack)
	}
	var k keys
	running(func(s *local.Stack) { k = live(t, s.URL, s.Email, s.Password) })
	k.Written = time.Now().UTC().Truncate(time.Second).Add(time.Second)
	writeJSON(t, filepath.Join(release, "keys.json"), k)
	pack(t, data, filepath.Join(release, "data.tar.xz"))
	running(func(s *local.Stack) {
		run(t, program.Command(t.Context(), "backup", filepath.Join(release, "archive.zip"), "--data", data))
		writeJSON(t, filepath.Join(release, "data.json"), answers(t, s.URL, k, nil))
	})
}

// pack writes the data folder of a stopped program into a file. It first deletes files with paths of
// this machine, and the unused segments of PostgreSQL's write-ahead log, which follow the present one.
func pack(t *testing.T, data, file string) {
	t.Helper()
	postgres := filepath.Join(data, "postgres")
	segments, err := fs.Glob(os.DirFS(postgres), "cluster/pg_wal/0*")
	must(t, err)
	for _, name := range append(segments[1:], "cluster/postmaster.opts", "postgres.log", "socket") {
		must(t, os.Remove(filepath.Join(postgres, name)))
	}
	run(t, exec.CommandContext(t.Context(), "tar", "-I", "xz -9", "-cf", file, "-C", filepath.Dir(data), filepath.Base(data)))
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func run(t testing.TB, command *exec.Cmd) {
	t.Helper()
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", command, err, out)
	}
}

func readJSON[T any](t *testing.T, path string) (v T) {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	must(t, json.Unmarshal(text, &v))
	return v
}

func writeJSON(t *testing.T, path string, v any) {
	t.Helper()
	text, err := json.MarshalIndent(v, "", " ")
	must(t, err)
	must(t, os.WriteFile(path, append(text, '\n'), 0o644))
}
