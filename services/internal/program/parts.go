package program

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"slices"
	"time"

	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/preflight"
	"noteworks.dev/services/internal/version"
)

// Part is one component of a service. Stop may be called at any time and repeatedly.
type Part interface {
	Start(ctx context.Context) error
	Stop(ctx context.Context) error
}

// Parts implements Start and Stop of a service that embeds it.
type Parts struct {
	name    string
	waiting *Waiting
	grace   time.Duration
	parts   []Part
}

// NewParts starts parts in the given order and stops them in reverse: the operations port is first,
// and the parts that serve users are last. name is for the log. grace is the maximum duration of a
// stop.
func NewParts(name string, waiting *Waiting, grace time.Duration, parts ...Part) *Parts {
	return &Parts{name, waiting, grace, parts}
}

// Start returns when all parts have started. Each part waits for its dependencies until ctx ends.
// After an error Start stops all parts.
func (p *Parts) Start(ctx context.Context) error {
	for _, part := range p.parts {
		if err := part.Start(ctx); err != nil {
			stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), p.grace)
			defer cancel()
			return errors.Join(err, p.Stop(stopping))
		}
	}
	p.waiting.Over()
	p.waiting.log.InfoContext(ctx, p.name+" is up")
	return nil
}

// Stop first drains every part that supports it, so that clients reconnect elsewhere. Then it stops
// the parts one after the other, also when one fails. ctx limits the whole stop.
func (p *Parts) Stop(ctx context.Context) error {
	for _, part := range p.parts {
		if door, ok := part.(interface{ Drain() }); ok {
			door.Drain()
		}
	}
	var all []error
	for _, part := range slices.Backward(p.parts) {
		all = append(all, part.Stop(ctx))
	}
	return errors.Join(all...)
}

// Grace returns the maximum duration of a stop.
func (p *Parts) Grace() time.Duration { return p.grace }

// part is a Part made of functions.
type part struct {
	start func(ctx context.Context) error
	stop  func()
}

func (p part) Start(ctx context.Context) error { return p.start(ctx) }

func (p part) Stop(context.Context) error {
	p.stop()
	return nil
}

// Closing is a part that needs no start, such as a connection. close may be called twice.
func Closing(close func()) Part {
	return part{func(context.Context) error { return nil }, close}
}

// Database is the part that provides the database. If cfg has an owner's URL, it runs the
// migrations. It has started when the database has the schema that this version needs.
func Database(db *pg.DB, cfg pg.Config, waiting *Waiting, migrations ...fs.FS) Part {
	return part{func(ctx context.Context) error {
		if cfg.MigrateURL != "" {
			checks, err := migrateWhenCured(ctx, cfg, waiting, migrations)
			if err != nil {
				return err
			}
			db.UseChecks(checks)
		}
		if err := migration.Await(ctx, db, waiting.For, migrations...); err != nil {
			return err
		}
		// It is no error, because older pods run beside newer ones during an upgrade.
		if newer, _ := migration.Newer(ctx, db, migrations...); newer != "" {
			waiting.log.WarnContext(ctx, "a newer Noteworks has migrated the database; its changelog says whether this version can use it",
				slog.String("migrated_by", newer), slog.String("version", version.Of()))
		}
		return nil
	}, db.Close}
}

// migrateWhenCured also waits while a check of the database fails, so that readiness shows the cure.
func migrateWhenCured(
	ctx context.Context, cfg pg.Config, waiting *Waiting, migrations []fs.FS,
) (checks preflight.Results, _ error) {
	var result error
	err := pg.TryUntil(ctx, waiting.For, func(ctx context.Context) error {
		checks, result = migration.ApplyWhenReady(ctx, cfg, waiting.For, migrations...)
		if errors.Is(result, migration.ErrRefused) {
			return result
		}
		return nil
	})
	return checks, cmp.Or(err, result)
}
