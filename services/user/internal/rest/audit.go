package rest

import (
	"context"
	"strings"
	"time"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// ListAudit returns a page of the audit log.
func (a *API) ListAudit(ctx context.Context, request userrest.ListAuditRequestObject) (userrest.ListAuditResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me, p := call.Actor(ctx), request.Params
	q, err := auditQuery(p.From, p.To, p.Person, p.Action)
	if err != nil {
		return nil, err
	}
	if q.Limit, err = limitOf(p.Limit); err != nil {
		return nil, err
	}
	bound := binding{workspace: me.Workspace, list: "audit", text: strings.Join([]string{stamp(q.From), stamp(q.To), string(q.Person), string(q.Action)}, " ")}
	if p.Cursor != nil {
		if q.After, err = parseAuditCursor(bound, *p.Cursor); err != nil {
			return nil, err
		}
	}
	page, err := a.Audit.List(ctx, me, q)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListAudit200JSONResponse{Items: make([]userrest.AuditEntry, 0, len(page.Entries))}
	for _, e := range page.Entries {
		answer.Items = append(answer.Items, auditEntry(e))
	}
	if page.Next != nil {
		next := bound.cursor(person.Position{SortKey: stamp(page.Next.At), ID: person.ID(page.Next.ID)})
		answer.NextCursor = &next
	}
	return answer, nil
}

func parseAuditCursor(bound binding, cursor string) (audit.Position, error) {
	after, err := bound.parse(cursor)
	if err != nil {
		return audit.Position{}, err
	}
	at, err := time.Parse(time.RFC3339Nano, after.SortKey)
	if err != nil { // somebody invented it
		return audit.Position{}, errs.Invalid("invalid-cursor", "This cursor does not belong to this list.").WithField("cursor").WithCause(err)
	}
	return audit.Position{At: at, ID: string(after.ID)}, nil
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339Nano) }

// auditQuery returns the query for the parameters that the list and the download have in common.
func auditQuery(from, to *time.Time, who, action *string) (audit.Query, error) {
	var q audit.Query
	if from != nil {
		q.From = *from
	}
	if to != nil {
		q.To = *to
	}
	if who != nil {
		if !call.IsID(*who) {
			return q, errs.Invalid("invalid-person", "person should be a person's id.").WithField("person")
		}
		q.Person = person.ID(*who)
	}
	if action != nil {
		q.Action = audit.Action(*action)
		if !q.Action.Known() {
			return q, errs.Invalid("invalid-action", "There is no such action in the audit log.").WithField("action")
		}
	}
	return q, nil
}

func auditEntry(e audit.Entry) userrest.AuditEntry {
	optional := func(text string) *string {
		if text == "" {
			return nil
		}
		return &text
	}
	return userrest.AuditEntry{
		Id: e.ID, At: e.At, Action: string(e.Action), ActorId: optional(string(e.ActorID)), ActorName: optional(e.ActorName), SessionId: optional(e.SessionID),
		ObjectKind: string(e.ObjectKind), ObjectId: optional(e.ObjectID), ObjectName: optional(e.ObjectName), Details: e.Details,
		Address: e.Address, Agent: e.Agent, TraceId: e.TraceID,
	}
}
