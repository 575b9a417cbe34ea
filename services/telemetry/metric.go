package telemetry

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"go.opentelemetry.io/otel/attribute"
	otelprom "go.opentelemetry.io/otel/exporters/prometheus"
	"go.opentelemetry.io/otel/metric/noop"
	sdkmetric "go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/exemplar"
	"go.opentelemetry.io/otel/sdk/resource"
)

func (t *Telemetry) startMetrics(set settings, res *resource.Resource) error {
	t.registry = prometheus.NewRegistry()
	if set.Disabled || set.MetricsExporter == "none" {
		t.Meters = noop.NewMeterProvider()
		return nil
	}
	t.registry.MustRegister(collectors.NewGoCollector())
	t.registry.MustRegister(collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	exporter, err := otelprom.New(otelprom.WithRegisterer(t.registry), otelprom.WithoutScopeInfo())
	if err != nil {
		return fmt.Errorf("metrics exporter: %w", err)
	}
	provider := sdkmetric.NewMeterProvider(sdkmetric.WithResource(res), sdkmetric.WithReader(exporter),
		sdkmetric.WithView(httpServerViews()...), sdkmetric.WithExemplarFilter(isExported))
	t.Meters = provider
	t.stop = append(t.stop, provider.Shutdown)
	return nil
}

// httpServerViews keep only the duration of otelhttp's server metrics, and only with labels whose values
// callers cannot invent.
func httpServerViews() []sdkmetric.View {
	labels := []attribute.Key{"http.request.method", "http.response.status_code", "http.route", "url.scheme"}
	return []sdkmetric.View{
		sdkmetric.NewView(sdkmetric.Instrument{Name: "http.server.*.body.size"}, sdkmetric.Stream{
			Aggregation: sdkmetric.AggregationDrop{},
		}),
		sdkmetric.NewView(sdkmetric.Instrument{Name: "http.server.request.duration"}, sdkmetric.Stream{
			AttributeFilter: attribute.NewAllowKeysFilter(labels...), ExemplarReservoirProviderSelector: onlyIDs,
		}),
	}
}

// onlyIDs keeps the labels that a view removes out of exemplars, where they would exceed Prometheus's limit.
func onlyIDs(aggregation sdkmetric.Aggregation) exemplar.ReservoirProvider {
	provide := sdkmetric.DefaultExemplarReservoirProviderSelector(aggregation)
	return func(labels attribute.Set) exemplar.Reservoir { return idReservoir{provide(labels)} }
}

type idReservoir struct{ exemplar.Reservoir }

func (r idReservoir) Offer(ctx context.Context, at time.Time, value exemplar.Value, _ []attribute.KeyValue) {
	r.Reservoir.Offer(ctx, at, value, nil)
}

// wholeBound finds le="1.0", which the text format spells le="1". For Prometheus 2, those are different series.
var wholeBound = regexp.MustCompile(`((?:le|quantile)="\d+)\.0"`)

// MetricsHandler serves this service's metrics to Prometheus. As OpenMetrics, they have exemplars.
func (t *Telemetry) MetricsHandler() http.Handler {
	options := promhttp.HandlerOpts{ErrorLog: slog.NewLogLogger(t.Log.Handler(), slog.LevelWarn)}
	plain := promhttp.HandlerFor(t.registry, options)
	options.EnableOpenMetrics, options.DisableCompression = true, true
	open := promhttp.HandlerFor(t.registry, options)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.Header.Get("Accept"), "openmetrics") {
			plain.ServeHTTP(w, r)
			return
		}
		response := &buffered{ResponseWriter: w}
		open.ServeHTTP(response, r)
		_, _ = w.Write(wholeBound.ReplaceAll(response.body.Bytes(), []byte(`$1"`))) // Prometheus reports a failure
	})
}

type buffered struct {
	http.ResponseWriter
	body bytes.Buffer
}

func (b *buffered) Write(data []byte) (int, error) { return b.body.Write(data) }
