package program

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/version"
	"noteworks.dev/services/telemetry"
)

// Exit statuses of a program.
const (
	Done       = 0
	Failed     = 1 // also for invalid settings; the line before names them
	UsageError = 2 // invalid arguments
)

// Program is a service as a command.
type Program struct {
	Name string
	// Summary describes the service in a few words.
	Summary string
	// Serve runs the service until ctx ends.
	Serve Run
	// Commands are the additional commands.
	Commands []Command
	// ChildMemory is what a process that the service starts may need of the container's memory.
	ChildMemory int64
}

// Run runs one command of a program until it is done or ctx ends. It writes logs to logs.
type Run func(ctx context.Context, lookup config.LookupFunc, logs io.Writer) error

// Command is a word that may follow a program's name.
type Command struct {
	Name, Summary string
	Run           Run
}

// Main is the body of a main function: it runs p with the process's arguments until p is done or
// the process gets a signal to stop, and then exits.
func Main(p Program) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	limitMemory(os.DirFS("/"), os.LookupEnv, p.ChildMemory)
	go ReturnMemory(ctx)
	status := p.Execute(ctx, os.Args[1:], os.LookupEnv, os.Stdout, os.Stderr)
	stop()
	os.Exit(status)
}

// Execute runs the command in args, which exclude the program's name, and returns the exit status.
func (p Program) Execute(ctx context.Context, args []string, lookup config.LookupFunc, stdout, stderr io.Writer) int {
	run, status := p.find(args, stdout, stderr)
	if run == nil {
		return status
	}
	if err := run(ctx, lookup, stdout); err != nil {
		say(stderr, "%s: %v\n", p.Name, err)
		return Failed
	}
	return Done
}

func (p Program) find(args []string, stdout, stderr io.Writer) (Run, int) {
	if len(args) == 0 {
		return p.Serve, Done
	}
	if len(args) == 1 {
		switch args[0] {
		case "-h", "--help", "-help", "help":
			p.usage(stdout)
			return nil, Done
		case "-v", "--version", "-version", "version":
			say(stdout, "%s", version.Line(p.Name))
			return nil, Done
		}
		for _, c := range p.Commands {
			if c.Name == args[0] {
				return c.Run, Done
			}
		}
	}
	say(stderr, "%s: unknown command %q\n\n", p.Name, strings.Join(args, " "))
	p.usage(stderr)
	return nil, UsageError
}

func (p Program) usage(w io.Writer) {
	lines := []Command{{Name: "", Summary: "serve until SIGTERM"}}
	lines = append(lines, p.Commands...)
	lines = append(lines, Command{Name: "--help", Summary: "print this help"}, Command{Name: "--version", Summary: "print the version"})
	widest := 0
	for _, c := range lines {
		widest = max(widest, len(c.Name))
	}
	say(w, "%s is %s.\n\n", p.Name, p.Summary)
	for _, c := range lines {
		say(w, "  %s %-*s  %s\n", p.Name, widest, c.Name, c.Summary)
	}
	say(w, "\nIts settings come from the environment; docs/reference/settings.md lists them.\n")
}

// say prints to the user. It ignores errors, because there is no other place to report them.
func say(w io.Writer, format string, args ...any) { _, _ = fmt.Fprintf(w, format, args...) }

// Migrate returns the command that updates a service's schema. It waits for the database until ctx
// ends. If a check of the database fails, it changes nothing and returns the cure.
func Migrate(name string, schema pg.Schema, migrations ...fs.FS) Command {
	return Command{
		Name:    "migrate",
		Summary: "bring the schema of the database up to date (MIGRATE_DATABASE_URL), and exit",
		Run: func(ctx context.Context, lookup config.LookupFunc, logs io.Writer) error {
			set, err := config.Load[migrateSettings](lookup)
			if err != nil {
				return err
			}
			set.Database.Schema = schema
			tel, err := telemetry.New(ctx, name, lookup, logs)
			if err != nil {
				return err
			}
			_, err = migration.ApplyWhenReady(ctx, set.Database, NewWaiting(tel.Log).For, migrations...)
			if err != nil {
				return errors.Join(err, flush(ctx, tel))
			}
			tel.Log.InfoContext(ctx, "the schema is up to date")
			return flush(ctx, tel)
		},
	}
}

// migrateSettings holds the settings of Migrate.
type migrateSettings struct {
	// Owner is required here, but not for serving. It is the same setting as Database.MigrateURL.
	Owner    config.Secret `env:"MIGRATE_DATABASE_URL,required" should:"the owner's role: postgres://owner:password@host/database"`
	Database pg.Config
}
