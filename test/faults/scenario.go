package main

import (
	"context"
	"hash/fnv"
	"time"

	"noteworks.dev/test/faults/crew"
	"noteworks.dev/test/local"
)

// scenario is one fault: how to cause and end it, and what to check besides the rules of package
// history, which always apply.
type scenario struct {
	name string
	// row is the description of the fault in the list of requirements.
	row string
	// quick scenarios are part of the short round.
	quick bool
	// plays replaces the standard run, for scenarios without a spread stack.
	plays func(ctx context.Context, seed uint64) result
	// own means that the scenario needs its own stack, because shape changes it or the fault
	// damages it.
	own   bool
	shape func(w *world, o *local.SpreadOptions) error
	pace  crew.Pace // zero: the default
	// needsLoad keeps the pace when the fault runs beside others, because only many changes make it show.
	needsLoad bool
	// alone keeps other faults away, because their load would not fit into this one's time limit.
	alone bool
	// lasts is the duration of the fault; lastsShort is that in the short round (0: the same).
	lasts, lastsShort time.Duration
	// breaks causes the fault and heals ends it, if necessary. during runs meanwhile, and must end
	// before the fault does.
	breaks func(ctx context.Context, r *round) error
	during func(ctx context.Context, r *round) error
	heals  func(ctx context.Context, r *round) error
	// within is the limit for the recovery: each note has been changed, and all readers have
	// received the change.
	within time.Duration
	// holds runs at the end.
	holds func(ctx context.Context, r *round) error
	// mayResync allows that readers are told to read everything again, because the missed events
	// are lost.
	mayResync bool
	// hushed means that no events arrive during the fault. Readers reconnect after crew.Silence,
	// and a gateway that waits for NATS makes them read everything again after ten seconds.
	hushed bool
	// errors lists parts of log lines that are allowed at the level ERROR.
	errors []string
}

// number is the scenario's own part of the seed, so that other scenarios do not influence its
// random choices.
func (s *scenario) number() uint64 {
	h := fnv.New64a()
	_, _ = h.Write([]byte(s.name)) // cannot fail
	return h.Sum64()
}

// scenarios returns all scenarios, with those of Jaeger only if its program is set.
func scenarios(jaeger string) []scenario {
	var all []scenario
	for _, some := range [][]scenario{
		processes(), migrations(), natsFaults(), clusterFaults(),
		databaseFaults(), networkFaults(), backlogFaults(), eventFaults(), peopleFaults(), accessFaults(), diskFaults(),
		collectorFaults(), jaegerFaults(jaeger),
		roleFaults(), allinoneFaults(),
	} {
		all = append(all, some...)
	}
	return all
}
