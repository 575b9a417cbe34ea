package telemetry

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"time"

	"go.opentelemetry.io/contrib/bridges/otelslog"
	"go.opentelemetry.io/otel/exporters/otlp/otlplog/otlploggrpc"
	"go.opentelemetry.io/otel/exporters/otlp/otlplog/otlploghttp"
	sdklog "go.opentelemetry.io/otel/sdk/log"
	"go.opentelemetry.io/otel/sdk/resource"
)

// startLogs also sends the log to a collector, if a setting says so.
func (t *Telemetry) startLogs(ctx context.Context, set settings, res *resource.Resource) error {
	if set.Disabled || set.LogsExporter != "otlp" {
		return nil
	}
	exporter, err := set.logExporter(ctx)
	if err != nil {
		return fmt.Errorf("log exporter: %w", err)
	}
	provider := sdklog.NewLoggerProvider(sdklog.WithResource(res), sdklog.WithProcessor(sdklog.NewBatchProcessor(
		&quietLogExporter{Exporter: exporter, complaints: complaints{what: "log lines", log: t.Log, now: time.Now}},
		sdklog.WithExportInterval(time.Second), sdklog.WithExportTimeout(set.timeout(set.LogsTimeout)))))
	t.stop = append(t.stop, provider.Shutdown)
	sent := leveled{otelslog.NewHandler(Scope, otelslog.WithLoggerProvider(provider)), set.LogLevel}
	t.Log = slog.New(slog.NewMultiHandler(t.Log.Handler(), sent))
	return nil
}

func (s *settings) logExporter(ctx context.Context) (sdklog.Exporter, error) {
	headers, err := pairs(cmp.Or(s.LogsHeaders, s.Headers).Reveal())
	if err != nil {
		return nil, fmt.Errorf("headers: %w", err)
	}
	if cmp.Or(s.LogsProtocol, s.Protocol) == protoGRPC {
		return otlploggrpc.New(ctx, otlploggrpc.WithEndpointURL(endpointOf(s.LogsEndpoint, s.Endpoint, "", "http://localhost:4317")),
			otlploggrpc.WithHeaders(headers), otlploggrpc.WithTimeout(s.timeout(s.LogsTimeout)))
	}
	return otlploghttp.New(ctx, otlploghttp.WithEndpointURL(endpointOf(s.LogsEndpoint, s.Endpoint, "/v1/logs", "http://localhost:4318")),
		otlploghttp.WithHeaders(headers), otlploghttp.WithTimeout(s.timeout(s.LogsTimeout)))
}

// leveled passes on only lines of a level or above.
type leveled struct {
	slog.Handler
	level slog.Level
}

func (h leveled) Enabled(_ context.Context, level slog.Level) bool { return level >= h.level }

func (h leveled) WithAttrs(attrs []slog.Attr) slog.Handler {
	return leveled{h.Handler.WithAttrs(attrs), h.level}
}

func (h leveled) WithGroup(name string) slog.Handler {
	return leveled{h.Handler.WithGroup(name), h.level}
}

// quietLogExporter is quietExporter for log lines.
type quietLogExporter struct {
	sdklog.Exporter
	complaints
}

// Export never returns an error.
func (q *quietLogExporter) Export(ctx context.Context, lines []sdklog.Record) error {
	if err := q.Exporter.Export(ctx, lines); err != nil {
		q.complain(ctx, err, len(lines))
	}
	return nil
}
