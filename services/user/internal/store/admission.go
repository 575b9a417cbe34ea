package store

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

type invitationRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	ID          string `gorm:"primaryKey"`
	Email       string
	CodeHash    []byte
	CreatedAt   time.Time
	ExpiresAt   time.Time
	Guest       *admission.Guest `gorm:"serializer:json"`
}

// TableName implements gorm's interface.
func (invitationRow) TableName() string { return "invitations" }

func (r invitationRow) invitation() admission.Invitation {
	return admission.Invitation{
		ID: admission.ID(r.ID), Workspace: tenant.ID(r.WorkspaceID), Email: person.Email(r.Email), CodeHash: r.CodeHash,
		CreatedAt: r.CreatedAt, ExpiresAt: r.ExpiresAt, Guest: r.Guest,
	}
}

// AdmissionConditions returns the state of the workspace that decides on an application.
func (s *Store) AdmissionConditions(ctx context.Context, in tenant.ID, a admission.Application) (admission.Conditions, error) {
	var found admission.Conditions
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		allowed, err := workspace.ReadPolicy(tx)
		if err != nil {
			return err
		}
		found, err = conditions(tx, allowed, a)
		return err
	})
	return found, err
}

// admit returns an error if a may not join. The result remains valid until the transaction ends.
func admit(tx *gorm.DB, in tenant.ID, a admission.Application, guest bool) error {
	allowed, err := workspace.LockPolicy(tx)
	if err != nil {
		return err
	}
	found, err := conditions(tx, allowed, a)
	if err != nil {
		return err
	}
	if err := found.Admit(a); err != nil || guest == (found.Guest != nil) {
		return err
	}
	return admission.ErrInvitationInvalid // it was replaced a moment ago
}

func conditions(tx *gorm.DB, allowed workspace.Policy, a admission.Application) (found admission.Conditions, err error) {
	found.Rules = allowed.Admission
	if found.Members, err = allowed.MemberLimit(tx); err != nil || a.Code == onetime.None && !a.Verified {
		return found, err
	}
	// Locked, so that of two people who use it at once, the second one finds it gone.
	var invitations []invitationRow
	err = tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).
		Where("email in (?, ?) and expires_at > ?", string(a.Email), string(admission.Anybody), a.At).
		Where("code_hash = ? or (? and email = ?)", a.Code.Hash(), a.Verified, string(a.Email)).Find(&invitations).Error
	if err != nil {
		return found, fmt.Errorf("find the invitation: %w", err)
	}
	for _, i := range invitations {
		found.Invited, found.Guest = true, cmp.Or(i.Guest, found.Guest)
	}
	return found, nil
}

// Invite saves an invitation and its messages. It replaces an earlier one for the same address, and
// deletes expired ones.
func (s *Store) Invite(ctx context.Context, i admission.Invitation, letters ...mail.Message) error {
	return s.in(ctx, i.Workspace, func(tx *gorm.DB) error {
		allowed, err := workspace.LockPolicy(tx)
		if err != nil {
			return err
		}
		if allowed.Admission.SignUp == admission.Closed {
			return admission.ErrClosed
		}
		var members int64
		if err := tx.Model(&person.Person{}).Where("email = ?", string(i.Email)).Count(&members).Error; err != nil {
			return fmt.Errorf("find the address: %w", err)
		}
		if members > 0 {
			return admission.ErrMember
		}
		if err := replaceInvitation(tx, i); err != nil {
			return err
		}
		row := invitationRow{
			WorkspaceID: string(i.Workspace), ID: string(i.ID), Email: string(i.Email), CodeHash: i.CodeHash, CreatedAt: i.CreatedAt, ExpiresAt: i.ExpiresAt, Guest: i.Guest,
		}
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("add invitation: %w", err)
		}
		draft := invitationDraft(audit.InvitationCreated, i.ID, i.Email)
		if i.Guest != nil {
			draft.Details["kind"] = "guest"
		}
		if err := s.audit(tx, i.Workspace, draft); err != nil {
			return err
		}
		return s.addMail(tx, i.Workspace, letters...)
	})
}

// replaceInvitation deletes the invitations that have expired, and the one that i replaces.
func replaceInvitation(tx *gorm.DB, i admission.Invitation) error {
	var old []invitationRow
	if err := tx.Clauses(clause.Returning{}).Where("email = ? or expires_at <= ?", string(i.Email), i.CreatedAt).Delete(&old).Error; err != nil {
		return fmt.Errorf("forget old invitations: %w", err)
	}
	for _, r := range old {
		if r.ExpiresAt.After(i.CreatedAt) {
			return i.Guest.Replace(r.Guest, i.By)
		}
	}
	return nil
}

// Invitations returns the open invitations for addresses, newest first.
func (s *Store) Invitations(ctx context.Context, in tenant.ID, now time.Time, after admission.ID, limit int) ([]admission.Invitation, error) {
	return s.openInvitations(ctx, in, now, func(open *gorm.DB) *gorm.DB {
		if after != "" {
			open = open.Where("id < ?", string(after))
		}
		return open.Where("email <> ?", string(admission.Anybody)).Order("id desc").Limit(limit)
	})
}

// JoinLinks returns the open invitation for anybody.
func (s *Store) JoinLinks(ctx context.Context, in tenant.ID, now time.Time) ([]admission.Invitation, error) {
	return s.openInvitations(ctx, in, now, func(open *gorm.DB) *gorm.DB { return open.Where("email = ?", string(admission.Anybody)) })
}

func (s *Store) openInvitations(ctx context.Context, in tenant.ID, now time.Time, which func(*gorm.DB) *gorm.DB) ([]admission.Invitation, error) {
	var rows []invitationRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		rows = nil
		return which(tx.Where("expires_at > ?", now)).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("list invitations: %w", err)
	}
	found := make([]admission.Invitation, 0, len(rows))
	for _, r := range rows {
		found = append(found, r.invitation())
	}
	return found, nil
}

// RevokeInvitation deletes an invitation.
func (s *Store) RevokeInvitation(ctx context.Context, in tenant.ID, id admission.ID) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		var deleted []invitationRow
		if err := tx.Raw("delete from invitations where id = ? returning *", string(id)).Scan(&deleted).Error; err != nil {
			return fmt.Errorf("delete invitation: %w", err)
		}
		if len(deleted) == 0 {
			return admission.ErrNotFound
		}
		return s.audit(tx, in, invitationDraft(audit.InvitationDeleted, id, person.Email(deleted[0].Email)))
	})
}

// invitationDraft contains only the domain of the address, because the log may leave the service.
func invitationDraft(action audit.Action, id admission.ID, email person.Email) audit.Entry {
	if email == admission.Anybody {
		return audit.Entry{Action: action, ObjectKind: audit.Invitation, ObjectID: string(id), Details: map[string]string{"kind": "join-link"}}
	}
	_, domain, _ := strings.Cut(string(email), "@")
	return audit.Entry{Action: action, ObjectKind: audit.Invitation, ObjectID: string(id), Details: map[string]string{"domain": domain}}
}
