package program

import (
	"context"
	"errors"
	"io"
	"time"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/preflight"
)

// checkTimeout limits the checks of the database.
const checkTimeout = 30 * time.Second

// OwnCheck is a check that only one service has. An error means that its settings are invalid.
type OwnCheck func(ctx context.Context, lookup config.LookupFunc) (preflight.Result, error)

// checkSettings holds the settings of Check.
type checkSettings struct {
	Database pg.Config
	NATS     event.Config
}

// Check returns the command that tries a service's settings.
func Check(name string, schema pg.Schema, own ...OwnCheck) Command {
	return Command{
		Name:    "check",
		Summary: "try the settings on their servers without changing anything, and print each cure",
		Run: func(ctx context.Context, lookup config.LookupFunc, out io.Writer) error {
			set, err := config.Load[checkSettings](lookup)
			if err != nil {
				return err
			}
			set.Database.Schema = schema
			set.NATS.Name = name
			limited, cancel := context.WithTimeout(ctx, checkTimeout)
			defer cancel()
			results := set.Database.Check(limited)
			results = append(results, event.Check(ctx, set.NATS)...)
			for _, check := range own {
				result, err := check(ctx, lookup)
				if err != nil {
					return err
				}
				results = append(results, result)
			}
			results.Print(out)
			if results.Err() != nil {
				return errors.New("a check has failed")
			}
			return nil
		},
	}
}
