package factor

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// Apps speaks with apps that show codes (TOTP).
type Apps interface {
	// Offer returns a new secret, without Offer.Passkey.
	Offer(at Site, p person.Person) (Offer, error)
	// Step returns the interval near now whose code this is, or 0.
	Step(secret, code string, now time.Time) int64
}

// Passkeys speaks with browsers (WebAuthn). Each ceremony has options for the browser and a state to keep.
type Passkeys interface {
	// BeginCreation returns no options for a site that cannot have passkeys.
	BeginCreation(at Site, p person.Person, have []Factor) (options string, state []byte, err error)
	FinishCreation(at Site, p person.Person, state []byte, answer string) (verifier []byte, err error)
	BeginAssertion(at Site, p person.Person, have []Factor) (options string, state []byte, err error)
	// FinishAssertion returns the one of have that answered, with its new counter.
	FinishAssertion(at Site, p person.Person, have []Factor, state []byte, answer string) (Factor, error)
}

// Factors has the use cases for second factors.
type Factors struct {
	DB       *postgres.DB
	Hasher   person.Hasher
	Apps     Apps
	Passkeys Passkeys
}

// Of returns the actor's factors and the workspace's rule.
func (f Factors) Of(ctx context.Context, by person.Actor) (Set, error) {
	return f.of(ctx, by.Person)
}

// Offer begins to add a factor. It needs the password, so that a stolen session cannot.
func (f Factors) Offer(ctx context.Context, by person.Actor, at Site, password string) (made Offer, err error) {
	err = f.withPassword(ctx, by, password, func(s *Set) ([]change.Event, error) {
		if len(s.Of(Passkey, App)) >= maxFactors {
			return nil, errTooMany
		}
		made, err = f.offer(s, at, by.Person)
		return nil, err
	})
	return made, err
}

// Add adds the factor that answers the last offer. With the first one, it returns recovery codes.
func (f Factors) Add(ctx context.Context, by person.Actor, at Site, name string, proof Proof) (codes []string, err error) {
	if name, err = parseName(name); err != nil {
		return nil, err
	}
	if err := proof.Check(); err != nil {
		return nil, err
	}
	if proof == (Proof{}) {
		return nil, errs.Invalid("invalid-second-factor", "Send the app's code or the passkey response.").WithField("factorCode")
	}
	err = f.update(ctx, by.Person, func(s *Set) (events []change.Event, err error) {
		if !f.offered(s) {
			return nil, errNoOffer
		}
		codes, events, err = f.accept(s, at, by.Person, name, proof)
		return events, err
	})
	return codes, err
}

// Remove removes a passkey or an app, and with the last one the recovery codes.
func (f Factors) Remove(ctx context.Context, by person.Actor, id, password string) error {
	have, err := f.Of(ctx, by)
	if err != nil {
		return err
	}
	named := func(one Factor) bool { return one.ID == id && one.Kind != Recovery }
	if !slices.ContainsFunc(have.Factors, named) { // hashing is expensive
		return ErrNotFound
	}
	return f.withPassword(ctx, by, password, func(s *Set) ([]change.Event, error) {
		i := slices.IndexFunc(s.Factors, named)
		if i < 0 {
			return nil, ErrNotFound
		}
		removed := changed(audit.FactorRemoved, by.ID, by.ID, s.Factors[i].Kind)
		if s.remove(named); !s.protected() {
			if s.Rule.Required() {
				return nil, errLast
			}
			*s = Set{}
		}
		return removed, nil
	})
}

// RenewRecovery replaces the actor's recovery codes.
func (f Factors) RenewRecovery(ctx context.Context, by person.Actor, password string) (codes []string, err error) {
	err = f.withPassword(ctx, by, password, func(s *Set) ([]change.Event, error) {
		if !s.protected() {
			return nil, errNoFactor
		}
		codes = f.renewRecovery(s)
		return changed(audit.RecoveryRenewed, by.ID, by.ID, Recovery), nil
	})
	return codes, err
}

// RemoveAll is for those who run the installation. It returns the number of passkeys and apps.
func (f Factors) RemoveAll(ctx context.Context, p person.Person) (removed int, err error) {
	err = f.update(ctx, p, func(s *Set) (events []change.Event, _ error) {
		for _, one := range s.Of(Passkey, App) {
			events = append(events, changed(audit.FactorRemoved, "", p.ID, one.Kind)...)
		}
		*s, removed = Set{}, len(events)
		return events, nil
	})
	return removed, err
}

// Choose sets whether the workspace requires a second factor. It holds from each person's next sign-in.
// An API token cannot switch it off.
func (f Factors) Choose(ctx context.Context, by person.Actor, required bool) error {
	if err := by.Require(person.ManageSettings); err != nil {
		return err
	}
	return change.Do(ctx, f.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		if rule, err := readRule(tx); err != nil || rule.Fixed {
			return nil, cmp.Or[error](err, errFixed)
		}
		done := postgres.ThisWorkspace(tx).Where("second_factor <> ?", required).Update("second_factor", required)
		if done.RowsAffected == 0 {
			return nil, done.Error
		}
		if err := by.RequireSession(); err != nil && !required {
			return nil, err
		}
		return []change.Event{change.SettingChanged{Setting: "secondFactor"}}, nil
	})
}

func (f Factors) withPassword(ctx context.Context, by person.Actor, password string, do func(*Set) ([]change.Event, error)) error {
	if err := by.VerifyPassword(ctx, f.Hasher, password); err != nil {
		return err
	}
	return f.update(ctx, by.Person, do)
}

func (f Factors) offer(s *Set, at Site, p person.Person) (Offer, error) {
	made, err := f.Apps.Offer(at, p)
	if err != nil {
		return Offer{}, err
	}
	s.Pending = Pending{Secret: made.Secret, Until: f.DB.Now().Add(pendingLife)}
	made.Passkey, s.Pending.Creation, err = f.Passkeys.BeginCreation(at, p, s.passkeysAt(at))
	return made, err
}

func (f Factors) offered(s *Set) bool {
	return s.Pending.Secret != "" && f.DB.Now().Before(s.Pending.Until)
}

// accept adds the factor with which proof answers the pending offer.
func (f Factors) accept(s *Set, at Site, p person.Person, name string, proof Proof) (codes []string, _ []change.Event, err error) {
	added := Factor{ID: postgres.NewID[string](), Name: name, CreatedAt: f.DB.Now()}
	if proof.Passkey != "" {
		added.Kind, added.Host = Passkey, at.Host
		if added.Verifier, err = f.Passkeys.FinishCreation(at, p, s.Pending.Creation, proof.Passkey); err != nil {
			return nil, nil, ErrWrong.WithCause(err)
		}
	} else {
		added.Kind, added.Secret = App, s.Pending.Secret
		if added.Step = f.Apps.Step(added.Secret, bare(proof.Code), added.CreatedAt); added.Step == 0 {
			return nil, nil, ErrWrong
		}
	}
	if !s.protected() {
		codes = f.renewRecovery(s)
	}
	s.Factors, s.Pending = append(s.Factors, added), Pending{}
	return codes, changed(audit.FactorAdded, p.ID, p.ID, added.Kind), nil
}

func changed(action audit.Action, by, about person.ID, kind Kind) []change.Event {
	return []change.Event{change.FactorChanged{Action: action, By: by, Person: about, Kind: string(kind)}}
}
