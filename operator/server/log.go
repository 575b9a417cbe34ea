package server

import (
	"context"
	"log/slog"
)

// quiet lowers the level of the library's expected errors.
type quiet struct{ slog.Handler }

func (h quiet) Handle(ctx context.Context, r slog.Record) error {
	if r.Level >= slog.LevelError && expected(r) {
		r.Level = slog.LevelWarn
	}
	return h.Handler.Handle(ctx, r)
}

// expected reports whether a record is normal: events rejected in a namespace that is being
// deleted, the lease released at a stop, and the lease that cannot be read for a moment, as when Helm
// removes the operator's permissions before its pod. An operator that loses the lease stops.
func expected(r slog.Record) bool {
	if r.Message == "Server rejected event (will not retry!)" || r.Message == "error retrieving resource lock" {
		return true
	}
	is := false
	r.Attrs(func(a slog.Attr) bool {
		is = a.Key == "err" && a.Value.String() == "leader election lost"
		return !is
	})
	return is && r.Message == "error received after stop sequence was engaged"
}

func (h quiet) WithAttrs(attrs []slog.Attr) slog.Handler { return quiet{h.Handler.WithAttrs(attrs)} }

func (h quiet) WithGroup(name string) slog.Handler { return quiet{h.Handler.WithGroup(name)} }
