package rest

import (
	"context"
	"net/netip"
	"net/url"
	"strings"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/workspace"
)

// GetAdmission tells who can join.
func (a *API) GetAdmission(ctx context.Context, _ userrest.GetAdmissionRequestObject) (userrest.GetAdmissionResponseObject, error) {
	c, ctx := incoming(ctx)
	me := actor(ctx)
	if err := me.Require(person.ManageSettings); err != nil {
		return nil, err
	}
	found, err := a.Workspaces.Get(ctx, me.Workspace)
	if err != nil {
		return nil, err
	}
	return userrest.GetAdmission200JSONResponse(a.admissionOf(c, found)), nil
}

// SetAdmission sets who can join.
func (a *API) SetAdmission(ctx context.Context, request userrest.SetAdmissionRequestObject) (userrest.SetAdmissionResponseObject, error) {
	c, ctx := incoming(ctx)
	rules := admission.Rules{SignUp: admission.SignUp(request.Body.SignUp)}
	if request.Body.EmailDomains != nil {
		rules.EmailDomains = *request.Body.EmailDomains
	}
	changed, err := a.Workspaces.ChooseAdmission(ctx, actor(ctx), rules)
	if err != nil {
		return nil, err
	}
	return userrest.SetAdmission200JSONResponse(a.admissionOf(c, changed)), nil
}

func (a *API) admissionOf(c *gin.Context, w workspace.Workspace) userrest.Admission {
	rules := w.Policy.Admission
	answer := userrest.Admission{
		SignUp: userrest.SignUp(rules.SignUp), EmailDomains: append([]string{}, rules.EmailDomains...), Fixed: w.AdmissionFixed,
	}
	if a.PublicURL != "" {
		answer.PublicUrl = &a.PublicURL
	}
	reachable := w.Host != "" || !local(a.address(c)) || !local(a.origin(c))
	answer.OpenToStrangers = reachable && a.Workspaces.AdmitsAnybody(w)
	return answer
}

// local reports whether an address leads only to the machine of the browser.
func local(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false
	}
	ip, _ := netip.ParseAddr(u.Hostname()) // a name is no loopback address
	return ip.IsLoopback() || strings.HasSuffix("."+strings.ToLower(u.Hostname()), ".localhost")
}
