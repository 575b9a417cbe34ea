package store

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

const auditColumns = `id, at, action, coalesce(actor_id::text, '') as actor_id, actor_name, coalesce(session_id::text, '') as session_id,
	object_kind, coalesce(object_id::text, '') as object_id, object_name, details, address, agent, trace_id`

// insertAudit adds the names as they are now. For entries from another service, address and agent
// are those that the session or the API token was last used from. After the deletion of the
// workspace, it adds nothing. With joins, PostgreSQL would read all people and sessions for each entry.
const insertAudit = `
insert into audit_entries (workspace_id, id, at, action, actor_id, actor_name, session_id, object_kind, object_id, object_name, details, address, agent, trace_id)
select w.id, e.id, e.at, e.action, e."actorId", coalesce((select name from people where workspace_id = w.id and id = e."actorId"), ''),
	e."sessionId", e."objectKind", e."objectId",
	coalesce((select name from people where workspace_id = w.id and id = e."objectId"),
		(select name from groups where workspace_id = w.id and id = e."objectId"), ''),
	e.details || jsonb_strip_nulls(jsonb_build_object('name', coalesce(
		(select name from people where workspace_id = w.id and id = (e.details ->> 'person')::uuid),
		(select name from groups where workspace_id = w.id and id = nullif(e.details ->> 'group', 'everybody')::uuid)))),
	coalesce(nullif(e.address, ''), (select address from sessions ` + ofActor + `), (select address from api_tokens ` + ofActor + `), ''),
	coalesce(nullif(e.agent, ''), (select agent from sessions ` + ofActor + `), ''), e."traceId"
from workspaces w
	cross join jsonb_to_recordset(?::jsonb) as e (id uuid, at timestamptz, action text, "actorId" uuid, "sessionId" uuid,
		"objectKind" text, "objectId" uuid, details jsonb, address text, agent text, "traceId" text)
where w.id = ?
returning ` + auditColumns

const ofActor = `where workspace_id = w.id and id = e."sessionId" and person_id = e."actorId"`

// Audit implements audit.Store.
func (s *Store) Audit(ctx context.Context, in tenant.ID, drafts ...audit.Draft) error {
	return s.in(ctx, in, func(tx *gorm.DB) error { return s.audit(tx, in, drafts...) })
}

// audit adds entries to the log, with the time and the origin of the transaction. Call it before
// names disappear, and before events are appended.
func (s *Store) audit(tx *gorm.DB, in tenant.ID, drafts ...audit.Draft) error {
	return s.auditAt(tx, in, time.Now(), drafts...)
}

func (s *Store) auditFacts(tx *gorm.DB, in tenant.ID, facts []person.Fact) error {
	return s.audit(tx, in, draftsOf(facts, audit.OriginOf(tx.Statement.Context))...)
}

// AuditEvent adds an entry about the event of another service, in the event's transaction.
func (s *Store) AuditEvent(tx *gorm.DB, e event.Event, d audit.Draft) error {
	return s.auditAt(tx, tenant.ID(e.WorkspaceID), e.Time, d)
}

func (s *Store) auditAt(tx *gorm.DB, in tenant.ID, at time.Time, drafts ...audit.Draft) error {
	if len(drafts) == 0 {
		return nil
	}
	ctx := tx.Statement.Context
	entries, err := entriesOf(ctx, at, drafts)
	if err != nil {
		return err
	}
	given, err := json.Marshal(entries)
	if err != nil {
		return fmt.Errorf("encode audit entries: %w", err)
	}
	var rows []auditRow
	if err := tx.Raw(insertAudit, string(given), string(in)).Scan(&rows).Error; err != nil {
		return fmt.Errorf("add audit entries: %w", err)
	}
	pg.AfterCommit(tx, func() {
		for _, r := range rows {
			if s.db.AuditLog != nil {
				s.db.AuditLog.InfoContext(ctx, "audit", slog.Any("audit", r.entry()))
			}
		}
	})
	return nil
}

func entriesOf(ctx context.Context, at time.Time, drafts []audit.Draft) ([]audit.Entry, error) {
	from, traceID := audit.OriginOf(ctx), telemetry.RecordedTraceID(ctx)
	entries := make([]audit.Entry, len(drafts))
	for i, d := range drafts {
		id, err := uuid.NewV7()
		if err != nil {
			return nil, fmt.Errorf("id of an audit entry: %w", err)
		}
		entries[i] = audit.Entry{
			ID: id.String(), At: at, Action: d.Action, ActorID: cmp.Or(d.Actor, from.Actor), SessionID: cmp.Or(d.Session, from.Session),
			ObjectKind: d.Kind, ObjectID: d.ObjectID, Details: d.Details, Address: from.Address, Agent: from.Agent, TraceID: traceID,
		}
		if d.Details == nil {
			entries[i].Details = map[string]string{}
		}
		if from.Via != "" {
			entries[i].Details["via"] = from.Via
		}
	}
	return entries, nil
}

// auditRow is a row with empty texts in place of nulls.
type auditRow struct {
	ID         string
	At         time.Time
	Action     string
	ActorID    string
	ActorName  string
	SessionID  string
	ObjectKind string
	ObjectID   string
	ObjectName string
	Details    map[string]string `gorm:"serializer:json"`
	Address    string
	Agent      string
	TraceID    string
}

func (r auditRow) entry() audit.Entry {
	return audit.Entry{
		ID: r.ID, At: r.At.UTC(), Action: audit.Action(r.Action), ActorID: person.ID(r.ActorID), ActorName: r.ActorName, SessionID: r.SessionID,
		ObjectKind: audit.Kind(r.ObjectKind), ObjectID: r.ObjectID, ObjectName: r.ObjectName, Details: r.Details,
		Address: r.Address, Agent: r.Agent, TraceID: r.TraceID,
	}
}

// AuditEntries implements audit.Store.
func (s *Store) AuditEntries(ctx context.Context, in tenant.ID, q audit.Query) ([]audit.Entry, error) {
	var rows []auditRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		rows = nil
		return matching(tx, q).Order("at desc, id desc").Limit(q.Limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("read the audit log: %w", err)
	}
	entries := make([]audit.Entry, len(rows))
	for i, r := range rows {
		entries[i] = r.entry()
	}
	return entries, nil
}

func matching(tx *gorm.DB, q audit.Query) *gorm.DB {
	tx = tx.Table("audit_entries").Select(auditColumns)
	if !q.From.IsZero() {
		tx = tx.Where("at >= ?", q.From)
	}
	if !q.To.IsZero() {
		tx = tx.Where("at < ?", q.To)
	}
	if q.Person != "" {
		tx = tx.Where("actor_id = ?", string(q.Person))
	}
	if q.Action != "" {
		tx = tx.Where("action = ?", string(q.Action))
	}
	if q.After.ID != "" {
		tx = tx.Where("(at, id) < (?, ?)", q.After.At, q.After.ID)
	}
	return tx
}
