package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// maxSessions is the maximum number of a person's sessions. A new one ends the oldest.
const maxSessions = 100

type sessionRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	ID          string `gorm:"primaryKey"`
	PersonID    string
	Secret      []byte
	Generation  int64
	TokenHash   []byte
	Recent      timeList
	Agent       string
	Address     string
	Origin      string
	Language    string
	Grant       grantRow `gorm:"embedded"`
	CreatedAt   time.Time
	ExpiresAt   time.Time
}

// TableName implements gorm's interface.
func (sessionRow) TableName() string { return "sessions" }

func (s *Store) sessionRowOf(of session.Session) (sessionRow, error) {
	grant, err := s.grantRowOf(of)
	return sessionRow{
		WorkspaceID: string(of.Workspace), ID: string(of.ID), PersonID: string(of.Person), Secret: of.Secret, Generation: int64(of.Generation),
		TokenHash: of.TokenHash, Recent: of.Recent, Agent: of.Client.Agent, Address: of.Client.Address,
		Origin: of.Client.Origin, Language: of.Client.Language, Grant: grant,
		CreatedAt: of.CreatedAt, ExpiresAt: of.ExpiresAt,
	}, err
}

// session returns the session without its Grant.
func (r sessionRow) session() session.Session {
	return session.Session{
		ID: session.ID(r.ID), Workspace: tenant.ID(r.WorkspaceID), Person: person.ID(r.PersonID), Secret: r.Secret,
		Generation: uint32(r.Generation), TokenHash: r.TokenHash, Recent: r.Recent, Client: session.Client{Agent: r.Agent, Address: r.Address, Origin: r.Origin, Language: r.Language},
		CreatedAt: r.CreatedAt, ExpiresAt: r.ExpiresAt,
	}
}

// Admissible returns the reason to refuse a join request.
func (s *Store) Admissible(ctx context.Context, in tenant.ID, r admission.JoinRequest) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		policy, err := workspace.ReadPolicy(tx)
		if err == nil {
			_, err = invitation.Check(tx, policy, r)
		}
		return err
	})
}

// Join saves a new person and their first session if they are admitted.
func (s *Store) Join(ctx context.Context, r admission.JoinRequest, p *person.Person, opened session.Session) error {
	return s.in(ctx, p.Workspace, func(tx *gorm.DB) error {
		events, err := invitation.Admit(tx, p, r)
		if err != nil {
			return err
		}
		if err := change.Publish(tx, s.db, p.Workspace, events...); err != nil || opened.ID == "" {
			return err
		}
		return s.addSession(tx, opened)
	})
}

// Open saves another session of p, unless p changed after the password was checked.
func (s *Store) Open(ctx context.Context, p person.Person, opened session.Session, rehashed person.PasswordHash) error {
	return s.write(ctx, p.Workspace, func(tx *gorm.DB) error {
		now, err := person.Lock(tx, p.ID)
		switch {
		case errors.Is(err, person.ErrNotFound):
			return session.ErrWrongCredentials
		case err != nil:
			return err
		case !now.Active || now.Password != p.Password:
			return session.ErrWrongCredentials
		}
		if rehashed != "" {
			was := now
			now.Password = rehashed
			if err := person.Save(tx, was, now); err != nil {
				return err
			}
		}
		if err := forgetOldSessions(tx, opened); err != nil {
			return err
		}
		return s.addSession(tx, opened)
	})
}

// Change locks a session, calls change, and saves the result.
func (s *Store) Change(
	ctx context.Context, in tenant.ID, id session.ID, change func(*session.Session) ([]person.Fact, error),
) (person.Person, error) {
	var who person.Person
	err := s.write(ctx, in, func(tx *gorm.DB) error {
		var row sessionRow
		locked := tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Where("id = ?", string(id))
		err := one(locked, &row, session.ErrEnded)
		if err != nil {
			return err
		}
		who = person.Person{}
		if err := one(tx.Where("id = ? and active", row.PersonID), &who, session.ErrEnded); err != nil {
			return err
		}
		have := row.session()
		if have.Grant, err = s.grant(row); err != nil {
			return err
		}
		generation, grant := have.Generation, have.Grant
		facts, err := change(&have)
		if err != nil {
			return err
		}
		if have.Generation != generation || have.Grant != grant {
			if err := s.saveSession(tx, have); err != nil {
				return err
			}
		}
		return s.conclude(tx, in, facts)
	})
	return who, err
}

// SignedIn returns the active person of a session or an API token that has not ended.
func (s *Store) SignedIn(ctx context.Context, in tenant.ID, who person.ID, id session.ID, now time.Time) (person.Person, error) {
	const alive = `id = @who and active and (
		exists (select from sessions s where s.workspace_id = people.workspace_id and s.person_id = people.id and s.id = @id and s.expires_at > @now) or
		exists (select from api_tokens t where t.workspace_id = people.workspace_id and t.person_id = people.id and t.id = @id and t.expires_at > @now))`
	var row person.Person
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		return one(tx.Where(alive, sql.Named("who", string(who)), sql.Named("id", string(id)), sql.Named("now", now)), &row, session.ErrEnded)
	})
	return row, err
}

// Opened returns all stored sessions of a person, including expired ones.
func (s *Store) Opened(ctx context.Context, in tenant.ID, who person.ID) ([]session.Session, error) {
	var rows []sessionRow
	err := s.in(ctx, in, func(tx *gorm.DB) error {
		if err := tx.Where("person_id = ?", string(who)).Find(&rows).Error; err != nil {
			return fmt.Errorf("read sessions: %w", err)
		}
		return nil
	})
	all := make([]session.Session, 0, len(rows))
	for _, r := range rows {
		all = append(all, r.session())
	}
	return all, err
}

// addSession also links the account that the session began with.
func (s *Store) addSession(tx *gorm.DB, opened session.Session) error {
	r, err := s.sessionRowOf(opened)
	if err != nil {
		return err
	}
	if err := tx.Create(&r).Error; err != nil {
		return fmt.Errorf("add session: %w", err)
	}
	drafts := []audit.Entry{startDraft(opened)}
	if opened.Grant.ID.Issuer != "" {
		linked, err := saveIdentity(tx, identityRow{WorkspaceID: r.WorkspaceID, Issuer: r.Grant.Issuer, Subject: r.Grant.Subject, PersonID: r.PersonID})
		if err != nil {
			return err
		}
		if linked {
			drafts = append(drafts, accountDraft(opened.Person))
		}
	}
	return s.audit(tx, opened.Workspace, drafts...)
}

func (s *Store) saveSession(tx *gorm.DB, changed session.Session) error {
	r, err := s.sessionRowOf(changed)
	if err != nil {
		return err
	}
	return exec(tx, "save session", `update sessions set generation = ?, token_hash = ?, recent = ?, agent = ?, address = ?, origin = ?, language = ?,
		provider_token = ?, asked_at = ?, silent_since = ? where id = ?`,
		r.Generation, r.TokenHash, r.Recent, r.Agent, r.Address, r.Origin, r.Language, r.Grant.ProviderToken, r.Grant.AskedAt, r.Grant.SilentSince, r.ID)
}

// forgetOldSessions deletes expired sessions, and the oldest ones above the limit. It runs when a
// new session begins.
func forgetOldSessions(tx *gorm.DB, opened session.Session) error {
	return exec(tx, "forget old sessions", `delete from sessions where person_id = ? and (expires_at <= ? or id in (
		select id from sessions where person_id = ? order by created_at desc, id offset ?))`,
		string(opened.Person), opened.CreatedAt, string(opened.Person), maxSessions-1)
}

func endSessions(tx *gorm.DB, ended person.SessionsEnded) error {
	if err := endTokens(tx, ended); err != nil {
		return err
	}
	if ended.Reason == person.WasDeactivated {
		if err := exec(tx, "end links", "delete from links where person_id = ?", string(ended.ID)); err != nil {
			return err
		}
	}
	if len(ended.Sessions) > 0 {
		return exec(tx, "end sessions", "delete from sessions where person_id = ? and id in ?", string(ended.ID), ended.Sessions)
	}
	if ended.Keep != "" {
		return exec(tx, "end other sessions", "delete from sessions where person_id = ? and id <> ?", string(ended.ID), ended.Keep)
	}
	return exec(tx, "end all sessions", "delete from sessions where person_id = ?", string(ended.ID))
}
