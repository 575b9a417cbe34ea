// Package cli implements the administration commands of noteworks: dlq, outbox and stream for
// events, files for the files in notes, reset-password for people, and backup, restore and archive for whole workspaces. It is a
// client of the services that run on a local data directory, or of those with given addresses and
// tokens. The command import is for everybody: a client of the public API.
//
// It prints the contents of an event only on request. Empty results are a sentence, and errors say
// what to do. The exit status is 0 for success, 1 for failure, and 2 for an invalid command line.
// Imports connect, the generated clients, the importer, gocloud.dev, and the internal packages archive,
// bucket, program, retry, transfer and version, and no service.
package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Exit statuses.
const (
	done       = 0
	failed     = 1
	misspelled = 2
)

// command has one or two words as its name, a help text and a function.
type command struct {
	name       string
	args, does string
	flags      func(*options, *flag.FlagSet)
	run        func(context.Context, *session) error
}

func commands() []command {
	return []command{
		{"dlq ls", "", "list dead letters", listFlags, list},
		{"dlq show", "NUMBER", "show one dead letter; its contents only with --payload", showFlags, show},
		{"dlq replay", "NUMBER... | --all", "process dead letters again", replayFlags, replay},
		{"dlq discard", "NUMBER...", "delete dead letters", nil, discard},
		{"outbox status", "", "show the active relays, unpublished events and the streams", nil, status},
		{"stream rebuild", "STREAM", "empty a stream (USER, NOTE) and fill it again from its outbox", nil, rebuild},
		{"files move", "", "move the contents of files to where the setting FILES_URL says, while people go on", nil, moveFiles},
		{"reset-password", "EMAIL", "print a link with which a person, also the owner, chooses a new password once", resetFlags, resetPassword},
		{"make-owner", "EMAIL", "give a workspace whose owner is gone to one of its members", workspaceFlag, makeOwner},
		{"import", "FILE...", "bring in notes from Markdown, Notion, Confluence, Evernote, Word and more", importFlags, importNotes},
		{"backup", "FILE", "write a workspace into an archive, while people go on", backupFlags, backup},
		{"restore", "FILE", "fill a new workspace from an archive", restoreFlags, restore},
		{"archive verify", "FILE", "check an archive; no Noteworks has to run", nil, verify},
	}
}

// IsCommand reports whether args are a command of this package.
func IsCommand(args []string) bool {
	return len(args) > 0 && slices.ContainsFunc(commands(), func(c command) bool { return c.words()[0] == args[0] })
}

// Help returns one line for each command.
func Help() string {
	var b strings.Builder
	for _, c := range commands() {
		_, _ = fmt.Fprintf(&b, "  noteworks %-34s %s\n", strings.TrimSpace(c.name+" "+c.args), c.does)
	}
	return b.String()
}

// Run runs the command in args, and returns the exit status.
func Run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	c, ok := find(args)
	if !ok {
		say(stderr, "noteworks: unknown command %q. Commands:\n\n%s", strings.Join(words(args), " "), Help())
		return misspelled
	}
	o, err := c.parse(args[len(c.words()):], stderr)
	switch {
	case errors.Is(err, flag.ErrHelp):
		return done
	case err != nil:
		say(stderr, "noteworks: %v\n", err)
		return misspelled
	}
	err = c.run(ctx, &session{options: o, out: stdout, stderr: stderr, progress: progressOn(stderr)})
	switch {
	case IsMisuse(err):
		say(stderr, "noteworks: %v\n", err)
		return misspelled
	case err != nil:
		say(stderr, "noteworks: %v\n", err)
		return failed
	}
	return done
}

// words are the first two arguments, without flags.
func words(args []string) []string {
	if i := slices.IndexFunc(args, func(a string) bool { return strings.HasPrefix(a, "-") }); i >= 0 {
		args = args[:i]
	}
	return args[:min(2, len(args))]
}

func find(args []string) (command, bool) {
	for _, c := range commands() {
		if name := c.words(); len(args) >= len(name) && slices.Equal(args[:len(name)], name) {
			return c, true
		}
	}
	return command{}, false
}

func (c command) words() []string { return strings.Fields(c.name) }

// session is one run of a command.
type session struct {
	*options
	out      io.Writer
	stderr   io.Writer
	progress *progress
	reached  []target
	// connect replaces the flags that say where the services are; nil for the command noteworks.
	connect func() ([]Server, error)
	// localURLs are the addresses of a local Noteworks's workspaces by slug, known after targets.
	localURLs map[string]string
}

// usageError is an error in the command line.
type usageError struct{ text string }

func (e *usageError) Error() string { return e.text }

// IsMisuse reports whether err is about the command line.
func IsMisuse(err error) bool { return errors.As(err, new(*usageError)) }

func misused(format string, a ...any) error { return &usageError{fmt.Sprintf(format, a...)} }

// say prints to the user. It ignores errors, because there is no other place to report them.
func say(w io.Writer, format string, a ...any) { _, _ = fmt.Fprintf(w, format, a...) }
