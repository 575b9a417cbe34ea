// Package breaker is a circuit breaker: it stops calls to an upstream that keeps failing, so that
// callers get an immediate answer and the upstream can recover.
//
// It opens when half of at least 10 calls in 10 s have failed, allows a trial call after about a
// second, and closes after two successful ones. It also closes when no call has failed for 30 s,
// because an idle process makes no trial calls. While open, it returns errs.Unavailable with a
// delay. The metric noteworks.breaker.state shows its state.
package breaker

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/failsafe-go/failsafe-go/circuitbreaker"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
)

const (
	failureRate = 0.5
	minCalls    = 10
	window      = 10 * time.Second
	openFor     = time.Second
	trials      = 2
	// forgetAfter is longer than a call may take, so calls that time out keep the breaker open.
	forgetAfter = 30 * time.Second
)

// Breaker guards one upstream. It is safe for concurrent use.
type Breaker struct {
	upstream string
	circuit  circuitbreaker.CircuitBreaker[any]
	failedAt atomic.Pointer[time.Time] // of the last call that failed
}

// New returns a breaker for upstream. The name appears in errors, logs and the metric.
func New(upstream string, tel *telemetry.Telemetry) (*Breaker, error) {
	b := &Breaker{upstream: upstream}
	b.circuit = circuitbreaker.NewBuilder[any]().
		WithFailureRateThreshold(failureRate, minCalls, window).
		WithDelay(openFor).
		WithJitterFactor(0.2). // so that many processes do not retry at the same moment
		WithSuccessThreshold(trials).
		OnStateChanged(func(e circuitbreaker.StateChangedEvent) {
			tel.Log.Warn("circuit breaker changed", "upstream", upstream, "from", e.OldState.String(), "to", e.NewState.String())
		}).
		Build()
	return b, b.observe(tel)
}

// observe registers a callback separately from the instrument: all breakers of a process share the
// instrument, and only its first creation accepts a callback.
func (b *Breaker) observe(tel *telemetry.Telemetry) error {
	meter := tel.Meters.Meter(telemetry.Scope)
	state, err := meter.Int64ObservableGauge("noteworks.breaker.state", metric.WithDescription("State of the circuit breaker: 0 closed, 1 half open, 2 open."))
	if err != nil {
		return fmt.Errorf("breaker metric: %w", err)
	}
	attrs := metric.WithAttributes(attribute.String("upstream", b.upstream))
	_, err = meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		o.ObserveInt64(state, b.gauge(), attrs)
		return nil
	}, state)
	if err != nil {
		return fmt.Errorf("breaker metric: %w", err)
	}
	return nil
}

// closeIfIdle closes a breaker whose failures are all old.
func (b *Breaker) closeIfIdle() {
	if !b.circuit.IsClosed() && time.Since(*b.failedAt.Load()) > forgetAfter {
		b.circuit.Close()
	}
}

func (b *Breaker) gauge() int64 {
	b.closeIfIdle()
	switch {
	case b.circuit.IsOpen():
		return 2
	case b.circuit.IsHalfOpen():
		return 1
	}
	return 0
}

// Allow admits a call or returns errs.Unavailable. Call done exactly once with the result of an
// admitted call.
//
// A call that its caller cancelled counts as a success: it says nothing about the upstream, but an
// admitted trial call needs a result.
func (b *Breaker) Allow() (done func(error), err error) {
	b.closeIfIdle()
	if !b.circuit.TryAcquirePermit() {
		return nil, b.refusal()
	}
	return func(err error) {
		if err == nil || errors.Is(err, context.Canceled) {
			b.circuit.RecordSuccess()
			return
		}
		b.failedAt.Store(new(time.Now()))
		b.circuit.RecordFailure()
	}, nil
}

func (b *Breaker) refusal() error {
	return errs.Unavailable("upstream-unavailable", "Part of the service is unavailable. Please try again.").
		WithCause(fmt.Errorf("%s: %w", b.upstream, circuitbreaker.ErrOpen)).
		WithRetryAfter(max(b.circuit.RemainingDelay(), openFor/4))
}
