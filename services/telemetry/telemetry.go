// Package telemetry provides logs, traces and metrics for one service. It uses no global state, so
// several services in one process stay separate, each with its own name in a trace.
//
// It promises:
//   - Logs are JSON lines (text on a terminal) with the trace id of their context. A setting also
//     sends them to the collector.
//   - Traces are exported if the standard OTEL_* settings name a collector. Ids always exist, so
//     that each log line and each problem can be found.
//   - Polling and housekeeping leave a trace only if they fail or are slow.
//   - A slow, unavailable or overloaded collector costs dropped spans and lines and one warning a
//     minute, and never delays a request.
//   - Metrics for Prometheus have a registry for each service.
package telemetry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
	metricnoop "go.opentelemetry.io/otel/metric/noop"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/config"
)

// Telemetry contains a service's logger, tracers and meters. All fields are always set, also by
// Discard.
type Telemetry struct {
	Log     *slog.Logger
	Tracers trace.TracerProvider
	Meters  metric.MeterProvider
	// Propagator handles only W3C Trace Context: baggage from outside is neither read nor passed
	// on.
	Propagator propagation.TextMapPropagator

	registry *prometheus.Registry
	tracing  []sdktrace.TracerProviderOption
	stop     []func(context.Context) error
	stopped  sync.Once
}

// Option changes how New builds a Telemetry.
type Option func(*options)

type options struct {
	processors []sdktrace.SpanProcessor
}

// WithSpanProcessor adds p and samples every trace, so that tests see all spans.
func WithSpanProcessor(p sdktrace.SpanProcessor) Option {
	return func(o *options) { o.processors = append(o.processors, p) }
}

// New builds the telemetry of service from the settings in lookup, and logs to logs. It does not
// wait for the collector; ctx limits only the setup.
func New(ctx context.Context, service string, lookup config.LookupFunc, logs io.Writer, opts ...Option) (*Telemetry, error) {
	set, err := config.Load[settings](lookup)
	if err != nil {
		return nil, err
	}
	var o options
	for _, opt := range opts {
		opt(&o)
	}
	attributes, _ := pairs(set.Attributes) // already validated
	set.ServiceName = cmp.Or(set.ServiceName, attributes["service.name"], service)
	res, err := set.resource()
	if err != nil {
		return nil, err
	}
	t := &Telemetry{
		Log:        slog.New(newHandler(logs, set)).With(slog.String("service", set.ServiceName)),
		Propagator: propagation.TraceContext{},
	}
	if err := t.startTraces(ctx, set, res, o); err != nil {
		return nil, err
	}
	if err := t.startLogs(ctx, set, res); err != nil {
		return nil, errors.Join(err, t.Shutdown(ctx))
	}
	if err := t.startMetrics(set, res); err != nil {
		return nil, errors.Join(err, t.Shutdown(ctx))
	}
	return t, nil
}

// Discard returns a Telemetry without output. Its spans still have ids.
func Discard() *Telemetry {
	return &Telemetry{
		Log:        slog.New(slog.DiscardHandler),
		Tracers:    sdktrace.NewTracerProvider(sdktrace.WithSampler(sdktrace.NeverSample()), sdktrace.WithResource(resource.Empty())),
		Meters:     metricnoop.NewMeterProvider(),
		Propagator: propagation.TraceContext{},
		registry:   prometheus.NewRegistry(),
	}
}

// TracerOf returns a tracer for spans in the name of another service, which cannot export any itself.
func (t *Telemetry) TracerOf(service string) trace.Tracer {
	named := sdktrace.WithResource(resource.NewSchemaless(
		attribute.String("service.namespace", "noteworks"), attribute.String("service.name", service)))
	return sdktrace.NewTracerProvider(append(slices.Clone(t.tracing), named)...).Tracer(Scope)
}

// Shutdown exports the remaining spans and stops. Later calls do nothing. Logs keep working.
func (t *Telemetry) Shutdown(ctx context.Context) error {
	var all []error
	t.stopped.Do(func() {
		for _, stop := range t.stop {
			all = append(all, stop(ctx))
		}
	})
	return errors.Join(all...)
}

func (t *Telemetry) startTraces(ctx context.Context, set settings, res *resource.Resource, o options) error {
	opts := []sdktrace.TracerProviderOption{sdktrace.WithResource(res), sdktrace.WithSampler(sdktrace.NeverSample())}
	if set.exports() {
		exporter, err := set.exporter(ctx)
		if err != nil {
			return fmt.Errorf("trace exporter: %w", err)
		}
		limits := batchLimits(set.timeout(set.TracesTimeout))
		batches := sdktrace.NewBatchSpanProcessor(newQuietExporter(exporter, t.Log), limits...)
		opts = append(opts, sdktrace.WithSampler(set.sampler()), sdktrace.WithSpanProcessor(routineFilter{batches}))
	}
	if len(o.processors) > 0 {
		opts = append(opts, sdktrace.WithSampler(sdktrace.AlwaysSample()))
	}
	for _, p := range o.processors {
		opts = append(opts, sdktrace.WithSpanProcessor(p))
	}
	provider := sdktrace.NewTracerProvider(opts...)
	t.Tracers, t.tracing = provider, opts
	t.stop = append(t.stop, provider.Shutdown)
	return nil
}
