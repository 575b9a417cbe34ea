package transfer

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/freeze"
	"noteworks.dev/services/internal/pgcopy"
	"noteworks.dev/services/internal/secret"
)

// State is what a move copies besides the archive: sessions, secrets and work that waits. It passes from one stack
// to the other and is never stored. Its secrets are decrypted on the way.
type State struct {
	Freeze freeze.Switch
	Keys   secret.Keys
	Tables []pgcopy.Table
}

func stateEntry(t pgcopy.Table) string { return "state/" + t.Name + ".jsonl" }

// Loaders returns how to load each entry.
func (s State) Loaders() map[string]pgcopy.Table {
	all := map[string]pgcopy.Table{}
	for _, t := range s.Tables {
		all[stateEntry(t)] = t.Reencrypting(nil, s.Keys)
	}
	return all
}

// dump is Store.Dump for the state. A workspace that accepts writes has none to give.
func (s State) dump(ctx context.Context, workspace string, begun func() error, to Writer) error {
	return s.Freeze.DB.Snapshot(ctx, workspace, func(tx *gorm.DB) error {
		frozen, err := freeze.Is(tx)
		if err != nil {
			return err
		}
		if !frozen {
			return errs.Conflict("not-frozen", "The workspace still accepts writes.")
		}
		if err := begun(); err != nil {
			return err
		}
		for _, t := range s.Tables {
			w, err := to.Create(stateEntry(t), time.Time{})
			if err != nil {
				return err
			}
			if err := t.Reencrypting(s.Keys, nil).Dump(tx, w); err != nil {
				return err
			}
		}
		return nil
	})
}
