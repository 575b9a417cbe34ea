package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

type linkRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	ID          string `gorm:"primaryKey"`
	NoteID      string
	Role        string
	PersonID    string
	PersonName  string `gorm:"->"` // from a join
	Hash        []byte
	Password    string
	Preview     bool
	Below       bool
	CreatedAt   time.Time
	ExpiresAt   *time.Time
	Visits      int64
	VisitedAt   *time.Time
}

// TableName implements gorm's interface.
func (linkRow) TableName() string { return "links" }

func (r linkRow) link() link.Link {
	l := link.Link{
		ID: link.ID(r.ID), Workspace: tenant.ID(r.WorkspaceID), Note: link.NoteID(r.NoteID), Role: link.Role(r.Role), By: person.ID(r.PersonID), ByName: person.Name(r.PersonName),
		Hash: r.Hash, Password: person.PasswordHash(r.Password), Preview: r.Preview, Below: r.Below, CreatedAt: r.CreatedAt, Visits: r.Visits,
	}
	if r.ExpiresAt != nil {
		l.ExpiresAt = *r.ExpiresAt
	}
	if r.VisitedAt != nil {
		l.VisitedAt = *r.VisitedAt
	}
	return l
}

// AddLink locks the workspace's policy, so that parallel requests cannot exceed the limit.
func (s *Store) AddLink(ctx context.Context, by person.Actor, l link.Link) error {
	return s.in(ctx, l.Workspace, func(tx *gorm.DB) error {
		if allowed, err := workspace.LockPolicy(tx); err != nil {
			return err
		} else if allowed.PublicLinksForbidden {
			return link.ErrForbidden
		}
		if _, err := person.LockActor(tx, by); err != nil {
			return err
		}
		if err := exec(tx, "forget expired links", "delete from links where note_id = ? and expires_at <= ?", string(l.Note), l.CreatedAt); err != nil {
			return err
		}
		var others int64
		if err := tx.Model(&linkRow{}).Where("note_id = ?", string(l.Note)).Count(&others).Error; err != nil {
			return fmt.Errorf("count links: %w", err)
		}
		if others >= link.Max {
			return link.ErrTooMany
		}
		row := linkRow{
			WorkspaceID: string(l.Workspace), ID: string(l.ID), NoteID: string(l.Note), Role: string(l.Role), PersonID: string(l.By), Hash: l.Hash, Password: string(l.Password),
			Preview: l.Preview, Below: l.Below, CreatedAt: l.CreatedAt,
		}
		if !l.ExpiresAt.IsZero() {
			row.ExpiresAt = &l.ExpiresAt
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("add link: %w", err)
		}
		return s.audit(tx, l.Workspace, linkDraft(audit.LinkCreated, l.Note, l.ID))
	})
}

// LinksOf returns a note's links, newest first.
func (s *Store) LinksOf(ctx context.Context, in tenant.ID, note link.NoteID) ([]link.Link, error) {
	var rows []linkRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		return tx.Select("links.*, people.name as person_name").Joins("join people on people.workspace_id = links.workspace_id and people.id = links.person_id").
			Where("note_id = ?", string(note)).Order("links.id desc").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("read links: %w", err)
	}
	return linksOf(rows), nil
}

// LinksBelow implements link.Store.
func (s *Store) LinksBelow(ctx context.Context, in tenant.ID, notes []string) ([]link.Link, error) {
	var rows []linkRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		if allowed, err := workspace.ReadPolicy(tx); err != nil || allowed.PublicLinksForbidden {
			return err
		}
		return tx.Where("note_id in ? and below", notes).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("read links: %w", err)
	}
	return linksOf(rows), nil
}

func linksOf(rows []linkRow) []link.Link {
	all := make([]link.Link, 0, len(rows))
	for _, r := range rows {
		all = append(all, r.link())
	}
	return all
}

// EndLink deletes a link of the note.
func (s *Store) EndLink(ctx context.Context, in tenant.ID, note link.NoteID, id link.ID) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		ended := tx.Where("note_id = ? and id = ?", string(note), string(id)).Delete(&linkRow{})
		if ended.Error != nil {
			return fmt.Errorf("end link: %w", ended.Error)
		}
		if ended.RowsAffected == 0 {
			return link.ErrNotFound
		}
		return s.audit(tx, in, linkDraft(audit.LinkEnded, note, id))
	})
}

func linkDraft(action audit.Action, note link.NoteID, id link.ID) audit.Entry {
	return audit.Entry{Action: action, ObjectKind: audit.Note, ObjectID: string(note), Details: map[string]string{"link": string(id)}}
}

// FindLink finds a link by its hash. Links of deactivated people have been deleted.
func (s *Store) FindLink(ctx context.Context, in tenant.ID, hash []byte) (link.Link, error) {
	var row linkRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		row = linkRow{}
		if err := one(tx.Where("hash = ?", hash), &row, link.ErrNotFound); err != nil {
			return err
		}
		allowed, err := workspace.ReadPolicy(tx)
		if err == nil && allowed.PublicLinksForbidden {
			return link.ErrNotFound
		}
		return err
	})
	return row.link(), err
}

// AddVisits adds visits to a link.
func (s *Store) AddVisits(ctx context.Context, in tenant.ID, id link.ID, n int64, last time.Time) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		return exec(tx, "add visits", "update links set visits = visits + ?, visited_at = greatest(visited_at, ?) where id = ?", n, last, string(id))
	})
}
