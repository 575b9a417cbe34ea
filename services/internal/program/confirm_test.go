package program_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/uuid"
	"gorm.io/gorm" //nolint:depguard // only a transaction shows whether it waits

	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/telemetry"
)

func TestAPostThatOnlyReadsDoesNotWaitForAReplica(t *testing.T) {
	t.Parallel()
	w := pgtest.NewReplicated(t)
	db := w.Open(t, w.Config, telemetry.Discard())
	t.Cleanup(db.Close)
	w.Standby.Server.Kill()
	w.Await(t, "select count(*) from pg_stat_replication", 0)

	results := make(chan error, 1)
	reads := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		results <- db.InWorkspace(r.Context(), uuid.NewString(), func(tx *gorm.DB) error {
			return tx.Exec("select").Error
		})
	})
	post := func(ctx context.Context, path string) {
		r := httptest.NewRequestWithContext(ctx, http.MethodPost, path, nil)
		program.ConfirmWrites(reads, "/open").ServeHTTP(httptest.NewRecorder(), r)
	}

	post(t.Context(), "/open")
	if err := <-results; err != nil {
		t.Errorf("the read got %v", err)
	}

	go post(t.Context(), "/change")
	w.Await(t, "select count(*) from pg_stat_activity where wait_event = 'SyncRep'", 1)
}
