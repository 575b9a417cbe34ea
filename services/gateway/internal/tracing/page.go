package tracing

import (
	"context"
	"regexp"
	"slices"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/metric"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/telemetry"
)

// After these bursts, one fault a minute is counted for a person, and traced for a workspace.
const faultsOfPerson, faultsOfWorkspace = 5, 50

var (
	appVersion = regexp.MustCompile(`^\d{1,4}\.\d{1,4}\.\d{1,4}(-[a-z]{1,5}\.?\d{0,3})?$`)
	builtFile  = regexp.MustCompile(`^[\w.-]{1,60}-[\w-]{8}\.js$`)
)

func faultKinds() []string { return []string{"uncaught-error", "load-failed", "unsaved"} }

// Pages records the reports of signed-in pages as spans of the service web, by the gateway's clock.
type Pages struct {
	tracer             trace.Tracer
	faults             metric.Int64Counter
	people, workspaces *limiter
}

// NewPages starts the counters at zero, so that the first fault is an increase.
func NewPages(ctx context.Context, tel *telemetry.Telemetry, now func() time.Time) *Pages {
	p := &Pages{
		tracer: tel.TracerOf("web"),
		people: newLimiter(1, faultsOfPerson, now), workspaces: newLimiter(1, faultsOfWorkspace, now),
	}
	p.faults, _ = tel.Meters.Meter(telemetry.Scope).Int64Counter("noteworks.page.faults", // the name is valid
		metric.WithDescription("Faults that signed-in pages have reported."))
	for _, kind := range faultKinds() {
		p.faults.Add(ctx, 0, metric.WithAttributes(attribute.String("kind", kind)))
	}
	return p
}

// Fault records f. It ignores an unknown kind, and leaves out a version or a file that cannot be ours.
func (p *Pages) Fault(who live.Identity, f live.Fault) {
	if who.Scope != "" || !slices.Contains(faultKinds(), f.Kind) || !p.people.allow(who.Person) {
		return
	}
	ctx := context.Background() // a fault is a trace of its own
	p.faults.Add(ctx, 1, metric.WithAttributes(attribute.String("kind", f.Kind)))
	if !p.workspaces.allow(who.Workspace) {
		return
	}
	_, span := p.tracer.Start(ctx, "fault "+f.Kind, tagsOf(who))
	defer span.End()
	span.SetStatus(codes.Error, "")
	span.SetAttributes(semconv.ErrorTypeKey.String(f.Kind))
	if appVersion.MatchString(f.Version) {
		span.SetAttributes(attribute.String("noteworks.web.version", f.Version))
	}
	if builtFile.MatchString(f.File) {
		span.SetAttributes(semconv.CodeFilePath(f.File))
		span.SetAttributes(semconv.CodeLineNumber(int(f.Line)), semconv.CodeColumnNumber(int(f.Column)))
	}
}

// Applied records the time from queuing an event until the page's confirmation, below the span of ctx.
func (p *Pages) Applied(ctx context.Context, who live.Identity, eventType string, queued time.Time) {
	_, span := p.tracer.Start(ctx, "apply "+eventType, tagsOf(who), trace.WithTimestamp(queued))
	span.End()
}

func tagsOf(who live.Identity) trace.SpanStartOption {
	return trace.WithAttributes(telemetry.WorkspaceTag.String(who.Workspace), telemetry.PersonTag.String(who.Person))
}
