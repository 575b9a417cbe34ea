package factor

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// attempt is the rest of a Set. Pending is encrypted.
type attempt struct {
	WorkspaceID tenant.ID `gorm:"primaryKey"`
	PersonID    person.ID `gorm:"primaryKey"`
	Pending     []byte
	Wrong       int
	WaitUntil   time.Time
}

// TableName implements gorm's interface.
func (attempt) TableName() string { return "factor_attempts" }

// of returns a person's Set with only Rule and Factors.
func (f Factors) of(ctx context.Context, p person.Person) (Set, error) {
	return postgres.Get(ctx, f.DB, p.Workspace, func(tx *gorm.DB) (Set, error) { return f.read(tx, p.ID) })
}

// update locks a person, lets do change their Set, and saves it.
func (f Factors) update(ctx context.Context, p person.Person, do func(*Set) ([]change.Event, error)) error {
	return change.Do(ctx, f.DB, p.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		if _, err := person.Lock(tx, p.ID); err != nil {
			return nil, err
		}
		s, err := f.read(tx, p.ID)
		if err != nil {
			return nil, err
		}
		if err := f.readAttempt(tx, p.ID, &s); err != nil {
			return nil, err
		}
		was := slices.Clone(s.Factors)
		events, err := do(&s)
		if err != nil {
			return nil, err
		}
		if err := f.save(tx, p, was, s.Factors); err != nil {
			return nil, err
		}
		return events, f.saveAttempt(tx, p, s)
	})
}

func readRule(tx *gorm.DB) (Rule, error) {
	query := postgres.ThisWorkspace(tx).
		Select("second_factor as chosen, coalesce((sign_in ->> 'secondFactorRequired')::boolean, false) as fixed")
	return postgres.Take[Rule](query, workspace.ErrNotFound)
}

func (f Factors) read(tx *gorm.DB, who person.ID) (s Set, err error) {
	if s.Rule, err = readRule(tx); err != nil {
		return s, err
	}
	err = tx.Where("person_id = ?", who).Order("id").Find(&s.Factors).Error
	for i, one := range s.Factors {
		if one.Kind == App {
			text, _, _ := f.DB.Secrets.Decrypt(one.ID, one.Sealed) // empty if it is lost
			s.Factors[i].Secret = string(text)
		}
	}
	return s, err
}

func (f Factors) save(tx *gorm.DB, p person.Person, was, is []Factor) (err error) {
	kept := []string{""} // SQL has no empty list
	for _, one := range is {
		kept = append(kept, one.ID)
		switch i := slices.IndexFunc(was, func(old Factor) bool { return old.ID == one.ID }); {
		case i < 0:
			err = f.add(tx, p, one)
		case !reflect.DeepEqual(was[i], one):
			err = tx.Select("verifier", "step", "used_at").Updates(&one).Error
		}
		if err != nil {
			return err
		}
	}
	return tx.Where("person_id = ? and id::text not in ?", p.ID, kept).Delete(&Factor{}).Error
}

func (f Factors) add(tx *gorm.DB, p person.Person, one Factor) (err error) {
	if one.WorkspaceID, one.PersonID = p.Workspace, p.ID; one.Kind == App {
		if one.Sealed, err = f.DB.Secrets.Encrypt(one.ID, []byte(one.Secret)); err != nil {
			return err
		}
	}
	return tx.Create(&one).Error
}

// readAttempt leaves out a question that cannot be decrypted. The person is asked again.
func (f Factors) readAttempt(tx *gorm.DB, who person.ID, into *Set) error {
	last, err := postgres.Take[attempt](tx.Where("person_id = ?", who), nil)
	into.Wrong, into.WaitUntil = last.Wrong, last.WaitUntil
	if text, _, lost := f.DB.Secrets.Decrypt(string(who), last.Pending); lost == nil {
		return json.Unmarshal(text, &into.Pending)
	}
	return err
}

func (f Factors) saveAttempt(tx *gorm.DB, p person.Person, s Set) error {
	text, err := json.Marshal(s.Pending)
	if err != nil {
		return err
	}
	last := attempt{WorkspaceID: p.Workspace, PersonID: p.ID, Wrong: s.Wrong, WaitUntil: s.WaitUntil}
	if last.Pending, err = f.DB.Secrets.Encrypt(string(p.ID), text); err != nil {
		return err
	}
	return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&last).Error
}

// Encrypt is the job that encrypts the secrets of apps with the service's present secret. People may
// not sign in for months, so it cannot wait for that.
type Encrypt struct{}

// Kind implements job.Job.
func (Encrypt) Kind() string { return "encrypt-factors" }

// Queue implements job.Job.
func (Encrypt) Queue() string { return job.Default }

// Encrypt runs the job. It skips secrets that it cannot decrypt, and returns their number.
func (f Factors) Encrypt(ctx context.Context, in tenant.ID) (lost int, err error) {
	apps, err := postgres.List[Factor](ctx, f.DB, in, func(tx *gorm.DB) *gorm.DB { return tx.Where("kind = ?", App) })
	if err != nil {
		return 0, err
	}
	for _, app := range apps {
		text, current, err := f.DB.Secrets.Decrypt(app.ID, app.Sealed)
		if err != nil {
			lost++
		}
		if err != nil || current {
			continue
		}
		if app.Sealed, err = f.DB.Secrets.Encrypt(app.ID, text); err != nil {
			return lost, err
		}
		if err := f.DB.In(ctx, in, func(tx *gorm.DB) error { return tx.Select("secret").Updates(&app).Error }); err != nil {
			return lost, err
		}
	}
	return lost, nil
}
