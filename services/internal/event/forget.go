package event

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// anySubject matches every message.
const anySubject = ">"

// Forget removes the messages of last's workspace that precede last from the stream. last itself
// stays, so that the stream's newest message, which carries the cursor, is never removed. Forget
// reads only the workspace and type of last; if last is not in the stream, nothing is removed.
func (b *Bus) Forget(ctx context.Context, stream string, last Event) error {
	return b.ask(ctx, func(ctx context.Context) error {
		s, err := b.lookUp(ctx, stream)
		if err != nil {
			return err
		}
		m, err := s.GetLastMsgForSubject(ctx, last.Subject())
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("look for %s: %w", last.Subject(), err)
		}
		if err := s.Purge(ctx, jetstream.WithPurgeSubject(workspaceSubject(last.WorkspaceID)), jetstream.WithPurgeSequence(m.Sequence)); err != nil {
			return fmt.Errorf("forget in stream %s: %w", stream, err)
		}
		return nil
	})
}

// workspaceSubject matches all events of a workspace.
func workspaceSubject(id string) string { return "ws." + id + ".>" }

// ForgetLetters removes the dead letters and replay requests whose events belong to these
// workspaces and came from the stream. It checks at most limit of them, from the sequence from on,
// and fewer if NATS is slow. It returns the sequence to continue from, or 0 at the end.
func (b *Bus) ForgetLetters(ctx context.Context, stream string, workspaces map[string]bool, from uint64, limit int) (next uint64, err error) {
	err = b.ask(ctx, func(ctx context.Context) error {
		next, err = b.forgetLetters(ctx, stream, workspaces, from, limit)
		return err
	})
	return next, err
}

func (b *Bus) forgetLetters(ctx context.Context, stream string, workspaces map[string]bool, from uint64, limit int) (uint64, error) {
	dead, err := b.lookUp(ctx, StreamDead)
	if errors.Is(err, ErrNoStream) {
		return 0, nil // no dead letter was ever stored
	}
	if err != nil {
		return 0, err
	}
	for began := time.Now(); limit > 0 && time.Since(began) < apiTimeout; limit-- {
		m, err := messageFrom(ctx, dead, max(from, 1))
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			return 0, nil
		}
		if err != nil {
			return 0, err
		}
		from = m.Sequence + 1
		workspace, _ := workspaceOf(originalSubject(m.Subject, m.Header)) // a foreign message has no workspace
		if m.Header.Get(headerDeadStream) != stream || !workspaces[workspace] {
			continue
		}
		if err := deleteLetter(ctx, dead, m.Sequence); err != nil {
			return 0, err
		}
	}
	return from, nil
}

// messageFrom returns the first message at or after seq.
func messageFrom(ctx context.Context, s jetstream.Stream, seq uint64) (*jetstream.RawStreamMsg, error) {
	m, err := s.GetMsg(ctx, seq, jetstream.WithGetMsgSubject(anySubject))
	if err != nil {
		return nil, fmt.Errorf("read message %d or the next: %w", seq, err)
	}
	return m, nil
}

// forgotten reports whether no message is left between from and to, both included.
func forgotten(ctx context.Context, s jetstream.Stream, from, to uint64) (bool, error) {
	m, err := messageFrom(ctx, s, from)
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return true, nil
	}
	return err == nil && m.Sequence > to, err
}

// leadsTo reports whether a reader can continue after this mark although the marked message is
// gone. It can if everything that precedes the mark in the stream also precedes it in the outbox.
func leadsTo(ctx context.Context, s jetstream.Stream, mark Mark) (bool, error) {
	at, err := ParseCursor(mark.Cursor)
	if err != nil {
		return false, nil //nolint:nilerr // a foreign message has no cursor
	}
	m, err := newestBefore(ctx, s, mark.Seq)
	if err != nil || m == nil {
		return err == nil, err // nothing precedes the first position
	}
	before, err := ParseCursor(m.Header.Get(headerCursor))
	return err == nil && strings.HasPrefix(m.Subject, "ws.") && before.Before(at), nil
}

// newestBefore returns the newest message before seq, or nil. The server can only search forwards,
// so this searches from positions further and further back.
func newestBefore(ctx context.Context, s jetstream.Stream, seq uint64) (*jetstream.RawStreamMsg, error) {
	first := s.CachedInfo().State.FirstSeq
	for back := uint64(1); ; back *= 2 {
		from := max(seq-min(back, seq), first)
		m, err := messageFrom(ctx, s, from)
		switch {
		case err != nil && !errors.Is(err, jetstream.ErrMsgNotFound):
			return nil, err
		case err == nil && m.Sequence < seq:
			return newestOf(ctx, s, m, seq)
		case from <= first:
			return nil, nil //nolint:nilnil // there is none
		}
	}
}

// newestOf walks forwards from m to the last message before seq.
func newestOf(ctx context.Context, s jetstream.Stream, m *jetstream.RawStreamMsg, seq uint64) (*jetstream.RawStreamMsg, error) {
	for {
		next, err := messageFrom(ctx, s, m.Sequence+1)
		if errors.Is(err, jetstream.ErrMsgNotFound) || err == nil && next.Sequence >= seq {
			return m, nil
		}
		if err != nil {
			return nil, err
		}
		m = next
	}
}
