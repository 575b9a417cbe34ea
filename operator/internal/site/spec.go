package site

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"noteworks.dev/operator/api/v1alpha1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// desired returns the request for the spec.
func (s Site) desired(
	ctx context.Context, have *workspacev1.Policy, o Options,
) (*workspacev1.ApplyWorkspaceRequest, error) {
	ws, policy := s.ws, s.sites.policyOf(&s.ws.Spec, have)
	policy.Suspended = o.Access != Open
	policy.Moving = o.Access == Moving
	policy.Unavailable = o.Access == Unavailable
	signIn, err := s.signIn(ctx)
	return &workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: s.Claim(), Slug: ws.SlugOrName(), Host: ws.Spec.Host, Administrator: ws.Namespace,
		Title:  cmp.Or(strings.TrimSpace(ws.Spec.Title), ws.SlugOrName()), // as the user service stores it
		Policy: policy, SignIn: signIn, TakeOver: true, NewId: o.ID, Identity: o.Identity,
	}, err
}

func (s Sites) policyOf(spec *v1alpha1.NoteWorkspaceSpec, have *workspacev1.Policy) *workspacev1.Policy {
	signUp := map[v1alpha1.SignUp]workspacev1.SignUp{
		v1alpha1.SignUpOpen:   workspacev1.SignUp_SIGN_UP_OPEN,
		v1alpha1.SignUpInvite: workspacev1.SignUp_SIGN_UP_INVITATION,
		v1alpha1.SignUpClosed: workspacev1.SignUp_SIGN_UP_CLOSED,
	}
	domains := make([]string, 0, len(spec.Access.EmailDomains))
	for _, d := range spec.Access.EmailDomains {
		domains = append(domains, string(d))
	}
	slices.Sort(domains)
	policy := &workspacev1.Policy{
		SignUp: signUp[spec.Access.SignUp], EmailDomains: domains,
		Limits: &workspacev1.Limits{
			Members: ptr.Deref(spec.Limits.Members, 0), Notes: ptr.Deref(spec.Limits.Notes, 0),
			RequestsPerMinute: ptr.Deref(spec.Limits.RequestsPerMinute, 0),
		},
		Retention: &workspacev1.Retention{
			TrashDays: ptr.Deref(spec.Retention.TrashDays, 0), RevisionDays: ptr.Deref(spec.Retention.RevisionDays, 0),
		},
		ApiTokensForbidden:   spec.APITokens == v1alpha1.APITokensForbidden,
		PublicLinksForbidden: spec.ForbidsPublicLinks(),
		NotificationText:     spec.NotificationText == v1alpha1.NotificationTextAllowed,
		SearchLanguages:      slices.Sorted(slices.Values(spec.SearchLanguages)),
	}
	if b := spec.Limits.Bytes; b != nil {
		policy.Limits.Bytes = b.Value()
	}
	if spec.Access.SignUp == "" && len(domains) == 0 && signUp[s.SignUpCeiling] > workspacev1.SignUp_SIGN_UP_OPEN {
		policy.SignUpCeiling = signUp[s.SignUpCeiling]
		policy.SignUp = max(policy.GetSignUpCeiling(), have.GetSignUp()) // for a user service that knows no ceiling
	}
	return policy
}

// SignUpOf returns who can join by a policy. With domains, everybody else needs an invitation.
func SignUpOf(policy *workspacev1.Policy) v1alpha1.SignUp {
	switch {
	case policy.GetSignUp() == workspacev1.SignUp_SIGN_UP_CLOSED:
		return v1alpha1.SignUpClosed
	case policy.GetSignUp() == workspacev1.SignUp_SIGN_UP_INVITATION, len(policy.GetEmailDomains()) > 0:
		return v1alpha1.SignUpInvite
	}
	return v1alpha1.SignUpOpen
}

// fits reports whether the registered workspace has the wanted values.
func fits(have *workspacev1.Workspace, want *workspacev1.ApplyWorkspaceRequest) bool {
	claimed := have.GetClaim() == want.GetWorkspaceId()
	sameID := want.GetNewId() == "" || want.GetNewId() == have.GetWorkspaceId()
	return claimed && sameID && have.GetReleasedAt() == nil &&
		have.GetSlug() == want.GetSlug() && have.GetTitle() == want.GetTitle() && have.GetHost() == want.GetHost() &&
		sameAccess(have, want.GetPolicy()) && same(have.GetPolicy(), want.GetPolicy()) &&
		sameSignIn(have.GetSignIn(), want.GetSignIn())
}

// sameAccess compares who can join. If the object does not say it, whatever the owner chooses fits.
func sameAccess(have *workspacev1.Workspace, want *workspacev1.Policy) bool {
	had, ceiling := have.GetPolicy().GetSignUpCeiling(), want.GetSignUpCeiling()
	if cmp.Or(had, ceiling) != workspacev1.SignUp_SIGN_UP_UNSPECIFIED {
		return had == ceiling && !have.GetSignUpFixed()
	}
	fixed := want.GetSignUp() != workspacev1.SignUp_SIGN_UP_UNSPECIFIED || len(want.GetEmailDomains()) > 0
	if !fixed || !have.GetSignUpFixed() {
		return fixed == have.GetSignUpFixed()
	}
	is := have.GetPolicy()
	const open = workspacev1.SignUp_SIGN_UP_OPEN
	return max(is.GetSignUp(), open) == max(want.GetSignUp(), open) &&
		slices.Equal(is.GetEmailDomains(), want.GetEmailDomains())
}

// same compares the rest of two policies. An unset field equals its default.
func same(a, b *workspacev1.Policy) bool {
	type flat struct {
		members, notes, requests       int32
		bytes                          int64
		trash, revisions               int32
		suspended, moving, unavailable bool
		noTokens, noLinks, quotes      bool
	}
	of := func(p *workspacev1.Policy) flat {
		return flat{
			p.GetLimits().GetMembers(), p.GetLimits().GetNotes(), p.GetLimits().GetRequestsPerMinute(),
			p.GetLimits().GetBytes(),
			p.GetRetention().GetTrashDays(), p.GetRetention().GetRevisionDays(),
			p.GetSuspended(), p.GetMoving(), p.GetUnavailable(),
			p.GetApiTokensForbidden(), p.GetPublicLinksForbidden(), p.GetNotificationText(),
		}
	}
	return of(a) == of(b) && slices.Equal(a.GetSearchLanguages(), b.GetSearchLanguages())
}
