package embeddedpg

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
)

// keepOld is how long the files of the earlier version stay. With them and the earlier program, one can
// go back.
const keepOld = 14 * 24 * time.Hour

// next is where the data is rebuilt for this version. It has the cluster's place only when it is whole.
func (h home) next() home {
	return home{dir: filepath.Join(h.dir, "next"), account: h.account, handle: h.handle}
}

func (h home) old(major int) string { return h.cluster() + "-" + strconv.Itoa(major) }

// major returns the major version of the cluster; 0 if there is none.
func (h home) major() (int, error) {
	text, err := os.ReadFile(filepath.Join(h.cluster(), "PG_VERSION"))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(strings.TrimSpace(string(text)))
}

// moveOn rebuilds the data for this version of PostgreSQL, if an earlier one wrote it. If it is
// interrupted, the next start repeats or finishes it.
func (s *Server) moveOn(ctx context.Context) error {
	want, err := s.bin.major()
	if err != nil {
		return err
	}
	have, err := s.home.major()
	if err != nil {
		return err
	}
	if have == 0 { // interrupted between the two renames below, or the first start
		if err := os.Rename(s.home.next().cluster(), s.home.cluster()); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return os.RemoveAll(s.home.next().dir)
	}
	if have == want {
		return s.dropOld()
	}
	if have > want {
		return fmt.Errorf("it is of PostgreSQL %d, and this program has %d: start the newer program that wrote it", have, want)
	}
	s.log.WarnContext(ctx, fmt.Sprintf("moving the data on from PostgreSQL %d to %d; this can take minutes", have, want))
	if err := s.rebuild(ctx, have); err != nil {
		return fmt.Errorf("move it on from PostgreSQL %d to %d: %w", have, want, err)
	}
	old := s.home.old(have)
	if err := errors.Join(os.RemoveAll(old), os.Rename(s.home.cluster(), old), os.Rename(s.home.next().cluster(), s.home.cluster())); err != nil {
		return err
	}
	s.log.WarnContext(ctx, "the data was upgraded; its old files are kept for two weeks in "+old)
	return errors.Join(os.Chtimes(old, time.Now(), time.Now()), os.RemoveAll(s.home.next().dir))
}

// dropOld deletes the files of earlier versions that have been kept long enough.
func (s *Server) dropOld() error {
	found, err := filepath.Glob(s.home.cluster() + "-*")
	if err != nil {
		return err
	}
	for _, dir := range found {
		if info, err := os.Stat(dir); err != nil || time.Since(info.ModTime()) < keepOld {
			continue
		}
		if err := os.RemoveAll(dir); err != nil {
			return err
		}
	}
	return nil
}

// previous returns the programs of an earlier major version, which are in a folder beside this one's.
func (s *Server) previous(major int) (binaries, error) {
	own, err := binariesIn(s.given)
	if err != nil {
		return binaries{}, err
	}
	beside := own.dir + "-" + strconv.Itoa(major)
	found, err := prepareBinaries(beside, s.home.account)
	if errors.Is(err, ErrNoBinaries) {
		return found, fmt.Errorf("it needs the programs of PostgreSQL %d: copy the folder postgres of the earlier package to %s, and start again", major, beside)
	}
	return found, err
}

// rebuild copies all roles and databases into a new cluster, and compares them.
func (s *Server) rebuild(ctx context.Context, have int) error {
	earlier, err := s.previous(have)
	if err != nil {
		return err
	}
	password, err := s.home.readPassword()
	if err != nil {
		return err
	}
	next := s.home.next()
	if err := errors.Join(os.RemoveAll(next.dir), os.Mkdir(next.dir, 0o700), next.account.own(next.dir), next.writePassword(password)); err != nil {
		return err
	}
	if err := next.initdb(ctx, s.bin, next.cluster()); err != nil {
		return err
	}
	from := &Server{log: s.log, bin: earlier, home: s.home, password: password}
	to := &Server{log: s.log, bin: s.bin, home: next, password: password}
	for _, server := range []*Server{from, to} {
		if server.socket, err = server.home.makeSocketDir(); err != nil {
			return err
		}
		defer func() { _ = os.RemoveAll(server.socket) }()
		if err := server.boot(ctx); err != nil {
			return err
		}
		defer func() { _ = server.shutdown(context.WithoutCancel(ctx)) }() // again after a success, which does nothing
	}
	if err := copyAll(ctx, from, to); err != nil {
		return err
	}
	return errors.Join(from.shutdown(ctx), to.shutdown(ctx))
}

func copyAll(ctx context.Context, from, to *Server) error {
	// Roles have only what EnsureRole gives them.
	roles, err := texts(ctx, from, "postgres", `select format('create role %I login password %L', rolname, rolpassword) from pg_authid where rolcanlogin and rolname <> $1`, superuser)
	if err != nil {
		return err
	}
	err = to.admin(ctx, func(conn *pgx.Conn) error {
		for _, statement := range roles {
			if _, err := conn.Exec(ctx, statement); err != nil {
				return fmt.Errorf("copy a role: %w", err)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	databases, err := texts(ctx, from, "postgres", "select datname from pg_database where not datistemplate and datname <> $1", "postgres")
	if err != nil {
		return err
	}
	for _, database := range databases {
		if err := copyDatabase(ctx, from, to, database); err != nil {
			return fmt.Errorf("database %s: %w", database, err)
		}
	}
	return nil
}

func copyDatabase(ctx context.Context, from, to *Server, database string) error {
	file := filepath.Join(to.home.dir, "dump")
	named := to.home.forProgram(file)
	err := to.run(ctx, "pg_dump", from, "--format=custom", "--compress=0", "--file="+named, "--dbname="+database)
	if err != nil {
		return err
	}
	if err := to.run(ctx, "pg_restore", to, "--create", "--exit-on-error", "--dbname=postgres", named); err != nil {
		return err
	}
	if err := os.Remove(file); err != nil {
		return err
	}
	before, err := rows(ctx, from, database)
	if err != nil {
		return err
	}
	after, err := rows(ctx, to, database)
	if err != nil {
		return err
	}
	if before != after {
		return errors.New("the copy has other rows than the original")
	}
	_, err = texts(ctx, to, database, "analyze")
	return err
}

// run runs a program of this server's version on the databases of at.
func (s *Server) run(ctx context.Context, program string, at *Server, args ...string) error {
	cmd := exec.CommandContext(ctx, filepath.Join(s.bin.dir, "bin", program), args...)
	s.home.prepare(cmd)
	cmd.Env = append(cmd.Env, "PGHOST="+at.socket, "PGUSER="+superuser, "PGPASSWORD="+at.password)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", program, err, out)
	}
	return nil
}

// rows returns the names of all tables with their numbers of rows.
func rows(ctx context.Context, s *Server, database string) (string, error) {
	tables, err := texts(ctx, s, database, `select format('select %L || count(*) from %s', oid::regclass || ' ', oid::regclass) from pg_class
		where relkind = 'r' and relnamespace not in ('pg_catalog'::regnamespace, 'information_schema'::regnamespace) order by oid::regclass::text collate "C"`)
	if err != nil || len(tables) == 0 {
		return "", err
	}
	counted, err := texts(ctx, s, database, strings.Join(tables, " union all "))
	return strings.Join(counted, "\n"), err
}

// texts returns the first column of a query's rows.
func texts(ctx context.Context, s *Server, database, query string, args ...any) ([]string, error) {
	conn, err := pgx.Connect(ctx, s.URL(database, superuser, s.password))
	if err != nil {
		return nil, err
	}
	defer func() { _ = conn.Close(context.WithoutCancel(ctx)) }() // it has no open statements
	found, err := conn.Query(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(found, pgx.RowTo[string])
}
