package backup_test

import (
	"testing"

	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/note/internal/postgres"
)

func TestAFreezeForgetsNoTable(t *testing.T) {
	t.Parallel()
	pgtest.New(t, outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations).RequireFreezable(t)
}
