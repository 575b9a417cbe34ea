package server

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"

	"noteworks.dev/services/internal/config"
)

func TestAFolderIsUsedOnceAStartHasSucceeded(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]bool{
		"true": false,
		"mkdir postgres nats; touch lock secrets.json installation": false, // an interrupted first start
		"mkdir -p backups/default":                                  false,
		"touch version":                                             true,
		"mkdir nats; touch secrets.json":                            true, // an early release
		"mkdir -p backups/team; touch backups/team/a.zip":           true,
	} {
		data := t.TempDir()
		shell(t, data, script)
		if got := wasUsed(data); got != want {
			t.Errorf("%s: used is %t", script, got)
		}
	}
}

func TestTheInstallationsIDStaysWithItsFolderAndACopyGetsAnother(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	idOf := func(name string) string {
		id, err := makeInstallation(filepath.Join(dir, name))
		must(t, err)
		return id
	}
	shell(t, dir, "mkdir data")
	original := idOf("data")
	shell(t, dir, "cp -Rp data copy; mv data moved; chmod 644 moved/installation; touch moved/installation")
	if moved, copied := idOf("moved"), idOf("copy"); moved != original || copied == original {
		t.Errorf("the id was %s, is %s after a move, and %s in a copy", original, moved, copied)
	}
}

func TestTheStartSaysWhatIsOutsideTheDataFolder(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	shell(t, dir, "mkdir -p whole/postgres linked elsewhere; ln -s ../elsewhere linked/postgres; ln -s whole alias")
	for _, c := range []struct{ data, files, want string }{
		{"whole", "", ""},
		{"alias", "file://" + dir + "/whole/files", ""},
		{"linked", "", "has no notes"},
		{"whole", "s3://bucket", "has no attached files"},
	} {
		lines := outside(filepath.Join(dir, c.data), config.Map(map[string]string{"FILES_URL": c.files}))
		if said := strings.Join(lines, "\n"); !strings.Contains(said, c.want) || c.want == "" && said != "" {
			t.Errorf("%+v: %q", c, said)
		}
	}
}

func TestARefusalToUseAFileSaysHowToOwnTheFolder(t *testing.T) {
	t.Parallel()
	err := explainPermission("/my data", &fs.PathError{Op: "open", Path: "/my data/lock", Err: fs.ErrPermission})
	if !strings.Contains(err.Error(), "chown -R") || !strings.HasSuffix(err.Error(), "u+rwX '/my data'") {
		t.Error(err)
	}
}

func TestEachWorkspaceIsBackedUpIntoItsOwnFolderUnlessThatIsOff(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]struct {
		folder  string
		private bool
	}{
		"":                          {"/data/backups/team", true},
		"off":                       {},
		"/data/mine/":               {"/data/mine/team", true},
		"/database":                 {"/database/team", false},
		"file:///mnt/b":             {"/mnt/b/team", false},
		"s3://bucket/wiki?region=x": {"s3://bucket/wiki/team?region=x", false},
	} {
		flags := pflag.NewFlagSet("serve", pflag.ContinueOnError)
		options := addFlags(flags, config.Map(map[string]string{"NOTEWORKS_BACKUPS": value}))
		must(t, flags.Parse([]string{"--data", "/data"}))
		o, err := options()
		must(t, err)
		n := (&Server{options: o}).nightly(o.Backups, "team")
		if o.Backups == "" {
			n.Folder = ""
		}
		if n.Folder != want.folder || n.Private != want.private {
			t.Errorf("%q: %q, %+v", value, o.Backups, n)
		}
	}
}

func TestABackupIsDueOnceADayFromThreeInTheNight(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		last, now string
		due       bool
	}{
		{"01-08 14:00", "01-09 02:59", false},
		{"01-08 14:00", "01-09 03:00", true},
		{"01-09 03:00", "01-09 23:59", false},
		{"01-09 02:00", "01-09 03:01", true},
		{"01-31 16:59", "02-01 09:00", true}, // the machine was off at night
		{"06-01 12:00", "01-09 09:00", true}, // the clock was wrong
	} {
		last, _ := time.Parse("01-02 15:04", c.last)
		now, _ := time.Parse("01-02 15:04", c.now)
		if got := isDue(backupAfter(last), now); got != c.due {
			t.Errorf("after %s, at %s: due is %t", c.last, c.now, got)
		}
	}
}

func TestThreeDumpsStayAndNoneTakesOverHalfOfTheRoom(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), dumpsDir)
	name := func(day string) string { return "2027010" + day + "T030000Z-before-1.0." + day + ".tar.gz" }
	write := func(day string, free int64, failure error) error {
		return writeDump(filepath.Join(dir, name(day)), 10, free, func(to io.Writer) error {
			_, err := to.Write(make([]byte, 10))
			return errors.Join(err, failure)
		})
	}
	must(t, write("1", 20, nil))
	shell(t, dir, "touch mine.tar.gz")
	for _, day := range []string{"2", "3", "4"} {
		must(t, write(day, 40, nil))
	}
	if err := write("5", 29, nil); !errors.Is(err, errNoRoomForDump) {
		t.Errorf("with 30 bytes of dumps and 29 free: %v", err)
	}
	if err := write("6", 40, io.ErrShortWrite); err == nil {
		t.Error("a failure is not reported")
	}
	left, err := fs.Glob(os.DirFS(dir), "*")
	if err != nil || !slices.Equal(left, []string{name("2"), name("3"), name("4"), "mine.tar.gz"}) {
		t.Errorf("left are %v: %v", left, err)
	}
}

func shell(t *testing.T, dir, script string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", script)
	cmd.Dir = dir
	must(t, cmd.Run())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
