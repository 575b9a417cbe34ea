package job

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/rivertype"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/retry"
)

// Every runs do when a replica starts, and then at each interval, usually on one replica. It belongs to no
// workspace.
func (r *Runner) Every(interval time.Duration, kind string, do func(context.Context) error) {
	r.schedule(schedule{kind: kind, interval: interval, isNeeded: func(context.Context) bool { return true }}, do)
}

// InEach is Every for a job that runs in each of the workspaces that find returns. find must change nothing.
func (r *Runner) InEach(interval time.Duration, j Job, find func(context.Context) ([]string, error)) {
	isNeeded := func(ctx context.Context) bool {
		workspaces, err := find(ctx)
		return len(workspaces) > 0 || err != nil // the job reports the error
	}
	s := schedule{kind: "schedule-" + j.Kind(), interval: interval, isNeeded: isNeeded}
	r.schedule(s, func(ctx context.Context) error {
		workspaces, err := find(ctx)
		for _, w := range workspaces {
			err = errors.Join(err, r.db.InWorkspace(ctx, w, func(tx *gorm.DB) error { return AddOnce(tx, j) }))
		}
		return err
	})
}

func (r *Runner) schedule(s schedule, do func(context.Context) error) {
	r.periodic = append(r.periodic, s)
	register(r, s, Short, func(ctx context.Context, _ string, _ schedule) error { return do(ctx) })
}

// schedule is a periodic job. River's own periodic jobs would need it to run all the time.
type schedule struct {
	kind     string
	interval time.Duration
	isNeeded func(context.Context) bool
}

// Kind implements Job.
func (s schedule) Kind() string { return s.kind }

// Queue implements Job.
func (schedule) Queue() string { return Default }

// InsertOpts keeps a second job from waiting beside one that is not finished.
func (schedule) InsertOpts() river.InsertOpts {
	return river.InsertOpts{MaxAttempts: maxAttempts, UniqueOpts: river.UniqueOpts{ByState: []rivertype.JobState{
		rivertype.JobStateAvailable, rivertype.JobStatePending, rivertype.JobStateRetryable,
		rivertype.JobStateRunning, rivertype.JobStateScheduled,
	}}}
}

func (s schedule) add(ctx context.Context, client *river.Client[pgx.Tx]) error {
	_, err := client.Insert(ctx, s, nil)
	return err
}

// keep adds the job at each interval until ctx ends. From the second time on, all replicas do so at the same
// moment, so that they add one job together.
func (s schedule) keep(ctx context.Context, client *river.Client[pgx.Tx]) {
	again := retry.Policy{FirstPause: time.Second, MaxPause: time.Minute}
	for pause := s.interval; retry.Wait(ctx, pause); {
		_ = again.Do(ctx, func() error { // it fails only when ctx ends
			ctx, cancel := context.WithTimeout(ctx, Short)
			defer cancel()
			if !s.isNeeded(ctx) {
				return nil
			}
			return s.add(ctx, client)
		})
		pause = time.Until(time.Now().Truncate(s.interval).Add(s.interval))
	}
}
