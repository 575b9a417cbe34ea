package job_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"
	"go.uber.org/goleak"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/testing/lifecycletest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/testing/spantest"
	"noteworks.dev/services/telemetry"
)

type greet struct{ Who string }

func (greet) Kind() string  { return "greet" }
func (greet) Queue() string { return job.Default }

// world is a runner on its own database.
type world struct {
	t         *testing.T
	db        *pgtest.World
	tel       *telemetry.Telemetry
	spans     *spantest.Recorder
	logs      *servicetest.Log
	runner    *job.Runner
	workspace string
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, db: pgtest.New(t, job.Migrations), spans: spantest.New(), logs: &servicetest.Log{}, workspace: uuid.NewString()}
	w.tel = servicetest.Telemetry(t, "note", w.logs, telemetry.WithSpanProcessor(w.spans))
	w.db.DB = w.db.Open(t, w.db.Config, w.tel) // a job's span is a child of its transaction's
	w.runner = job.NewRunner(w.db.DB, w.tel)
	return w
}

func (w *world) add(ctx context.Context, who string) {
	w.t.Helper()
	if err := w.db.DB.InWorkspace(ctx, w.workspace, func(tx *gorm.DB) error { return job.Add(tx, greet{who}) }); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) metrics() string {
	answer := httptest.NewRecorder()
	w.tel.MetricsHandler().ServeHTTP(answer, httptest.NewRequestWithContext(w.t.Context(), http.MethodGet, "/metrics", nil))
	return answer.Body.String()
}

func TestAJobRunsInTheWorkspaceAndTheTraceOfItsCauseIfThatCommits(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ran := make(chan string, 2)
	job.Handle(w.runner, job.Short, func(_ context.Context, workspace string, j greet) error {
		ran <- workspace + " " + j.Who
		return nil
	})
	_ = w.db.DB.InWorkspace(t.Context(), w.workspace, func(tx *gorm.DB) error {
		return errors.Join(job.Add(tx, greet{"nobody"}), errors.New("rolled back"))
	})
	ctx, span := w.tel.Tracer().Start(t.Context(), "cause")
	w.add(ctx, "ann")
	span.End()

	servicetest.Start(t, w.runner)
	if got := <-ran; got != w.workspace+" ann" {
		t.Errorf("it ran for %s", got)
	}
	w.spans.RequirePath(t, "cause", "run greet")
	if n := w.db.Count(t, "select count(*) from river_job"); n != 1 {
		t.Errorf("%d jobs", n)
	}
}

func TestABurstAddsOneJobThatWaits(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for _, delay := range []time.Duration{0, 0, time.Hour, time.Hour, 0} {
		add := func(tx *gorm.DB) error { return job.AddUnlessWaiting(tx, greet{"ann"}, delay) }
		if err := w.db.DB.InWorkspace(t.Context(), w.workspace, add); err != nil {
			t.Fatal(err)
		}
	}
	if n := w.db.Count(t, "select count(*) from river_job"); n != 2 {
		t.Errorf("%d jobs, want one for now and one for later", n)
	}
}

func TestAFailingJobBlocksNoOtherAndAMetricNamesIt(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ran := make(chan string, 1)
	job.Handle(w.runner, job.Short, func(_ context.Context, _ string, j greet) error {
		if j.Who == "nobody" {
			panic("no such person")
		}
		ran <- j.Who
		return nil
	})
	w.runner.SetWorkers(job.Default, 1)
	w.add(t.Context(), "nobody")
	w.add(t.Context(), "ann")
	servicetest.Start(t, w.runner)
	<-ran

	servicetest.Eventually(t, "the third failure", func() bool {
		w.db.Exec(t, "update river_job set scheduled_at = now() where state = 'available'") // without the pauses
		return strings.Contains(w.metrics(), `noteworks_jobs_failing{kind="greet"} 1`)
	})
	if log := w.logs.String(); !strings.Contains(log, "no such person") || strings.Contains(log, `"level":"ERROR"`) {
		t.Errorf("the log is %s", log)
	}
}

func TestAJobThatAStopInterruptsHasNotFailed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	began := make(chan struct{})
	job.Handle(w.runner, job.Short, func(ctx context.Context, _ string, _ greet) error {
		close(began)
		<-ctx.Done()
		return ctx.Err()
	})
	w.add(t.Context(), "ann")
	servicetest.Start(t, w.runner)
	<-began
	servicetest.Stop(t, w.runner)
	if n := w.db.Count(t, "select count(*) from river_job where state = 'available' and errors is null"); n != 1 {
		t.Error("the job does not wait for the next replica")
	}
}

func TestAPeriodicJobRunsAtTheStartInEachWorkspace(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ran := make(chan string, 1)
	job.Handle(w.runner, job.Short, func(_ context.Context, workspace string, _ greet) error {
		ran <- workspace
		return nil
	})
	w.runner.InEach(time.Hour, greet{}, func(context.Context) ([]string, error) { return []string{w.workspace}, nil })
	servicetest.Start(t, w.runner)
	if got := <-ran; got != w.workspace {
		t.Errorf("it ran in %s", got)
	}
}

func TestARunnerRestsWithoutJobsAndWakesUpForTheNext(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ran := make(chan string)
	job.Handle(w.runner, job.Short, func(_ context.Context, _ string, j greet) error {
		ran <- j.Who
		return nil
	})
	servicetest.Start(t, w.runner)
	w.add(t.Context(), "ann")
	<-ran
	w.db.Await(t, "select count(*) from river_leader", 1)
	w.db.Await(t, "select count(*) from river_job where state <> 'completed'", 0)
	w.db.Exec(t, "update river_job set finalized_at = now() - interval '1 hour'")
	w.db.Await(t, "select count(*) from river_leader", 0)

	w.add(t.Context(), "ben")
	if got := <-ran; got != "ben" {
		t.Errorf("it greets %s", got)
	}
}

func TestAPeriodicJobRunsAgainWhenAWorkspaceNeedsIt(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ran := make(chan string, 1)
	job.Handle(w.runner, job.Short, func(_ context.Context, workspace string, _ greet) error {
		select {
		case ran <- workspace:
		default:
		}
		return nil
	})
	var isNeeded atomic.Bool
	w.runner.InEach(10*time.Millisecond, greet{}, func(context.Context) (workspaces []string, _ error) {
		if isNeeded.Load() {
			workspaces = append(workspaces, w.workspace)
		}
		return workspaces, nil
	})
	servicetest.Start(t, w.runner)
	w.db.Await(t, "select count(*) from river_job where state = 'completed'", 1) // that of the start
	isNeeded.Store(true)
	if got := <-ran; got != w.workspace {
		t.Errorf("it ran in %s", got)
	}
}

func TestJobsOfAnotherWorkspaceDoNotExist(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.db.RequireRowSecurity(t)
	w.add(t.Context(), "ann")
	var seen int
	err := w.db.DB.InWorkspace(t.Context(), uuid.NewString(), func(tx *gorm.DB) error { return tx.Raw("select count(*) from river_job").Scan(&seen).Error })
	if err != nil || seen != 0 {
		t.Errorf("%d jobs, %v", seen, err)
	}
}

// A newer River may need another migration here.
func TestTheSchemaIsThatOfRiver(t *testing.T) {
	t.Parallel()
	ours, theirs := pgtest.New(t, job.Migrations), pgtest.New(t)
	migrator, err := rivermigrate.New(riverpgxv5.New(theirs.Owner), nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := migrator.Migrate(t.Context(), rivermigrate.DirectionUp, nil); err != nil {
		t.Fatal(err)
	}
	schema := func(w *pgtest.World) (text string) {
		err := w.Superuser.QueryRow(t.Context(), `select string_agg(line, e'\n' order by line) from (
			select concat_ws(' ', table_name, column_name, udt_name, is_nullable, column_default) from information_schema.columns
			where table_name like 'river%' and table_name <> 'river_migration' and column_name <> 'workspace_id'
			union all select indexdef from pg_indexes where tablename like 'river%' and tablename <> 'river_migration' and indexname <> 'river_job_waiting'
		) schema (line)`).Scan(&text)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	if got, want := schema(ours), schema(theirs); got != want {
		t.Errorf("ours is\n%s\n\nand River's\n%s", got, want)
	}
}

//nolint:paralleltest // compares the goroutines before and after
func TestLifecycle(t *testing.T) {
	db := pgtest.New(t, job.Migrations)
	lifecycletest.Stress(t, func() lifecycletest.Lifecycle {
		r := job.NewRunner(db.DB, telemetry.Discard())
		r.Every(time.Hour, "nothing", func(context.Context) error { return nil })
		return r
	}, goleak.IgnoreAnyFunction("github.com/jackc/pgx/v5/pgxpool.(*Pool).backgroundHealthCheck"),
		goleak.IgnoreAnyFunction("github.com/jackc/pgx/v5/pgxpool.(*Pool).triggerHealthCheck.func1"),
		goleak.IgnoreAnyFunction("database/sql.(*DB).connectionOpener"))
}
