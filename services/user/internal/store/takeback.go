package store

import (
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

// takeBack carries out each person.TakenBack: it deletes the public links, and returns the facts
// with one more that ends the API tokens. The person must be locked.
func (s *Store) takeBack(tx *gorm.DB, in tenant.ID, facts []person.Fact) ([]person.Fact, error) {
	for _, f := range facts {
		taken, is := f.(person.TakenBack)
		if !is {
			continue
		}
		for i, other := range facts {
			if ended, is := other.(person.SessionsEnded); is {
				ended.TakenBack = true
				facts[i] = ended
			}
		}
		if err := s.endLinksOf(tx, in, taken.ID); err != nil {
			return nil, err
		}
		var tokens []string
		if err := tx.Model(&tokenRow{}).Where("person_id = ?", string(taken.ID)).Order("id").Pluck("id", &tokens).Error; err != nil {
			return nil, fmt.Errorf("find tokens: %w", err)
		}
		if len(tokens) > 0 {
			facts = append(facts, person.SessionsEnded{ID: taken.ID, Sessions: tokens, Reason: person.TokenEnded})
		}
	}
	return facts, nil
}

func (s *Store) endLinksOf(tx *gorm.DB, in tenant.ID, who person.ID) error {
	var links []linkRow
	if err := tx.Raw("delete from links where person_id = ? returning id, note_id", string(who)).Scan(&links).Error; err != nil {
		return fmt.Errorf("end links: %w", err)
	}
	drafts := make([]audit.Entry, len(links))
	for i, l := range links {
		drafts[i] = linkDraft(audit.LinkEnded, link.NoteID(l.NoteID), link.ID(l.ID))
		drafts[i].ActorID = who
	}
	return s.audit(tx, in, drafts...)
}

// lockActor locks the person of a request, and returns session.ErrEnded if their session or API token
// has ended since the request began. So a request that is under way while an account is taken back
// leaves no token or link behind.
func lockActor(tx *gorm.DB, by person.Actor) error {
	p, err := lockPerson(tx, by.ID)
	if err != nil {
		return err
	}
	var alive bool
	err = tx.Raw("select exists (select from sessions where id = ?) or exists (select from api_tokens where id = ?)", by.Session, by.Session).Scan(&alive).Error
	if err != nil {
		return fmt.Errorf("find the session: %w", err)
	}
	if !p.Active || !alive {
		return session.ErrEnded
	}
	return nil
}
