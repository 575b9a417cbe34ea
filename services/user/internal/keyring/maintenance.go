package keyring

import (
	"context"
	"log/slog"
	"time"
)

const maintainEvery = 30 * time.Second

// run maintains the keys until ctx ends. Errors of the database are logged and retried.
func (k *Keyring) run(ctx context.Context) {
	tick := time.NewTicker(maintainEvery)
	defer tick.Stop()
	for {
		if err := k.Maintain(ctx); err != nil && ctx.Err() == nil {
			k.log.WarnContext(ctx, "signing keys not maintained", slog.String("error", err.Error()))
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}
