package pgtest

import (
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/internal/pgcopy"
)

// Disposition says what a restore and a move do with a column or a kind of job.
type Disposition string

// Values of Disposition.
const (
	// Archived data is in the archive.
	Archived Disposition = "archived"
	// Moved data is lost in a restore, and kept in a move.
	Moved Disposition = "moved"
	// Derived data is calculated again in the target, or has no meaning there.
	Derived Disposition = "derived"
	// Dropped data is lost in both.
	Dropped Disposition = "dropped"
)

// Declaration gives some columns or kinds of job their disposition.
type Declaration struct {
	Is Disposition
	// Why is the reason. For Moved and Dropped, it is a row of the manual's table of losses.
	Why string
	// Columns has the names of columns, with spaces between them, by table. There is no wildcard.
	Columns map[string]string
	// Jobs has kinds of job, with spaces between them.
	Jobs string
}

// Declared is what a service's archives and moves copy, and what it declares about the rest.
type Declared struct {
	// Service is its name and its folder below services.
	Service string
	// Archived and ArchivedJobs need no declaration in Rest. Moved does, because it can copy whole tables.
	Archived, Moved []pgcopy.Table
	ArchivedJobs    []string
	Rest            []Declaration
}

// root is the repository, seen from a package in services/NAME/internal.
const root = "../../../.."

// RequireDeclared fails unless each column and each kind of job has exactly one disposition, which
// agrees with what is copied and with docs/reference/archive.md. Workspace ids need none.
func (w *World) RequireDeclared(t testing.TB, d Declared) {
	t.Helper()
	d.Rest = slices.Concat(d.Rest, sharedDeclarations())
	declared := d.dispositions(t)
	for _, name := range slices.Concat(w.columns(t), jobKinds(t, d.Service)) {
		is, found := declared[name]
		delete(declared, name)
		switch {
		case !found:
			t.Errorf("%s is not declared as archived, moved, derived or dropped", name)
		case is == Moved && !d.moves(name):
			t.Errorf("%s is declared as moved, but a move does not copy it", name)
		case is == Dropped && d.moves(name):
			t.Errorf("%s is declared as dropped, but a move copies it", name)
		}
	}
	for name := range declared {
		t.Errorf("%s is declared, but does not exist", name)
	}
	if inManual, lost := lossesInManual(t, d.Service), d.losses(); !maps.Equal(inManual, lost) {
		t.Errorf("the manual lists the losses\n%v\nbut these are declared:\n%v", inManual, lost)
	}
}

// jobPrefix sets the kinds of job apart from the columns, whose names are "table.column".
const jobPrefix = "the job "

func (d Declared) dispositions(t testing.TB) map[string]Disposition {
	t.Helper()
	all := map[string]Disposition{}
	add := func(is Disposition, prefix string, names []string) {
		for _, name := range names {
			if earlier, twice := all[prefix+name]; twice {
				t.Errorf("%s is declared as %s and as %s", prefix+name, earlier, is)
			}
			all[prefix+name] = is
		}
	}
	for _, table := range d.Archived {
		add(Archived, table.Name+".", table.Columns)
	}
	add(Archived, jobPrefix, d.ArchivedJobs)
	for _, one := range d.Rest {
		if one.Why == "" {
			t.Errorf("%+v has no reason", one)
		}
		for table, columns := range one.Columns {
			add(one.Is, table+".", strings.Fields(columns))
		}
		add(one.Is, jobPrefix, strings.Fields(one.Jobs))
	}
	return all
}

func (d Declared) moves(name string) bool {
	kind, isJob := strings.CutPrefix(name, jobPrefix)
	table, column, _ := strings.Cut(name, ".")
	return slices.ContainsFunc(d.Moved, func(m pgcopy.Table) bool {
		if isJob {
			return m.Name == "river_job" && strings.Contains(m.Where, "'"+kind+"'")
		}
		isWhole := len(m.Columns) == 0
		return m.Name == table && (isWhole || slices.Contains(m.Columns, column))
	})
}

func (d Declared) losses() map[string]Disposition {
	all := map[string]Disposition{}
	for _, one := range d.Rest {
		if one.Is == Moved || one.Is == Dropped {
			all[one.Why] = one.Is
		}
	}
	return all
}

func (w *World) columns(t testing.TB) (all []string) {
	t.Helper()
	err := w.Superuser.QueryRow(t.Context(), `
select array_agg(c.relname || '.' || a.attname order by c.relname, a.attnum)
from pg_class c join pg_attribute a on a.attrelid = c.oid
where c.relnamespace = 'public'::regnamespace and c.relkind in ('r', 'p') and not c.relispartition
	and a.attnum > 0 and not a.attisdropped and a.attname <> 'workspace_id'`).Scan(&all)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// jobKind finds the method of job.Job, and calls of job.Runner.Every.
var jobKind = regexp.MustCompile(`\) Kind\(\) string \{\s*return "?([^"\s]+)|jobs\.Every\([^,]+,\s*"?([^",]+)`)

// jobKinds reads a service's source, because a running service registers some jobs only with certain settings.
func jobKinds(t testing.TB, service string) (all []string) {
	t.Helper()
	source := os.DirFS(root + "/services/" + service)
	err := fs.WalkDir(source, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(source, path)
		for _, match := range jobKind.FindAllStringSubmatch(string(text), -1) {
			all = append(all, jobPrefix+match[1]+match[2])
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// lossRow is a row of the manual's table of losses.
var lossRow = regexp.MustCompile(`(?m)^\| (.+) \| (kept|lost) \| (user|note|both) \|$`)

func lossesInManual(t testing.TB, service string) map[string]Disposition {
	t.Helper()
	manual, err := os.ReadFile(root + "/docs/reference/archive.md")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]Disposition{}
	for _, row := range lossRow.FindAllStringSubmatch(string(manual), -1) {
		if row[3] == service || row[3] == "both" {
			all[row[1]] = map[string]Disposition{"kept": Moved, "lost": Dropped}[row[2]]
		}
	}
	return all
}

// sharedDeclarations are for the tables that both services have.
func sharedDeclarations() []Declaration {
	return []Declaration{
		{Is: Archived, Why: "it is in the manifest", Columns: map[string]string{"data_identities": "data_id"}},
		{Is: Derived, Why: "the operator sets them", Columns: map[string]string{
			"data_identities": "recoveries",
			"freezes":         "frozen decided_at",
		}},
		{Is: Derived, Why: "a job that is archived or moved is added anew", Columns: map[string]string{
			"river_job": `id state attempt max_attempts attempted_at created_at finalized_at scheduled_at priority
				args attempted_by errors kind metadata queue tags unique_key unique_states`,
		}},
		{Is: Derived, Why: "each database has its own", Columns: map[string]string{
			"goose_db_version":   "id version_id is_applied tstamp",
			"river_leader":       "elected_at expires_at leader_id name",
			"river_notification": "id created_at payload topic",
			"river_queue":        "name created_at metadata paused_at updated_at",
		}},
		{Is: Dropped, Why: "past events, including failed ones", Columns: map[string]string{
			"inbox":            "consumer event_id processed_at parked",
			"inbox_mark":       "consumer seq event_id cursor",
			"outbox":           "id lane created_at event_id type key occurred_at audience traceparent tracestate data",
			"outbox_forgotten": "id lane type due_at done_at",
		}},
	}
}
