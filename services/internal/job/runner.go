package job

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivertype"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/telemetry"
)

const (
	// Short is the usual timeout of a job. If its process is killed, a job runs again after its timeout.
	Short = time.Minute
	// Long is the timeout of a job whose single steps may take minutes.
	Long = 30 * time.Minute

	// defaultWorkers is how many jobs of a queue one replica runs at the same time.
	defaultWorkers = 4
	// The pause after a failure doubles from firstPause to maxPause.
	firstPause, maxPause = 2 * time.Second, 10 * time.Minute
)

// Runner runs a service's jobs from Start to Stop. Register them before Start.
type Runner struct {
	*background.Work
	// Hold, if set, reports whether a job must wait because the workspace of tx is frozen. It is asked before
	// the job begins, and between the batches of Repeat.
	Hold func(tx *gorm.DB, j Job) (bool, error)
	// PollInterval is how often an idle queue looks for jobs; 0 means a second.
	PollInterval time.Duration

	db    *pg.DB
	tel   *telemetry.Telemetry
	log   *slog.Logger
	meter *meter

	workers  *river.Workers
	queues   map[string]river.QueueConfig
	periodic []schedule
}

// NewRunner returns a runner without jobs. It contacts nothing before Start.
func NewRunner(db *pg.DB, tel *telemetry.Telemetry) *Runner {
	r := &Runner{
		db: db, tel: tel, log: tel.Log.With(telemetry.Component("jobs")), meter: newMeter(tel),
		workers: river.NewWorkers(), queues: map[string]river.QueueConfig{},
	}
	r.Work = background.New(r.run)
	return r
}

// SetWorkers sets how many jobs of a queue this replica runs at the same time.
func (r *Runner) SetWorkers(queue string, n int) { r.queues[queue] = river.QueueConfig{MaxWorkers: n} }

// Handle makes do run the jobs of type J. Its context ends after timeout, and when the runner stops.
func Handle[W ~string, J Job](r *Runner, timeout time.Duration, do func(ctx context.Context, workspace W, j J) error) {
	var j J
	register(r, j, timeout, func(ctx context.Context, workspace string, j J) error { return do(ctx, W(workspace), j) })
}

func register[J Job](r *Runner, j J, timeout time.Duration, do func(ctx context.Context, workspace string, j J) error) {
	if _, known := r.queues[j.Queue()]; !known {
		r.SetWorkers(j.Queue(), defaultWorkers)
	}
	r.meter.begin(j.Kind())
	river.AddWorkerArgs(r.workers, j, &worker[J]{runner: r, timeout: timeout, do: do})
}

func (r *Runner) run(ctx context.Context) {
	pool, err := r.db.OpenPool(ctx, 2, map[string]string{"noteworks.jobs": "on"})
	if err != nil {
		r.log.ErrorContext(ctx, "jobs do not run", telemetry.Err(err))
		return
	}
	defer pool.Close()
	client, err := river.NewClient(polling{riverpgxv5.New(pool)}, r.config())
	if err != nil {
		r.log.ErrorContext(ctx, "jobs do not run", telemetry.Err(err))
		return
	}
	defer r.meter.observe(pool)()
	again := retry.Policy{FirstPause: 100 * time.Millisecond, MaxPause: 2 * time.Second}
	var schedules sync.WaitGroup
	defer schedules.Wait()
	for _, s := range r.periodic {
		if again.Do(ctx, func() error { return s.add(ctx, client) }) == nil {
			schedules.Go(func() { s.keep(ctx, client) })
		}
	}
	interval := cmp.Or(r.PollInterval, time.Second)
	for ctx.Err() == nil {
		if awaitJobs(ctx, pool, interval) != nil || runJobs(ctx, pool, client) != nil {
			retry.Wait(ctx, interval) // the service logs that the database is away
		}
	}
}

func (r *Runner) config() *river.Config {
	return &river.Config{
		Workers: r.workers, Queues: r.queues, Logger: slog.New(muted{r.log.Handler()}),
		PollOnly: true, FetchCooldown: 10 * time.Millisecond, FetchPollInterval: r.PollInterval,
		// During an upgrade, a newer replica may add other kinds. An older leader still discards such a job if it
		// has run for a minute, so register a kind that runs long, and is not periodic, one release before its use.
		FetchOnlyKnownKinds: true,
		JobTimeout:          Short, RescueStuckJobsAfter: Short,
		CompletedJobRetentionPeriod: time.Minute,
		ReindexerSchedule:           river.NeverSchedule(), // the service's role owns no index
	}
}

// polling is a driver without LISTEN and NOTIFY.
type polling struct{ *riverpgxv5.Driver }

// SupportsListener implements River's interface.
func (polling) SupportsListener() bool { return false }

// SupportsListenNotify implements River's interface.
func (polling) SupportsListenNotify() bool { return false }

// muted logs River's own lines at the level debug. They repeat each second that the database is away,
// which the service says once, and that a job has failed, which the worker says.
type muted struct{ slog.Handler }

// Enabled implements slog.Handler.
func (m muted) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn && m.Handler.Enabled(ctx, slog.LevelDebug)
}

// Handle implements slog.Handler.
func (m muted) Handle(ctx context.Context, line slog.Record) error {
	line.Level = slog.LevelDebug
	return m.Handler.Handle(ctx, line)
}

// worker runs the jobs of one kind.
type worker[J Job] struct {
	river.WorkerDefaults[J]
	runner  *Runner
	timeout time.Duration
	do      func(ctx context.Context, workspace string, j J) error
}

// Timeout implements river.Worker.
func (w *worker[J]) Timeout(*river.Job[J]) time.Duration { return w.timeout }

// NextRetry implements river.Worker.
func (w *worker[J]) NextRetry(j *river.Job[J]) time.Time {
	const doublings = 10 // to pass maxPause
	return time.Now().Add(min(firstPause<<min(max(j.Attempt-1, 0), doublings), maxPause))
}

// Work implements river.Worker.
func (w *worker[J]) Work(ctx context.Context, j *river.Job[J]) error {
	var cause struct{ Workspace, Traceparent, Tracestate string }
	if err := json.Unmarshal(j.Metadata, &cause); err != nil {
		return fmt.Errorf("metadata: %w", err)
	}
	hold := func() error { return w.runner.hold(ctx, cause.Workspace, j.Args) }
	if err := hold(); err != nil {
		return err
	}
	ctx = pg.DespiteFreeze(context.WithValue(ctx, runningKey{}, hold)) // what it has begun, it may finish
	span := trace.SpanFromContext(context.Background())                // periodic work makes no traces
	if cause.Traceparent != "" {
		ctx = propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{"traceparent": cause.Traceparent, "tracestate": cause.Tracestate})
		ctx, span = w.runner.tel.Tracer().Start(ctx, "run "+j.Kind, trace.WithSpanKind(trace.SpanKindConsumer), trace.WithAttributes(
			telemetry.WorkspaceTag.String(cause.Workspace), attribute.Int("noteworks.job.attempt", j.Attempt)))
	}
	defer span.End()

	err := w.call(ctx, cause.Workspace, j.Args)
	switch _, goesOn := errors.AsType[*rivertype.JobSnoozeError](err); {
	case err == nil:
		w.runner.meter.count(ctx, j.Kind, done)
	case goesOn:
	case errors.Is(ctx.Err(), context.Canceled): // the runner stops
		return river.JobSnooze(0)
	default:
		span.SetStatus(codes.Error, err.Error())
		span.SetAttributes(semconv.ErrorType(err))
		w.runner.meter.count(ctx, j.Kind, failed)
		w.runner.log.WarnContext(ctx, "job failed; it is tried again", slog.String("kind", j.Kind), slog.Int64("job_id", j.ID),
			slog.Int("attempt", j.Attempt), telemetry.WorkspaceID(cause.Workspace), telemetry.Err(err))
	}
	return err
}

// hold returns the error that postpones a job, if it must wait or that is unknown.
func (r *Runner) hold(ctx context.Context, workspace string, j Job) error {
	const pause = 2 * time.Second
	if r.Hold == nil || workspace == "" {
		return nil
	}
	held := false
	err := r.db.InWorkspace(ctx, workspace, func(tx *gorm.DB) (err error) {
		held, err = r.Hold(tx, j)
		return err
	})
	if held || err != nil {
		return river.JobSnooze(pause)
	}
	return nil
}

// call returns a panic as an error, so that it is counted and logged like one.
func (w *worker[J]) call(ctx context.Context, workspace string, j J) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
		}
	}()
	return w.do(fairqueue.WithFlow(ctx, fairqueue.Flow{Workspace: workspace, Kind: j.Kind()}), workspace, j)
}
