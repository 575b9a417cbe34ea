package archive

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pgcopy"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Tables returns the tables that a workspace archive has, in the order in which they are loaded.
func Tables() []pgcopy.Table {
	return []pgcopy.Table{
		{
			Name: "people", Columns: []string{
				"id", "email", "name", "sort_name", "role", "active", "password_hash", "mail_muted", "version", "created_at",
				"admin", "guest", "guest_until", "leaving", "sealed_until", "user_name", "external_id", "given_name", "family_name", "unlisted", "deactivated_here",
				"has_emails", "language",
			}, Order: "id",
			In: map[string]string{
				"admin": "coalesce(r.admin, false)", "guest": "coalesce(r.guest, false)", "leaving": "coalesce(r.leaving, '')", "unlisted": "coalesce(r.unlisted, false)",
				"user_name": "coalesce(r.user_name, '')", "external_id": "coalesce(r.external_id, '')", "given_name": "coalesce(r.given_name, '')", "family_name": "coalesce(r.family_name, '')",
				"has_emails":       "coalesce(r.has_emails, false)",
				"language":         "coalesce(r.language, '')",
				"deactivated_here": "coalesce(r.deactivated_here, not r.active and coalesce(r.user_name, '') = '' and r.unlisted is not true)",
			},
		},
		// An account that still waits for its person's password is left out.
		{Name: "identities", Columns: []string{"issuer", "subject", "person_id"}, Where: "link_hash = ''", Order: "issuer, subject"},
		// The secrets of apps stay encrypted. Without the installation's secret, recovery codes still work.
		{Name: "factors", Columns: []string{"id", "person_id", "kind", "name", "host", "verifier", "secret", "step", "created_at", "used_at"}, Order: "id"},
		{
			Name: "groups", Columns: []string{"id", "name", "sort_name", "source", "version", "created_at", "external_id", "self_joined"}, Order: "id",
			In: map[string]string{"external_id": "coalesce(r.external_id, '')", "self_joined": "coalesce(r.self_joined, '{}')"},
		},
		{Name: "group_members", Columns: []string{"group_id", "person_id"}, Order: "group_id, person_id"},
		{
			Name: "invitations", Order: "id",
			Columns: []string{
				"id", "email", "code_hash", "created_at", "expires_at", "guest", "created_by",
				"mailed_hashes", "member_shares",
			},
			// Earlier archives do not say who has invited.
			In: map[string]string{"created_by": `coalesce(r.created_by,
				(select id from people where own(workspace_id) and id::text = r.guest -> 'shares' -> 0 ->> 'by'),
				(select id from people where own(workspace_id) and role = 'owner'))`},
		},
		{
			Name: "links",
			Columns: []string{
				"id", "note_id", "person_id", "hash", "password", "preview", "role", "created_at", "expires_at",
				"visits", "visited_at", "below", "site",
			}, Order: "id",
			In: map[string]string{"below": "coalesce(r.below, false)", "site": "coalesce(r.site, '')"},
		},
		{
			Name: "api_tokens", Order: "id",
			Where:   "id not in (select token_id from connected_apps where own(workspace_id))",
			Columns: []string{"id", "person_id", "name", "scope", "hash", "created_at", "expires_at", "used_at", "address", "below", "only_suggest", "no_sharing"},
			In:      map[string]string{"below": "coalesce(r.below, '')", "only_suggest": "coalesce(r.only_suggest, false)", "no_sharing": "coalesce(r.no_sharing, false)"},
		},
		{
			Name: "audit_entries", Order: "at, id",
			Columns: []string{
				"id", "at", "action", "actor_id", "actor_name", "session_id", "object_kind", "object_id", "object_name",
				"details", "address", "agent", "trace_id",
			},
		},
	}
}

// Part is this service's part of workspace archives. It implements transfer.Store.
type Part struct {
	DB         *postgres.DB
	Workspaces *workspace.Workspaces
	State      transfer.State
	// PublicURL and LocalPort are the service's settings, which may be empty.
	PublicURL, LocalPort string
	SendsMail, SendsPush bool
}

// Describe implements transfer.Store.
func (a Part) Describe(ctx context.Context, slug, _ string) (d transfer.Description, err error) {
	w, err := a.Workspaces.OfSlug(ctx, slug)
	if err != nil {
		return d, err
	}
	d = transfer.Description{Workspace: string(w.ID), Title: w.Title, Data: w.Data}
	d.SendsMail, d.SendsPush = a.SendsMail, a.SendsPush
	if at := a.Workspaces.Methods.With(w.SignIn).Provider; at != nil {
		d.IdentityProvider = at.Issuer
	}
	for _, t := range Tables() {
		d.Entries = append(d.Entries, transfer.TableEntry(t.Name))
	}
	d.Entries = append(d.Entries, transfer.RulesEntry)
	err = a.DB.In(ctx, w.ID, func(tx *gorm.DB) error {
		if d.Access, err = a.access(tx, w); err != nil {
			return err
		}
		if d.Errands, err = errands(tx); err != nil {
			return err
		}
		return tx.Table("people").Order("id").Limit(2).Pluck("id", &d.People).Error
	})
	return d, err
}

// Dump implements transfer.Store.
func (a Part) Dump(ctx context.Context, of transfer.Request, begun func() error, to transfer.Writer) error {
	return a.DB.Snapshot(ctx, of.Workspace, func(tx *gorm.DB) error {
		if err := begun(); err != nil {
			return err
		}
		for _, t := range Tables() {
			w, err := to.Create(transfer.TableEntry(t.Name), time.Time{})
			if err != nil {
				return err
			}
			if err := t.Dump(tx, w); err != nil {
				return err
			}
		}
		return dumpRules(tx, to)
	})
}

// ErrNotEmpty means that an archive cannot be restored into this workspace.
var ErrNotEmpty = errs.Conflict("workspace-not-empty",
	"The workspace is not empty: it has more people than its first owner, or groups, links or invitations. An archive can only fill a new workspace.")

// Load implements transfer.Store. The archive's people replace the first owner, and its audit log replaces
// the workspace's. There are no events about them, because the note service gets the same entries.
func (a Part) Load(ctx context.Context, target transfer.Target, from transfer.Reader, commit func() error) error {
	return a.DB.Fill(ctx, target.Workspace, func(tx *gorm.DB) error {
		in, err := a.Workspaces.Lock(tx, tenant.ID(target.Workspace))
		if err != nil {
			return err
		}
		first, err := removeFirstOwner(tx)
		if err != nil {
			return err
		}
		if err := clearLog(tx); err != nil {
			return err
		}
		if err := a.load(tx, in, from); err != nil {
			return err
		}
		if err := a.replaced(tx, first); err != nil {
			return err
		}
		if err := dataid.Add(tx, target.Workspace, target.Identity); err != nil {
			return err
		}
		return commit()
	})
}

func (a Part) load(tx *gorm.DB, in workspace.Workspace, from transfer.Reader) error {
	archived, isMove := unknownRules(), false
	tables := a.State.Loaders()
	for _, t := range Tables() {
		tables[transfer.TableEntry(t.Name)] = t
	}
	err := transfer.Each(from, func(name string, content io.Reader) (err error) {
		if name == transfer.RulesEntry {
			archived, err = decodeRules(content)
			return err
		}
		isMove = isMove || transfer.IsState(name)
		t, known := tables[name]
		if !known {
			return transfer.ErrUnknown(name)
		}
		return t.Load(tx, string(in.ID), content)
	})
	if err != nil || isMove { // a move has copied the settings as they are
		return err
	}
	if err := a.keepSealed(tx); err != nil {
		return err
	}
	if err := a.resumeReminders(tx, in); err != nil {
		return err
	}
	if err := a.restoreRules(tx, in, archived); err != nil {
		return err
	}
	return a.recordRestore(tx, in)
}

// removeFirstOwner deletes the owner of a new workspace, with their sessions.
func removeFirstOwner(tx *gorm.DB) (first person.Person, err error) {
	var used bool
	err = tx.Raw(`select (select count(*) from people where own(workspace_id)) > 1
		or exists (select from groups where own(workspace_id))
		or exists (select from links where own(workspace_id))
		or exists (select from invitations where own(workspace_id))
		or exists (select from api_tokens where own(workspace_id))`).Scan(&used).Error
	if err != nil || used {
		return first, cmp.Or[error](err, ErrNotEmpty)
	}
	err = tx.Clauses(clause.Returning{}).Where("role = ?", person.Owner).Delete(&first).Error
	return first, err
}

// replaced publishes that the archive's owner has taken the place of the first one.
func (a Part) replaced(tx *gorm.DB, first person.Person) error {
	owner, err := postgres.Take[person.Person](tx.Where("role = ?", person.Owner), errs.Invalid("invalid-archive", "The archive has no owner."))
	if err != nil || first.ID == "" { // the target of a move has none
		return err
	}
	e := change.FirstOwnerReplaced{Person: first}
	if _, err := person.ByID(tx, first.ID); errors.Is(err, person.ErrNotFound) {
		e.Successor = owner.ID
	} else if err != nil {
		return err
	}
	return change.Publish(tx, a.DB, owner.Workspace, e)
}
