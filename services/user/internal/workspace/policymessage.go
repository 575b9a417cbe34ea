package workspace

import (
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/user/internal/admission"
)

// PolicyMessage converts p to its message.
func PolicyMessage(p Policy) *workspacev1.Policy {
	m := &workspacev1.Policy{
		SignUp: signUp(p.Admission.SignUp), EmailDomains: p.Admission.EmailDomains, Suspended: p.Suspended,
		Limits: &workspacev1.Limits{
			Members: p.Limits.Members, Notes: p.Limits.Notes, Bytes: p.Limits.Bytes, RequestsPerMinute: p.Limits.RequestsPerMinute,
		},
		Retention:          &workspacev1.Retention{TrashDays: p.Retention.TrashDays, RevisionDays: p.Retention.RevisionDays},
		ApiTokensForbidden: p.APITokensForbidden, PublicLinksForbidden: p.PublicLinksForbidden, NotificationText: p.NotificationText,
		SearchLanguages: p.SearchLanguages, Moving: p.Moving, Unavailable: p.Unavailable,
		OpenChosen: p.Admission.AdmitsAnybody(), ProviderAdmits: p.Admission.SignUp == admission.Provider,
	}
	if p.SignUpCeiling != "" {
		m.SignUpCeiling = signUp(p.SignUpCeiling)
	}
	return m
}

// ParsePolicy converts m without checking it. A nil message has no limits, and no choice of
// who can join. An unknown value of sign_up, from a newer version, allows nobody to join.
func ParsePolicy(m *workspacev1.Policy) Policy {
	limits, kept := m.GetLimits(), m.GetRetention()
	p := Policy{
		Admission: admission.Rules{SignUp: parseSignUp(m.GetSignUp()), EmailDomains: m.GetEmailDomains()},
		Limits: Limits{
			Members: limits.GetMembers(), Notes: limits.GetNotes(), Bytes: limits.GetBytes(), RequestsPerMinute: limits.GetRequestsPerMinute(),
		},
		Retention: Retention{TrashDays: kept.GetTrashDays(), RevisionDays: kept.GetRevisionDays()},
		Suspended: m.GetSuspended(), APITokensForbidden: m.GetApiTokensForbidden(), PublicLinksForbidden: m.GetPublicLinksForbidden(),
		NotificationText: m.GetNotificationText(), SearchLanguages: m.GetSearchLanguages(), Moving: m.GetMoving(),
		Unavailable: m.GetUnavailable(),
	}
	if m.GetSignUpCeiling() != workspacev1.SignUp_SIGN_UP_UNSPECIFIED {
		p.SignUpCeiling = parseSignUp(m.GetSignUpCeiling())
	}
	switch {
	case p.Admission.AdmitsAnybody() && !m.GetOpenChosen():
		p.Admission.SignUp = admission.Unchosen
	case p.Admission.SignUp == admission.Invited && m.GetProviderAdmits():
		p.Admission.SignUp = admission.Provider
	}
	return p
}

// ParseDesiredPolicy is ParsePolicy for what an administrator applies: there, each sign_up is a choice,
// and none leaves it to the owner.
func ParseDesiredPolicy(m *workspacev1.Policy) Policy {
	p := ParsePolicy(m)
	p.Admission.SignUp = parseSignUp(m.GetSignUp())
	if m.GetSignUp() == workspacev1.SignUp_SIGN_UP_UNSPECIFIED {
		p.Admission.SignUp = ""
	}
	return p
}

func signUp(s admission.SignUp) workspacev1.SignUp {
	switch s {
	case admission.Invited, admission.Provider:
		return workspacev1.SignUp_SIGN_UP_INVITATION
	case admission.Closed:
		return workspacev1.SignUp_SIGN_UP_CLOSED
	}
	return workspacev1.SignUp_SIGN_UP_OPEN
}

func parseSignUp(s workspacev1.SignUp) admission.SignUp {
	switch s {
	case workspacev1.SignUp_SIGN_UP_UNSPECIFIED, workspacev1.SignUp_SIGN_UP_OPEN:
		return admission.Open
	case workspacev1.SignUp_SIGN_UP_INVITATION:
		return admission.Invited
	case workspacev1.SignUp_SIGN_UP_CLOSED:
		return admission.Closed
	}
	return admission.SignUp(s.String())
}
