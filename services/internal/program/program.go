// Package program contains the common parts of the services' programs: the command line, shared
// settings (Config), and the start and stop of their components (Parts). Each main uses Main and
// Serve; noteworks starts the same services in one process with Start.
//
// Imports config, event, pg and telemetry. Knows no service.
package program

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/telemetry"
)

// flushTimeout limits the export of the last spans at a stop.
const flushTimeout = 2 * time.Second

// Service is the interface of every server package's Server. Parts implements it.
type Service interface {
	Part
	Grace() time.Duration
}

// Build creates a service from its settings. Every server package's New has this type.
type Build[C any, S Service] func(ctx context.Context, cfg C, tel *telemetry.Telemetry) (S, error)

// Start reads the settings with lookup, and builds and starts the service called name. stop stops
// it and exports its last spans. An error lists all invalid settings.
func Start[C any, S Service](ctx context.Context, name string, lookup config.LookupFunc, logs io.Writer, build Build[C, S]) (stop func(context.Context) error, err error) {
	cfg, err := config.Load[C](lookup)
	if err != nil {
		return nil, err
	}
	tel, err := telemetry.New(ctx, name, lookup, logs)
	if err != nil {
		return nil, err
	}
	s, err := build(ctx, cfg, tel)
	if err != nil {
		return nil, errors.Join(err, flush(ctx, tel))
	}
	if err := s.Start(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("start: %w", err), flush(ctx, tel))
	}
	return func(ctx context.Context) error { return errors.Join(s.Stop(ctx), flush(ctx, tel)) }, nil
}

// Serve starts the service, runs it until ctx ends, and stops it within its grace period. If ctx
// ends during the start, Serve returns no error.
func Serve[C any, S Service](ctx context.Context, name string, lookup config.LookupFunc, logs io.Writer, build Build[C, S]) error {
	var s S
	stop, err := Start(ctx, name, lookup, logs, func(ctx context.Context, cfg C, tel *telemetry.Telemetry) (_ S, err error) {
		s, err = build(ctx, cfg, tel)
		return s, err
	})
	if errors.Is(err, context.Canceled) && ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	<-ctx.Done()
	stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.Grace())
	defer cancel()
	return stop(stopping)
}

func flush(ctx context.Context, tel *telemetry.Telemetry) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), flushTimeout)
	defer cancel()
	return tel.Shutdown(ctx)
}
