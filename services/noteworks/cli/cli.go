// Package cli implements the administration commands of noteworks: dlq, outbox and stream for
// events, files for the files in notes, reset-password for people, and backup, restore and archive for
// whole workspaces. It is a client of the services that run on a local data directory, or of those with
// given addresses and tokens.
//
// It prints the contents of an event only on request. Empty results are a sentence, and errors say
// what to do. Imports cobra, connect, the generated clients, gocloud.dev, OpenTelemetry, command, retention, and the
// internal packages archive, bucket, dataid, retry, transfer and version, and no service.
//
// # Restoring
//
// A restore verifies the whole file first, and both services write everything before either commits. It sends no
// e-mails or notifications. Reminders by e-mail continue: until a person signs in, they are in English unless the
// person chose a language, and link to PUBLIC_URL or the workspace's host name. A new workspace that forbids public
// links counts as a copy, and writes only to people who have signed in there.
//
// A restore changes these things on purpose, and --compare allows them:
//   - Sealed notes and notes in the trash are kept for at least seven days. The trash keeps its dates.
//   - The archive's owner gets the notes of a person who was deleted during the backup, and is notified. That
//     person's shares end, and so do the owner's shares of those notes.
//   - A guest whose time is over is deactivated within an hour, and loses their tokens, links and invitations.
//   - Tokens, links and invitations that expired 30 days ago are deleted within an hour.
//   - The secret of an authenticator app is encrypted again, if the service has its old key.
//   - People get the reminders of tasks that are due today.
//   - The audit log replaces that of the new workspace, and gets the entry archive.restored. Entries beyond the
//     retention are deleted within an hour. The first clean-up of old edits and versions also runs after an hour.
//
// Of two lists of sign-up domains, the common ones remain; if there are none, sign-up is by invitation. The report
// counts nothing that has expired or is forbidden, but it counts links to notes in the trash. With -o json, its lines
// are in report, and the number of second factors that do not work here is in unusableFactors.
package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"noteworks.dev/services/noteworks/command"
)

// Commands that only the operator's Jobs run. The help does not list them.
const (
	copyCommand    = "copy"
	listCommand    = "archive ls"
	foldersCommand = "archive folders"
	markCommand    = "archive mark-deleted"
)

// definition describes a command, whose name has one or two words.
type definition struct {
	name       string
	args, does string
	flags      func(*options, *pflag.FlagSet)
	run        func(context.Context, *session) error
}

func definitions() []definition {
	return []definition{
		{"dlq ls", "", "list dead letters", listFlags, list},
		{"dlq show", "NUMBER", "show one dead letter; its contents only with --payload", showFlags, show},
		{"dlq replay", "NUMBER... | --all", "process dead letters again", replayFlags, replay},
		{"dlq discard", "NUMBER...", "delete dead letters", nil, discard},
		{"outbox status", "", "show the active relays, unpublished events and the streams", nil, status},
		{"stream rebuild", "STREAM", "empty a stream (USER, NOTE) and fill it again from its outbox", nil, rebuild},
		{"files move", "", "move attached files to the storage in FILES_URL, without downtime", nil, moveFiles},
		{"reset-password", "EMAIL", "print a one-time password reset link for any person, including the owner", resetFlags, resetPassword},
		{"make-owner", "EMAIL", "make a member the owner of a workspace whose owner is gone", workspaceFlag, makeOwner},
		{"backup", "FILE", "write a workspace to an archive, without downtime", backupFlags, backup},
		{"restore", "FILE", "restore an archive into a new workspace", restoreFlags, restore},
		{copyCommand, "FILE", "fill an empty workspace from a frozen one or an archive", copyFlags, copyWorkspace},
		{listCommand, "FILE", "list the archives in the folder of a file", installationFlag, listArchives},
		{foldersCommand, "FILE", "list the workspaces in the store that a file is in", nil, listFolders},
		{markCommand, "FILE", "note in the folder of a file that its workspace was deleted", nil, markDeleted},
		{"archive verify", "FILE", "verify an archive; needs no running server", nil, verify},
	}
}

// Commands returns the commands of this package.
func Commands() []*cobra.Command {
	var all []*cobra.Command
	below := map[string][]*cobra.Command{}
	for _, d := range definitions() {
		if parent, _, nested := strings.Cut(d.name, " "); nested {
			below[parent] = append(below[parent], d.command())
			continue
		}
		c := d.command()
		c.GroupID = command.ForAdministrators
		all = append(all, c)
	}
	return append(all,
		command.Parent("archive", "check an archive", command.ForAdministrators, below["archive"]...),
		command.Parent("files", "move attached files to another storage", command.ForAdministrators, below["files"]...),
		command.Parent("dlq", "inspect and repair failed events", command.ForOnCall, below["dlq"]...),
		command.Parent("outbox", "inspect the outboxes", command.ForOnCall, below["outbox"]...),
		command.Parent("stream", "repair a stream", command.ForOnCall, below["stream"]...))
}

func (d definition) command() *cobra.Command {
	o := &options{program: "noteworks"}
	c := &cobra.Command{Use: strings.TrimSpace(d.name[strings.IndexByte(d.name, ' ')+1:] + " " + d.args), Short: d.does}
	c.Hidden = slices.Contains([]string{copyCommand, listCommand, foldersCommand, markCommand}, d.name)
	c.RunE = func(c *cobra.Command, args []string) error {
		o.words = args
		if err := d.check(o); err != nil {
			return err
		}
		return d.run(c.Context(), &session{options: o, out: c.OutOrStdout(), progress: command.ProgressOn(c.ErrOrStderr())})
	}
	command.Format(c, &o.format)
	serviceFlags(o, c.Flags())
	if d.flags != nil {
		d.flags(o, c.Flags())
	}
	return c
}

// IsCommand reports whether args are a command of this package.
func IsCommand(args []string) bool {
	return len(args) > 0 && slices.ContainsFunc(definitions(), func(d definition) bool { return strings.Fields(d.name)[0] == args[0] })
}

// Run runs the command in args for a program without other commands, and returns the exit status.
func Run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	return command.Execute(ctx, command.Root("noteworks", "", Commands()...), args, stdout, stderr)
}

// session is one run of a command.
type session struct {
	*options
	out      io.Writer
	progress *command.Progress
	reached  []target
	// connect replaces the flags that say where the services are; nil for the command noteworks.
	connect func() ([]Server, error)
	// localURLs are the addresses of a local Noteworks's workspaces by slug, known after targets.
	localURLs map[string]string
}

// say prints to the user. It ignores errors, because there is no other place to report them.
func say(w io.Writer, format string, a ...any) { _, _ = fmt.Fprintf(w, format, a...) }
