package pgtest

import "testing"

// RequireFreezable fails if a table with the data of workspaces lacks the trigger of package freeze.
func (w *World) RequireFreezable(t testing.TB) {
	t.Helper()
	var lacking []string
	err := w.Superuser.QueryRow(t.Context(), `
select array_agg(relname::text) from pg_class c
where relnamespace = 'public'::regnamespace and relkind = 'r' and relname !~ '^(outbox|river_|freezes)'
	and exists (select from pg_attribute where attrelid = c.oid and attname = 'workspace_id')
	and not exists (select from pg_trigger where tgrelid = c.oid and tgname = 'refuse_if_frozen')`).Scan(&lacking)
	if err != nil || len(lacking) > 0 {
		t.Errorf("without the trigger refuse_if_frozen: %v, %v", lacking, err)
	}
}
