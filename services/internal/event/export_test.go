package event

import (
	"context"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/preflight"
)

func CheckVersion(version string, clustered bool) preflight.Result {
	return checkVersion(version, clustered)
}

// HasWaited makes the bus appear older by d.
func (b *Bus) HasWaited(d time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.began = b.began.Add(-d)
}

// UpdateStream changes a stream as another program would.
func (b *Bus) UpdateStream(ctx context.Context, config jetstream.StreamConfig) error {
	_, err := b.js.UpdateStream(ctx, config)
	return err
}

// PublishTogether sends the events as one batch, as if they had waited for an acknowledgement.
func (c *Chain) PublishTogether(events ...Event) {
	c.mu.Lock()
	for _, e := range events {
		c.room <- struct{}{}
		c.waiting = append(c.waiting, pending{msg: messageOf(e), done: func(error) {}})
	}
	batch := c.takeNext()
	c.mu.Unlock()
	if err := c.send(batch); err != nil {
		c.fail(err)
	}
}
