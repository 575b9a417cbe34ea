package event

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// apiTimeout limits one JetStream API call. Several calls never share it: over a slow network, they
// would fail on every retry.
const apiTimeout = 5 * time.Second

// hiddenDeadline ends with its context, but reports no deadline. Only then does the JetStream
// client give each call apiTimeout.
type hiddenDeadline struct{ context.Context }

func (hiddenDeadline) Deadline() (time.Time, bool) { return time.Time{}, false }

// apiContext is the context for JetStream API calls. It also ends when the connection breaks,
// because no response arrives after that.
func (b *Bus) apiContext(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	connection := b.connection()
	changed, unwatch := b.watch()
	go func() {
		defer unwatch()
		for {
			select {
			case <-changed:
				if b.connection() != connection {
					cancel()
				}
			case <-ctx.Done():
				return
			}
		}
	}()
	return hiddenDeadline{ctx}, cancel
}

// ask runs calls in an apiContext. ErrDisconnected means that the connection broke.
func (b *Bus) ask(ctx context.Context, calls func(context.Context) error) error {
	api, cancel := b.apiContext(ctx)
	defer cancel()
	err := calls(api)
	if errors.Is(err, context.Canceled) && ctx.Err() == nil {
		return fmt.Errorf("%w: %w", ErrDisconnected, err)
	}
	return err
}

// ErrForeignStream means that a stream names another installation. It is neither read nor changed.
var ErrForeignStream = errors.New("belongs to another installation")

// lookUp returns a stream, ErrNoStream or ErrForeignStream.
func (b *Bus) lookUp(ctx context.Context, name string) (jetstream.Stream, error) {
	stream, err := b.js.Stream(ctx, name)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return nil, fmt.Errorf("%w: %s", ErrNoStream, name)
	}
	if err != nil {
		return nil, fmt.Errorf("look up stream %s: %w", name, err)
	}
	if err := b.cfg.requireOwn(stream.CachedInfo().Config); err != nil {
		return nil, err
	}
	return stream, nil
}

// installationKey is the key of Config.Installation in a stream's metadata.
const installationKey = "noteworks.installation"

// requireOwn returns ErrForeignStream unless the stream names this installation or none.
func (c *Config) requireOwn(stream jetstream.StreamConfig) error {
	owner := stream.Metadata[installationKey]
	if owner == "" || owner == c.Installation {
		return nil
	}
	return fmt.Errorf("stream %s %w (%q, and this is %q)", stream.Name, ErrForeignStream, owner, c.Installation)
}
