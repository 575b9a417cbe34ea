package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/workspace"
)

// GetAdmission tells who can join.
func (a *API) GetAdmission(ctx context.Context, _ userrest.GetAdmissionRequestObject) (userrest.GetAdmissionResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	if err := me.Require(person.ManageSettings); err != nil {
		return nil, err
	}
	found, err := a.Workspaces.Get(ctx, me.Workspace)
	if err != nil {
		return nil, err
	}
	return userrest.GetAdmission200JSONResponse(a.admissionOf(found)), nil
}

// SetAdmission sets who can join.
func (a *API) SetAdmission(ctx context.Context, request userrest.SetAdmissionRequestObject) (userrest.SetAdmissionResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	rules := admission.Rules{SignUp: admission.SignUp(request.Body.SignUp)}
	switch byProvider := request.Body.ProviderAdmits; {
	case !request.Body.SignUp.Valid():
		rules.SignUp = ""
	case rules.SignUp == admission.Invited && byProvider != nil && *byProvider:
		rules.SignUp = admission.Provider
	}
	if request.Body.EmailDomains != nil {
		rules.EmailDomains = *request.Body.EmailDomains
	}
	changed, err := a.Workspaces.ChooseAdmission(ctx, call.Actor(ctx), rules)
	if err != nil {
		return nil, err
	}
	return userrest.SetAdmission200JSONResponse(a.admissionOf(changed)), nil
}

func (a *API) admissionOf(w workspace.Workspace) userrest.Admission {
	rules := a.Workspaces.Admission(w)
	hasProvider := a.Workspaces.Methods.With(w.SignIn).Provider != nil
	return userrest.Admission{
		SignUp: signUpOf(rules), EmailDomains: append([]string{}, rules.EmailDomains...),
		ProviderAdmits:  new(rules.SignUp == admission.Provider && hasProvider),
		Fixed:           w.AdmissionFixed || w.Policy.SignUpCeiling == admission.Closed,
		OpenToStrangers: a.Workspaces.IsOpenToStrangers(w), WasOpen: new(a.Workspaces.WasClosed(w)),
		PublicUrl: call.UnlessZero(a.PublicURL),
	}
}

// signUpOf takes resolved rules.
func signUpOf(rules admission.Rules) userrest.SignUp {
	if rules.SignUp == admission.Provider {
		return userrest.SignUp(admission.Invited)
	}
	return userrest.SignUp(rules.SignUp)
}

// GetWorkspace describes the workspace for the sign-in page.
func (a *API) GetWorkspace(ctx context.Context, _ userrest.GetWorkspaceRequestObject) (userrest.GetWorkspaceResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	id, err := a.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	found, err := a.Workspaces.Get(ctx, id)
	if err != nil {
		return nil, err
	}
	found.Policy.PublicLinksForbidden = found.Policy.PublicLinksForbidden || !a.Links.Possible()
	methods, err := a.Sessions.Methods(ctx, id)
	if err != nil {
		return nil, err
	}
	found.Policy.Admission = a.Workspaces.Admission(found)
	answer := workspaceOf(found)
	answer.SendsMail, answer.SendsPush = &a.SendsMail, new(a.Devices.Enabled())
	answer.PasswordSignIn = &methods.Password
	answer.Host, answer.PublicUrl = call.UnlessZero(found.Host), call.UnlessZero(a.PublicURL)
	if a.CertificateEnd != nil {
		answer.CertificateExpiresAt = a.CertificateEnd()
	}
	if methods.Provider != nil {
		name := methods.Provider.DisplayName()
		answer.IdentityProvider = &name
		answer.ProviderAdmits = call.UnlessZero(found.Policy.Admission.SignUp == admission.Provider)
	}
	return userrest.GetWorkspace200JSONResponse(answer), nil
}

// workspaceOf returns the public data of a workspace: its ways to sign in, and its limits for the
// gateway.
func workspaceOf(w workspace.Workspace) userrest.Workspace {
	suspended := w.Suspended()
	answer := userrest.Workspace{
		Id: string(w.ID), Slug: string(w.Slug), Title: w.Title, Suspended: &suspended,
		SignUp: userrest.WorkspaceSignUp(signUpOf(w.Policy.Admission)),
	}
	if domains := w.Policy.Admission.EmailDomains; len(domains) > 0 {
		answer.EmailDomains = &domains
	}
	if w.Policy.Moving {
		answer.Moving = &w.Policy.Moving
	}
	if w.Policy.Unavailable {
		answer.Unavailable = &w.Policy.Unavailable
	}
	if id := w.Data.GetIdentity().GetId(); id != "" {
		answer.DataId = &id
	}
	if w.Policy.APITokensForbidden {
		answer.ApiTokensForbidden = &w.Policy.APITokensForbidden
	}
	if w.Policy.PublicLinksForbidden {
		answer.PublicLinksForbidden = &w.Policy.PublicLinksForbidden
	}
	if most := int(w.Policy.Limits.RequestsPerMinute); most > 0 {
		answer.RequestsPerMinute = &most
	}
	return answer
}
