// Package invitation keeps invitations and the join link, and lets people in by them. An invitation
// is open until it expires, is used, is replaced or is revoked, which it is with its issuer's status.
package invitation

import (
	"cmp"
	"context"
	"errors"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// ID is an invitation's id, a UUID in canonical form. Ids sort by time of creation. An id is no
// secret.
type ID string

// lifetime of an invitation: long enough for a holiday, and short enough that a forgotten one is no
// risk.
const lifetime = 7 * 24 * time.Hour

// Invitation allows one address to join once, unless it is for Anybody.
type Invitation struct {
	ID        ID
	Workspace tenant.ID `gorm:"column:workspace_id"`
	Email     person.Email
	// CodeHash is empty if the person has requested the invitation themselves.
	CodeHash []byte
	// MailedHashes are those of the latest codes that they have requested, one behind the other.
	MailedHashes []byte
	CreatedBy    person.ID `gorm:"default:null"`
	CreatedAt    time.Time
	ExpiresAt    time.Time
	// Guest is nil for a member.
	Guest        *Guest                `gorm:"serializer:json"`
	MemberShares []person.PendingShare `gorm:"serializer:json"`
	// Mail is empty if none was written.
	Mail mail.Status
	// Replaced is only set in a new invitation, if it has replaced an open one.
	Replaced bool `gorm:"-"`
}

// Errors that callers distinguish.
var (
	ErrNotFound = errs.NotFound("not-found", "This invitation does not exist.")
	ErrMember   = errs.Conflict("already-member",
		"This e-mail address already has an account here. The person can sign in; if they are deactivated, you can reactivate them.").WithField("email")
	ErrInvited = errs.Conflict("already-invited",
		"This address has an open invitation. A new one would revoke its link.").WithField("email")
)

// Invitations has the use cases for invitations.
type Invitations struct {
	DB *postgres.DB
	// Local is as in workspace.Workspaces.
	Local bool
}

// CreateParams is the unchecked input for an invitation.
type CreateParams struct {
	Email string
	// Guest is nil for a member.
	Guest *GuestParams
	// Replace allows to replace an open invitation for the address. Without it, that is ErrInvited.
	Replace bool
}

// Invite creates an invitation for an address. Only this call returns the code, and post sends it to the
// address.
func (s Invitations) Invite(
	ctx context.Context, by person.Actor, params CreateParams, post mail.Post,
) (Invitation, onetime.Code, error) {
	email, err := person.ParseEmail(params.Email)
	if err := cmp.Or(by.Require(person.ManagePeople), err); err != nil {
		return Invitation{}, onetime.None, err
	}
	now := s.DB.Now()
	i := Invitation{Email: email, CreatedAt: now, ExpiresAt: now.Add(lifetime)}
	if i.Guest, err = params.Guest.guest(by.ID, now); err != nil {
		return Invitation{}, onetime.None, err
	}
	if i.Guest != nil && !i.Guest.Until.IsZero() && i.Guest.Until.Before(i.ExpiresAt) {
		i.ExpiresAt = i.Guest.Until
	}
	return s.issue(ctx, by, i, params.Replace, post)
}

// issue completes an invitation and saves it.
func (s Invitations) issue(
	ctx context.Context, by person.Actor, i Invitation, replace bool, post mail.Post,
) (Invitation, onetime.Code, error) {
	code := onetime.New()
	i.ID, i.Workspace, i.CreatedBy, i.CodeHash = postgres.NewID[ID](), by.Workspace, by.ID, code.Hash()
	if post.Sends() {
		i.Mail = mail.Waiting
	}
	err := change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		if policy, err := workspace.LockPolicy(tx); err != nil || policy.Admission.SignUp == admission.Closed {
			return nil, cmp.Or[error](err, admission.ErrClosed)
		}
		by, err := person.LockActor(tx, by)
		if err := cmp.Or(err, by.Require(person.ManagePeople)); err != nil {
			return nil, err
		}
		if _, err := person.ByEmail(tx, i.Email); !errors.Is(err, person.ErrNotFound) {
			return nil, cmp.Or[error](err, ErrMember)
		}
		events, err := i.takePlace(tx, replace)
		if err != nil {
			return nil, err
		}
		return append(events, change.Invited{
			Invitation: string(i.ID), Email: i.Email, Guest: i.Guest != nil, Inviter: by.Name, Code: code, Post: post,
		}), tx.Create(&i).Error
	})
	return i, code, err
}

// takePlace revokes an open invitation for the address of i, which inherits from it.
func (i *Invitation) takePlace(tx *gorm.DB, replace bool) ([]change.Event, error) {
	earlier, err := lockOpen(tx, i.Email, i.CreatedAt)
	if i.Replaced = earlier.ID != ""; err != nil || !i.Replaced {
		return nil, err
	}
	if !replace {
		return nil, ErrInvited
	}
	if err := i.inherit(earlier); err != nil {
		return nil, err
	}
	return change.RevokeInvitations(tx.Where("id = ?", earlier.ID), i.CreatedBy)
}

// lockOpen returns the open invitation for an address, or the zero value. It deletes all expired ones.
func lockOpen(tx *gorm.DB, email person.Email, now time.Time) (Invitation, error) {
	if err := tx.Where("expires_at <= ?", now).Delete(&Invitation{}).Error; err != nil {
		return Invitation{}, err
	}
	return postgres.Take[Invitation](postgres.ForUpdate(tx).Where("email in ?", email.Spellings()), nil)
}

// Page is a part of a list. Next is the position to continue from; empty at the end.
type Page struct {
	Invitations []Invitation
	Next        ID
}

// List returns a page of the open invitations without the join link, newest first. An empty after
// starts at the beginning.
func (s Invitations) List(ctx context.Context, by person.Actor, after ID, limit int) (Page, error) {
	found, err := s.open(ctx, by, func(tx *gorm.DB) *gorm.DB {
		if after != "" {
			tx = tx.Where("id < ?", after)
		}
		return tx.Where("email <> ?", Anybody).Order("id desc").Limit(limit + 1)
	})
	if err != nil || len(found) <= limit {
		return Page{Invitations: found}, err
	}
	return Page{Invitations: found[:limit], Next: found[limit-1].ID}, nil
}

func (s Invitations) open(ctx context.Context, by person.Actor, which func(*gorm.DB) *gorm.DB) ([]Invitation, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return nil, err
	}
	return postgres.List[Invitation](ctx, s.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB { return which(tx.Where("expires_at > ?", s.DB.Now())) })
}

// Revoke deletes an invitation or the join link.
func (s Invitations) Revoke(ctx context.Context, by person.Actor, id ID) error {
	if err := by.Require(person.ManagePeople); err != nil {
		return err
	}
	return change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		revoked, err := change.RevokeInvitations(tx.Where("id = ?", id), by.ID)
		if err == nil && revoked == nil {
			err = ErrNotFound
		}
		return revoked, err
	})
}
