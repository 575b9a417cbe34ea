package event

import (
	"context"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
)

// sizeTTL is how long a stream's size is reported. A replica that has stopped relaying gets no newer one.
const sizeTTL = time.Minute

// streamSize is what EnsureStream has seen last.
type streamSize struct {
	bytes, limit int64
	at           time.Time
}

func (b *Bus) recordSize(info *jetstream.StreamInfo) {
	bytes := int64(info.State.Bytes) //nolint:gosec // a size on disk
	b.sizes.Store(info.Config.Name, streamSize{bytes: bytes, limit: info.Config.MaxBytes, at: time.Now()})
}

// observe registers the bus's metrics.
func (b *Bus) observe() (err error) {
	meter := b.tel.Meters.Meter("noteworks.dev/services/internal/event")
	// The names are valid, so none of these fails.
	connected, _ := meter.Int64ObservableGauge("nats_connected", metric.WithDescription(
		"1 while connected to NATS. Without NATS, changes are still saved, and events wait in the outbox."))
	bytes, _ := meter.Int64ObservableGauge("nats_stream_bytes",
		metric.WithDescription("Size of the messages in a stream that this replica writes."))
	limit, _ := meter.Int64ObservableGauge("nats_stream_limit_bytes",
		metric.WithDescription("Size at which that stream refuses new messages."))
	b.metrics, err = meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		b.observeConnection(o, connected)
		b.observeSizes(o, bytes, limit)
		return nil
	}, connected, bytes, limit)
	if err != nil {
		return fmt.Errorf("metrics of NATS: %w", err)
	}
	return nil
}

func (b *Bus) observeConnection(o metric.Observer, connected metric.Int64Observable) {
	value := int64(0)
	if is, _ := b.Connected(); is {
		value = 1
	}
	o.ObserveInt64(connected, value, metric.WithAttributes(attribute.String("client", b.cfg.Name)))
}

func (b *Bus) observeSizes(o metric.Observer, bytes, limit metric.Int64Observable) {
	for _, name := range []string{StreamUser, StreamNote, StreamDead} {
		stored, _ := b.sizes.Load(name)
		size, known := stored.(streamSize)
		if !known || time.Since(size.at) > sizeTTL {
			continue
		}
		stream := metric.WithAttributes(attribute.String("stream", name))
		o.ObserveInt64(bytes, size.bytes, stream)
		if size.limit > 0 {
			o.ObserveInt64(limit, size.limit, stream)
		}
	}
}
