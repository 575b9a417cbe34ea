package pg

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
)

// Bypass says why row-level security does not apply to the service's role. As an error, it means that the
// database has more than one workspace, so the service refuses to use it.
type Bypass struct {
	Cause, Cure string
}

func (b *Bypass) Error() string { return b.problem() + ": " + b.Cure }

func (b *Bypass) problem() string {
	return b.Cause + ", so the database cannot keep several workspaces apart"
}

// bypassQuery takes the name of a role, or "" for the current one.
const bypassQuery = `-- SELECT pg_roles
select quote_ident(rolname), rolsuper, rolbypassrls, coalesce((
	select min(c.oid::regclass::text) from pg_class c
	where c.oid = any(array(select polrelid from pg_policy)) and c.relnamespace = to_regnamespace('public')
		and (not c.relrowsecurity or not c.relforcerowsecurity and pg_has_role(r.oid, c.relowner, 'usage'))), '')
from pg_roles r where rolname = coalesce(nullif($1, ''), current_user)`

// scanBypass reads the result of bypassQuery. It returns nil if row-level security applies.
func scanBypass(row pgx.Row) (*Bypass, error) {
	const newRole = "`create role NAME login password '…'`, put that role into DATABASE_URL, and migrate again"
	var (
		role, table         string
		superuser, bypasses bool
	)
	err := row.Scan(&role, &superuser, &bypasses, &table)
	switch {
	case err != nil:
		return nil, fmt.Errorf("check row-level security: %w", err)
	case superuser:
		return &Bypass{"the role " + role + " is a superuser and bypasses row-level security", "run " + newRole}, nil
	case bypasses:
		return &Bypass{
			"the role " + role + " bypasses row-level security",
			"run `alter role " + role + " nobypassrls`; if the server refuses that, run " + newRole,
		}, nil
	case table != "":
		return &Bypass{
			"row-level security is off for the table " + table,
			"run `alter table " + table + " enable row level security, force row level security`",
		}, nil
	}
	return nil, nil
}

// Bypass returns why row-level security does not apply to the service, and whether the service therefore
// refuses to use the database. It returns nil if it applies, or if the database is unavailable.
func (db *DB) Bypass(ctx context.Context) (_ *Bypass, refusing bool) {
	bypass, err := scanBypass(db.pool.QueryRow(ctx, bypassQuery, ""))
	if err != nil {
		return errors.AsType[*Bypass](err)
	}
	return bypass, false
}

// checkIsolation returns why row-level security does not apply to a role, or nil. If the database has more
// than one workspace, that is also the error.
func (s Schema) checkIsolation(ctx context.Context, conn *pgx.Conn, role string) (*Bypass, error) {
	bypass, err := scanBypass(conn.QueryRow(ctx, bypassQuery, role))
	if bypass == nil {
		return nil, err
	}
	if s.CountWorkspaces == "" {
		return bypass, bypass
	}
	var workspaces int
	err = scanLast(ctx, conn.PgConn(), s.CountWorkspaces, &workspaces)
	if err != nil && !IsState(err, codeUndefinedTable) { // before the first migration, there are none
		return bypass, fmt.Errorf("count the workspaces: %w", err)
	}
	if workspaces > 1 {
		return bypass, bypass
	}
	return bypass, nil
}
