package server

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// Tracing are OpenTelemetry's standard settings that the operator supports. Without an endpoint,
// tracing is off.
type Tracing struct {
	Disabled       bool    `env:"OTEL_SDK_DISABLED" should:"true or false"`
	Exporter       string  `env:"OTEL_TRACES_EXPORTER" should:"otlp or none"`
	Endpoint       string  `env:"OTEL_EXPORTER_OTLP_ENDPOINT" should:"a URL such as http://jaeger:4318"`
	TracesEndpoint string  `env:"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT" should:"a URL such as http://jaeger:4318/v1/traces"`
	Sampler        string  `env:"OTEL_TRACES_SAMPLER" envDefault:"parentbased_always_on" should:"always_on, always_off, traceidratio, or one of them after parentbased_"`
	SamplerArg     float64 `env:"OTEL_TRACES_SAMPLER_ARG" envDefault:"1" should:"a number from 0 to 1"`
	ServiceName    string  `env:"OTEL_SERVICE_NAME" should:"a name"`
	Timeout        uint32  `env:"OTEL_EXPORTER_OTLP_TIMEOUT" envDefault:"5000" should:"milliseconds, such as 5000"`
	Attributes     string  `env:"OTEL_RESOURCE_ATTRIBUTES" should:"a list such as key=value,key2=value2"`
}

func (t *Tracing) validate() []error {
	var all []error
	check := func(right bool, name string) {
		if !right {
			all = append(all, wrong(name, "is not valid"))
		}
	}
	check(t.Exporter == "" || t.Exporter == "otlp" || t.Exporter == "none", "OTEL_TRACES_EXPORTER")
	check(t.Endpoint == "" || isURL(t.Endpoint), "OTEL_EXPORTER_OTLP_ENDPOINT")
	check(t.TracesEndpoint == "" || isURL(t.TracesEndpoint), "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
	_, known := t.root()
	check(known, "OTEL_TRACES_SAMPLER")
	check(t.SamplerArg >= 0 && t.SamplerArg <= 1, "OTEL_TRACES_SAMPLER_ARG")
	_, err := t.attributes("")
	check(err == nil, "OTEL_RESOURCE_ATTRIBUTES")
	return all
}

func (t *Tracing) root() (sdktrace.Sampler, bool) {
	switch strings.TrimPrefix(t.Sampler, "parentbased_") {
	case "always_on":
		return sdktrace.AlwaysSample(), true
	case "always_off":
		return sdktrace.NeverSample(), true
	case "traceidratio":
		return sdktrace.TraceIDRatioBased(t.SamplerArg), true
	}
	return nil, false
}

func (t *Tracing) attributes(version string) ([]attribute.KeyValue, error) {
	all := []attribute.KeyValue{
		attribute.String("telemetry.sdk.language", "go"),
		attribute.String("service.namespace", "noteworks"),
		attribute.String("service.version", version),
		attribute.String("service.name", "operator"), // the last value wins
	}
	for item := range strings.SplitSeq(t.Attributes, ",") {
		if strings.TrimSpace(item) == "" {
			continue
		}
		key, value, ok := strings.Cut(item, "=")
		plain, err := url.PathUnescape(strings.TrimSpace(value))
		if !ok || err != nil || strings.TrimSpace(key) == "" {
			return nil, fmt.Errorf("not key=value: %w", err)
		}
		all = append(all, attribute.String(strings.TrimSpace(key), plain))
	}
	if t.ServiceName != "" {
		all = append(all, attribute.String("service.name", t.ServiceName))
	}
	return all, nil
}

// endpoint returns the URL for traces. By the OTLP rules, the specific setting is used as it is,
// and the general one gets the path /v1/traces.
func (t *Tracing) endpoint() string {
	if t.TracesEndpoint != "" || t.Endpoint == "" {
		return t.TracesEndpoint
	}
	return strings.TrimSuffix(t.Endpoint, "/") + "/v1/traces"
}

// start creates the tracer provider. If tracing is off, spans still have ids, for the logs of the
// called services.
func (t *Tracing) start(ctx context.Context, version string) (*sdktrace.TracerProvider, error) {
	attributes, err := t.attributes(version)
	if err != nil {
		return nil, err
	}
	about := sdktrace.WithResource(resource.NewSchemaless(attributes...))
	if t.Disabled || t.Exporter == "none" || t.endpoint() == "" {
		return sdktrace.NewTracerProvider(about, sdktrace.WithSampler(sdktrace.NeverSample())), nil
	}
	timeout := otlptracehttp.WithTimeout(time.Duration(t.Timeout) * time.Millisecond)
	exporter, err := otlptracehttp.New(ctx, otlptracehttp.WithEndpointURL(t.endpoint()), timeout)
	if err != nil {
		return nil, fmt.Errorf("trace exporter: %w", err)
	}
	sampler, _ := t.root() // already validated
	return sdktrace.NewTracerProvider(about, sdktrace.WithBatcher(exporter), sdktrace.WithSampler(sdktrace.ParentBased(sampler))), nil
}

// newLog returns a logger that writes JSON lines with trace ids.
func newLog(to io.Writer, level slog.Level) *slog.Logger {
	return slog.New(traced{slog.NewJSONHandler(to, &slog.HandlerOptions{Level: level})}).With(slog.String("service", "operator"))
}

// traced adds the trace and span ids of the context, and lowers the level of expected errors of the
// library.
type traced struct{ slog.Handler }

func (h traced) Handle(ctx context.Context, r slog.Record) error {
	if r.Level >= slog.LevelError && expected(r) {
		r.Level = slog.LevelWarn
	}
	if sc := trace.SpanContextFromContext(ctx); sc.IsValid() {
		r = r.Clone()
		r.AddAttrs(slog.String("trace_id", sc.TraceID().String()), slog.String("span_id", sc.SpanID().String()))
	}
	return h.Handler.Handle(ctx, r)
}

// expected reports whether a record is normal: events rejected in a namespace that is being
// deleted, the lease released at a stop, and the lease that cannot be read for a moment, as when Helm
// removes the operator's permissions before its pod. An operator that loses the lease stops.
func expected(r slog.Record) bool {
	if r.Message == "Server rejected event (will not retry!)" || r.Message == "error retrieving resource lock" {
		return true
	}
	is := false
	r.Attrs(func(a slog.Attr) bool {
		is = a.Key == "err" && a.Value.String() == "leader election lost"
		return !is
	})
	return is && r.Message == "error received after stop sequence was engaged"
}

func (h traced) WithAttrs(attrs []slog.Attr) slog.Handler { return traced{h.Handler.WithAttrs(attrs)} }

func (h traced) WithGroup(name string) slog.Handler { return traced{h.Handler.WithGroup(name)} }
