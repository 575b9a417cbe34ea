package admission

import (
	"context"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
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
	Workspace tenant.ID
	Email     person.Email
	CodeHash  []byte
	CreatedAt time.Time
	ExpiresAt time.Time
	// Guest is nil for a member.
	Guest *Guest
	// By is who invites. It is not saved.
	By person.ID
}

// Errors that callers distinguish.
var (
	ErrNotFound = errs.NotFound("not-found", "This invitation does not exist.")
	ErrMember   = errs.Conflict("already-member",
		"This e-mail address already has an account here. The person can sign in; if they are deactivated, you can reactivate them.").WithField("email")
)

// Store saves invitations. An invitation is open until it expires, is used, is replaced or is taken
// back.
type Store interface {
	// Invite saves i and the messages about it, and replaces an open invitation for the same
	// address. It returns ErrClosed if nobody can join, and ErrMember if the address has an account.
	Invite(ctx context.Context, i Invitation, letters ...mail.Message) error
	// Invitations returns up to limit open invitations, newest first, starting after the invitation
	// after.
	Invitations(ctx context.Context, in tenant.ID, now time.Time, after ID, limit int) ([]Invitation, error)
	// JoinLinks returns the open invitation for Anybody, which Invitations leaves out.
	JoinLinks(ctx context.Context, in tenant.ID, now time.Time) ([]Invitation, error)
	// RevokeInvitation deletes an invitation; ErrNotFound if it does not exist.
	RevokeInvitation(ctx context.Context, in tenant.ID, id ID) error
}

// Config contains the clock and the generator of ids.
type Config struct {
	Now   func() time.Time
	NewID func() (string, error)
}

// Invitations contains the use cases for invitations.
type Invitations struct {
	store Store
	cfg   Config
}

// NewInvitations returns the use cases with this store.
func NewInvitations(store Store, cfg Config) *Invitations {
	return &Invitations{store: store, cfg: cfg}
}

// Invite creates an invitation for an address and replaces an earlier one. Only this call returns
// the code, and post sends it to the address. as is nil for a member.
func (s *Invitations) Invite(ctx context.Context, by person.Actor, address string, as *GuestDraft, post mail.Post) (Invitation, onetime.Code, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return Invitation{}, onetime.None, err
	}
	email, err := person.ParseEmail(address)
	if err != nil {
		return Invitation{}, onetime.None, err
	}
	made, code, err := s.draft(by, email, lifetime)
	if err != nil {
		return Invitation{}, onetime.None, err
	}
	if made.Guest, err = as.terms(by.ID, made.CreatedAt); err != nil {
		return Invitation{}, onetime.None, err
	}
	if made.Guest != nil && !made.Guest.Until.IsZero() && made.Guest.Until.Before(made.ExpiresAt) {
		made.ExpiresAt = made.Guest.Until
	}
	if !post.Enabled() {
		return made, code, s.store.Invite(ctx, made)
	}
	return made, code, s.store.Invite(ctx, made, *post.Invitation(email, by.Name, code))
}

// draft returns an invitation that is not saved yet.
func (s *Invitations) draft(by person.Actor, email person.Email, life time.Duration) (Invitation, onetime.Code, error) {
	id, err := s.cfg.NewID()
	if err != nil {
		return Invitation{}, onetime.None, err
	}
	code, err := onetime.New()
	now := s.cfg.Now()
	return Invitation{ID: ID(id), Workspace: by.Workspace, By: by.ID, Email: email, CodeHash: code.Hash(), CreatedAt: now, ExpiresAt: now.Add(life)}, code, err
}

// Page is a part of a list. Next is the position to continue from; empty at the end.
type Page struct {
	Invitations []Invitation
	Next        ID
}

// List returns a page of the open invitations, newest first. An empty after starts at the
// beginning.
func (s *Invitations) List(ctx context.Context, by person.Actor, after ID, limit int) (Page, error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return Page{}, err
	}
	found, err := s.store.Invitations(ctx, by.Workspace, s.cfg.Now(), after, limit+1)
	if err != nil || len(found) <= limit {
		return Page{Invitations: found}, err
	}
	return Page{Invitations: found[:limit], Next: found[limit-1].ID}, nil
}

// Revoke revokes an invitation or the join link.
func (s *Invitations) Revoke(ctx context.Context, by person.Actor, id ID) error {
	if err := by.Require(person.ManagePeople); err != nil {
		return err
	}
	return s.store.RevokeInvitation(ctx, by.Workspace, id)
}
