package admission_test

import (
	"testing"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

func TestRulesForJoining(t *testing.T) {
	t.Parallel()
	const code = onetime.Code("of an invitation")
	domains := []string{"example.com", "example.org"}
	full := person.MemberLimit{Max: 2, Active: 2}
	for name, c := range map[string]struct {
		conditions admission.Conditions
		code       onetime.Code
		want       string
	}{
		"anybody": {admission.Conditions{Rules: admission.Rules{SignUp: admission.Open}}, "", ""},
		"who types a domain": {
			admission.Conditions{Rules: admission.Rules{SignUp: admission.Open, EmailDomains: domains}},
			"", "email-not-verified",
		},
		"a stranger":                        {admission.Conditions{Rules: admission.Rules{SignUp: admission.Open, EmailDomains: domains[:1]}}, "", "email-domain-not-allowed"},
		"a stranger who guesses":            {admission.Conditions{Rules: admission.Rules{SignUp: admission.Open, EmailDomains: domains[:1]}}, code, "invitation-invalid"},
		"a stranger who is invited":         {admission.Conditions{Rules: admission.Rules{SignUp: admission.Open, EmailDomains: domains[:1]}, Invited: true}, code, ""},
		"anybody who guesses":               {admission.Conditions{Rules: admission.Rules{SignUp: admission.Open}}, code, "invitation-invalid"},
		"who is not invited":                {admission.Conditions{Rules: admission.Rules{SignUp: admission.Invited}}, "", "invitation-needed"},
		"who is invited":                    {admission.Conditions{Rules: admission.Rules{SignUp: admission.Invited}, Invited: true}, code, ""},
		"who is invited where all is taken": {admission.Conditions{Rules: admission.Rules{SignUp: admission.Invited}, Invited: true, Members: full}, code, "members-limit-reached"},
		"nobody":                            {admission.Conditions{Rules: admission.Rules{SignUp: admission.Closed}}, "", "sign-up-closed"},
		"nobody, guessing":                  {admission.Conditions{Rules: admission.Rules{SignUp: admission.Closed}}, code, "sign-up-closed"},
		"nobody, invited":                   {admission.Conditions{Rules: admission.Rules{SignUp: admission.Closed}, Invited: true}, code, "sign-up-closed"},
		"one too many":                      {admission.Conditions{Rules: admission.Rules{SignUp: admission.Open}, Members: full}, "", "members-limit-reached"},
	} {
		err := c.conditions.Admit(admission.JoinRequest{Email: "ann@example.org", Code: c.code})
		if c.want == "" && err != nil || c.want != "" && (errs.CodeOf(err) != c.want || errs.KindOf(err) != errs.KindForbidden) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}
