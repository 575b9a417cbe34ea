package postgres

import "noteworks.dev/services/internal/pg"

// Schema describes the tables for the checks of package pg. A deleted workspace counts until its notes are gone.
func Schema() pg.Schema {
	return pg.Schema{
		Extensions: []string{"pg_trgm", "btree_gin"},
		CountWorkspaces: `select set_config('noteworks.sweep', 'on', true);
select count(*) from workspaces w where not deleted or exists (select from notes where workspace_id = w.workspace_id)`,
	}
}
