// Package job runs background work with River. A job is inserted in the transaction of its cause,
// and belongs to that transaction's workspace.
//
// It promises:
//   - A job runs at least once, within about a second, on any replica. Write it so that a second run
//     does no harm.
//   - A job that fails is tried again with growing pauses, for a week. It blocks no other job, and a
//     metric names its kind.
//   - A job runs in a span of its cause's trace. Its transactions take turns with those of requests.
//   - Row-level security hides the jobs of other workspaces.
//   - Nothing sends NOTIFY, which would serialise commits. A runner polls, with one query at rest.
//
// The arguments of a job hold ids and no text. Imports River, gorm, pgx and the internal packages
// background, fairqueue, pg, retry and telemetry.
package job

import (
	"context"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"time"

	"github.com/riverqueue/river"
	"go.opentelemetry.io/otel/propagation"
	"gorm.io/gorm"
)

//go:embed migrations/*.sql
var migrations embed.FS

// Migrations is the jobs' part of a service's schema, for migration.Apply.
var Migrations fs.FS = migrations

// Job is what a job needs to know. It is stored as JSON.
type Job interface {
	// Kind names the job in the database, in metrics and in logs. Stored jobs outlive an upgrade,
	// so it never changes.
	Kind() string
	// Queue is Default, or the name of a queue for jobs that may take long or wait for other servers.
	Queue() string
}

// Default is the queue for jobs that take seconds.
const Default = river.QueueDefault

// maxAttempts lets a job fail for about a week.
const maxAttempts = 1_000

// insert is SQL, because River's own inserts cannot be part of a pgx batch or of gorm's transaction.
const (
	insert = `
insert into river_job (kind, queue, args, max_attempts, metadata)
select ` + values
	insertLater = `
insert into river_job (kind, queue, args, max_attempts, metadata, scheduled_at)
select ` + values + `, clock_timestamp() + make_interval(secs => $6)`
	values = `$1::text, $2::text, $3::text::jsonb, $4::smallint, $5::text::jsonb || jsonb_build_object('workspace', current_setting('noteworks.workspace_id'))`
)

// Add inserts a job in tx, which must be a transaction of a workspace.
func Add(tx *gorm.DB, j Job) error { return add(tx, j, "") }

// AddAfter is Add for a job that does not run before a delay is over.
func AddAfter(tx *gorm.DB, j Job, delay time.Duration) error {
	_, args := Statement(tx.Statement.Context, j)
	if _, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, insertLater, append(args, delay.Seconds())...); err != nil {
		return fmt.Errorf("add job %s: %w", j.Kind(), err)
	}
	return nil
}

// AddUnlessWaiting is AddAfter, unless the workspace has an equal job that has not begun, and has half of the delay
// left. A burst of changes then causes a few runs.
func AddUnlessWaiting(tx *gorm.DB, j Job, delay time.Duration) error {
	const unlessWaiting = `
where not exists (select from river_job where workspace_id = current_setting('noteworks.workspace_id')::uuid
	and kind = $1 and args = $3::text::jsonb and finalized_at is null and attempted_at is null
	and greatest(scheduled_at, now()) >= now() + make_interval(secs => $6) / 2)`
	ctx := tx.Statement.Context
	_, args := Statement(ctx, j)
	_, err := tx.Statement.ConnPool.ExecContext(ctx, insertLater+unlessWaiting, append(args, delay.Seconds())...)
	if err != nil {
		return fmt.Errorf("add job %s: %w", j.Kind(), err)
	}
	return nil
}

// AddOnce is Add, unless the workspace has an equal job that is not finished. That one may be running,
// so AddOnce is for periodic work.
func AddOnce(tx *gorm.DB, j Job) error {
	return add(tx, j, `
where not exists (select from river_job where workspace_id = current_setting('noteworks.workspace_id')::uuid
	and kind = $1 and args = $3::text::jsonb and finalized_at is null)`)
}

func add(tx *gorm.DB, j Job, condition string) error {
	statement, args := Statement(tx.Statement.Context, j)
	if _, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, statement+condition, args...); err != nil {
		return fmt.Errorf("add job %s: %w", j.Kind(), err)
	}
	return nil
}

// Statement returns what Add runs, for a batch. The job continues the trace of ctx.
func Statement(ctx context.Context, j Job) (statement string, args []any) {
	cause := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(ctx, cause)
	arguments, _ := json.Marshal(j)    // ids and times
	metadata, _ := json.Marshal(cause) // texts
	return insert, []any{j.Kind(), j.Queue(), string(arguments), maxAttempts, string(metadata)}
}

// Repeat calls batch until it returns false or an error. When the job's time is nearly over, Repeat
// returns an error that makes the job run again at once, without counting as a failure.
func Repeat(ctx context.Context, batch func() (more bool, err error)) error {
	const margin = 20 * time.Second
	for {
		if more, err := batch(); err != nil || !more {
			return err
		}
		hold, running := ctx.Value(runningKey{}).(func() error)
		if !running {
			continue
		}
		if end, limited := ctx.Deadline(); limited && time.Until(end) < margin {
			return river.JobSnooze(0)
		}
		if err := hold(); err != nil {
			return err
		}
	}
}

// Postpone returns an error that makes the job run again after a delay, without counting as a failure.
func Postpone(delay time.Duration) error { return river.JobSnooze(delay) }

// runningKey marks the context of a job. Its value returns an error if the job must wait.
type runningKey struct{}
