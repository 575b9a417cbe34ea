package postgres

import "noteworks.dev/services/internal/pg"

// Schema describes the tables for the checks of package pg.
func Schema() pg.Schema { return pg.Schema{CountWorkspaces: "select count(*) from slugs"} }
