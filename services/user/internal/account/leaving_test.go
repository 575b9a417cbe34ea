package account

import (
	"testing"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
)

func TestChangesWithoutADifferenceReturnNoEvent(t *testing.T) {
	t.Parallel()
	p := person.Person{ID: "m", Name: "Mia", Role: person.Member, Active: true, Version: 1}
	if events := rename(&p, "Mia"); events != nil {
		t.Errorf("the same name again: %v", events)
	}
	if events, err := reactivate(&p, person.MemberLimit{Max: 1, Active: 1}); err != nil || events != nil {
		t.Errorf("reactivating an active person: %v, %v", events, err)
	}
	if first := deactivate(&p); len(first) != 1 || p.Version != 2 {
		t.Fatalf("deactivating: %v, version %d", first, p.Version)
	}
	if again := deactivate(&p); again != nil || p.Version != 2 {
		t.Errorf("deactivating again: %v, version %d", again, p.Version)
	}
}

func TestReactivatingRespectsTheMemberLimit(t *testing.T) {
	t.Parallel()
	for limit, code := range map[person.MemberLimit]string{
		{}: "", {Active: 7}: "", {Max: 8, Active: 7}: "", {Max: 7, Active: 7}: "members-limit-reached", {Max: 3, Active: 7}: "members-limit-reached",
	} {
		p := person.Person{ID: "m", Role: person.Member, Version: 1}
		events, err := reactivate(&p, limit)
		if code == "" && (err != nil || len(events) != 1 || !p.Active) || code != "" && (errs.CodeOf(err) != code || events != nil || p.Active) {
			t.Errorf("%+v: %v, %v, active %v; want %q", limit, events, err, p.Active, code)
		}
	}
}
