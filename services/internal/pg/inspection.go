package pg

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"noteworks.dev/services/internal/preflight"
)

const (
	// extraConns is what a service opens beside its pool: one for the relay, two for jobs, and the probe.
	extraConns = 4
	// podsInUpgrade is the number of pods of both services during an upgrade of the profile small.
	podsInUpgrade = 6
)

// inspection checks a database over one connection. An error means that a check could not run.
type inspection struct {
	cfg  Config
	conn *pgx.Conn
	role string // the service's; empty if it is that of conn
}

type checkFunc = func(context.Context) (preflight.Result, error)

func runChecks(ctx context.Context, checks ...checkFunc) (results preflight.Results, _ error) {
	for _, check := range checks {
		result, err := check(ctx)
		if err != nil {
			return results, err
		}
		results = append(results, result)
	}
	return results, nil
}

// ofServer runs the checks that any role can run.
func (in inspection) ofServer(ctx context.Context) (preflight.Results, error) {
	return runChecks(ctx, in.version, in.encoding, in.isolation, in.connections, in.durability)
}

// ofOwner checks that the connection's role can migrate.
func (in inspection) ofOwner(ctx context.Context) (preflight.Results, error) {
	checks := []checkFunc{in.owner}
	for _, name := range in.cfg.Schema.Extensions {
		checks = append(checks, func(ctx context.Context) (preflight.Result, error) { return in.extension(ctx, name) })
	}
	return runChecks(ctx, checks...)
}

// version only reports: requirePrimary has refused a server that is too old.
func (in inspection) version(context.Context) (preflight.Result, error) {
	return preflight.Pass("PostgreSQL version", in.conn.PgConn().ParameterStatus("server_version")), nil
}

func (in inspection) encoding(ctx context.Context) (preflight.Result, error) {
	const (
		name  = "PostgreSQL encoding"
		query = "select pg_encoding_to_char(encoding), datctype from pg_database where datname = current_database()"
		cure  = "create the database with `template template0 encoding 'UTF8' lc_ctype 'en_US.UTF-8'`"
	)
	var encoding, ctype string
	err := in.conn.QueryRow(ctx, query).Scan(&encoding, &ctype)
	switch {
	case err != nil:
		return preflight.Result{}, err
	case encoding != "UTF8":
		return preflight.Fail(name, "the database's encoding is "+encoding+", not UTF8", cure), nil
	case ctype == "C" || ctype == "POSIX":
		return preflight.Warn(name, "with lc_ctype "+ctype+", searches miss letters outside ASCII", cure), nil
	}
	return preflight.Pass(name, encoding+", lc_ctype "+ctype), nil
}

const isolationCheck = "PostgreSQL row-level security"

func (in inspection) isolation(ctx context.Context) (preflight.Result, error) {
	const name = isolationCheck
	bypass, err := in.cfg.Schema.checkIsolation(ctx, in.conn, in.role)
	switch {
	case bypass == nil:
		return preflight.Pass(name, "it applies to the service's role"), err
	case errors.Is(err, bypass):
		return preflight.Fail(name, bypass.problem(), bypass.Cure), nil
	}
	return preflight.Warn(name, bypass.Cause+", so a second workspace is refused", bypass.Cure), err
}

func (in inspection) connections(ctx context.Context) (preflight.Result, error) {
	const name = "PostgreSQL connections"
	// The limit of a role or database is for one service, and so for half of the pods.
	const query = `
select least(server, 2 * nullif(rolconnlimit, -1), 2 * nullif(datconnlimit, -1)),
	greatest(0, least(server - (select sum(numbackends) from pg_stat_database),
		nullif(rolconnlimit, -1) - (select count(*) from pg_stat_activity where usesysid = r.oid),
		nullif(datconnlimit, -1) - (select count(*) from pg_stat_activity where datid = d.oid)))
from pg_roles r, pg_database d,
	(select current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
		- coalesce(current_setting('reserved_connections', true)::int, 0) as server) limits
where rolname = coalesce(nullif($1, ''), current_user) and datname = current_database()`
	var limit, free int32
	if err := in.conn.QueryRow(ctx, query, in.role).Scan(&limit, &free); err != nil {
		return preflight.Result{}, err
	}
	perPod := in.cfg.MaxConns + extraConns
	found := fmt.Sprintf("%d are free, and each pod opens up to %d", free, perPod)
	if limit < podsInUpgrade*perPod {
		cure := fmt.Sprintf("for the %d pods of an upgrade, allow %d connections", podsInUpgrade, podsInUpgrade*perPod)
		if fitting := limit/podsInUpgrade - extraConns; fitting >= 2 {
			cure += fmt.Sprintf(", or set DATABASE_MAX_CONNS=%d in both services", fitting)
		}
		return preflight.Warn(name, found, cure), nil
	}
	if free < perPod {
		return preflight.Warn(name, found, "raise max_connections, or stop other clients"), nil
	}
	return preflight.Pass(name, found), nil
}

func (in inspection) durability(ctx context.Context) (preflight.Result, error) {
	const name = "PostgreSQL commits"
	const query = `select current_setting('synchronous_commit'), current_setting('synchronous_standby_names') <> '',
		(` + mayAwaitReplica + `)`
	var (
		mode                 string
		replicated, mayAwait bool
	)
	err := in.conn.QueryRow(ctx, query).Scan(&mode, &replicated, &mayAwait)
	switch {
	case err != nil:
		return preflight.Result{}, err
	case mode == "off", mode == "local" && replicated:
		return preflight.Warn(name, "with synchronous_commit = "+mode+", a failure can lose confirmed changes",
			"set synchronous_commit = on"), nil
	case replicated && !mayAwait:
		return preflight.Warn(name, "the retry of a commit that somebody cancels cannot wait for a replica",
			"grant execute on the functions pg_logical_emit_message to both roles"), nil
	case replicated:
		return preflight.Pass(name, "they wait for a synchronous replica"), nil
	}
	return preflight.Pass(name, "they wait for the server's storage, and for no replica"), nil
}

func (in inspection) owner(ctx context.Context) (preflight.Result, error) {
	const name = "PostgreSQL owner"
	const query = `select quote_ident(current_user), has_schema_privilege('public', 'create'),
		pg_has_role($1, current_user, 'usage')`
	var (
		owner             string
		mayCreate, serves bool
	)
	err := in.conn.QueryRow(ctx, query, in.role).Scan(&owner, &mayCreate, &serves)
	switch {
	case err != nil:
		return preflight.Result{}, err
	case !mayCreate:
		return preflight.Fail(name, "the role "+owner+" cannot create tables",
			"in this database, run `grant all on schema public to "+owner+" with grant option`"), nil
	case serves:
		return preflight.Warn(name, "the service has the owner's permissions, and pg_dump as the owner reads no notes",
			"give the service a role of its own; "+seeRecipe), nil
	}
	return preflight.Pass(name, owner+" migrates, and "+in.role+" serves"), nil
}

// extension creates a missing extension and rolls that back: no catalog shows what a provider allows.
func (in inspection) extension(ctx context.Context, extension string) (preflight.Result, error) {
	name := "PostgreSQL extension " + extension
	var schema string
	const query = "select coalesce(max(extnamespace::regnamespace::text), '') from pg_extension where extname = $1"
	err := in.conn.QueryRow(ctx, query, extension).Scan(&schema)
	switch {
	case err != nil:
		return preflight.Result{}, err
	case schema == "public":
		return preflight.Pass(name, "installed"), nil
	case schema != "":
		return preflight.Warn(name, "it is in the schema "+schema+", where migrations and searches may not find it",
			"run `alter extension "+extension+" set schema public`"), nil
	}
	_, err = in.conn.Exec(ctx, "begin; create extension if not exists "+extension)
	if _, err := in.conn.Exec(ctx, "rollback"); err != nil {
		return preflight.Result{}, err
	}
	refused, is := errors.AsType[*pgconn.PgError](err)
	if is && refused.Code != codeUniqueViolation { // that code means that another pod has just created it
		return preflight.Fail(name, "the owner cannot create "+extension+" ("+refused.Message+")",
			"install or allow it (on Azure, in azure.extensions), and run `create extension "+extension+
				"` in this database as an administrator"), nil
	}
	return preflight.Pass(name, "the owner can create it"), nil
}
