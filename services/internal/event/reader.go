package event

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// ReaderConfig names a stream and a durable consumer. Readers of one consumer share the messages.
type ReaderConfig struct {
	Stream, Consumer string
	// Filter limits the reader to a subject; "" means the whole stream.
	Filter string
	// AckWait is how long a delivery may stay without a sign of life before the server delivers it
	// again; 0 means 5 s.
	AckWait time.Duration
	// MaxPending limits the number of unacknowledged deliveries; 0 means 1024. A lower limit of the
	// account or the server takes precedence.
	MaxPending int
	// Linger is how long Batch waits for more messages after the first one. A full batch returns
	// earlier.
	Linger time.Duration

	ackNone bool // messages are neither acknowledged nor returned
}

const (
	defaultAckWait    = 5 * time.Second
	defaultMaxPending = 1024
	pullMessages      = 256
	pullExpiry        = 10 * time.Second
	pullHeartbeat     = time.Second
)

// timesFor returns how long a session's pull request lasts, and the interval of its heartbeats. The first one arrives
// a round trip late, and the client gives up after two intervals, so a slow network needs a longer one. A server in
// this process has no network or cluster that could fail silently.
func (b *Bus) timesFor(roundTrip time.Duration) (expiry, heartbeat time.Duration) {
	if b.cfg.InProcess != nil {
		return time.Minute, time.Minute / 2
	}
	return pullExpiry, min(max(pullHeartbeat, 2*roundTrip), pullExpiry/2)
}

// Mark identifies the newest message that took effect: its position and its id. If the stream still
// has this message at this position, nothing before it has changed, because the cursor determines
// which events precede it.
type Mark struct {
	Seq             uint64
	EventID, Cursor string
}

// Marks stores the mark of one consumer next to the effects. With nil Marks, the reader trusts the
// stream.
type Marks interface {
	// Load returns the zero Mark when nothing has taken effect yet.
	Load(context.Context) (Mark, error)
	// Forget runs before the consumer starts over on a replaced stream. Load then returns the zero
	// Mark.
	Forget(context.Context) error
}

// Errors of Open that are temporary.
var (
	// ErrNoStream means that the stream does not exist yet. Its owner creates it.
	ErrNoStream = errors.New("the stream does not exist")
	// ErrSessionOver means that the connection or the consumer is gone. Call Open again.
	ErrSessionOver = errors.New("session over")
)

// Reader is a durable consumer of a stream.
type Reader struct {
	bus   *Bus
	cfg   ReaderConfig
	marks Marks
	// passedOver means that messages may have been skipped, even if the configuration is right again.
	passedOver atomic.Bool
}

// Reader returns a reader. It does not contact NATS before Open.
func (b *Bus) Reader(cfg ReaderConfig, marks Marks) *Reader {
	if cfg.AckWait <= 0 {
		cfg.AckWait = defaultAckWait
	}
	if cfg.MaxPending <= 0 {
		cfg.MaxPending = defaultMaxPending
	}
	return &Reader{bus: b, cfg: cfg, marks: marks}
}

// Open waits for a connection and continues at the consumer's position. The consumer starts over if
// the stream was lost and refilled, or if the mark is behind the consumer because the database was
// restored. Then all messages are delivered again, and the caller recognises processed events by
// their ids. If no other reader is active, unacknowledged messages are delivered again immediately
// and in order, not after AckWait.
func (r *Reader) Open(ctx context.Context) (s *Session, err error) {
	connection, err := r.bus.await(ctx)
	if err != nil {
		return nil, err
	}
	err = r.bus.ask(ctx, func(ctx context.Context) error {
		s, err = r.open(ctx, connection)
		return err
	})
	return s, err
}

func (r *Reader) open(ctx context.Context, connection uint64) (*Session, error) {
	began := time.Now()
	stream, err := r.bus.lookUp(ctx, r.cfg.Stream)
	roundTrip := time.Since(began)
	if err != nil {
		return nil, err
	}
	consumer, err := r.consumer(ctx, stream)
	if err != nil {
		return nil, fmt.Errorf("consumer %s: %w", r.cfg.Consumer, err)
	}
	return r.begin(connection, consumer, roundTrip)
}

// passesOver reports whether a manual change of the consumer's configuration may have skipped
// messages. The consumer's position then hides them.
func (r *Reader) passesOver(have jetstream.ConsumerConfig) bool {
	return have.MaxDeliver > 0 || have.FilterSubject != r.cfg.Filter || len(have.FilterSubjects) > 0
}

// changed reports whether a consumer's configuration differs from the one at the session's start.
func (s *Session) changed(have jetstream.ConsumerConfig) bool {
	return s.reader.passesOver(have) || have.AckWait != s.reader.cfg.AckWait || have.MaxAckPending != s.maxPending
}

// consumer creates or corrects the consumer.
func (r *Reader) consumer(ctx context.Context, stream jetstream.Stream) (jetstream.Consumer, error) {
	cfg := jetstream.ConsumerConfig{
		Durable:       r.cfg.Consumer,
		AckPolicy:     jetstream.AckExplicitPolicy,
		DeliverPolicy: jetstream.DeliverAllPolicy,
		AckWait:       r.cfg.AckWait,
		MaxAckPending: r.cfg.MaxPending,
		MaxDeliver:    -1,
		FilterSubject: r.cfg.Filter,
	}
	have, err := stream.Consumer(ctx, r.cfg.Consumer)
	if errors.Is(err, jetstream.ErrConsumerNotFound) {
		return created(ctx, stream, cfg)
	}
	if err != nil {
		return nil, err
	}
	info := have.CachedInfo()
	over, err := r.startsOver(ctx, stream, info)
	switch {
	case err != nil:
		return nil, err
	case over:
		return r.anew(ctx, stream, cfg)
	case r.passesOver(info.Config) || r.passedOver.Load():
		r.passedOver.Store(false)
		r.bus.log.WarnContext(ctx, "consumer starts over: it was changed to skip messages", slog.String("consumer", r.cfg.Consumer))
		return r.anew(ctx, stream, cfg)
	case info.NumAckPending > 0 && info.NumWaiting == 0:
		cfg.DeliverPolicy, cfg.OptStartSeq = jetstream.DeliverByStartSequencePolicy, info.AckFloor.Stream+1
		return r.anew(ctx, stream, cfg)
	}
	// The start position no longer has an effect, and NATS does not allow a change.
	cfg.DeliverPolicy, cfg.OptStartSeq, cfg.OptStartTime = info.Config.DeliverPolicy, info.Config.OptStartSeq, info.Config.OptStartTime
	return r.corrected(ctx, stream, cfg)
}

func (r *Reader) anew(ctx context.Context, stream jetstream.Stream, cfg jetstream.ConsumerConfig) (jetstream.Consumer, error) {
	if err := stream.DeleteConsumer(ctx, r.cfg.Consumer); err != nil && !errors.Is(err, jetstream.ErrConsumerNotFound) {
		return nil, err
	}
	return created(ctx, stream, cfg)
}

// created tries twice: in NATS 2.15, late writes of a deleted consumer can remove the file of the
// new consumer with the same name.
func created(ctx context.Context, stream jetstream.Stream, cfg jetstream.ConsumerConfig) (jetstream.Consumer, error) {
	consumer, err := putConsumer(ctx, stream, cfg)
	if !notCreated(err) {
		return consumer, err
	}
	return putConsumer(ctx, stream, cfg)
}

// errCodeMaxAckPending is JSConsumerMaxPendingAckExcessErrF in the server's errors.json.
const errCodeMaxAckPending jetstream.ErrorCode = 10121

// putConsumer creates or updates a consumer. If MaxAckPending is over a limit, the server chooses it.
func putConsumer(ctx context.Context, s jetstream.Stream, cfg jetstream.ConsumerConfig) (jetstream.Consumer, error) {
	consumer, err := s.CreateOrUpdateConsumer(ctx, cfg)
	refused, ok := errors.AsType[*jetstream.APIError](err)
	if !ok || refused.ErrorCode != errCodeMaxAckPending {
		return consumer, err
	}
	cfg.MaxAckPending = 0
	return s.CreateOrUpdateConsumer(ctx, cfg)
}

// errCodeConsumerCreate is JSConsumerCreateErrF in the server's errors.json. The server returns it
// for a change of a fixed setting, and when it cannot write.
const errCodeConsumerCreate jetstream.ErrorCode = 10012

func notCreated(err error) bool {
	refused, ok := errors.AsType[*jetstream.APIError](err)
	return ok && refused.ErrorCode == errCodeConsumerCreate
}

// corrected replaces a consumer whose manual change cannot be undone. The new consumer starts from
// the beginning.
func (r *Reader) corrected(ctx context.Context, stream jetstream.Stream, cfg jetstream.ConsumerConfig) (jetstream.Consumer, error) {
	consumer, err := putConsumer(ctx, stream, cfg)
	if !notCreated(err) {
		return consumer, err
	}
	r.bus.log.WarnContext(ctx, "consumer starts over: its configuration cannot be corrected", slog.String("consumer", r.cfg.Consumer), slog.Any("reason", err))
	cfg.DeliverPolicy, cfg.OptStartSeq, cfg.OptStartTime = jetstream.DeliverAllPolicy, 0, nil
	return r.anew(ctx, stream, cfg)
}

// startsOver reports whether the consumer's position has become invalid. If so, it also deletes the
// mark.
func (r *Reader) startsOver(ctx context.Context, stream jetstream.Stream, info *jetstream.ConsumerInfo) (bool, error) {
	if r.marks == nil {
		return false, nil
	}
	// The ack floor was read before the mark. Effects are marked before they are acknowledged, so
	// floor <= mark.
	mark, err := r.marks.Load(ctx)
	if err != nil {
		return false, fmt.Errorf("load mark: %w", err)
	}
	why, err := unusable(ctx, stream, mark, info.AckFloor.Stream)
	if err != nil || why == "" {
		return false, err
	}
	r.bus.log.WarnContext(ctx, "consumer starts over", slog.String("consumer", r.cfg.Consumer), slog.String("reason", why), slog.Uint64("at", mark.Seq))
	if err := r.marks.Forget(ctx); err != nil {
		return false, fmt.Errorf("forget mark: %w", err)
	}
	return true, nil
}

// unusable returns the reason why a consumer with this mark and floor cannot continue, or "".
func unusable(ctx context.Context, stream jetstream.Stream, mark Mark, floor uint64) (string, error) {
	if floor > mark.Seq && floor >= stream.CachedInfo().State.FirstSeq { // a new consumer's floor is before the first message
		gone, err := forgotten(ctx, stream, mark.Seq+1, floor)
		if err != nil {
			return "", err
		}
		if !gone {
			return "the database is older than the last acknowledgement", nil
		}
	}
	if mark.Seq == 0 {
		return "", nil
	}
	same, err := stillThere(ctx, stream, mark)
	if err != nil || same {
		return "", err
	}
	return "the stream is not the one that was read", nil
}

// stillThere reports whether the stream up to the mark is unchanged. An expired message is
// accepted: a refilled stream begins at its mark or earlier. If the marked message was forgotten,
// the message before it decides.
func stillThere(ctx context.Context, stream jetstream.Stream, mark Mark) (bool, error) {
	state := stream.CachedInfo().State
	if state.LastSeq < mark.Seq {
		return false, nil
	}
	if mark.Seq < state.FirstSeq {
		return true, nil
	}
	e, _, err := eventAt(ctx, stream, mark.Seq)
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return leadsTo(ctx, stream, mark)
	}
	if err != nil && !errors.Is(err, ErrMalformed) {
		return false, err
	}
	return e.ID == mark.EventID && e.Cursor == mark.Cursor, nil
}

// Session is a series of deliveries over one connection.
type Session struct {
	reader     *Reader
	connection uint64
	consumer   jetstream.Consumer
	maxPending int // as granted by the server
	consuming  jetstream.ConsumeContext
	arrived    chan jetstream.Msg
	stop       func()

	once sync.Once
	over chan struct{}
	err  error
}

func (r *Reader) begin(connection uint64, consumer jetstream.Consumer, roundTrip time.Duration) (*Session, error) {
	s := &Session{
		reader: r, connection: connection, consumer: consumer, maxPending: consumer.CachedInfo().Config.MaxAckPending,
		arrived: make(chan jetstream.Msg, pullMessages), over: make(chan struct{}),
	}
	changed, unwatch := r.bus.watch()
	s.stop = unwatch
	go s.watch(changed)
	expiry, heartbeat := r.bus.timesFor(roundTrip)
	consuming, err := consumer.Consume(s.take,
		jetstream.PullMaxMessages(pullMessages), jetstream.PullExpiry(expiry), jetstream.PullHeartbeat(heartbeat),
		jetstream.ConsumeErrHandler(s.failed))
	if err != nil {
		s.end(err)
		unwatch()
		return nil, fmt.Errorf("consume %s: %w", r.cfg.Consumer, err)
	}
	s.consuming = consuming
	return s, nil
}

func (s *Session) take(m jetstream.Msg) {
	select {
	case s.arrived <- m:
	case <-s.over:
		s.giveBack(m)
	}
}

// giveBack returns m to the server for immediate delivery to another reader. If the request is
// lost, the server delivers m after AckWait.
func (s *Session) giveBack(m jetstream.Msg) {
	if !s.reader.cfg.ackNone {
		_ = m.Nak()
	}
}

func (s *Session) failed(_ jetstream.ConsumeContext, err error) {
	switch {
	case errors.Is(err, jetstream.ErrConsumerDeleted), errors.Is(err, jetstream.ErrConsumerNotFound), errors.Is(err, jetstream.ErrNoHeartbeat),
		errors.Is(err, jetstream.ErrConnectionClosed), errors.Is(err, nats.ErrNoResponders), errors.Is(err, jetstream.ErrStreamNotFound):
		s.end(err)
	}
}

// watch ends the session when the connection breaks: after a reconnect, the stream may be a
// different one.
func (s *Session) watch(changed <-chan struct{}) {
	for {
		select {
		case <-changed:
			if s.reader.bus.connection() != s.connection {
				s.end(ErrDisconnected)
				return
			}
		case <-s.over:
			return
		}
	}
}

func (s *Session) end(err error) {
	s.once.Do(func() {
		s.err = err
		close(s.over)
	})
}

// Batch waits for messages and returns the available ones, at most limit. ErrSessionOver wraps the
// reason why the session ended.
func (s *Session) Batch(ctx context.Context, limit int) ([]Delivery, error) {
	var first jetstream.Msg
	select {
	case first = <-s.arrived:
	case <-s.over:
		return nil, fmt.Errorf("%w: %w", ErrSessionOver, s.err)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	batch := append(make([]Delivery, 0, min(limit, 1+len(s.arrived))), s.reader.delivery(first))
	batch = s.linger(ctx, batch, limit)
	for len(batch) < limit {
		select {
		case m := <-s.arrived:
			batch = append(batch, s.reader.delivery(m))
			continue
		default:
		}
		break
	}
	if s.reader.bus.connection() != s.connection {
		s.end(ErrDisconnected)
		return nil, fmt.Errorf("%w: %w", ErrSessionOver, ErrDisconnected)
	}
	return batch, nil
}

// linger collects messages that arrive within Linger. The next Batch reports errors.
func (s *Session) linger(ctx context.Context, batch []Delivery, limit int) []Delivery {
	if s.reader.cfg.Linger <= 0 {
		return batch
	}
	over := time.NewTimer(s.reader.cfg.Linger)
	defer over.Stop()
	for len(batch) < limit {
		select {
		case m := <-s.arrived:
			batch = append(batch, s.reader.delivery(m))
		case <-over.C:
			return batch
		case <-s.over:
			return batch
		case <-ctx.Done():
			return batch
		}
	}
	return batch
}

// Pending returns the number of messages that wait for delivery to this consumer, and of those
// delivered but not acknowledged. If the consumer was changed manually, the session ends, and Open
// corrects the consumer.
func (s *Session) Pending(ctx context.Context) (waiting, unacknowledged uint64, err error) {
	ctx, cancel := s.reader.bus.apiContext(ctx)
	defer cancel()
	info, err := s.consumer.Info(ctx)
	if err != nil {
		return 0, 0, fmt.Errorf("consumer %s: %w", s.reader.cfg.Consumer, err)
	}
	if s.changed(info.Config) {
		if s.reader.passesOver(info.Config) {
			s.reader.passedOver.Store(true)
		}
		s.end(errors.New("the consumer was changed by hand"))
	}
	return info.NumPending, uint64(max(info.NumAckPending, 0)), nil
}

// Close ends the session and returns messages to the server that Batch has not returned.
func (s *Session) Close() {
	s.end(errors.New("closed"))
	s.stop()
	s.consuming.Stop()
	for {
		select {
		case m := <-s.arrived:
			s.giveBack(m)
		default:
			return
		}
	}
}
