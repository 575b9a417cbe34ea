package event

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/telemetry"
)

// The declared streams. USER and NOTE have one writer each: the outbox of the owning service.
const (
	StreamUser = "USER"
	StreamNote = "NOTE"
	// StreamDead holds dead letters on "dlq.<consumer>", and requests to replay one on
	// "dlq.<consumer>.replay".
	StreamDead = "DLQ"
)

// Retention is how long streams keep an event, and the minimum time for outboxes. A stream can be
// refilled during this time. The relay trims processed events earlier if the stream grows large.
const Retention = 7 * 24 * time.Hour

// duplicateWindow is the shortest that the server accepts. Message ids are unique for each publish
// attempt, see Chain.
const duplicateWindow = 100 * time.Millisecond

// maxMessage is the maximum message size in bytes: a body of up to 64 kB, and a header with an
// audience.
const maxMessage = 1 << 20

// defaultStreamBytes limits a stream's size on disk when no setting does.
const defaultStreamBytes = 8 << 30

// minStreamBytes catches a limit that was meant in another unit.
const minStreamBytes = 64 << 10

func streamBytes(setting int64) int64 {
	if setting <= 0 {
		return defaultStreamBytes
	}
	return setting
}

// StreamConfig returns the declared configuration of a stream, limited to maxBytes on disk (0 means
// 8 GiB). A full stream rejects new messages: they stay in the outbox, its metrics show them, and
// the relay continues when it has trimmed the stream. No message that a slow consumer has not read
// is dropped for space. An undeclared name is an error.
func StreamConfig(name string, maxBytes int64) (jetstream.StreamConfig, error) {
	subjects, ok := map[string][]string{
		StreamUser: {"ws.*.user.v1.>", "ws.*.workspace.v1.>"},
		StreamNote: {"ws.*.note.v1.>"},
		StreamDead: {"dlq.>"},
	}[name]
	if !ok {
		return jetstream.StreamConfig{}, fmt.Errorf("stream %q is not declared", name)
	}
	return jetstream.StreamConfig{
		Name:         name,
		Subjects:     subjects,
		Storage:      jetstream.FileStorage,
		Retention:    jetstream.LimitsPolicy,
		Discard:      jetstream.DiscardNew,
		MaxAge:       Retention,
		MaxBytes:     streamBytes(maxBytes),
		MaxMsgSize:   maxMessage,
		MaxMsgs:      -1,
		MaxConsumers: -1,
		Duplicates:   duplicateWindow,
	}, nil
}

// ErrNotCorrectable means that NATS cannot change a stream to its declared configuration, because
// the stream is sealed, kept in memory, or of another kind, such as a work queue.
var ErrNotCorrectable = errors.New("only a new stream can be as declared")

// RecreateStream deletes the stream, if it exists, and creates it as declared. The messages are
// lost: only the owner of the stream's outbox may call it.
func (b *Bus) RecreateStream(ctx context.Context, name string) error {
	return b.ask(ctx, func(ctx context.Context) error {
		if _, err := b.lookUp(ctx, name); err != nil && !errors.Is(err, ErrNoStream) {
			return err
		}
		if err := b.js.DeleteStream(ctx, name); err != nil && !errors.Is(err, jetstream.ErrStreamNotFound) {
			return fmt.Errorf("delete stream %s: %w", name, err)
		}
		return b.EnsureStream(ctx, name)
	})
}

// EnsureStream creates the stream, or corrects its configuration, and adopts it if it names no
// installation. It logs each correction. If NATS refuses one, such as a size over the account's
// quota, the stream stays in use as it is; only ErrNotCorrectable means that it must be replaced.
// EnsureStream leaves placement and other metadata to the operator, and also the number of replicas
// when no setting gives one.
func (b *Bus) EnsureStream(ctx context.Context, name string) error {
	want, err := StreamConfig(name, b.cfg.StreamBytes)
	if err != nil {
		return err
	}
	want.Replicas = b.cfg.StreamReplicas
	want.AllowAtomicPublish = b.nc.ConnectedClusterName() != "" && supportsBatches(b.nc.ConnectedServerVersion())
	if b.cfg.Installation != "" {
		want.Metadata = map[string]string{installationKey: b.cfg.Installation}
	}
	stream, err := b.lookUp(ctx, name)
	if errors.Is(err, ErrNoStream) {
		return b.createStream(ctx, want)
	}
	if err != nil {
		return err
	}
	b.recordSize(stream.CachedInfo())
	have := stream.CachedInfo().Config
	err = b.updateStream(ctx, have, want)
	if !isAPIError(err) {
		return err
	}
	if needsReplacing(have) {
		return fmt.Errorf("%w: %w", ErrNotCorrectable, err)
	}
	b.logRefusedUpdate(ctx, name, err)

	// The other corrections need no resources, so NATS may accept them alone.
	want.MaxBytes, want.Replicas = have.MaxBytes, have.Replicas
	want.AllowAtomicPublish = have.AllowAtomicPublish
	if err := b.updateStream(ctx, have, want); !isAPIError(err) {
		return err
	}
	return nil
}

func isAPIError(err error) bool {
	_, is := errors.AsType[*jetstream.APIError](err)
	return is
}

// needsReplacing reports whether a stream has a wrong setting that NATS never changes.
func needsReplacing(have jetstream.StreamConfig) bool {
	return have.Sealed || have.Storage != jetstream.FileStorage || have.Retention == jetstream.WorkQueuePolicy ||
		have.Mirror != nil || have.AllowMsgCounter
}

func (b *Bus) updateStream(ctx context.Context, have, want jetstream.StreamConfig) error {
	differs := drift(have, want)
	if len(differs) == 0 {
		return nil
	}
	if _, err := b.js.UpdateStream(ctx, corrected(have, want)); err != nil {
		return fmt.Errorf("correct stream %s (%v): %w", want.Name, differs, err)
	}
	b.log.WarnContext(ctx, "stream configuration corrected",
		slog.String("stream", want.Name), slog.Any("settings", differs))
	return nil
}

// logRefusedUpdate logs a reason once, because every EnsureStream tries the update again.
func (b *Bus) logRefusedUpdate(ctx context.Context, stream string, err error) {
	reason := errors.Unwrap(err).Error()
	if before, _ := b.refusedUpdates.Swap(stream, reason); before == reason {
		return
	}
	b.log.WarnContext(ctx, "NATS refused to change the stream, which stays in use", telemetry.Err(err),
		slog.String("cure", "raise the limits in NATS, or lower NATS_STREAM_MAX_BYTES or NATS_STREAM_REPLICAS"))
}

func (b *Bus) createStream(ctx context.Context, want jetstream.StreamConfig) error {
	_, err := b.js.CreateStream(ctx, want)
	if errors.Is(err, jetstream.ErrStreamNameAlreadyInUse) {
		return nil // another replica created it first; the next check corrects differences
	}
	if err != nil {
		return fmt.Errorf("create stream %s: %w", want.Name, err)
	}
	b.log.InfoContext(ctx, "stream created", slog.String("stream", want.Name))
	return nil
}

// drift names the settings in which have differs from want.
func drift(have, want jetstream.StreamConfig) []string {
	var names []string
	differ := func(name string, differs bool) {
		if differs {
			names = append(names, name)
		}
	}
	differ("subjects", !slices.Equal(sorted(have.Subjects), sorted(want.Subjects)))
	differ("storage", have.Storage != want.Storage)
	differ("retention", have.Retention != want.Retention)
	differ("discard", have.Discard != want.Discard || have.DiscardNewPerSubject)
	differ("max_age", have.MaxAge != want.MaxAge)
	differ("max_bytes", have.MaxBytes != want.MaxBytes)
	differ("max_msgs", have.MaxMsgs > 0)
	differ("max_msgs_per_subject", have.MaxMsgsPerSubject > 0)
	differ("max_msg_size", have.MaxMsgSize != want.MaxMsgSize)
	differ("max_consumers", have.MaxConsumers > 0)
	differ("duplicate_window", have.Duplicates != want.Duplicates)
	differ("allow_direct", have.AllowDirect) // the client would read by a subject that it may not use
	differ("no_ack", have.NoAck)
	differ("sealed", have.Sealed)
	differ("subject_transform", have.SubjectTransform != nil)
	differ("republish", have.RePublish != nil)
	differ("replicas", want.Replicas > 0 && have.Replicas != want.Replicas)
	differ("allow_atomic", want.AllowAtomicPublish && !have.AllowAtomicPublish)
	differ("sources", have.Mirror != nil || len(have.Sources) > 0)
	differ("installation", have.Metadata[installationKey] != want.Metadata[installationKey])
	return names
}

func corrected(have, want jetstream.StreamConfig) jetstream.StreamConfig {
	if want.Replicas == 0 {
		want.Replicas = have.Replicas
	}
	metadata := map[string]string{}
	maps.Copy(metadata, have.Metadata)
	maps.Copy(metadata, want.Metadata)
	want.Placement, want.Metadata = have.Placement, metadata
	want.Description, want.Compression = have.Description, have.Compression
	want.DenyDelete, want.DenyPurge, want.AllowRollup = have.DenyDelete, have.DenyPurge, have.AllowRollup
	want.FirstSeq = have.FirstSeq
	want.AllowAtomicPublish = want.AllowAtomicPublish || have.AllowAtomicPublish
	want.AllowMsgTTL = have.AllowMsgTTL
	want.AllowMsgSchedules, want.PersistMode = have.AllowMsgSchedules, have.PersistMode
	return want
}

func sorted(names []string) []string {
	return slices.Sorted(slices.Values(names))
}
