package postgres_test

import (
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/internal/postgres"
)

func TestWaitingRaisesTheLockTimeoutAndNeverLowersIt(t *testing.T) {
	t.Parallel()
	db := &postgres.DB{DB: pgtest.New(t).DB}
	for usual, want := range map[string]string{"250ms": "3s", "4min": "4min"} {
		var got string
		err := db.In(t.Context(), "0198c5a0-0000-7000-8000-000000000001", func(tx *gorm.DB) error {
			if _, err := postgres.Exec(tx, `select set_config('lock_timeout', $1, true)`, usual); err != nil {
				return err
			}
			return postgres.Waiting(tx, 3*time.Second, func() (err error) {
				got, _, err = postgres.Row(tx, postgres.Value[string], `show lock_timeout`)
				return err
			})
		})
		if err != nil || got != want {
			t.Errorf("with a lock timeout of %s, it waits for %s, want %s: %v", usual, got, want, err)
		}
	}
}
