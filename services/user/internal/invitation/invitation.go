// Package invitation keeps invitations and the join link, and lets people in by them. An invitation
// is open until it expires, is used, is replaced or is revoked, which it is with its issuer's status.
package invitation

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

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
	CodeHash  []byte
	CreatedBy person.ID
	CreatedAt time.Time
	ExpiresAt time.Time
	// Guest is nil for a member.
	Guest *Guest `gorm:"serializer:json"`
}

// Errors that callers distinguish.
var (
	ErrNotFound = errs.NotFound("not-found", "This invitation does not exist.")
	ErrMember   = errs.Conflict("already-member",
		"This e-mail address already has an account here. The person can sign in; if they are deactivated, you can reactivate them.").WithField("email")
)

// Invitations has the use cases for invitations.
type Invitations struct{ DB *postgres.DB }

// Invite creates an invitation for an address and replaces an earlier one. Only this call returns
// the code, and post sends it to the address. as is nil for a member.
func (s Invitations) Invite(ctx context.Context, by person.Actor, address string, as *GuestParams, post mail.Post) (Invitation, onetime.Code, error) {
	email, err := person.ParseEmail(address)
	if err := cmp.Or(by.Require(person.ManagePeople), err); err != nil {
		return Invitation{}, onetime.None, err
	}
	now := s.DB.Now()
	i := Invitation{Email: email, CreatedAt: now, ExpiresAt: now.Add(lifetime)}
	if i.Guest, err = as.guest(by.ID, now); err != nil {
		return Invitation{}, onetime.None, err
	}
	if i.Guest != nil && !i.Guest.Until.IsZero() && i.Guest.Until.Before(i.ExpiresAt) {
		i.ExpiresAt = i.Guest.Until
	}
	return s.issue(ctx, by, i, post)
}

// issue completes an invitation and saves it.
func (s Invitations) issue(ctx context.Context, by person.Actor, i Invitation, post mail.Post) (Invitation, onetime.Code, error) {
	code := onetime.New()
	i.ID, i.Workspace, i.CreatedBy, i.CodeHash = postgres.NewID[ID](), by.Workspace, by.ID, code.Hash()
	return i, code, change.Do(ctx, s.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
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
		invited := change.Invited{Invitation: string(i.ID), Email: i.Email, Guest: i.Guest != nil, Inviter: by.Name, Code: code, Post: post}
		return []change.Event{invited}, replace(tx, i)
	})
}

// replace saves i in place of an earlier invitation for its address, and deletes expired ones.
func replace(tx *gorm.DB, i Invitation) error {
	var old []Invitation
	if err := tx.Clauses(clause.Returning{}).Where("email = ? or expires_at <= ?", i.Email, i.CreatedAt).Delete(&old).Error; err != nil {
		return err
	}
	if at := slices.IndexFunc(old, func(o Invitation) bool { return o.ExpiresAt.After(i.CreatedAt) }); at >= 0 {
		if err := i.Guest.inherit(old[at].Guest, i.CreatedBy); err != nil {
			return err
		}
	}
	return tx.Create(&i).Error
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
