package telemetry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/version"
)

// settings contains the supported standard settings of OpenTelemetry, and two of our own for logs.
type settings struct {
	// On a terminal, the default format is `text`; in the single binary, the default level is `WARN`.
	// Default: `INFO`, `json`. Single binary: yes.
	LogLevel  slog.Level `env:"LOG_LEVEL" envDefault:"INFO"`
	LogFormat string     `env:"LOG_FORMAT" should:"json or text"`

	Disabled        bool          `env:"OTEL_SDK_DISABLED"`
	ServiceName     string        `env:"OTEL_SERVICE_NAME"`
	Attributes      string        `env:"OTEL_RESOURCE_ATTRIBUTES" should:"a list such as deployment.environment.name=test,team=a"`
	Exporter        string        `env:"OTEL_TRACES_EXPORTER" should:"otlp or none"`
	LogsExporter    string        `env:"OTEL_LOGS_EXPORTER" envDefault:"none" should:"otlp or none"`
	MetricsExporter string        `env:"OTEL_METRICS_EXPORTER"`
	Endpoint        string        `env:"OTEL_EXPORTER_OTLP_ENDPOINT"`
	LogsEndpoint    string        `env:"OTEL_EXPORTER_OTLP_LOGS_ENDPOINT"`
	TracesEndpoint  string        `env:"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"`
	Protocol        string        `env:"OTEL_EXPORTER_OTLP_PROTOCOL" envDefault:"http/protobuf"`
	TracesProtocol  string        `env:"OTEL_EXPORTER_OTLP_TRACES_PROTOCOL"`
	Headers         config.Secret `env:"OTEL_EXPORTER_OTLP_HEADERS"`
	TracesHeaders   config.Secret `env:"OTEL_EXPORTER_OTLP_TRACES_HEADERS"`
	LogsHeaders     config.Secret `env:"OTEL_EXPORTER_OTLP_LOGS_HEADERS"`
	LogsProtocol    string        `env:"OTEL_EXPORTER_OTLP_LOGS_PROTOCOL"`
	// In milliseconds.
	Timeout       uint32  `env:"OTEL_EXPORTER_OTLP_TIMEOUT" should:"milliseconds, such as 5000"`
	TracesTimeout uint32  `env:"OTEL_EXPORTER_OTLP_TRACES_TIMEOUT" should:"milliseconds, such as 5000"`
	LogsTimeout   uint32  `env:"OTEL_EXPORTER_OTLP_LOGS_TIMEOUT" should:"milliseconds, such as 5000"`
	Sampler       string  `env:"OTEL_TRACES_SAMPLER" envDefault:"parentbased_always_on"`
	SamplerArg    float64 `env:"OTEL_TRACES_SAMPLER_ARG" envDefault:"1" should:"a number from 0 to 1"`
}

const (
	protoHTTP = "http/protobuf"
	protoGRPC = "grpc"

	defaultTimeout = 5000 // milliseconds
)

// Validate checks rules that the types do not express.
func (s *settings) Validate() error {
	return errors.Join(
		oneOf("LOG_FORMAT", s.LogFormat, "", "json", "text"),
		oneOf("OTEL_TRACES_EXPORTER", s.Exporter, "", "otlp", "none"),
		oneOf("OTEL_LOGS_EXPORTER", s.LogsExporter, "otlp", "none"),
		endpoint("OTEL_EXPORTER_OTLP_LOGS_ENDPOINT", s.LogsEndpoint),
		oneOf("OTEL_EXPORTER_OTLP_PROTOCOL", s.Protocol, protoHTTP, protoGRPC),
		oneOf("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", s.TracesProtocol, "", protoHTTP, protoGRPC),
		oneOf("OTEL_TRACES_SAMPLER", s.Sampler, samplers()...),
		endpoint("OTEL_EXPORTER_OTLP_ENDPOINT", s.Endpoint),
		endpoint("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", s.TracesEndpoint),
		list("OTEL_EXPORTER_OTLP_HEADERS", s.Headers.Reveal()),
		list("OTEL_EXPORTER_OTLP_TRACES_HEADERS", s.TracesHeaders.Reveal()),
		list("OTEL_EXPORTER_OTLP_LOGS_HEADERS", s.LogsHeaders.Reveal()),
		oneOf("OTEL_EXPORTER_OTLP_LOGS_PROTOCOL", s.LogsProtocol, "", protoHTTP, protoGRPC),
		list("OTEL_RESOURCE_ATTRIBUTES", s.Attributes),
		s.validRatio(),
	)
}

func (s *settings) validRatio() error {
	if s.SamplerArg >= 0 && s.SamplerArg <= 1 {
		return nil
	}
	return &config.SettingError{Name: "OTEL_TRACES_SAMPLER_ARG", Problem: "is out of range", Should: "a number from 0 to 1"}
}

func oneOf(name, value string, allowed ...string) error {
	var said []string
	for _, a := range allowed {
		if value == a {
			return nil
		}
		if a != "" {
			said = append(said, a)
		}
	}
	return &config.SettingError{Name: name, Problem: "has an unknown value", Should: "one of " + strings.Join(said, ", ")}
}

func endpoint(name, value string) error {
	if value == "" {
		return nil
	}
	u, err := url.Parse(value)
	if err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" {
		return nil
	}
	return &config.SettingError{Name: name, Problem: "is not a URL", Should: "a URL such as http://collector:4318"}
}

func list(name, value string) error {
	if _, err := pairs(value); err != nil {
		return &config.SettingError{Name: name, Problem: "is not a valid list", Should: "a list such as key=value,other=value"}
	}
	return nil
}

// pairs parses OpenTelemetry's "k=v,k2=v2" with percent-encoded values.
func pairs(value string) (map[string]string, error) {
	all := map[string]string{}
	for item := range strings.SplitSeq(value, ",") {
		if strings.TrimSpace(item) == "" {
			continue
		}
		k, v, ok := strings.Cut(item, "=")
		if !ok || strings.TrimSpace(k) == "" {
			return nil, errors.New("not key=value")
		}
		plain, err := url.PathUnescape(strings.TrimSpace(v))
		if err != nil {
			return nil, err
		}
		all[strings.TrimSpace(k)] = plain
	}
	return all, nil
}

func (s *settings) resource() (*resource.Resource, error) {
	extra, err := pairs(s.Attributes)
	if err != nil {
		return nil, err
	}
	attrs := []attribute.KeyValue{
		attribute.String("telemetry.sdk.language", "go"),
		attribute.String("service.namespace", "noteworks"),
		attribute.String("service.version", version.Of()),
	}
	for k, v := range extra {
		attrs = append(attrs, attribute.String(k, v))
	}
	attrs = append(attrs, attribute.String("service.name", s.ServiceName)) // the last value wins
	return resource.NewSchemaless(attrs...), nil
}

// exports reports whether a collector is configured. By default no traces are exported.
func (s *settings) exports() bool {
	switch {
	case s.Disabled || s.Exporter == "none":
		return false
	case s.Exporter == "otlp":
		return true
	}
	return s.Endpoint != "" || s.TracesEndpoint != ""
}

func (s *settings) exporter(ctx context.Context) (sdktrace.SpanExporter, error) {
	headers, err := pairs(cmp.Or(s.TracesHeaders, s.Headers).Reveal())
	if err != nil {
		return nil, fmt.Errorf("headers: %w", err)
	}
	if cmp.Or(s.TracesProtocol, s.Protocol) == protoGRPC {
		return otlptracegrpc.New(ctx,
			otlptracegrpc.WithEndpointURL(endpointOf(s.TracesEndpoint, s.Endpoint, "", "http://localhost:4317")),
			otlptracegrpc.WithHeaders(headers),
			otlptracegrpc.WithTimeout(s.timeout(s.TracesTimeout)))
	}
	return otlptracehttp.New(ctx,
		otlptracehttp.WithEndpointURL(endpointOf(s.TracesEndpoint, s.Endpoint, "/v1/traces", "http://localhost:4318")),
		otlptracehttp.WithHeaders(headers),
		otlptracehttp.WithTimeout(s.timeout(s.TracesTimeout)))
}

// timeout returns the limit for one export of a signal that has this setting of its own.
func (s *settings) timeout(own uint32) time.Duration {
	return time.Duration(cmp.Or(own, s.Timeout, defaultTimeout)) * time.Millisecond
}

// endpointOf follows the OTLP specification: the endpoint for one kind of signals is used
// unchanged, and the general one gets the kind's path appended.
func endpointOf(own, general, path, local string) string {
	if own != "" {
		return own
	}
	return strings.TrimSuffix(cmp.Or(general, local), "/") + path
}
