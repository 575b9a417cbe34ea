package rpc

import (
	"context"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
)

// MountGuests adds GuestService to s, for the user service.
func MountGuests(s *rpc.Server, notes access.Notes) {
	s.Mount(notev1connect.NewGuestServiceHandler(guests{notes}, s.Options()...))
	s.Allow("user", notev1connect.GuestServiceListAcquaintancesProcedure)
}

type guests struct{ notes access.Notes }

// ListAcquaintances implements the RPC.
func (g guests) ListAcquaintances(ctx context.Context, req *connect.Request[notev1.ListAcquaintancesRequest]) (*connect.Response[notev1.Acquaintances], error) {
	if !canonical(req.Msg.GetPersonId()) {
		return nil, directory.ErrNoPerson()
	}
	ids, err := g.notes.Collaborators(ctx, note.WorkspaceID(req.Msg.GetWorkspaceId()), note.PersonID(req.Msg.GetPersonId()))
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.Acquaintances{PersonIds: ids}), nil
}
