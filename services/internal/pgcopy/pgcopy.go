// Package pgcopy copies a workspace's rows out of a table and into it, for archives. Imports gorm, pgx,
// errs, pg and secret.
package pgcopy

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
)

// Table says how to copy a tenant's rows out of a table and into it, as lines of JSON. The workspace's
// id is not part of them.
type Table struct {
	Name string
	// Columns are those that are copied. Order names the ones by which the lines are sorted.
	Columns []string
	Order   string
	// WorkspaceColumn has the workspace's id, if workspace_id does not.
	WorkspaceColumn string
	// Where selects the rows; empty for all.
	Where string
	// Out and In have expressions for columns that are stored in another way. Out reads from the table,
	// In from r, a row of the same type.
	Out, In map[string]string
	// Insert replaces the whole statement. $1 is the workspace's id, and $2 a JSON list of rows.
	Insert string
	// Encrypted is a column that secret.Keys has encrypted for the row's id. See Reencrypting.
	Encrypted string

	whole   bool // all columns
	convert func(line []byte) ([]byte, error)
}

const (
	// maxLine limits a row. A note has 1 MiB of text, and 4 MiB of comments, which JSON may write in a
	// longer way.
	maxLine = 64 << 20
	// loadBytes and loadRows limit what one statement inserts.
	loadBytes, loadRows = 1 << 20, 1_000
)

// Dump writes the rows of the workspace of tx, one line each.
func (t Table) Dump(tx *gorm.DB, to io.Writer) error {
	rows, err := tx.Statement.ConnPool.QueryContext(tx.Statement.Context, t.selection())
	if err != nil {
		return fmt.Errorf("read %s: %w", t.Name, err)
	}
	defer func() { _ = rows.Close() }() // Err returns the errors of reading
	var line []byte
	for rows.Next() {
		if err := rows.Scan(&line); err != nil {
			return fmt.Errorf("read %s: %w", t.Name, err)
		}
		if t.convert != nil {
			if line, err = t.convert(line); err != nil {
				return fmt.Errorf("read %s: %w", t.Name, err)
			}
		}
		if _, err := to.Write(append(line, '\n')); err != nil {
			return err
		}
	}
	if err := rows.Err(); err != nil {
		return fmt.Errorf("read %s: %w", t.Name, err)
	}
	return nil
}

func (t Table) workspaceColumn() string { return cmp.Or(t.WorkspaceColumn, "workspace_id") }

func (t Table) selection() string {
	columns := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		columns[i] = c
		if out := t.Out[c]; out != "" {
			columns[i] = out + " as " + c
		}
	}
	where := " where " + t.workspaceColumn() + " = " + pg.CurrentWorkspace
	if t.Where != "" {
		where += " and (" + t.Where + ")"
	}
	if t.whole {
		return "select (to_jsonb(r) - 'workspace_id')::text from " + t.Name + " r" + where + " order by " + t.Order
	}
	return "select row_to_json(r)::text from (select " + strings.Join(columns, ", ") + " from " + t.Name + where + ") r order by " + t.Order
}

func (t Table) insertion() string {
	if t.Insert != "" {
		return t.Insert
	}
	values := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		if values[i] = t.In[c]; values[i] == "" {
			values[i] = "r." + c
		}
	}
	more := slices.Clone(t.Columns)
	for c, in := range t.In { // columns that are not in the lines
		if !slices.Contains(t.Columns, c) {
			more, values = append(more, c), append(values, in)
		}
	}
	return "insert into " + t.Name + " (workspace_id, " + strings.Join(more, ", ") + ") select $1::uuid, " + strings.Join(values, ", ") +
		" from json_populate_recordset(null::" + t.Name + ", $2::json) r"
}

// Load inserts the rows of Dump into a workspace. Lines that are no such rows are errs.Invalid.
func (t Table) Load(tx *gorm.DB, workspaceID string, from io.Reader) error {
	lines := bufio.NewScanner(from)
	lines.Buffer(make([]byte, 0, 64<<10), maxLine)
	in := insertion{Table: t, tx: tx, workspace: workspaceID, statement: t.insertion()}
	for lines.Scan() {
		if err := in.add(bytes.TrimSpace(lines.Bytes())); err != nil {
			return err
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return errs.Invalid("invalid-archive", "Line %d of %s is too long.", in.line+1, t.Name)
	}
	if err := lines.Err(); err != nil {
		return err
	}
	return in.flush()
}

// insertion collects rows, and inserts many with each statement.
type insertion struct {
	Table
	tx        *gorm.DB
	workspace string
	statement string
	line      int    // the number of the last one
	rows      int    // that wait
	list      []byte // of them, in JSON
}

func (i *insertion) add(row []byte) (err error) {
	i.line++
	if len(row) == 0 || row[0] != '{' || row[len(row)-1] != '}' {
		return errs.Invalid("invalid-archive", "Line %d of %s is not a JSON object.", i.line, i.Name)
	}
	if i.line == 1 {
		if err := i.checkColumns(row); err != nil {
			return err
		}
	}
	if i.convert != nil {
		if row, err = i.convert(row); err != nil {
			return errs.Invalid("invalid-archive", "Line %d of %s cannot be read.", i.line, i.Name).WithCause(err)
		}
	}
	i.list = append(append(i.list, ','), row...)
	if i.rows++; i.rows < loadRows && len(i.list) < loadBytes {
		return nil
	}
	return i.flush()
}

func (i *insertion) flush() error {
	if i.rows == 0 {
		return nil
	}
	_, err := i.tx.Statement.ConnPool.ExecContext(i.tx.Statement.Context, i.statement, i.workspace, "["+string(i.list[1:])+"]")
	i.list, i.rows = i.list[:0], 0
	if err != nil {
		return i.wrong(i.line, err)
	}
	return nil
}

// checkColumns returns an error if line has a column that would be lost. All lines have the same ones.
func (t Table) checkColumns(line []byte) error {
	var row map[string]json.RawMessage
	if err := json.Unmarshal(line, &row); err != nil {
		return errs.Invalid("invalid-archive", "Line 1 of %s is not a JSON object.", t.Name)
	}
	for column := range row {
		if t.Insert == "" && !slices.Contains(t.Columns, column) {
			return errs.Invalid("newer-archive", "The archive was written by a newer Noteworks: this one does not know %.50q in %s.", column, t.Name)
		}
	}
	return nil
}

// wrong blames the lines before number for what the database says about data, and nothing else.
func (t Table) wrong(number int, err error) error {
	var pgErr *pgconn.PgError
	if errors.As(err, &pgErr) && (strings.HasPrefix(pgErr.Code, "22") || strings.HasPrefix(pgErr.Code, "23")) {
		return errs.Invalid("invalid-archive", "Up to line %d, %s does not fit: %s.", number, t.Name, pgErr.Message).WithCause(err)
	}
	return fmt.Errorf("write %s: %w", t.Name, err)
}
