package factor

import (
	"cmp"
	"context"
	"slices"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
)

// Needed reports whether a password is not enough for p, who need not be saved yet.
func (f Factors) Needed(ctx context.Context, p person.Person) (bool, error) {
	have, err := f.of(ctx, p)
	return have.protected() || have.Rule.Required(), err
}

// Pass is the second step for p, who has given the right password or link. It returns a NeededError
// without a proof, and ErrWrong for a wrong one. If the workspace requires a factor and p has none,
// the proof adds one, and Pass returns recovery codes.
func (f Factors) Pass(ctx context.Context, p person.Person, at Site, proof Proof) (codes []string, _ error) {
	if needed, err := f.Needed(ctx, p); err != nil || !needed {
		return nil, err
	}
	var refusal error // is no error of the transaction: what was asked and guessed has to be saved
	err := f.update(ctx, p, func(s *Set) (events []change.Event, _ error) {
		if s.protected() {
			events, refusal = f.prove(s, at, p, proof)
		} else {
			codes, events, refusal = f.setUp(s, at, p, proof)
		}
		if refusal != nil && errs.KindOf(refusal) == errs.KindInternal {
			return nil, refusal
		}
		return events, nil
	})
	return codes, cmp.Or(err, refusal)
}

func (f Factors) setUp(s *Set, at Site, p person.Person, proof Proof) ([]string, []change.Event, error) {
	if proof != (Proof{}) && f.offered(s) {
		return f.accept(s, at, p, "", proof)
	}
	made, err := f.offer(s, at, p)
	if err != nil {
		return nil, nil, err
	}
	return nil, nil, &NeededError{Offer: &made}
}

func (f Factors) prove(s *Set, at Site, p person.Person, proof Proof) ([]change.Event, error) {
	switch code := bare(proof.Code); {
	case len(code) == recoveryLength:
		if !s.useRecovery(code) {
			return nil, ErrWrong
		}
		return changed(audit.RecoveryUsed, p.ID, p.ID, Recovery), nil
	case code != "":
		return nil, f.proveByApp(s, code)
	case proof.Passkey != "" && s.Pending.Assertion != nil && f.DB.Now().Before(s.Pending.Until):
		return nil, f.proveByPasskey(s, at, p, proof.Passkey)
	}
	return nil, f.challenge(s, at, p)
}

// challenge returns a NeededError.
func (f Factors) challenge(s *Set, at Site, p person.Person) (err error) {
	asked := Challenge{App: slices.ContainsFunc(s.Factors, func(one Factor) bool { return one.Secret != "" })}
	if have := s.passkeysAt(at); len(have) > 0 {
		s.Pending = Pending{Until: f.DB.Now().Add(pendingLife)}
		if asked.Passkey, s.Pending.Assertion, err = f.Passkeys.BeginAssertion(at, p, have); err != nil {
			return err
		}
	}
	return &NeededError{Challenge: &asked}
}

func (f Factors) proveByApp(s *Set, code string) error {
	now := f.DB.Now()
	if wait := s.WaitUntil.Sub(now); wait > 0 {
		return errs.RateLimited("too-many-codes", "Too many wrong codes. Wait, or use a passkey or a recovery code.").WithRetryAfter(max(wait, time.Second))
	}
	for i, one := range s.Factors {
		if one.Secret == "" {
			continue
		}
		if step := f.Apps.Step(one.Secret, code, now); step > one.Step {
			s.Factors[i].Step, s.Factors[i].UsedAt, s.Wrong = step, now, 0
			return nil
		}
	}
	s.guessedWrong(now)
	return ErrWrong
}

func (f Factors) proveByPasskey(s *Set, at Site, p person.Person, answer string) error {
	used, err := f.Passkeys.FinishAssertion(at, p, s.passkeysAt(at), s.Pending.Assertion, answer)
	if err != nil {
		return ErrWrong.WithCause(err)
	}
	used.UsedAt, s.Pending = f.DB.Now(), Pending{}
	s.Factors[slices.IndexFunc(s.Factors, func(one Factor) bool { return one.ID == used.ID })] = used
	return nil
}
