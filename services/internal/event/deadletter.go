package event

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Headers of a dead letter, in addition to the event's own.
const (
	headerDeadReason   = "nw-dlq-reason"
	headerDeadConsumer = "nw-dlq-consumer"
	headerDeadStream   = "nw-dlq-stream"
	headerDeadSeq      = "nw-dlq-seq"
	headerDeadSubject  = "nw-dlq-subject"
	headerDeadAttempts = "nw-dlq-attempts"
	headerDeadTime     = "nw-dlq-time"
)

// maxReason limits the length of the error in a header.
const maxReason = 2000

// DeadLetter is an event that a consumer could not process.
type DeadLetter struct {
	// Seq identifies it in Replay and Discard.
	Seq      uint64
	Consumer string
	Reason   string
	Attempts int
	Parked   time.Time
	// Stream and StreamSeq are its original position.
	Stream    string
	StreamSeq uint64
	// Event holds the readable parts, and Err the reason why others are missing.
	Event Event
	Err   error
}

// DeadSubject is the subject of a consumer's dead letters.
func DeadSubject(consumer string) string { return "dlq." + consumer }

// ReplaySubject is the subject of requests to process a dead letter again.
func ReplaySubject(consumer string) string { return "dlq." + consumer + ".replay" }

// Park stores d in the dead-letter stream. It returns after the stream's acknowledgement.
func (b *Bus) Park(ctx context.Context, consumer string, d Delivery, reason string, attempts int) error {
	h := withoutNats(d.msg.Headers())
	put := func(name, value string) { h[name] = []string{value} }
	put(headerID, d.Event.ID)
	put(headerDeadReason, oneLine(reason))
	put(headerDeadConsumer, consumer)
	put(headerDeadAttempts, strconv.Itoa(attempts))
	put(headerDeadTime, time.Now().UTC().Format(time.RFC3339Nano))
	if h.Get(headerDeadSubject) == "" { // a letter that fails again after a replay keeps its original position
		put(headerDeadSubject, d.msg.Subject())
		put(headerDeadStream, d.stream)
		put(headerDeadSeq, strconv.FormatUint(d.Seq, 10))
	}
	return b.publishDead(ctx, &nats.Msg{Subject: DeadSubject(consumer), Header: h, Data: d.msg.Data()})
}

func (b *Bus) publishDead(ctx context.Context, m *nats.Msg) error {
	ctx, cancel := b.apiContext(ctx)
	defer cancel()
	_, err := b.lookUp(ctx, StreamDead)
	if errors.Is(err, ErrNoStream) {
		err = b.EnsureStream(ctx, StreamDead)
	}
	if err != nil {
		return err
	}
	if _, err := b.js.PublishMsg(ctx, m, jetstream.WithExpectStream(StreamDead)); err != nil {
		return fmt.Errorf("publish to %s: %w", m.Subject, err)
	}
	return nil
}

// withoutNats copies h without the server's own headers: in a publish, they are instructions to the
// server.
func withoutNats(h nats.Header) nats.Header {
	c := make(nats.Header, len(h)+7)
	for name, values := range h {
		if !strings.HasPrefix(name, "Nats-") {
			c[name] = values
		}
	}
	return c
}

func oneLine(text string) string {
	text = strings.NewReplacer("\r", " ", "\n", " ").Replace(text)
	if len(text) > maxReason {
		text = strings.ToValidUTF8(text[:maxReason], "")
	}
	return text
}

// DeadLetters lists a consumer's dead letters from the sequence from on, oldest first, at most
// limit.
func (b *Bus) DeadLetters(ctx context.Context, consumer string, from uint64, limit int) ([]DeadLetter, error) {
	ctx, cancel := b.apiContext(ctx)
	defer cancel()
	stream, err := b.lookUp(ctx, StreamDead)
	if errors.Is(err, ErrNoStream) {
		return nil, nil // no dead letter was ever stored
	}
	if err != nil {
		return nil, err
	}
	var letters []DeadLetter
	for seq := max(from, 1); len(letters) < limit; {
		m, err := stream.GetMsg(ctx, seq, jetstream.WithGetMsgSubject(DeadSubject(consumer)))
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			break
		}
		if err != nil {
			return letters, fmt.Errorf("read dead letters of %s: %w", consumer, err)
		}
		letters = append(letters, letterOf(m))
		seq = m.Sequence + 1
	}
	return letters, nil
}

func letterOf(m *jetstream.RawStreamMsg) DeadLetter {
	l := DeadLetter{
		Seq:      m.Sequence,
		Consumer: m.Header.Get(headerDeadConsumer),
		Reason:   m.Header.Get(headerDeadReason),
		Stream:   m.Header.Get(headerDeadStream),
		Parked:   m.Time,
	}
	l.Attempts, _ = strconv.Atoi(m.Header.Get(headerDeadAttempts)) // 0 means unknown
	l.StreamSeq, _ = strconv.ParseUint(m.Header.Get(headerDeadSeq), 10, 64)
	l.Event, l.Err = parse(originalSubject(m.Subject, m.Header), m.Header, m.Data)
	return l
}

// Replay makes the consumer process a dead letter again, and removes the letter from the list. The
// request is stored in the stream, so the consumer may be down. If processing fails again, the
// event becomes a dead letter again.
func (b *Bus) Replay(ctx context.Context, consumer string, seq uint64) error {
	stream, m, err := b.deadLetter(ctx, consumer, seq)
	if err != nil {
		return err
	}
	if err := b.publishDead(ctx, &nats.Msg{Subject: ReplaySubject(consumer), Header: withoutNats(m.Header), Data: m.Data}); err != nil {
		return err
	}
	return deleteLetter(ctx, stream, seq)
}

// Discard deletes a dead letter.
func (b *Bus) Discard(ctx context.Context, consumer string, seq uint64) error {
	stream, _, err := b.deadLetter(ctx, consumer, seq)
	if err != nil {
		return err
	}
	return deleteLetter(ctx, stream, seq)
}

// CountDeadLetters returns the number of a consumer's dead letters.
func (b *Bus) CountDeadLetters(ctx context.Context, consumer string) (uint64, error) {
	ctx, cancel := b.apiContext(ctx)
	defer cancel()
	stream, err := b.lookUp(ctx, StreamDead)
	if errors.Is(err, ErrNoStream) {
		return 0, nil // no dead letter was ever stored
	}
	if err != nil {
		return 0, err
	}
	info, err := stream.Info(ctx, jetstream.WithSubjectFilter(DeadSubject(consumer)))
	if err != nil {
		return 0, fmt.Errorf("count dead letters of %s: %w", consumer, err)
	}
	return info.State.Subjects[DeadSubject(consumer)], nil
}

// DeadLetter returns the consumer's dead letter at seq, or ErrNoDeadLetter.
func (b *Bus) DeadLetter(ctx context.Context, consumer string, seq uint64) (DeadLetter, error) {
	_, m, err := b.deadLetter(ctx, consumer, seq)
	if err != nil {
		return DeadLetter{}, err
	}
	return letterOf(m), nil
}

// ErrNoDeadLetter means that the consumer has no dead letter at that sequence.
var ErrNoDeadLetter = errors.New("no such dead letter")

func (b *Bus) deadLetter(ctx context.Context, consumer string, seq uint64) (jetstream.Stream, *jetstream.RawStreamMsg, error) {
	if seq == 0 { // for 0 the server returns an error other than "not found"
		return nil, nil, ErrNoDeadLetter
	}
	ctx, cancel := b.apiContext(ctx)
	defer cancel()
	stream, err := b.lookUp(ctx, StreamDead)
	if errors.Is(err, ErrNoStream) {
		return nil, nil, ErrNoDeadLetter
	}
	if err != nil {
		return nil, nil, err
	}
	m, err := stream.GetMsg(ctx, seq)
	if errors.Is(err, jetstream.ErrMsgNotFound) || err == nil && m.Subject != DeadSubject(consumer) {
		return nil, nil, ErrNoDeadLetter
	}
	if err != nil {
		return nil, nil, fmt.Errorf("read dead letter %d: %w", seq, err)
	}
	return stream, m, nil
}

func deleteLetter(ctx context.Context, stream jetstream.Stream, seq uint64) error {
	if err := stream.DeleteMsg(ctx, seq); err != nil && !errors.Is(err, jetstream.ErrMsgNotFound) {
		return fmt.Errorf("delete dead letter %d: %w", seq, err)
	}
	return nil
}
