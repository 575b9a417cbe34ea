package migration

import (
	"context"
	_ "embed"
	"errors"
	"fmt"

	"github.com/pressly/goose/v3/database"
)

// grantsSQL sets the rights of one role, whatever they were before.
//
//go:embed grants.sql
var grantsSQL string

// grantingStore commits each migration together with the rights on what it has created. Pods of the
// earlier version keep running, and a new trigger or function can lead them to a new table at once.
// PostgreSQL's default privileges would also open the partitions, which grants.sql keeps closed.
type grantingStore struct {
	database.StoreExtender
	role string
}

// newStore returns goose's record of the applied migrations.
func newStore(role string) (database.Store, error) {
	store, err := database.NewStore(database.DialectPostgres, "goose_db_version")
	if err != nil || role == "" {
		return store, err
	}
	extended, ok := store.(database.StoreExtender)
	if !ok {
		return nil, errors.New("goose's store cannot check whether its table exists")
	}
	return grantingStore{extended, role}, nil
}

// Insert is the last step in a migration's transaction.
func (s grantingStore) Insert(ctx context.Context, tx database.DBTxConn, req database.InsertRequest) error {
	if err := grant(ctx, tx, s.role); err != nil {
		return err
	}
	return s.StoreExtender.Insert(ctx, tx, req)
}

// grant gives the role its rights on everything that the owner has created. They change in one
// statement, so that a running service never loses a right temporarily. conn must be a single connection.
func grant(ctx context.Context, conn database.DBTxConn, role string) error {
	_, err := conn.ExecContext(ctx, "select set_config('noteworks.grantee', $1, false)", role)
	if err == nil {
		_, err = conn.ExecContext(ctx, grantsSQL)
	}
	if err != nil {
		return fmt.Errorf("grants to %s: %w", role, err)
	}
	return nil
}
