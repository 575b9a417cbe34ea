package invitation

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// maxRequested limits the invitations that people have requested themselves, because anybody can. The oldest
// make room.
const maxRequested = 1000

// maxMailed is how many of the codes that were requested for one address work.
const maxMailed = 10

// Request mails an invitation to an address that the rules allow, which verifies it. If the address has an open
// invitation, that one gets a further code and stays as it is. If it has an account, nothing happens.
// A requested invitation is revoked with the rule that allowed it.
func (s Invitations) Request(ctx context.Context, in tenant.ID, email person.Email, post mail.Post) error {
	code, now := onetime.New(), s.DB.Now()
	return change.Do(ctx, s.DB, in, func(tx *gorm.DB) ([]change.Event, error) {
		if err := s.requireAllowed(tx, email); err != nil {
			return nil, err
		}
		if !post.Sends() {
			return nil, admission.ErrUnverified
		}
		if _, err := person.ByEmail(tx, email); !errors.Is(err, person.ErrNotFound) {
			return nil, err
		}
		i, err := lockOpen(tx, email, now)
		if err != nil {
			return nil, err
		}
		if i.ID == "" {
			i = Invitation{ID: postgres.NewID[ID](), Workspace: in, Email: email, CodeHash: []byte{}, CreatedAt: now}
			i.ExpiresAt = now.Add(lifetime)
			if err := cmp.Or(makeRoom(tx), tx.Create(&i).Error); err != nil {
				return nil, err
			}
		}
		requested := change.InvitationRequested{Invitation: string(i.ID), Email: email, Code: code, Post: post}
		hashes := slices.Concat(code.Hash(), i.MailedHashes)
		changed := Invitation{MailedHashes: hashes[:min(len(hashes), maxMailed*len(code.Hash()))], Mail: mail.Waiting}
		return []change.Event{requested}, tx.Model(&i).Updates(changed).Error
	})
}

// requireAllowed also locks the rules.
func (s Invitations) requireAllowed(tx *gorm.DB, email person.Email) error {
	if _, err := workspace.LockPolicy(tx); err != nil {
		return err
	}
	rules, err := workspace.ReadAdmission(tx, s.Local)
	if err != nil {
		return err
	}
	if rules.AdmitsAnybody() { // or anybody could have it write to any address
		return admission.ErrNoDomains
	}
	return admission.Conditions{Rules: rules}.Admit(admission.JoinRequest{Email: email, Verified: true})
}

func makeRoom(tx *gorm.DB) error {
	return tx.Exec(`delete from invitations where own(workspace_id) and id in (
		select id from invitations where own(workspace_id) and code_hash = '' order by id desc offset ?)`,
		maxRequested-1).Error
}
