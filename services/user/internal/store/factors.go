package store

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

type factorRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	ID          string `gorm:"primaryKey"`
	PersonID    string
	Kind        string
	Name        string
	Host        string
	Verifier    []byte
	// Secret is bound to ID, not to the workspace, so that it also opens in a restored one.
	Secret    []byte
	Step      int64
	CreatedAt time.Time
	UsedAt    *time.Time
}

// TableName implements gorm's interface.
func (factorRow) TableName() string { return "factors" }

type factorAttemptRow struct {
	WorkspaceID string `gorm:"primaryKey"`
	PersonID    string `gorm:"primaryKey"`
	Pending     []byte
	Wrong       int
	WaitUntil   time.Time
}

// TableName implements gorm's interface.
func (factorAttemptRow) TableName() string { return "factor_attempts" }

// Factors implements factor.Store.
func (s *Store) Factors(ctx context.Context, in tenant.ID, who person.ID) (found factor.Set, err error) {
	err = s.in(ctx, in, func(tx *gorm.DB) (err error) {
		found, err = s.readFactors(tx, who)
		return err
	})
	return found, err
}

// ChangeFactors implements factor.Store.
func (s *Store) ChangeFactors(ctx context.Context, in tenant.ID, who person.ID, change func(*factor.Set) ([]audit.Entry, error)) error {
	return s.write(ctx, in, func(tx *gorm.DB) error {
		if _, err := person.Lock(tx, who); err != nil {
			return err
		}
		set, err := s.readFactors(tx, who)
		if err != nil {
			return err
		}
		if err := s.readFactorAttempt(tx, who, &set); err != nil {
			return err
		}
		was := slices.Clone(set.Factors)
		drafts, err := change(&set)
		if err != nil {
			return err
		}
		if err := s.saveFactors(tx, in, who, was, set.Factors); err != nil {
			return err
		}
		if err := s.saveFactorAttempt(tx, in, who, set); err != nil {
			return err
		}
		return s.audit(tx, in, drafts...)
	})
}

// ChooseFactorRule implements factor.Store.
func (s *Store) ChooseFactorRule(ctx context.Context, in tenant.ID, required bool) error {
	return s.in(ctx, in, func(tx *gorm.DB) error {
		done := tx.Exec("update workspaces set second_factor = ? where second_factor <> ?", required, required)
		if done.RowsAffected == 0 {
			return done.Error
		}
		return s.audit(tx, in, audit.Entry{
			Action: audit.WorkspaceChanged, ObjectKind: audit.Workspace, ObjectID: string(in), Details: map[string]string{"settings": "secondFactor"},
		})
	})
}

func (s *Store) readFactors(tx *gorm.DB, who person.ID) (factor.Set, error) {
	var rule struct {
		SecondFactor bool
		SignIn       signInColumn
	}
	if err := one(tx.Table("workspaces").Select("second_factor, sign_in"), &rule, workspace.ErrNotFound); err != nil {
		return factor.Set{}, err
	}
	var rows []factorRow
	if err := tx.Where("person_id = ?", string(who)).Order("id").Find(&rows).Error; err != nil {
		return factor.Set{}, fmt.Errorf("read factors: %w", err)
	}
	set := factor.Set{Rule: factor.Rule{Chosen: rule.SecondFactor, Fixed: rule.SignIn.SecondFactor}}
	for _, r := range rows {
		f := factor.Factor{ID: r.ID, Kind: factor.Kind(r.Kind), Name: r.Name, Host: r.Host, Verifier: r.Verifier, Step: r.Step, CreatedAt: r.CreatedAt}
		if r.UsedAt != nil {
			f.UsedAt = *r.UsedAt
		}
		if f.Kind == factor.App {
			f.Secret, _, _ = s.secrets.OpenText(r.ID, r.Secret) // empty if it is lost
		}
		set.Factors = append(set.Factors, f)
	}
	return set, nil
}

func (s *Store) saveFactors(tx *gorm.DB, in tenant.ID, who person.ID, was, is []factor.Factor) (err error) {
	kept := []string{""} // SQL has no empty list
	for _, f := range is {
		kept = append(kept, f.ID)
		switch i := slices.IndexFunc(was, func(old factor.Factor) bool { return old.ID == f.ID }); {
		case i < 0:
			err = s.addFactor(tx, in, who, f)
		case was[i].Step != f.Step || !was[i].UsedAt.Equal(f.UsedAt) || !slices.Equal(was[i].Verifier, f.Verifier):
			err = exec(tx, "save factor", "update factors set verifier = ?, step = ?, used_at = ? where id = ?", f.Verifier, f.Step, f.UsedAt, f.ID)
		}
		if err != nil {
			return err
		}
	}
	return exec(tx, "remove factors", "delete from factors where person_id = ? and id::text not in ?", string(who), kept)
}

func (s *Store) addFactor(tx *gorm.DB, in tenant.ID, who person.ID, f factor.Factor) (err error) {
	row := factorRow{
		WorkspaceID: string(in), ID: f.ID, PersonID: string(who), Kind: string(f.Kind), Name: f.Name, Host: f.Host, Verifier: f.Verifier, Step: f.Step, CreatedAt: f.CreatedAt,
	}
	if f.Kind == factor.App {
		if row.Secret, err = s.secrets.SealText(f.ID, f.Secret); err != nil {
			return err
		}
	}
	if err := tx.Create(&row).Error; err != nil {
		return fmt.Errorf("add factor: %w", err)
	}
	return nil
}

// readFactorAttempt leaves out a question that cannot be decrypted. The person is asked again.
func (s *Store) readFactorAttempt(tx *gorm.DB, who person.ID, into *factor.Set) error {
	var row factorAttemptRow
	if err := tx.Where("person_id = ?", string(who)).Find(&row).Error; err != nil {
		return fmt.Errorf("read the last attempt: %w", err)
	}
	into.Wrong, into.WaitUntil = row.Wrong, row.WaitUntil
	if text, _, err := s.secrets.OpenText(string(who), row.Pending); err == nil {
		return json.Unmarshal([]byte(text), &into.Pending)
	}
	return nil
}

func (s *Store) saveFactorAttempt(tx *gorm.DB, in tenant.ID, who person.ID, set factor.Set) error {
	text, err := json.Marshal(set.Pending)
	if err != nil {
		return err
	}
	row := factorAttemptRow{WorkspaceID: string(in), PersonID: string(who), Wrong: set.Wrong, WaitUntil: set.WaitUntil}
	if row.Pending, err = s.secrets.SealText(string(who), string(text)); err != nil {
		return err
	}
	if err := tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&row).Error; err != nil {
		return fmt.Errorf("save the attempt: %w", err)
	}
	return nil
}

// EncryptFactors is the job that encrypts the secrets of apps with the service's present secret. People
// may not sign in for months, so it cannot wait for that.
type EncryptFactors struct{}

// Kind implements job.Job.
func (EncryptFactors) Kind() string { return "encrypt-factors" }

// Queue implements job.Job.
func (EncryptFactors) Queue() string { return job.Default }

// EncryptFactors does the job. It leaves secrets alone that it cannot decrypt, and returns their number.
func (s *Store) EncryptFactors(ctx context.Context, in tenant.ID) (lost int, err error) {
	var rows []factorRow
	err = s.in(ctx, in, func(tx *gorm.DB) error {
		return tx.Select("id, secret").Where("kind = ?", string(factor.App)).Find(&rows).Error
	})
	if err != nil {
		return 0, fmt.Errorf("read the secrets of apps: %w", err)
	}
	for _, r := range rows {
		text, current, err := s.secrets.OpenText(r.ID, r.Secret)
		if err != nil {
			lost++
		}
		if err != nil || current {
			continue
		}
		sealed, err := s.secrets.SealText(r.ID, text)
		if err != nil {
			return lost, err
		}
		err = s.in(ctx, in, func(tx *gorm.DB) error {
			return exec(tx, "encrypt factor", "update factors set secret = ? where id = ?", sealed, r.ID)
		})
		if err != nil {
			return lost, err
		}
	}
	return lost, nil
}
