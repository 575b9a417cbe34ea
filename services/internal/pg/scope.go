package pg

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// CurrentWorkspace is SQL for the id of the transaction's workspace; null without one. The policies
// have the same expression, so PostgreSQL plans both conditions as one.
const CurrentWorkspace = `nullif(current_setting('noteworks.workspace_id', true), '')::uuid`

// WorkspaceColumner is a model whose table has no column workspace_id.
type WorkspaceColumner interface {
	// WorkspaceColumn returns the column with the workspace's id, or "" if the rows belong to none.
	WorkspaceColumn() string
}

const acrossWorkspacesKey = "pg:across_workspaces"

// AcrossWorkspaces starts a statement to which gorm does not add the workspace. Row-level security
// still applies.
func AcrossWorkspaces(tx *gorm.DB) *gorm.DB { return tx.Set(acrossWorkspacesKey, true) }

// workspaceScope is the gorm plugin that limits every select, update, delete and upsert to the
// transaction's workspace, independently of row-level security. It covers the statement's own table,
// also in a subquery that gorm builds. Tables in SQL text, such as a join, need their own condition.
type workspaceScope struct{}

func plugins() map[string]gorm.Plugin {
	return map[string]gorm.Plugin{workspaceScope{}.Name(): workspaceScope{}}
}

// Name implements gorm.Plugin.
func (workspaceScope) Name() string { return "pg:workspace" }

// Initialize implements gorm.Plugin. The condition is added while the SQL is written, because gorm
// adds a model's key only just before that.
func (s workspaceScope) Initialize(db *gorm.DB) error {
	db.ClauseBuilders[clause.Where{}.Name()] = withStatement(buildWhere)
	db.ClauseBuilders[clause.OnConflict{}.Name()] = withStatement(buildOnConflict)
	return errors.Join(
		db.Callback().Query().Before("gorm:query").Register(s.Name(), ensureWhere),
		db.Callback().Row().Before("gorm:row").Register(s.Name(), ensureWhere),
		db.Callback().Update().Before("gorm:update").Register(s.Name(), ensureWhere),
		db.Callback().Delete().Before("gorm:delete").Register(s.Name(), ensureWhere),
	)
}

func withStatement(build func(clause.Clause, *gorm.Statement)) clause.ClauseBuilder {
	return func(c clause.Clause, builder clause.Builder) {
		stmt, ok := builder.(*gorm.Statement)
		if !ok {
			_ = builder.AddError(fmt.Errorf("cannot add the workspace to a %T", builder))
			return
		}
		build(c, stmt)
	}
}

// ensureWhere makes gorm call buildWhere for a statement without a condition, too. That disables
// gorm's own guard against such a write, so buildWhere has one.
func ensureWhere(db *gorm.DB) { db.Statement.AddClauseIfNotExists(clause.Where{}) }

func buildWhere(c clause.Clause, stmt *gorm.Statement) {
	where, _ := c.Expression.(clause.Where) // no other clause has this name
	isWrite := slices.Contains(stmt.BuildClauses, "UPDATE") || slices.Contains(stmt.BuildClauses, "DELETE")
	if isWrite && !stmt.AllowGlobalUpdate && (len(where.Exprs) == 0 || hasPartialKey(stmt)) {
		_ = stmt.AddError(gorm.ErrMissingWhereClause)
		return
	}
	where = scoped(stmt, where)
	if len(where.Exprs) > 0 {
		c.Expression = where
		c.Build(stmt)
	}
}

func buildOnConflict(c clause.Clause, stmt *gorm.Statement) {
	if upsert, ok := c.Expression.(clause.OnConflict); ok && !upsert.DoNothing {
		upsert.Where = scoped(stmt, upsert.Where)
		c.Expression = upsert
	}
	c.Build(stmt)
}

// scoped returns "the row is the workspace's and (where)".
func scoped(stmt *gorm.Statement, where clause.Where) clause.Where {
	column := workspaceColumn(stmt)
	if _, across := stmt.Settings.Load(acrossWorkspacesKey); across || column == "" {
		return where
	}
	own := clause.Expr{SQL: stmt.Quote(clause.Column{Table: stmt.Table, Name: column}) + " = " + CurrentWorkspace}
	if len(where.Exprs) == 0 {
		return clause.Where{Exprs: []clause.Expression{own}}
	}
	return clause.Where{Exprs: []clause.Expression{own, parenthesized{where}}}
}

// workspaceColumn assumes that a table is a tenant's unless its model says otherwise, so an omission
// causes an error and no leak.
func workspaceColumn(stmt *gorm.Statement) string {
	if stmt.TableExpr != nil && strings.HasPrefix(stmt.TableExpr.SQL, "(") {
		return "" // a subquery has its own condition
	}
	if stmt.Schema != nil && stmt.Schema.Table == stmt.Table {
		if model, ok := reflect.New(stmt.Schema.ModelType).Interface().(WorkspaceColumner); ok {
			return model.WorkspaceColumn()
		}
	}
	return "workspace_id"
}

// hasPartialKey reports whether a model has a part of its key, and an empty id. gorm would leave that
// id out, and update all rows that match the rest. Only the workspace's id may be missing.
func hasPartialKey(stmt *gorm.Statement) bool {
	model := reflect.Indirect(reflect.ValueOf(stmt.Model))
	if stmt.Schema == nil || model.Kind() != reflect.Struct {
		return false
	}
	var hasValue, hasEmptyID bool
	for _, field := range stmt.Schema.PrimaryFields {
		if _, isZero := field.ValueOf(stmt.Context, model); !isZero {
			hasValue = true
		} else if field.DBName != "workspace_id" {
			hasEmptyID = true
		}
	}
	return hasValue && hasEmptyID
}

// parenthesized keeps an "or" in a condition from escaping the workspace. gorm adds parentheses only
// if it finds the word between two spaces.
type parenthesized struct{ where clause.Where }

// Build implements clause.Expression.
func (p parenthesized) Build(builder clause.Builder) {
	_ = builder.WriteByte('(') // it writes to a strings.Builder
	p.where.Build(builder)
	_ = builder.WriteByte(')')
}
