package postgres

import (
	"slices"
	"strconv"
	"strings"
)

// Named has the arguments of a statement that names them as psql does, so that it can be pasted there:
//
//	set noteworks.workspace_id = '…';
//	\set person 0190a5b4-…
//	select * from notes_of(:'person');
//
// Pass it as the only argument of Exec, Row, Rows or Each. It may have more than the statement uses.
type Named map[string]any

// bind numbers the arguments of a statement if they are Named. It panics if one is missing.
func bind(statement string, args []any) (string, []any) {
	if len(args) != 1 {
		return statement, args
	}
	named, isNamed := args[0].(Named)
	if !isNamed {
		return statement, args
	}
	var (
		numbered strings.Builder
		names    []string
		values   []any
	)
	for {
		before, after, found := strings.Cut(statement, ":'")
		numbered.WriteString(before)
		if !found {
			return numbered.String(), values
		}
		name, rest, _ := strings.Cut(after, "'")
		value, given := named[name]
		if !given {
			panic("postgres: no argument " + name)
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
			values = append(values, value)
		}
		numbered.WriteString("$" + strconv.Itoa(slices.Index(names, name)+1))
		statement = rest
	}
}
