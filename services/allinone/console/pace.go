package console

import (
	"context"
	"io"
	"slices"
	"time"

	"golang.org/x/time/rate"
)

// spread returns a writer that discards what it gets, and takes about a time for so many bytes. It does not
// hurry after a delay.
func spread(ctx context.Context, bytes int64, over time.Duration) io.Writer {
	const (
		atOnce  = 1 << 20
		slowest = 4 << 20 // bytes a second: a bucket ends a download that hardly moves
	)
	limit := rate.Inf
	if over > 0 {
		limit = max(slowest, rate.Limit(float64(bytes)/over.Seconds()))
	}
	return paced{ctx, rate.NewLimiter(limit, atOnce)}
}

type paced struct {
	ctx   context.Context //nolint:containedctx // io.Writer takes none
	bytes *rate.Limiter
}

// Write implements io.Writer.
func (p paced) Write(data []byte) (int, error) {
	for part := range slices.Chunk(data, p.bytes.Burst()) {
		if err := p.bytes.WaitN(p.ctx, len(part)); err != nil {
			return 0, err
		}
	}
	return len(data), nil
}
