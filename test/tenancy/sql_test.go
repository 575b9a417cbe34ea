package tenancy

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// crossing lists the statements that cross workspaces, by their file or SQL function.
// They have row-level security policies of their own.
func crossing() map[string][]string {
	return map[string][]string{
		// The relay publishes the events of all workspaces, deletes old ones, and keeps a list of those to erase.
		"internal/outbox/journal.go": slices.Repeat([]string{"from outbox"}, 5),
		"internal/outbox/status.go":  {"from outbox", "from outbox"},
		"internal/outbox/trim.go":    {"delete from outbox", "from outbox"},
		"internal: outbox_rotate":    {"from outbox", "from outbox", "delete from outbox"},
		"internal/outbox/forget.go": {
			"update outbox_forgotten", "from outbox_forgotten",
			"delete from outbox_forgotten", "update outbox_forgotten",
		},
		// The runner asks whether any job is due, metrics count all jobs, and periodic jobs find their workspaces.
		"internal/job/idle.go":               slices.Repeat([]string{"from river_job"}, 3),
		"internal/job/meter.go":              {"join river_job"},
		"note/internal/postgres/postgres.go": {"AcrossWorkspaces"},
		"user/internal/postgres/postgres.go": {"AcrossWorkspaces"},
		// The indexer finds the workspace of its next turn, and its metric counts all marks.
		"note/internal/index/indexer.go": slices.Repeat([]string{"from note_search_queue"}, 3),
		// The check of row-level security counts the workspaces.
		"note/internal/postgres/schema.go": {"from workspaces"},
		"user/internal/postgres/schema.go": {"from slugs"},
		// A host, a slug or a claim leads to its workspace.
		"user/internal/workspace/rows.go":      {"AcrossWorkspaces", "AcrossWorkspaces"},
		"user/internal/workspace/isolation.go": {"AcrossWorkspaces"},
	}
}

func TestSQLNamesTheWorkspaceWhereverItUsesATenantsTable(t *testing.T) {
	t.Parallel()
	tables, texts := readSchemas(t)
	if !tables["notes"] || !tables["sessions"] {
		t.Fatalf("the tenants' tables are %v", tables)
	}
	found := map[string][]string{}
	for name, source := range sources(t, ".go") {
		texts[name] = stringsIn(t, source)
		for range strings.Count(source, "pg.AcrossWorkspaces(") {
			found[name] = append(found[name], "AcrossWorkspaces")
		}
	}
	for name, all := range texts {
		for _, text := range all {
			found[name] = append(found[name], unscoped(text, tables)...)
		}
		if want := crossing()[name]; !slices.Equal(found[name], want) {
			t.Errorf("%s: %q lack a condition such as own(workspace_id); listed are %q", name, found[name], want)
		}
	}
	for name := range crossing() {
		if texts[name] == nil {
			t.Errorf("%s is listed, and does not exist", name)
		}
	}
}

func TestOnlyTheConditionOfTheTableItselfCounts(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int{
		`delete from notes where own(workspace_id) and id = $1`:               0,
		`update notes n set title = '' where n.workspace_id = $1`:             0,
		`select from notes a join notes b on b.workspace_id = a.workspace_id`: 1,
		`DELETE FROM notes`:      1,
		`truncate notes`:         1,
		`delete from ` + dynamic: 1,
		`update notes set title = '' returning workspace_id`:                           1,
		`delete from notes where id in (select id from notes where own(workspace_id))`: 1,
		`with a as (delete from notes) delete from notes where own(workspace_id)`:      1,
		`select from notes union select from notes where own(workspace_id)`:            1,
		`delete from notes where own(workspace_id) and id = $1 or id = $2`:             1,
		`delete from notes a using notes b where own(a.workspace_id) and a.id = b.id`:  1,
	} {
		if got := unscoped(text, map[string]bool{"notes": true}); len(got) != want {
			t.Errorf("%s: %q", text, got)
		}
	}
}

// dynamic stands for a part of a string that is not a literal.
const dynamic = "_dynamic_"

var (
	tableUse = regexp.MustCompile(`\b(delete\s+from|update|truncate|from|join|using)\s+"?(\w+)"?`)
	alias    = regexp.MustCompile(`^ (?:as )?(\w+)`)
	keyword  = regexp.MustCompile(`^(where|set|join|left|on|using|order|group|limit|for|` + dynamic + `)$`)
	verb     = regexp.MustCompile(`\b(select|delete|set|join|truncate)\b`)
	queryEnd = regexp.MustCompile(`[);]|\b(union|except|intersect|on conflict)\b`)
	ownCall  = regexp.MustCompile(`\bown\(([\w.]+)\)`)
	nested   = regexp.MustCompile(`\([^()]*\)`)
	looseOr  = regexp.MustCompile(`(?s)\bwhere\b.*\bor\b`)
	comment  = regexp.MustCompile(`--.*`)
	rowTable = regexp.MustCompile(`(?:create|alter) table (\w+)[^;]*\bworkspace_id\s+uuid`)
	function = regexp.MustCompile(`(?s)create (?:or replace )?function (\w+)(.*?(?:\$\$;|\nend;|\nreturn [^;]*;))`)
	dropping = regexp.MustCompile(`drop function ([\w, ]+)`)
)

// unscoped returns the uses of tenants' tables whose own query has no condition on the workspace. It is
// no SQL parser: it misses a table after a comma and a read of a table whose name is computed.
// It trusts the value that workspace_id is compared with.
func unscoped(text string, tables map[string]bool) (uses []string) {
	text = ownCall.ReplaceAllString(strings.ToLower(text), "$1 = own")
	if !verb.MatchString(text) {
		return nil
	}
	for _, at := range tableUse.FindAllStringSubmatchIndex(text, -1) {
		table, rest := text[at[4]:at[5]], text[at[1]:]
		isWrite := !slices.Contains([]string{"from", "join", "using"}, text[at[2]:at[3]])
		isTenants := tables[table] || table == dynamic && isWrite
		if !isTenants || strings.HasSuffix(text[:at[0]], "for ") {
			continue
		}
		for nested.MatchString(rest) {
			rest = nested.ReplaceAllString(rest, "")
		}
		rest = queryEnd.Split(rest, 2)[0]
		column := `(\s|` + table + `\.)`
		if name := alias.FindStringSubmatch(rest); name != nil && !keyword.MatchString(name[1]) {
			column = `\s` + name[1] + `\.`
		}
		column += `(workspace_id = |id = own|` + dynamic + ` = \$1)`
		if !regexp.MustCompile(column).MatchString(rest) || looseOr.MatchString(rest) {
			uses = append(uses, text[at[0]:at[1]])
		}
	}
	return uses
}

// readSchemas returns the tables with a workspace_id, and the latest text of each SQL function.
func readSchemas(t *testing.T) (tables map[string]bool, functions map[string][]string) {
	tables, functions = map[string]bool{}, map[string][]string{}
	for name, source := range sources(t, ".sql") {
		service, _, _ := strings.Cut(name, "/")
		up, _, _ := strings.Cut(source, "+goose Down")
		up = comment.ReplaceAllString(up, "")
		for _, m := range rowTable.FindAllStringSubmatch(up, -1) {
			tables[m[1]] = true
		}
		for _, m := range dropping.FindAllStringSubmatch(up, -1) {
			for dropped := range strings.SplitSeq(m[1], ", ") {
				delete(functions, service+": "+dropped)
			}
		}
		for _, m := range function.FindAllStringSubmatch(up, -1) {
			functions[service+": "+m[1]] = []string{m[2]}
		}
	}
	return tables, functions
}

// sources yields the names and contents of the services' files with an extension, in order, without tests.
func sources(t *testing.T, extension string) func(yield func(name, content string) bool) {
	services := os.DirFS("../../services")
	skipped := regexp.MustCompile(`^(api|internal/testing)/|_test\.go$`)
	return func(yield func(name, content string) bool) {
		err := fs.WalkDir(services, ".", func(name string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(name) != extension || skipped.MatchString(name) {
				return err
			}
			content, err := fs.ReadFile(services, name)
			if err == nil && !yield(name, string(content)) {
				return fs.SkipAll
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// stringsIn returns the strings of a Go file. A concatenation is one string.
func stringsIn(t *testing.T, source string) (all []string) {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	joined := map[ast.Node]bool{}
	var textOf func(ast.Node) string
	textOf = func(node ast.Node) string {
		joined[node] = true
		if sum, ok := node.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
			return textOf(sum.X) + textOf(sum.Y)
		}
		if literal, ok := node.(*ast.BasicLit); ok && literal.Kind == token.STRING {
			text, _ := strconv.Unquote(literal.Value)
			return comment.ReplaceAllString(text, "")
		}
		return dynamic
	}
	for node := range ast.Preorder(file) {
		if joined[node] {
			continue
		}
		if text := textOf(node); text != dynamic {
			all = append(all, text)
		}
	}
	return all
}
