package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect"
	"github.com/spf13/pflag"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/noteworks/command"
)

func restoreFlags(o *options, f *pflag.FlagSet) {
	archiveFlags(o, f)
	f.BoolVar(&o.ifNew, "if-new", false, "do nothing and exit with 0 if the workspace is not empty")
	f.BoolVar(&o.compare, "compare", false, "then read everything back and compare all hashes; nobody may use the workspace meanwhile")
	f.DurationVar(&o.compareFor, "compare-for", 5*time.Minute, "how long --compare tries again while it finds a difference")
}

func restore(ctx context.Context, s *session) error {
	path, err := s.file()
	if err != nil {
		return err
	}
	from, err := s.check(ctx, path) // before anything is sent
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	defer func() { _ = from.Close() }() // it was only read
	user, note, err := s.services(ctx)
	if err != nil {
		return err
	}
	if err := checkKnown(from, user, note); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	err = errNotEmpty
	if len(user.People) <= 1 {
		err = s.fill(ctx, from, user, note, nothingMore)
	}
	if s.ifNew && errors.Is(err, errNotEmpty) {
		return s.leave(ctx, path, from, user, note)
	}
	if err == nil && s.compare {
		err = s.compareWith(ctx, from, user, note)
	}
	if err != nil {
		return err
	}
	return s.restored(ctx, path, from, user)
}

// leave reports a workspace that had data already. With --compare, it may turn out to be that of the
// archive: an earlier run was stopped before it could say so.
func (s *session) leave(ctx context.Context, path string, from *archive.Reader, user, note service) error {
	if s.compare {
		different, err := s.readBack(ctx, from, stack{user, note})
		if err != nil {
			return err
		}
		if len(different) == 0 {
			return s.restored(ctx, path, from, user)
		}
	}
	if s.format == "json" {
		return indented(s.out, struct{}{})
	}
	say(s.out, "The workspace %s is not empty. Nothing has changed.\n", s.workspace)
	return nil
}

func (s *session) restored(ctx context.Context, path string, from *archive.Reader, user service) error {
	result, err := s.restoredSummary(ctx, from, user)
	if err != nil {
		return err
	}
	if s.format == "json" {
		return s.summarize(path, result)
	}
	say(s.out, "The workspace %s has everything of %s. People sign in with the e-mail addresses and passwords that they had there.\n", s.workspace, path)
	s.printReport(result.report)
	return nil
}

// errNotEmpty is the error for a workspace with other people than its first owner, or with notes.
var errNotEmpty = errors.New("the workspace is not empty. An archive can only fill a new workspace")

// checkKnown returns an error if nobody would read some of the data.
func checkKnown(from *archive.Reader, services ...service) error {
	for _, e := range slices.Concat(from.Below("data/"), from.Below(transfer.RulesEntry)) {
		if !slices.ContainsFunc(services, func(s service) bool { return slices.Contains(s.Entries, e.Name) }) {
			return fmt.Errorf("it was written by a newer Noteworks (%s): this one does not know %s", command.Printable(from.Manifest.Program), command.Printable(e.Name))
		}
	}
	return nil
}

// errDisturbed is the error for a restore that met other work of the services.
var errDisturbed = errors.New("nothing was restored")

// addition sends more than the archive has to the service with this name.
type addition func(name string, to *transfer.Load) error

func nothingMore(string, *transfer.Load) error { return nil }

// fill tries again after a disturbance, because nothing has changed then.
func (s *session) fill(ctx context.Context, from *archive.Reader, user, note service, more addition) (err error) {
	for range 3 {
		if err = s.fillOnce(ctx, from, user, note, more); !errors.Is(err, errDisturbed) {
			break
		}
	}
	return err
}

// fillOnce commits when both services have written everything. People come last: until then, nobody but
// the first owner can enter, and the command can be repeated.
func (s *session) fillOnce(ctx context.Context, from *archive.Reader, user, note service, more addition) error {
	target := transfer.Target{Workspace: user.Workspace, People: user.People}
	if s.dataID != "" {
		target.Identity = &workspacev1.DataIdentity{Id: s.dataID, Recoveries: s.recoveries}
	}
	var loads []*transfer.Load
	for _, to := range []service{note, user} {
		load := to.archives.Load(ctx, target)
		defer load.Close() // rolls back what is not committed
		err := s.send(from, to.Entries, load)
		if err == nil {
			err = more(to.name, load)
		}
		if err == nil {
			err = load.Complete()
		}
		switch {
		case transfer.IsNotEmpty(err):
			return errNotEmpty
		case transfer.IsBusy(err):
			return fmt.Errorf("%w: %w", errDisturbed, to.explain(err))
		case connect.CodeOf(err) == connect.CodeInvalidArgument: // such as a column of a later version
			return fmt.Errorf("the archive of Noteworks %s: %w", command.Printable(from.Manifest.Program), to.explain(err))
		case err != nil:
			return to.explain(err)
		}
		loads = append(loads, load)
	}
	if err := loads[0].Commit(); err != nil {
		return fmt.Errorf("nothing was restored, please try again: %w", note.explain(err))
	}
	if err := loads[1].Commit(); err != nil {
		return fmt.Errorf("the people are missing, please run the command again: %w", user.explain(err))
	}
	return nil
}

// send sends the wanted entries in the order in which they are wanted.
func (s *session) send(from *archive.Reader, wanted []string, to *transfer.Load) error {
	for _, name := range wanted {
		for _, e := range from.Below(name) {
			if e.Name != name && !strings.HasSuffix(name, "/") {
				continue
			}
			w, err := to.Create(e.Name, from.Modified(e))
			if err != nil {
				return err
			}
			if err := from.Read(e, io.MultiWriter(w, s.progress.Of("sent"))); err != nil {
				return err
			}
		}
	}
	return nil
}
