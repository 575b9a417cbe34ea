package platformtest

import (
	"context"

	"connectrpc.com/connect"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
)

// FreezeWorkspace implements ArchiveService, for both services at once.
func (p *Platform) FreezeWorkspace(_ context.Context, req *connect.Request[archivev1.FreezeWorkspaceRequest]) (*connect.Response[archivev1.FreezeWorkspaceResponse], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	m, r := req.Msg, p.rows[req.Msg.GetWorkspaceId()]
	switch {
	case r == nil:
		return nil, Refusal(connect.CodeNotFound, "workspace-not-found", "", "There is no such workspace.")
	case m.GetDecidedAt() < r.decidedAt, m.GetDecidedAt() == r.decidedAt && m.GetFrozen() != r.frozen:
		return nil, Refusal(connect.CodeFailedPrecondition, "outdated-freeze", "", "A later call has decided.")
	}
	r.frozen, r.decidedAt = m.GetFrozen(), m.GetDecidedAt()
	return connect.NewResponse(&archivev1.FreezeWorkspaceResponse{}), nil
}

// Writable reports whether a workspace has people and is not frozen.
func (p *Platform) Writable() (is bool) {
	p.Rows(func(rows map[string]*Row) {
		for _, r := range rows {
			is = is || r.GetOwnerId() != "" && !r.frozen
		}
	})
	return is
}

// Fill gives a workspace its people, as the Job of a move does.
func (p *Platform) Fill(id string) {
	p.Rows(func(rows map[string]*Row) {
		if r := rows[id]; r != nil {
			r.OwnerId = "owner"
		}
	})
}

// Erase forgets all workspaces, as a stack without its volumes does.
func (p *Platform) Erase() { p.Rows(func(rows map[string]*Row) { clear(rows) }) }
