package cli

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"go.opentelemetry.io/otel/propagation"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/noteworks/command"
)

func copyFlags(o *options, f *pflag.FlagSet) {
	archiveFlags(o, f)
	installationFlag(o, f)
	f.StringArrayVar(&o.toServers, "to-server", nil, "like --server, for the target")
	f.StringArrayVar(&o.toTokenFiles, "to-token-file", nil, "like --token-file, for the target")
	f.StringVar(&o.toID, "to-id", "", "the workspace's id in the target")
	f.Int64Var(&o.checkBytes, "check", 0, "only check both stacks, and that there is room for an archive of this size in bytes")
	f.StringVar(&o.dataID, "data-id", "", "the identity of the data, which the target gets")
	f.StringArrayVar(&o.recoveries, "recovery", nil, "a recovery that the data has been through (may be repeated)")
}

// stack is the two services of a workspace.
type stack struct{ user, note service }

// copyWorkspace fills an empty, frozen workspace from an archive, and compares the two. For a move, it first writes
// the archive from a frozen source. Without --to-server, it recovers: the archive exists, and --server is the
// target. If it is interrupted, it can run again.
func copyWorkspace(ctx context.Context, s *session) error {
	ctx = propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{"traceparent": os.Getenv("TRACEPARENT")})
	path, err := s.file()
	if err != nil {
		return err
	}
	if len(s.toServers) == 0 {
		return s.copyFromArchive(ctx, path)
	}
	from, to, err := s.stacks(ctx)
	if err != nil {
		return err
	}
	if s.checkBytes > 0 {
		if err := checkRoom(ctx, path, s.checkBytes); err != nil {
			return err
		}
		return indented(s.out, struct{}{})
	}
	sent, err := from.stateHashes(ctx) // it must be frozen before the archive is written
	if err != nil {
		return err
	}
	written, err := s.backUp(ctx, path, from)
	if err != nil {
		return err
	}
	defer func() { _ = written.Close() }() // it was only read
	err = s.fillTarget(ctx, written, to, func(name string, load *transfer.Load) error {
		return from.sendState(ctx, name, sent, load)
	})
	if err != nil {
		return err
	}
	if err := s.compareCopy(ctx, written.Manifest, sent, to); err != nil {
		return to.explainDifference(err)
	}
	return s.finishCopy(ctx, path, summaryOf(written), to)
}

func (s *session) copyFromArchive(ctx context.Context, path string) error {
	from, err := s.check(ctx, path)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	defer func() { _ = from.Close() }() // it was only read
	if from.Manifest.Counts["people"] == 0 {
		return fmt.Errorf("%s has no people, so nobody could sign in: unpack it to read its notes", path)
	}
	var to stack
	if to.user, to.note, err = s.services(ctx); err != nil {
		return err
	}
	if err := checkKnown(from, to.user, to.note); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if s.checkBytes > 0 {
		return s.summarize(path, summaryOf(from))
	}
	if err := s.fillTarget(ctx, from, to, nothingMore); err != nil {
		return err
	}
	if err := s.compareWith(ctx, from, to.user, to.note); err != nil {
		return to.explainDifference(err)
	}
	result, err := s.restoredSummary(ctx, from, to.user)
	if err != nil {
		return err
	}
	return s.finishCopy(ctx, path, result, to)
}

// fillTarget loads the archive, unless an earlier run has done so: people are committed last.
func (s *session) fillTarget(ctx context.Context, from *archive.Reader, to stack, more addition) error {
	switch {
	case to.user.Workspace != s.toID:
		return errOtherTarget
	case len(to.user.People) > 0:
		return nil
	}
	return s.fill(ctx, from, to.user, to.note, more)
}

// explainDifference says so if fillTarget has loaded nothing into this target.
func (s stack) explainDifference(err error) error {
	if len(s.user.People) == 0 {
		return err
	}
	return fmt.Errorf("the target was not empty, so nothing was loaded: %w", err)
}

var errOtherTarget = errors.New("the target has another workspace with this slug")

// finishCopy waits until the target's search finds all notes.
func (s *session) finishCopy(ctx context.Context, path string, result summary, to stack) error {
	for {
		_, now, err := to.note.archives.Describe(ctx, s.workspace, to.user.Workspace)
		switch {
		case err != nil:
			return to.note.explain(err)
		case !now.Indexing:
			return s.summarize(path, result)
		case !retry.Wait(ctx, time.Second/2):
			return ctx.Err()
		}
	}
}

// stacks returns the source and the target, if the workspace can move between them.
func (s *session) stacks(ctx context.Context) (from, to stack, err error) {
	if len(s.toServers) != len(s.toTokenFiles) {
		return from, to, command.Misused("give --to-server and --to-token-file once for user, and once for note")
	}
	if from.user, from.note, err = s.services(ctx); err != nil {
		return from, to, err
	}
	target := *s.options
	target.servers, target.tokenFiles = s.toServers, s.toTokenFiles
	if to.user, to.note, err = (&session{options: &target}).services(ctx); err != nil {
		return from, to, err
	}
	if to.user.Workspace != s.toID {
		return from, to, errOtherTarget
	}
	return from, to, checkTarget(from, to)
}

// checkTarget returns an error if something that works in one stack would not in the other.
func checkTarget(from, to stack) error {
	const where = " (for a dedicated stack, in stacks.values of the operator's chart)"
	versions := slices.Compact([]string{from.user.Version, from.note.Version, to.user.Version, to.note.Version})
	switch {
	case from.note.HasWebhooks && !from.note.WebhooksDisabled && to.note.WebhooksDisabled:
		return errors.New("the workspace has webhooks, and the target sends none: delete them, or set " +
			"note.webhooks.enabled" + where)
	case len(versions) > 1:
		return fmt.Errorf("the two stacks run different versions (%s): finish the upgrade first",
			command.Printable(strings.Join(versions, ", ")))
	case from.user.SendsMail && !to.user.SendsMail:
		return errors.New("the workspace sends e-mails, and the target has no mail server: set user.smtp" + where)
	case from.user.SendsPush && !to.user.SendsPush:
		return errors.New("the workspace sends push messages, and the target sends none: set " +
			"user.webPush.enabled" + where)
	case from.user.IdentityProvider != "" && from.user.IdentityProvider != to.user.IdentityProvider:
		return fmt.Errorf("people sign in with %s, which the target does not have: set spec.signIn.oidc",
			command.Printable(from.user.IdentityProvider))
	}
	return nil
}

// checkRoom writes and deletes a small file beside the archive. A folder must also have room.
func checkRoom(ctx context.Context, path string, bytes int64) error {
	file, isLocal := local(path)
	if isLocal {
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return fmt.Errorf("the place for the archive: %w", err)
		}
		if free, known := disk.Free(filepath.Dir(file)); known && free < bytes {
			return fmt.Errorf("the volume for backups has %d MB free, and the archive may need %d MB", free>>20, bytes>>20)
		}
	}
	b, name, err := folderOf(ctx, path)
	if err != nil {
		return err
	}
	if err = b.WriteAll(ctx, name+".check", nil, nil); err == nil {
		err = b.Delete(ctx, name+".check")
	}
	if err = errors.Join(err, b.Close()); err != nil {
		return fmt.Errorf("the place for the archive: %w", err)
	}
	return nil
}

// hashes has the SHA-256 of each entry of the state, by service and name.
type hashes map[string]string

// sendState passes the state of the service with this name on, and adds it to sent.
func (s stack) sendState(ctx context.Context, name string, sent hashes, to transfer.Writer) error {
	ctx, cancel := context.WithCancel(ctx) // ends the stream
	defer cancel()
	from := s.note
	if name == "user" {
		from = s.user
	}
	dump, err := from.archives.DumpState(ctx, s.user.Workspace)
	if err != nil {
		return from.explain(err)
	}
	return transfer.Each(dump, func(entry string, content io.Reader) error {
		w, err := to.Create(entry, time.Time{})
		if err != nil {
			return err
		}
		sum := sha256.New()
		_, err = io.Copy(io.MultiWriter(w, sum), content)
		sent[name+" "+entry] = string(sum.Sum(nil))
		return err
	})
}

func (s stack) stateHashes(ctx context.Context) (hashes, error) {
	all := hashes{}
	return all, errors.Join(s.sendState(ctx, "user", all, nowhere{}), s.sendState(ctx, "note", all, nowhere{}))
}

// nowhere is a transfer.Writer that discards everything.
type nowhere struct{}

// Create implements transfer.Writer.
func (nowhere) Create(string, time.Time) (io.Writer, error) { return io.Discard, nil }

// mentionsState is not compared, because the indexer updates it from the notes' texts in a frozen workspace, too.
const mentionsState = "note state/note_mentions.jsonl"

// compareCopy reads everything back. Both workspaces are frozen, so all hashes are equal, except that of the
// factors: their secrets are encrypted anew, and are compared as a part of the state.
func (s *session) compareCopy(ctx context.Context, written archive.Manifest, sent hashes, to stack) error {
	now, err := s.collect(ctx, to.user, to.note, io.Discard)
	if err != nil {
		return err
	}
	state, err := to.stateHashes(ctx)
	if err != nil {
		return err
	}
	different := slices.DeleteFunc(differences(written, now), func(name string) bool { return name == transfer.TableEntry("factors") })
	for _, name := range slices.Sorted(maps.Keys(sent)) {
		if state[name] != sent[name] && name != mentionsState {
			different = append(different, command.Printable(name))
		}
	}
	if len(different) > 0 {
		return fmt.Errorf("the copy differs from the workspace in %s", strings.Join(different[:min(3, len(different))], ", "))
	}
	return nil
}
