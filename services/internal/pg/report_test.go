package pg_test

import (
	"errors"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/codes"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/testing/spantest"
	"noteworks.dev/services/telemetry"
)

func secret(s string) config.Secret { return config.Secret(s) }

func reporting(t *testing.T, w *pgtest.World) (*pg.DB, *telemetry.Telemetry, *spantest.Recorder, *servicetest.Log) {
	t.Helper()
	spans, out := spantest.New(), &servicetest.Log{}
	tel := servicetest.Telemetry(t, "test", out, telemetry.WithSpanProcessor(spans))
	cfg := w.Config
	cfg.SlowQuery = time.Nanosecond // every statement is slow
	db := w.Open(t, cfg, tel)
	t.Cleanup(db.Close)
	return db, tel, spans, out
}

const private = "what somebody wrote"

func TestSpansAndLogsNameStatementsWithoutTheirValues(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	db, tel, spans, out := reporting(t, w)
	ctx, span := tel.Tracer().Start(t.Context(), "request")
	err := db.InWorkspace(ctx, here, func(tx *gorm.DB) error {
		if err := add(here, private)(tx); err != nil {
			return err
		}
		return tx.Take(&thing{}, "name = ?", private).Error
	})
	span.End()
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range spans.Spans() {
		if said := fmt.Sprint(s.Attributes(), s.Events()); strings.Contains(said, private) {
			t.Errorf("span %q holds a value: %s", s.Name(), said)
		}
	}
	spans.RequirePath(t, "request", "pg_test.TestSpansAndLogsNameStatementsWithoutTheirValues")
	if got, want := strings.Join(spantest.Statements(spans.Spans(), span.SpanContext().TraceID()), ", "), "BEGIN, INSERT things, SELECT things, COMMIT"; got != want {
		t.Errorf("statements %s, want %s", got, want)
	}
	text := out.String()
	if !strings.Contains(text, "slow query") || !strings.Contains(text, span.SpanContext().TraceID().String()) {
		t.Errorf("the log lacks the slow statement or its trace: %s", text)
	}
	if strings.Contains(text, private) {
		t.Errorf("the log holds a value: %s", text)
	}
}

func TestAStatementThatIsSlowOrFailsIsASpan(t *testing.T) {
	t.Parallel()
	db, tel, spans, _ := reporting(t, pgtest.New(t, schema()))
	ctx, span := tel.Tracer().Start(t.Context(), "request")
	_ = db.Tx(ctx, func(tx *gorm.DB) error {
		return errors.Join(tx.Exec("select pg_sleep(0.06)").Error, tx.Exec("select from nowhere").Error)
	})
	span.End()
	spans.RequirePath(t, "request", "SELECT pg_sleep")
	if failed := spans.RequirePath(t, "request", "SELECT nowhere")[1]; failed.Status().Code != codes.Error {
		t.Errorf("the status is %v", failed.Status())
	}
}

func TestTheLogHoldsNoValuesOfScannedStatements(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	db, _, _, out := reporting(t, w)
	var said string
	err := db.Tx(t.Context(), func(tx *gorm.DB) error { return tx.Raw("select ?::text", private).Scan(&said).Error })
	if err != nil || said != private {
		t.Fatal(said, err)
	}
	if text := out.String(); !strings.Contains(text, "slow query") || strings.Contains(text, private) {
		t.Errorf("the log says %s", text)
	}
}

func TestThePoolIsMeasured(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	db, tel, _, _ := reporting(t, w)
	if err := db.Tx(t.Context(), nothing); err != nil {
		t.Fatal(err)
	}
	for _, metric := range []string{"pgxpool_acquired_conn", "pgxpool_max_conn", "pgxpool_empty_acquire", "db_client_operation_duration"} {
		if !strings.Contains(metrics(t, tel), metric) {
			t.Errorf("no metric %s", metric)
		}
	}
}

func metrics(t *testing.T, tel *telemetry.Telemetry) string {
	t.Helper()
	answer := httptest.NewRecorder()
	tel.MetricsHandler().ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), "GET", "/metrics", nil))
	return answer.Body.String()
}

func TestSettingsAreChecked(t *testing.T) {
	t.Parallel()
	const good = "postgres://app:pw@host/notes"
	cases := map[string]struct {
		env  map[string]string
		want string
	}{
		"missing":    {map[string]string{}, "DATABASE_URL is not set"},
		"empty":      {map[string]string{"DATABASE_URL": ""}, "DATABASE_URL is empty"},
		"not a URL":  {map[string]string{"DATABASE_URL": "postgres://app:hunter2@[host/x"}, "DATABASE_URL is not a PostgreSQL URL"},
		"not either": {map[string]string{"DATABASE_URL": good, "MIGRATE_DATABASE_URL": "%"}, "MIGRATE_DATABASE_URL is not a PostgreSQL URL"},
		"too few":    {map[string]string{"DATABASE_URL": good, "DATABASE_MAX_CONNS": "1"}, "DATABASE_MAX_CONNS is too small"},
		"wrong type": {map[string]string{"DATABASE_URL": good, "DATABASE_LOCK_TIMEOUT": "soon"}, "DATABASE_LOCK_TIMEOUT has a value"},
		"good":       {map[string]string{"DATABASE_URL": good}, ""},
	}
	for name, c := range cases {
		_, err := config.Load[pg.Config](config.Map(c.env))
		switch {
		case c.want == "" && err != nil:
			t.Errorf("%s: %v", name, err)
		case c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "hunter2")):
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

func TestAClockThatIsWrongIsNamed(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t)
	out := &servicetest.Log{}
	tel := servicetest.Telemetry(t, "test", out)
	cfg := w.Config
	off := 10 * time.Minute
	cfg.Now = func() time.Time { return time.Now().Add(off) }
	db := w.Open(t, cfg, tel)
	t.Cleanup(db.Close)
	for range 2 {
		if err := db.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if n := strings.Count(out.String(), "clock differs"); n != 1 {
		t.Errorf("told %d times:\n%s", n, out)
	}
	if got := metrics(t, tel); !strings.Contains(got, "noteworks_clock_ahead_seconds") || strings.Contains(got, "noteworks_clock_ahead_seconds 0") {
		t.Errorf("not measured:\n%s", got)
	}
	off = 0
	if err := db.Ready(t.Context()); err != nil || !strings.Contains(out.String(), "agrees") {
		t.Errorf("that it is right again is not told (%v)", err)
	}
}
