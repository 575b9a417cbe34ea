package index

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/metric"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/telemetry"
)

const (
	// pollInterval is how often an idle indexer looks for retries, and for the marks of other replicas. At
	// rest, it grows to maxPollInterval.
	pollInterval, maxPollInterval = 2 * time.Second, 10 * time.Second
	// failurePause follows a turn that failed, or whose workspace another replica was indexing.
	failurePause = 100 * time.Millisecond
)

// Indexer indexes the marked notes from Start to Stop, in one transaction at a time. Workspaces take
// turns, and within a workspace the people who changed the notes. The marks of Reindex get every second
// turn, however many workspaces have them.
type Indexer struct {
	*background.Work
	Extractors

	db     *postgres.DB
	memory *admission.Controller
	tel    *telemetry.Telemetry
	log    *slog.Logger
	marked chan struct{}
	worked time.Time // when it started, or last found a mark
	// turnTimeout ends a turn whose database has vanished without closing the connection.
	turnTimeout time.Duration
}

// NewIndexer returns an indexer. It contacts nothing before Start.
func NewIndexer(
	db *postgres.DB, memory *admission.Controller, tel *telemetry.Telemetry, all Extractors, turnTimeout time.Duration,
) *Indexer {
	x := &Indexer{
		Extractors: all, turnTimeout: turnTimeout, db: db, memory: memory, tel: tel,
		log: tel.Log.With(telemetry.Component("indexer")), marked: make(chan struct{}, 1),
	}
	x.Work = background.New(x.run)
	return x
}

func (x *Indexer) wake() {
	select {
	case x.marked <- struct{}{}:
	default:
	}
}

// rotation is a round robin over the bulk marks, or over the others.
type rotation struct {
	bulk          bool
	lastWorkspace note.WorkspaceID
	lastPerson    map[note.WorkspaceID]uuid.UUID
}

func (x *Indexer) run(ctx context.Context) {
	stopObserving := x.observe()
	defer stopObserving()
	ctx = pg.DespiteFreeze(ctx) // the target of a move builds its index before it opens
	changes := &rotation{lastPerson: map[note.WorkspaceID]uuid.UUID{}}
	bulk := &rotation{bulk: true, lastPerson: map[note.WorkspaceID]uuid.UUID{}}
	x.worked = time.Now()
	var bulkDue time.Time // bulk marks are rare, so not every change looks for them
	for ctx.Err() == nil {
		afterChanges := x.advance(ctx, changes)
		if time.Until(bulkDue) <= 0 {
			pause := x.advance(ctx, bulk)
			bulkDue = time.Now().Add(pause)
		}
		select {
		case <-ctx.Done():
		case <-x.marked:
		case <-time.After(min(afterChanges, time.Until(bulkDue))):
		}
	}
}

// advance runs the next turn of a rotation, and returns the pause before the one after it.
func (x *Indexer) advance(ctx context.Context, r *rotation) time.Duration {
	limited, cancel := context.WithTimeout(ctx, x.turnTimeout)
	defer cancel()
	workspace, err := x.nextWorkspace(limited, r)
	if err != nil {
		x.report(ctx, err)
		return pollInterval
	}
	if workspace == "" {
		clear(r.lastPerson)
		return background.Pause(x.worked, pollInterval, maxPollInterval)
	}
	x.worked = time.Now()
	t := turn{
		extractors: x.Extractors, tracer: x.tel.Tracer(), outbox: x.db.Outbox,
		workspace: workspace, bulk: r.bulk, person: r.lastPerson[workspace],
	}
	err = x.runTurn(limited, &t)
	r.lastWorkspace = workspace
	r.lastPerson[workspace] = t.person
	if err == nil {
		return 0
	}
	x.report(ctx, err, telemetry.WorkspaceID(workspace), slog.Any("note_ids", t.notes))
	x.report(ctx, x.postpone(ctx, t, err))
	return failurePause
}

// runTurn reserves memory if the turn finds a large note, which it cannot do inside of its transaction.
func (x *Indexer) runTurn(ctx context.Context, t *turn) error {
	last := t.person
	err := x.db.In(ctx, t.workspace, t.run)
	if !errors.Is(err, errNeedsMemory) {
		return err
	}
	flow := fairqueue.Flow{Workspace: string(t.workspace), Kind: "index"}
	release, err := x.memory.Reserve(fairqueue.WithFlow(ctx, flow), admission.Parsing, t.needed)
	if err != nil {
		return errors.Join(errNeedsMemory, err)
	}
	defer release()
	t.person, t.reserved = last, t.needed
	return x.db.In(ctx, t.workspace, t.run)
}

// report logs an error, unless it is expected. The pool logs that the database is unavailable.
func (x *Indexer) report(ctx context.Context, err error, about ...slog.Attr) {
	if err == nil || ctx.Err() != nil || errors.Is(err, errTaken) || errors.Is(err, errNeedsMemory) ||
		pg.IsUnavailable(err) || pg.IsBlocked(err) {
		return
	}
	x.log.LogAttrs(ctx, slog.LevelWarn, "indexing failed; it is tried again", append(about, telemetry.Err(err))...)
}

const postponeMarks = `update note_search_queue
set failures = failures + 1, due_at = now() + make_interval(secs => least(2 ^ least(failures, 10) - 1, :'seconds'))
where own(workspace_id) and note_id = any(:'ids'::uuid[])`

// postpone delays the notes of a failed turn. The first retry is at once, and then the delay doubles.
func (x *Indexer) postpone(ctx context.Context, t turn, cause error) error {
	if len(t.notes) == 0 {
		return nil
	}
	maxDelay := 10 * time.Minute
	if pg.IsBlocked(cause) || pg.IsUnavailable(cause) {
		maxDelay = pollInterval
	}
	ctx, cancel := context.WithTimeout(ctx, x.turnTimeout)
	defer cancel()
	return x.db.In(ctx, t.workspace, func(tx *gorm.DB) error {
		_, err := postgres.Exec(tx, postponeMarks,
			postgres.Named{"ids": postgres.IDs(t.notes), "seconds": maxDelay.Seconds()})
		return err
	})
}

const selectNextWorkspace = `-- SELECT note_search_queue
(select workspace_id from note_search_queue
	where bulk = :'bulk' and due_at <= now() and workspace_id > :'last' order by 1 limit 1)
union all (select workspace_id from note_search_queue where bulk = :'bulk' and due_at <= now() order by 1 limit 1)
limit 1`

// nextWorkspace returns the next workspace with a mark that is due, or "" if there is none.
func (x *Indexer) nextWorkspace(ctx context.Context, r *rotation) (next note.WorkspaceID, err error) {
	args := postgres.Named{"bulk": r.bulk, "last": cmp.Or(string(r.lastWorkspace), uuid.Nil.String())}
	err = x.acrossWorkspaces(ctx, func(tx *gorm.DB) error {
		next, _, err = postgres.Row(tx, postgres.Value[note.WorkspaceID], selectNextWorkspace, args)
		return err
	})
	return next, err
}

// beginSweep also makes the transaction read the queue by its indexes. It is mostly empty when PostgreSQL plans.
const beginSweep = `select set_config('noteworks.sweep', 'on', true),
	set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true)`

// acrossWorkspaces runs a transaction that can read the marks of all workspaces.
func (x *Indexer) acrossWorkspaces(ctx context.Context, read func(*gorm.DB) error) error {
	return x.db.Tx(ctx, func(tx *gorm.DB) error {
		if _, err := postgres.Exec(tx, beginSweep); err != nil {
			return err
		}
		return read(tx)
	})
}

const countMarks = `select count(*) filter (where due_at <= now() or failures > 0),
	count(*) filter (where failures >= :'failing')
from (select failures, due_at from note_search_queue limit :'limit') marks`

// observe counts the marks whenever the metrics are read, until stop is called. While the database is
// unavailable, the gauges are missing.
func (x *Indexer) observe() (stop func()) {
	const timeout, maxCount = 250 * time.Millisecond, 100_000
	meter := x.tel.Meters.Meter(telemetry.Scope)
	// The names are valid.
	pending, _ := meter.Int64ObservableGauge("noteworks.search.pending",
		metric.WithDescription("Changes that wait for the search indexer, on all replicas; at most 100,000."))
	failing, _ := meter.Int64ObservableGauge("noteworks.search.failing",
		metric.WithDescription("Changes that wait for the search indexer, and have failed three times."))
	registered, err := meter.RegisterCallback(func(ctx context.Context, o metric.Observer) error {
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		_ = x.acrossWorkspaces(ctx, func(tx *gorm.DB) error { // an error would hide the other metrics
			return postgres.Each(tx, func(s postgres.Scanner) error {
				var all, failed int64
				if err := s.Scan(&all, &failed); err != nil {
					return err
				}
				o.ObserveInt64(pending, all)
				o.ObserveInt64(failing, failed)
				return nil
			}, countMarks, postgres.Named{"failing": failingAfter, "limit": maxCount})
		})
		return nil
	}, pending, failing)
	if err != nil {
		return func() {}
	}
	return func() { _ = registered.Unregister() } // it was registered
}
