package server_test

import (
	"testing"

	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/user/server"
)

func TestTheSchemaFileShowsTheResultOfTheMigrations(t *testing.T) {
	t.Parallel()
	pgtest.New(t, server.Migrations()...).RequireSchema(t, "../schema.sql", server.Migrations()...)
}
