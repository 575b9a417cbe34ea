package platformtest

import (
	"cmp"
	"context"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/proto"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// notes is a workspace in the database notes. Each letter of text stands for a note.
type notes struct {
	identity *workspacev1.DataIdentity
	frozen   bool
	text     string
}

func (p *Platform) notesOf(r *Row) *notes {
	p.notes[r.GetWorkspaceId()] = cmp.Or(p.notes[r.GetWorkspaceId()], &notes{})
	return p.notes[r.GetWorkspaceId()]
}

func (p *Platform) identify(r *Row, identity *workspacev1.DataIdentity) {
	if r.UserData.Identity == nil {
		r.UserData.Identity = identity
		p.notesOf(r).identity = cmp.Or(p.notesOf(r).identity, identity)
	}
}

func (p *Platform) messageOf(r *Row) *workspacev1.Workspace {
	m, n := proto.CloneOf(r.Workspace), p.notesOf(r)
	m.NoteData = &workspacev1.DataState{Identity: n.identity, Frozen: n.frozen}
	m.Usage.Notes += int32(len(n.text))
	if p.NotesDown.Load() {
		m.NoteData, m.Usage.AsOf = nil, nil
	}
	return m
}

// FreezeWorkspace implements ArchiveService, for both services at once.
func (p *Platform) FreezeWorkspace(
	_ context.Context, req *connect.Request[archivev1.FreezeWorkspaceRequest],
) (*connect.Response[archivev1.FreezeWorkspaceResponse], error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	m, r := req.Msg, p.rows[req.Msg.GetWorkspaceId()]
	switch {
	case r == nil:
		return nil, Refusal(connect.CodeNotFound, "workspace-not-found", "", "There is no such workspace.")
	case m.GetDecidedAt() < r.decidedAt, m.GetDecidedAt() == r.decidedAt && m.GetFrozen() != r.UserData.Frozen:
		return nil, Refusal(connect.CodeFailedPrecondition, "outdated-freeze", "", "A later call has decided.")
	}
	r.UserData.Frozen, r.decidedAt = m.GetFrozen(), m.GetDecidedAt()
	p.notesOf(r).frozen = m.GetFrozen()
	return connect.NewResponse(&archivev1.FreezeWorkspaceResponse{}), nil
}

// Writable reports whether a workspace has people and is not frozen.
func (p *Platform) Writable() (is bool) {
	p.Rows(func(rows map[string]*Row) {
		for _, r := range rows {
			is = is || r.GetOwnerId() != "" && !r.UserData.Frozen
		}
	})
	return is
}

// Fill loads an archive into an empty workspace, as the Job of a copy does. It reports whether that exists.
func (p *Platform) Fill(id string, identity *workspacev1.DataIdentity, text string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	r := p.rows[id]
	if r != nil && r.OwnerId == "" {
		r.OwnerId, p.notesOf(r).text = "owner", text
		p.identify(r, identity)
	}
	return r != nil
}

// Only returns the one workspace of the stack and its notes, or nil.
func (p *Platform) Only() (_ *workspacev1.Workspace, text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.rows {
		return p.messageOf(r), p.notesOf(r).text
	}
	return nil, ""
}

// Write adds notes to a workspace that accepts them, and reports whether there is one.
func (p *Platform) Write(text string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.rows {
		n := p.notesOf(r)
		if n.identity != nil && !n.frozen && !r.GetPolicy().GetSuspended() && r.GetReleasedAt() == nil {
			n.text += text
			return true
		}
	}
	return false
}

// LoseUsers empties that database. The result brings it back.
func (p *Platform) LoseUsers() (restore func()) { return lose(p, &p.rows) }

// LoseNotes is LoseUsers for the other one.
func (p *Platform) LoseNotes() (restore func()) { return lose(p, &p.notes) }

func lose[T any](p *Platform, database *map[string]T) (restore func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	lost := *database
	*database = map[string]T{}
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		*database = lost
	}
}

// Erase forgets all workspaces, as a stack without its volumes does.
func (p *Platform) Erase() {
	p.LoseUsers()
	p.LoseNotes()
}
