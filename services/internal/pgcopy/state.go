package pgcopy

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"strings"

	"noteworks.dev/services/internal/secret"
)

// The tables of this file are for a move, in which both sides have the same version.

// Whole returns t with all its columns.
func (t Table) Whole() Table {
	t.whole = true
	t.Insert = `insert into ` + t.Name + ` select r.* from jsonb_array_elements($2::jsonb) line,
	jsonb_populate_record(null::` + t.Name + `, line || jsonb_build_object('workspace_id', $1::uuid)) r`
	return t
}

// Updating returns t for rows that are there already. Within the workspace, a line updates the row
// that has the same values in the key's columns.
func (t Table) Updating(key ...string) Table {
	match := ""
	for _, column := range key {
		match += " and t." + column + " = r." + column
	}
	t.Insert = `update ` + t.Name + ` t set (` + strings.Join(t.Columns, ", ") + `) = row(r.` + strings.Join(t.Columns, ", r.") + `)
from json_populate_recordset(null::` + t.Name + `, $2::json) r where t.` + t.workspaceColumn() + ` = $1` + match
	return t
}

// Jobs returns the table for the waiting jobs of some kinds. They are due at once.
func Jobs(kinds ...string) Table {
	return Table{
		Name: "river_job", Columns: []string{"kind", "queue", "args", "max_attempts"}, Order: "kind, args",
		Where: "finalized_at is null and kind in ('" + strings.Join(kinds, "', '") + "')",
		Insert: `insert into river_job (kind, queue, args, max_attempts, metadata)
select r.*, jsonb_build_object('workspace', $1::uuid) from json_to_recordset($2::json) as r (kind text, queue text, args jsonb, max_attempts smallint)`,
	}
}

// Reencrypting returns t with a Dump and a Load that change the keys of the column Encrypted. A value that from
// cannot decrypt is lost already, and stays as it is.
func (t Table) Reencrypting(from, to secret.Keys) Table {
	if t.Encrypted == "" {
		return t
	}
	t.convert = func(line []byte) ([]byte, error) {
		var (
			row        map[string]json.RawMessage
			id, digits string
		)
		if err := json.Unmarshal(line, &row); err != nil {
			return nil, err
		}
		if err := errors.Join(json.Unmarshal(row["id"], &id), json.Unmarshal(row[t.Encrypted], &digits)); err != nil {
			return nil, err
		}
		stored, err := hex.DecodeString(strings.TrimPrefix(digits, `\x`))
		if err != nil {
			return nil, err
		}
		if value, _, lost := from.Decrypt(id, stored); lost == nil {
			if stored, err = to.Encrypt(id, value); err != nil {
				return nil, err
			}
			row[t.Encrypted] = json.RawMessage(`"\\x` + hex.EncodeToString(stored) + `"`)
		}
		return json.Marshal(row)
	}
	return t
}
