package program_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/telemetry"
)

// noted is a part that records its calls in did.
type noted struct {
	name  string
	fails error
	did   *[]string
}

func (n noted) Start(context.Context) error { *n.did = append(*n.did, "start "+n.name); return n.fails }
func (n noted) Stop(context.Context) error  { *n.did = append(*n.did, "stop "+n.name); return nil }
func (n noted) Drain()                      { *n.did = append(*n.did, "drain "+n.name) }

func TestPartsStopInTheReverseOrderAlsoWhenOneDoesNotStart(t *testing.T) {
	t.Parallel()
	broken := errors.New("broken")
	for name, c := range map[string]struct {
		fails error
		want  []string
	}{
		"all start":        {nil, []string{"start a", "start b", "start c", "drain a", "drain b", "drain c", "stop c", "stop b", "stop a"}},
		"one is not there": {broken, []string{"start a", "start b", "drain a", "drain b", "drain c", "stop c", "stop b", "stop a"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var did []string
			waiting := program.NewWaiting(telemetry.Discard().Log)
			parts := program.NewParts("test", waiting, time.Minute, noted{"a", nil, &did}, noted{"b", c.fails, &did}, noted{"c", nil, &did})
			err := parts.Start(t.Context())
			if !errors.Is(err, c.fails) || (waiting.Err() == nil) != (c.fails == nil) {
				t.Errorf("%v, ready: %v", err, waiting.Err())
			}
			if err == nil {
				err = parts.Stop(t.Context())
			}
			if !errors.Is(err, c.fails) || !slices.Equal(did, c.want) {
				t.Errorf("%v after %q", err, did)
			}
		})
	}
}
