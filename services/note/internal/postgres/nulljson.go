package postgres

import (
	"database/sql"
	"encoding/json/v2"
)

// NullJSON reads JSON into a new value, and null as nil.
func NullJSON[T any](to **T) sql.Scanner { return nullJSON[T]{to} }

type nullJSON[T any] struct{ to **T }

// Scan implements sql.Scanner.
func (n nullJSON[T]) Scan(src any) error {
	var text sql.NullString
	*n.to = nil
	if err := text.Scan(src); err != nil || !text.Valid {
		return err
	}
	return json.Unmarshal([]byte(text.String), n.to)
}
