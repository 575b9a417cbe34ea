package telemetry

import (
	"context"
	"fmt"
	"math/rand/v2"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

type publicPort struct{}

// PublicPort marks ctx as a request from the internet. Its spans keep the incoming trace id, but
// the sampling decision is made here: otherwise any caller could have every request recorded by
// setting one flag.
func PublicPort(ctx context.Context) context.Context {
	return context.WithValue(ctx, publicPort{}, true)
}

const (
	always      = "always_on"
	never       = "always_off"
	ratio       = "traceidratio"
	parentBased = "parentbased_"
)

func samplers() []string {
	return []string{always, never, ratio, parentBased + always, parentBased + never, parentBased + ratio}
}

// sampler returns the configured sampler with the rules for routine and the public port around it.
func (s *settings) sampler() sdktrace.Sampler {
	root, share := s.rootSampler()
	inside := root
	if len(s.Sampler) > len(parentBased) && s.Sampler[:len(parentBased)] == parentBased {
		inside = sdktrace.ParentBased(root)
	}
	if share == 0 {
		return publicSampler{inside: inside}
	}
	return routineSampler{publicSampler{inside: inside, share: share}}
}

func (s *settings) rootSampler() (root sdktrace.Sampler, share float64) {
	switch s.Sampler {
	case never, parentBased + never:
		return sdktrace.NeverSample(), 0
	case ratio, parentBased + ratio:
		return sdktrace.TraceIDRatioBased(s.SamplerArg), s.SamplerArg
	}
	return sdktrace.AlwaysSample(), 1
}

// publicSampler decides at random for spans whose remote parent came through the public port. It
// does not use the trace id, because callers choose it. For all other spans it uses the inner
// sampler.
type publicSampler struct {
	inside sdktrace.Sampler
	share  float64
}

func (d publicSampler) ShouldSample(p sdktrace.SamplingParameters) sdktrace.SamplingResult {
	parent := trace.SpanContextFromContext(p.ParentContext)
	if p.ParentContext.Value(publicPort{}) == nil || !parent.IsRemote() {
		return d.inside.ShouldSample(p)
	}
	result := sdktrace.SamplingResult{Decision: sdktrace.Drop, Tracestate: parent.TraceState()}
	if rand.Float64() < d.share { //nolint:gosec // a sampling decision is no secret
		result.Decision = sdktrace.RecordAndSample
	}
	return result
}

func (d publicSampler) Description() string {
	return fmt.Sprintf("PublicPort{%g,%s}", d.share, d.inside.Description())
}
