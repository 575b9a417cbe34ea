package systemtest

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/services/internal/version"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/testenv"
)

// machine is a stack that backs up into its data folder, by a clock that the test moves.
type machine struct {
	*world
	ticks chan time.Time
}

func startMachine(t *testing.T) machine {
	ticks := make(chan time.Time)
	w := startWorld(t, func(w *world) launcher {
		w.adjust = func(o *server.Options) { o.Backups, o.BackupTicks = filepath.Join(w.data, "backups"), ticks }
		return w.inThisProcess()
	})
	return machine{w, ticks}
}

// at returns when the backups that are due at a time have ended: the second tick waits for the first.
func (m machine) at(now time.Time) {
	m.ticks <- now
	m.ticks <- now
}

func (m machine) stop() {
	m.t.Helper()
	m.must(m.stack.Stop(m.ctx()))
}

func (m machine) restart() error { return m.start((*world).inThisProcess) }

// refusal returns why the stack does not start.
func (m machine) refusal() string {
	m.t.Helper()
	err := m.restart()
	if err == nil {
		m.t.Fatal("it has started")
	}
	return err.Error()
}

// follow runs the last command that a message has.
func (m machine) follow(message string) {
	m.t.Helper()
	commands := regexp.MustCompile(`(?m)^  \S+ (recover .*)$`).FindAllStringSubmatch(message, -1)
	if len(commands) == 0 {
		m.t.Fatalf("there is no command in:\n%s", message)
	}
	shell{world: m.world}.runs("", strings.Fields(commands[len(commands)-1][1])...)
}

func (m machine) files(pattern string) []string {
	m.t.Helper()
	found, err := fs.Glob(os.DirFS(m.data), pattern)
	m.must(err)
	return found
}

func (m machine) sh(script string) string {
	m.t.Helper()
	cmd := exec.CommandContext(m.ctx(), "sh", "-ec", script)
	cmd.Dir = m.data
	out, err := cmd.CombinedOutput()
	if err != nil {
		m.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

func TestTheNotesComeBackFromTheDailyBackupByTheMessageOfARefusedStart(t *testing.T) {
	t.Parallel()
	m := startMachine(t)
	m.page(m.owner(), "Herons", "")
	m.at(time.Now())
	if archives := m.files("backups/*/*-nightly.zip"); len(archives) != 2 {
		t.Fatalf("the archives of two workspaces are %v", archives)
	}
	other := filepath.Join(m.data, m.files("backups/other/*.zip")[0])
	requireSaid(m.world, m.command("archive", "verify", other, "-o", "json"), `"installation": "`)
	shell{world: m.world}.fails(1, "stop the Noteworks", "", "recover", "--empty", "--data", m.data)
	m.stop()

	const contents = "find . | sort; find . -type f -exec cksum {} + | sort"
	before := m.sh("rm -r postgres; " + contents)
	message := m.refusal()
	requireSaid(m.world, message, "postgres does not exist", " default=", " other=")
	if after := m.sh(contents); after != before {
		t.Errorf("the refusal has changed the folder from\n%s\nto\n%s", before, after)
	}

	m.follow(message)
	m.must(m.restart())
	requireSaid(m.world, m.logs.String(), "The workspace default has everything", "The workspace other has everything")
	requireSaid(m.world, m.shown(m.owner(), "/api/v1/notes"), "Herons")
	if left := m.files("recovery.json"); len(left) > 0 {
		t.Error("the next start would recover again")
	}
}

func TestAFailedBackupIsTriedAgainAndARestartWritesNoSecondOne(t *testing.T) {
	t.Parallel()
	m, now := startMachine(t), time.Now()
	m.sh("mkdir backups; touch backups/default")
	m.at(now)
	requireSaid(m.world, m.shown(m.owner(), "/api/v1/backup"), "failed")
	m.sh("rm backups/default")
	m.at(now.Add(time.Minute))
	if early := m.files("backups/default/*"); len(early) > 0 {
		t.Errorf("after a minute, there is %v", early)
	}
	m.stop()

	m.must(m.restart())
	m.sh("mv backups/other/*.zip backups/other/first.zip; touch backups/default")
	m.at(now)
	m.sh("rm backups/default")
	m.at(now.Add(time.Hour / 2))
	// Within half an hour before three o'clock, a second archive is right.
	if len(m.files("backups/default/*.zip")) != 1 || len(m.files("backups/other/*.zip")) != 1 && now.Hour() != 2 {
		t.Errorf("the archives are %v", m.files("backups/*/*"))
	}
}

func TestAFolderThatLacksOneDatabaseAndArchivesBeginsAgainOnlyOnRequest(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it starts a stack five times")
	m := startMachine(t)
	m.stop()
	pg, err := embeddedpg.Start(m.ctx(), embeddedpg.Config{DataDir: filepath.Join(m.data, "postgres")})
	m.must(err)
	execSQL(t, pg.AdminURL(), "drop database notes")
	m.must(pg.Stop(m.ctx()))
	message := m.refusal()
	requireSaid(m.world, message, "a database named notes", "default has no archive", "other=ARCHIVE.zip")
	if again := m.refusal(); again != message {
		t.Errorf("the second start says:\n%s", again)
	}

	m.sh("echo damaged > a.zip")
	shell{world: m.world}.runs("", "recover", filepath.Join(m.data, "a.zip"), "--data", m.data)
	requireSaid(m.world, m.refusal(), "the recovery has failed")
	if moved := m.files("postgres/before-recovery-*"); len(moved) > 0 {
		t.Errorf("for a damaged archive, the database was moved to %v", moved)
	}

	m.follow(message)
	m.must(m.restart())
	m.owner()
	if kept := m.files("postgres/before-recovery-*/cluster/PG_VERSION"); len(kept) != 1 {
		t.Errorf("the old database is in %v", kept)
	}
}

func TestAnUpgradeDumpsOnceAndTheManualGoesBackToThatDump(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it starts a stack four times")
	m := startMachine(t)
	m.page(m.owner(), "Herons", "")
	m.stop()
	m.sh("echo 0.0.1 > version; find nats -type d -empty -delete") // as after some ways to copy
	if m.start(func(*world) launcher {
		return func(context.Context, string, map[string]string) (func(context.Context) error, error) {
			return nil, errors.New("a migration fails")
		}
	}) == nil {
		t.Fatal("it has started")
	}
	m.must(m.restart())
	m.page(m.owner(), "Storks", "")
	m.stop()
	dumps := m.files("dumps/*")
	if len(dumps) != 1 || !strings.HasSuffix(dumps[0], "-before-"+version.Of()+".tar.gz") {
		t.Fatalf("the dumps are %v", dumps)
	}

	steps := regexp.MustCompile(`(?s)cd /var/lib/noteworks\n(.*?)dumps/\S+`).
		FindStringSubmatch(m.fileText("../../docs/operate/upgrade.md"))
	m.sh(steps[1] + dumps[0])
	m.must(m.restart())
	notes := m.shown(m.owner(), "/api/v1/notes")
	if !strings.Contains(notes, "Herons") || strings.Contains(notes, "Storks") {
		t.Errorf("the notes are %s", notes)
	}
}

func TestANewFolderDoesNotOpenEmptyBesideTheArchivesOfALostOne(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it starts a stack twice")
	m, otherDisk := startMachine(t), filepath.Join(t.TempDir(), "backups")
	m.page(m.owner(), "Herons", "")
	m.at(time.Now())
	email, password := m.firstOwner()
	m.stop()
	m.sh("mv backups " + otherDisk + "; rm -r ./*")
	m.adjust = func(o *server.Options) { o.Backups, o.BackupTicks = otherDisk, m.ticks }

	message := m.refusal()
	requireSaid(m.world, message, "is new, but", " default=", " other=")
	m.follow(message)
	m.must(m.restart())
	requireSaid(m.world, m.shown(m.signInWhenOpen(email, password), "/api/v1/notes"), "Herons")
}
