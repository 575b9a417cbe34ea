package telemetry

import (
	"context"
	"log/slog"
	"sync"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
)

// logInterval is the minimum interval between log lines about failed exports.
const logInterval = time.Minute

// batchLimits limits the memory for spans while the collector is slow: 2,048 queued spans are about
// 4 MB. Further spans are dropped, because waiting would slow down requests.
func batchLimits(timeout time.Duration) []sdktrace.BatchSpanProcessorOption {
	return []sdktrace.BatchSpanProcessorOption{
		sdktrace.WithMaxQueueSize(2048),
		sdktrace.WithMaxExportBatchSize(512),
		sdktrace.WithBatchTimeout(time.Second),
		sdktrace.WithExportTimeout(timeout),
	}
}

// quietExporter logs export failures at most once a minute, instead of passing them to
// OpenTelemetry's global error handler: an unavailable collector must not fill the log.
type quietExporter struct {
	sdktrace.SpanExporter
	complaints
}

func newQuietExporter(e sdktrace.SpanExporter, log *slog.Logger) *quietExporter {
	return &quietExporter{SpanExporter: e, complaints: complaints{what: "spans", log: log, now: time.Now}}
}

// ExportSpans never returns an error: the spans are lost anyway, and the processor would only
// report it again.
func (q *quietExporter) ExportSpans(ctx context.Context, spans []sdktrace.ReadOnlySpan) error {
	if err := q.SpanExporter.ExportSpans(ctx, validSpans(spans)); err != nil {
		q.complain(ctx, err, len(spans))
	}
	return nil
}

// complaints logs what was lost, at most once in logInterval.
type complaints struct {
	what string
	log  *slog.Logger
	now  func() time.Time

	mu     sync.Mutex
	next   time.Time
	missed int
}

func (c *complaints) complain(ctx context.Context, err error, lost int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.missed += lost
	now := c.now()
	if now.Before(c.next) {
		return
	}
	c.log.WarnContext(ctx, c.what+" not exported", slog.Int("lost", c.missed), Err(err))
	c.next, c.missed = now.Add(logInterval), 0
}
