package transfer

import (
	"context"
	"io"
	"strings"
	"time"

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

// IsState reports whether an entry belongs to a State, and not to an archive.
func IsState(entry string) bool { return strings.HasPrefix(entry, "state/") }

// Loaders returns how to load each entry.
func (s State) Loaders() map[string]pgcopy.Table {
	all := map[string]pgcopy.Table{}
	for _, t := range s.Tables {
		all[stateEntry(t)] = t.Reencrypting(nil, s.Keys)
	}
	return all
}

// dump is Store.Dump for the state. A workspace that accepts writes has none to give.
func (s State) dump(ctx context.Context, of Request, begun func() error, to Writer) error {
	var tables []pgcopy.Table
	for _, t := range s.Tables {
		tables = append(tables, t.Reencrypting(s.Keys, nil))
	}
	return s.Freeze.Dump(ctx, of.Workspace, begun, tables, func(t pgcopy.Table) (io.Writer, error) {
		return to.Create(stateEntry(t), time.Time{})
	})
}
