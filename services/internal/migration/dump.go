package migration

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"noteworks.dev/services/internal/pg"
)

const codeDuplicateObject = "42710"

// nextDumpPolicy returns the statement for one table whose policy owner_dumps is missing or unwanted. The
// policy knows pg_dump by its read-only transaction with an empty search path. It is unwanted if the
// service's role ($1) has the owner's permissions: a second policy would keep its queries from their indexes.
const nextDumpPolicy = `
select format(case when serves then 'drop policy if exists owner_dumps on %s' else
	$$create policy owner_dumps on %s for select to current_user
	using (current_setting('search_path') = '' and current_setting('transaction_read_only') = 'on')$$
	end, c.oid::regclass)
from pg_class c, pg_has_role($1, current_user, 'usage') serves
where relnamespace = 'public'::regnamespace and pg_get_userbyid(relowner) = current_user and relrowsecurity
	and serves = exists (select from pg_policy where polrelid = c.oid and polname = 'owner_dumps')
limit 1`

// allowDump lets `pg_dump --enable-row-security` read every row as the owner. Managed servers have no
// superuser who could. Each table has a transaction of its own, so that running services meet no deadlock.
func allowDump(ctx context.Context, db *sql.DB, role string) error {
	for {
		var statement string
		err := db.QueryRowContext(ctx, nextDumpPolicy, role).Scan(&statement)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		if err == nil {
			_, err = db.ExecContext(ctx, statement)
		}
		if err != nil && !pg.IsState(err, codeDuplicateObject) { // another pod does the same
			return fmt.Errorf("policies for pg_dump: %w", err)
		}
	}
}
