package pgtest

import (
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/internal/pgcopy"
)

// RequireCopied fails if a column is neither copied by tables nor in leftOut, which has a reason for
// each table ("sessions") or column ("people.reset_hash") that is not copied. It needs no reasons for
// partitions, workspace ids, and the outbox and inbox, which are a service's own.
func (w *World) RequireCopied(t testing.TB, tables []pgcopy.Table, leftOut map[string]string) {
	t.Helper()
	rows, err := w.Superuser.Query(t.Context(), `
select c.relname, a.attname from pg_class c join pg_attribute a on a.attrelid = c.oid
where c.relnamespace = 'public'::regnamespace and c.relkind in ('r', 'p') and not c.relispartition and a.attnum > 0 and not a.attisdropped
	and c.relname !~ '^(outbox|inbox|goose)' order by 1, a.attnum`)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	unused := map[string]bool{}
	for name := range leftOut {
		unused[name] = true
	}
	for rows.Next() {
		var table, column string
		if err := rows.Scan(&table, &column); err != nil {
			t.Fatal(err)
		}
		i := slices.IndexFunc(tables, func(c pgcopy.Table) bool { return c.Name == table })
		copied := i >= 0 && (column == "workspace_id" || slices.Contains(tables[i].Columns, column))
		name := table
		if i >= 0 {
			name += "." + column
		}
		if reason := strings.TrimSpace(leftOut[name]); !copied && reason == "" {
			t.Errorf("%s is not in the workspace archive: add it to Archived and docs/reference/archive.md, or a reason why not to this test", name)
		}
		if !copied {
			delete(unused, name)
		}
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	for name := range unused {
		t.Errorf("%s is left out, but there is no such table or column, or it is copied", name)
	}
}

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
