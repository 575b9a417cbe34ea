package audit

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/postgres"
)

// insert adds the names as they are now. For entries from another service, address and agent are
// those that the session or the API token was last used from. After the deletion of the workspace,
// it adds nothing. With joins, PostgreSQL would read all people and sessions for each entry. So it would without
// the inner subqueries: under row-level security, it uses no index for a comparison with such expressions.
const insert = `
insert into audit_entries (workspace_id, id, at, action, actor_id, actor_name, session_id, object_kind, object_id, object_name, details, address, agent, trace_id)
select w.id, e.id, e.at, e.action, e."actorId",
	coalesce((select name from people where own(workspace_id) and id = e."actorId"), ''),
	e."sessionId", e."objectKind", e."objectId",
	coalesce(e."objectName", (select name from people where own(workspace_id) and id = e."objectId"),
		(select name from groups where own(workspace_id) and id = e."objectId"), ''),
	e.details || jsonb_strip_nulls(jsonb_build_object('name', coalesce(
		(select name from people where own(workspace_id) and id = (select (e.details ->> 'person')::uuid)),
		(select name from groups
			where own(workspace_id) and id = (select nullif(e.details ->> 'group', 'everybody')::uuid))))),
	coalesce(nullif(e.address, ''),
		(select address from sessions where own(workspace_id) and id = e."sessionId" and person_id = e."actorId"),
		(select address from api_tokens where own(workspace_id) and id = e."sessionId" and person_id = e."actorId"),
			''),
	coalesce(nullif(e.agent, ''),
		(select agent from sessions where own(workspace_id) and id = e."sessionId" and person_id = e."actorId"), ''),
	e."traceId"
from workspaces w
	cross join jsonb_to_recordset(?::jsonb) as e (id uuid, at timestamptz, action text, "actorId" uuid, "sessionId" uuid,
		"objectKind" text, "objectId" uuid, "objectName" text, details jsonb, address text, agent text, "traceId" text)
where own(w.id)
returning *`

// Add saves entries in tx. An entry needs its action and its object. Unless it has them, it gets
// the time, the actor and the session of the request, and the object's name. Details that have the
// id of a "person" or a "group" get its "name".
func Add(tx *gorm.DB, db *postgres.DB, entries ...Entry) error {
	if len(entries) == 0 {
		return nil
	}
	ctx := tx.Statement.Context
	from, now := OriginOf(ctx), db.Now()
	complete := make([]Entry, len(entries))
	for i, e := range entries {
		details := map[string]string{}
		if maps.Copy(details, e.Details); from.Via != "" {
			details["via"] = from.Via
		}
		e.ID, e.At, e.Details = postgres.NewID[string](), cmp.Or(e.At, now), details
		e.ActorID, e.SessionID = cmp.Or(e.ActorID, from.Actor), cmp.Or(e.SessionID, from.Session)
		e.Address, e.Agent, e.TraceID = from.Address, from.Agent, telemetry.RecordedTraceID(ctx)
		complete[i] = e
	}
	given, err := json.Marshal(complete)
	if err != nil {
		return fmt.Errorf("encode audit entries: %w", err)
	}
	var saved []Entry
	if err := tx.Raw(insert, string(given)).Scan(&saved).Error; err != nil {
		return fmt.Errorf("add audit entries: %w", err)
	}
	if db.AuditLog != nil {
		pg.AfterCommit(tx, func() {
			for _, e := range inUTC(saved) {
				db.AuditLog.InfoContext(ctx, "audit", slog.Any("audit", e))
			}
		})
	}
	return nil
}

func inUTC(entries []Entry) []Entry {
	for i := range entries {
		entries[i].At = entries[i].At.UTC()
	}
	return entries
}
