package store

import (
	"context"
	"io"
	"time"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/pgcopy"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Archived returns the tables that a workspace archive has, in the order in which they are loaded.
func Archived() []pgcopy.Table {
	return []pgcopy.Table{
		{
			Name: "people", Columns: []string{
				"id", "email", "name", "sort_name", "role", "active", "password_hash", "mail_muted", "version", "created_at",
				"admin", "guest", "guest_until", "leaving", "sealed_until", "user_name", "external_id", "given_name", "family_name", "unlisted", "deactivated_here",
			}, Order: "id",
			In: map[string]string{
				"admin": "coalesce(r.admin, false)", "guest": "coalesce(r.guest, false)", "leaving": "coalesce(r.leaving, '')", "unlisted": "coalesce(r.unlisted, false)",
				"user_name": "coalesce(r.user_name, '')", "external_id": "coalesce(r.external_id, '')", "given_name": "coalesce(r.given_name, '')", "family_name": "coalesce(r.family_name, '')",
				"deactivated_here": "coalesce(r.deactivated_here, not r.active and coalesce(r.user_name, '') = '' and r.unlisted is not true)",
				// Somebody may restore an old archive for just these notes.
				"sealed_until": "case when r.sealed_until is not null then greatest(r.sealed_until, now() + interval '7 days') end",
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
			Name: "invitations", Columns: []string{"id", "email", "code_hash", "created_at", "expires_at", "guest", "created_by"}, Order: "id",
			// Earlier archives do not say who has invited.
			In: map[string]string{"created_by": `coalesce(r.created_by, (select id from people where id::text = r.guest -> 'shares' -> 0 ->> 'by'),
				(select id from people where role = 'owner'))`},
		},
		{
			Name:    "links",
			Columns: []string{"id", "note_id", "person_id", "hash", "password", "preview", "role", "created_at", "expires_at", "visits", "visited_at", "below"}, Order: "id",
			In: map[string]string{"below": "coalesce(r.below, false)"},
		},
		{
			Name: "api_tokens", Where: "id not in (select token_id from connected_apps)", Order: "id",
			Columns: []string{"id", "person_id", "name", "scope", "hash", "created_at", "expires_at", "used_at", "address", "below", "only_suggest", "no_sharing"},
			In:      map[string]string{"below": "coalesce(r.below, '')", "only_suggest": "coalesce(r.only_suggest, false)", "no_sharing": "coalesce(r.no_sharing, false)"},
		},
	}
}

// Archive is this service's part of workspace archives. It implements transfer.Store.
type Archive struct{ *Store }

// Describe implements transfer.Store.
func (a Archive) Describe(ctx context.Context, slug string) (d transfer.Description, err error) {
	w, err := (&workspace.Workspaces{DB: a.db}).OfSlug(ctx, slug)
	if err != nil {
		return d, err
	}
	id := w.ID
	d = transfer.Description{Workspace: string(id), Title: w.Title}
	for _, t := range Archived() {
		d.Entries = append(d.Entries, transfer.TableEntry(t.Name))
	}
	err = a.in(ctx, id, func(tx *gorm.DB) error {
		return tx.Raw("select id from people order by id limit 2").Scan(&d.People).Error
	})
	return d, err
}

// Dump implements transfer.Store.
func (a Archive) Dump(ctx context.Context, id string, begun func() error, to transfer.Writer) error {
	return a.db.Snapshot(ctx, id, func(tx *gorm.DB) error {
		if err := begun(); err != nil {
			return err
		}
		for _, t := range Archived() {
			w, err := to.Create(transfer.TableEntry(t.Name), time.Time{})
			if err != nil {
				return err
			}
			if err := t.Dump(tx, w); err != nil {
				return err
			}
		}
		return nil
	})
}

// ReserveArchive implements archive.Store.
func (s *Store) ReserveArchive(ctx context.Context, in tenant.ID) (release func(), err error) {
	release, free, err := s.db.Reserve(ctx, pg.TakeAlone, "archive:"+string(in))
	if err == nil && !free {
		err = archive.ErrRunning
	}
	return release, err
}

// ErrNotEmpty means that an archive cannot be restored into this workspace.
var ErrNotEmpty = errs.Conflict("workspace-not-empty",
	"The workspace is not empty: it has more people than its first owner, or groups, links or invitations. An archive can only fill a new workspace.")

// Load implements transfer.Store. The archive's people replace the first owner. There are no events
// about them, because the note service gets the same entries.
func (a Archive) Load(ctx context.Context, target transfer.Target, from transfer.Reader, commit func() error) error {
	return a.db.Fill(ctx, target.Workspace, func(tx *gorm.DB) error {
		if _, err := workspace.LockPolicy(tx); err != nil {
			return err
		}
		founders, err := removeFounder(tx)
		if err != nil {
			return err
		}
		if err := load(tx, target.Workspace, from); err != nil {
			return err
		}
		var owner string
		if err := tx.Raw("select coalesce((select id::text from people where role = 'owner'), '')").Scan(&owner).Error; err != nil {
			return err
		}
		if owner == "" {
			return errs.Invalid("invalid-archive", "The archive has no owner.")
		}
		if err := a.replaced(tx, tenant.ID(target.Workspace), founders, owner); err != nil {
			return err
		}
		return commit()
	})
}

// replaced tells that the first owner's sessions have ended, and that owner has taken their place. The
// archive may have the same person.
func (a Archive) replaced(tx *gorm.DB, in tenant.ID, founders []person.Person, owner string) error {
	for _, f := range founders {
		events := []proto.Message{&userv1.SessionsRevoked{UserId: string(f.ID), Reason: "deleted"}}
		var stays bool
		if err := tx.Raw("select exists (select from people where id = ?)", f.ID).Scan(&stays).Error; err != nil {
			return err
		}
		if !stays {
			events = append(events, &userv1.UserDeleted{UserId: string(f.ID), SuccessorId: owner, Version: f.Version + 1})
		}
		if err := a.appendEvents(tx, in, events...); err != nil {
			return err
		}
	}
	return nil
}

func load(tx *gorm.DB, id string, from transfer.Reader) error {
	tables := map[string]pgcopy.Table{}
	for _, t := range Archived() {
		tables[transfer.TableEntry(t.Name)] = t
	}
	return transfer.Each(from, func(name string, content io.Reader) error {
		t, known := tables[name]
		if !known {
			return transfer.ErrUnknown(name)
		}
		return t.Load(tx, id, content)
	})
}

// removeFounder deletes the owner of a new workspace, with their sessions.
func removeFounder(tx *gorm.DB) ([]person.Person, error) {
	var used bool
	err := tx.Raw(`select (select count(*) from people) > 1 or exists (select from groups) or exists (select from links) or exists (select from invitations)
		or exists (select from api_tokens)`).Scan(&used).Error
	if err != nil {
		return nil, err
	}
	if used {
		return nil, ErrNotEmpty
	}
	var founders []person.Person
	if err := tx.Find(&founders).Error; err != nil {
		return nil, err
	}
	return founders, exec(tx, "remove the first owner", "delete from people")
}
