package store

import (
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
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
		if err := tx.Table("api_tokens").Where("person_id = ?", string(taken.ID)).Order("id").Pluck("id", &tokens).Error; err != nil {
			return nil, fmt.Errorf("find tokens: %w", err)
		}
		if len(tokens) > 0 {
			facts = append(facts, person.SessionsEnded{ID: taken.ID, Sessions: tokens, Reason: person.TokenEnded})
		}
	}
	return facts, nil
}

func (s *Store) endLinksOf(tx *gorm.DB, in tenant.ID, who person.ID) error {
	revoked, err := change.RevokeLinks(tx.Where("person_id = ?", who), who)
	if err != nil {
		return err
	}
	return change.Publish(tx, s.db, in, revoked...)
}

// endTokens deletes the API tokens that end with a person's sessions.
func endTokens(tx *gorm.DB, ended person.SessionsEnded) error {
	switch {
	case len(ended.Sessions) > 0:
		return exec(tx, "end tokens", "delete from api_tokens where person_id = ? and id in ?", string(ended.ID), ended.Sessions)
	case ended.EndsTokens():
		return exec(tx, "end all tokens", "delete from api_tokens where person_id = ?", string(ended.ID))
	}
	return nil
}
