package credential

import (
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/session"
)

// ListSessions returns where the person is signed in.
func (h *Handlers) ListSessions(ctx context.Context, _ userrest.ListSessionsRequestObject) (userrest.ListSessionsResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	all, err := h.Sessions.Opened(ctx, me)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListSessions200JSONResponse{Items: make([]userrest.OpenSession, 0, len(all))}
	for _, one := range all {
		answer.Items = append(answer.Items, userrest.OpenSession{
			Id: string(one.ID), Agent: one.Client.Agent, Address: one.Client.Address,
			CreatedAt: one.CreatedAt.UTC(), UsedAt: one.UsedAt().UTC(), Current: string(one.ID) == me.Session,
		})
	}
	return answer, nil
}

// EndSession signs the person out somewhere.
func (h *Handlers) EndSession(ctx context.Context, request userrest.EndSessionRequestObject) (userrest.EndSessionResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if !call.IsID(request.SessionId) {
		return nil, session.ErrNotFound
	}
	if err := h.Sessions.End(ctx, call.Actor(ctx), session.ID(request.SessionId)); err != nil {
		return nil, err
	}
	return userrest.EndSession204Response{}, nil
}

// EndOtherSessions signs the person out everywhere else.
func (h *Handlers) EndOtherSessions(ctx context.Context, _ userrest.EndOtherSessionsRequestObject) (userrest.EndOtherSessionsResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if err := h.Sessions.EndOthers(ctx, call.Actor(ctx)); err != nil {
		return nil, err
	}
	return userrest.EndOtherSessions204Response{}, nil
}
