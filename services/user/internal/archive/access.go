package archive

import (
	"net/url"
	"strings"

	"gorm.io/gorm"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/workspace"
)

const countAccess = `
select
	(select count(*) from people
		where own(workspace_id) and active and coalesce(guest_until > @now, true)) as accounts,
	(select count(*) from links
		where own(workspace_id) and site <> '' and coalesce(expires_at > @now, true)) as sites,
	(select count(*) from links
		where own(workspace_id) and site = '' and coalesce(expires_at > @now, true)) as links,
	(select count(*) from api_tokens where own(workspace_id) and expires_at > @now and person_id in (
		select id from people where own(workspace_id) and active and coalesce(guest_until > @now, true))) as tokens,
	(select count(*) from invitations where own(workspace_id) and expires_at > @now) as invitations,
	(select count(*) from api_tokens where own(workspace_id) and expires_at > @now and id in (
		select token_id from connected_apps where own(workspace_id) and challenge = '')) as apps,
	(select count(*) from people
		where own(workspace_id) and user_name <> '' and not unlisted and w.scim_hash is null) as without_scim
from workspaces w where own(w.id)`

// access returns the ways into a workspace, for the report of a restore.
func (a Part) access(tx *gorm.DB, in workspace.Workspace) (*archivev1.Access, error) {
	chosen, err := readRules(tx)
	if err != nil {
		return nil, err
	}
	var n struct{ Accounts, Sites, Links, Tokens, Invitations, Apps, WithoutScim int32 }
	if err := tx.Raw(countAccess, map[string]any{"now": a.DB.Now()}).Scan(&n).Error; err != nil {
		return nil, err
	}
	policy := in.Policy
	policy.Admission = a.Workspaces.Admission(in)
	access := &archivev1.Access{
		Accounts: n.Accounts, PeopleWithoutScim: n.WithoutScim, ConnectedApps: n.Apps,
		SignUp: string(policy.Admission.SignUp), HasEmailDomains: len(policy.Admission.EmailDomains) > 0,
		SecondFactorRequired: chosen.SecondFactor || in.SignIn.SecondFactor, AppsForbidden: chosen.AppsForbidden,
		PublicLinksForbidden: policy.PublicLinksForbidden, ApiTokensForbidden: policy.APITokensForbidden,
	}
	if !policy.PublicLinksForbidden {
		access.Sites, access.Links = n.Sites, n.Links
	}
	if !policy.APITokensForbidden {
		access.ApiTokens = n.Tokens
	}
	if policy.Admission.SignUp != admission.Closed {
		access.Invitations = n.Invitations
	}
	access.UnusableAuthenticators, access.UnusablePasskeys, err = a.unusableFactors(tx, in)
	return access, err
}

// unusableFactors counts the apps that were stored with another key, and the passkeys of other hosts.
func (a Part) unusableFactors(tx *gorm.DB, in workspace.Workspace) (apps, passkeys int32, err error) {
	var all []factor.Factor
	err = tx.Select("id", "kind", "host", "secret").Where("kind <> ?", factor.Recovery).Find(&all).Error
	for _, one := range all {
		if one.Kind != factor.App {
			if !a.signsInAt(in, one.Host) {
				passkeys++
			}
			continue
		}
		if _, _, lost := a.DB.Secrets.Decrypt(one.ID, one.Sealed); lost != nil {
			apps++
		}
	}
	return apps, passkeys, err
}

// signsInAt reports whether people sign in to a workspace at this host name.
func (a Part) signsInAt(in workspace.Workspace, host string) bool {
	if a.PublicURL != "" {
		public, err := url.Parse(a.PublicURL)
		return err == nil && strings.EqualFold(public.Hostname(), host)
	}
	slug, _ := workspace.SlugOfHost(host, a.Workspaces.Base)
	return slug == in.Slug || host == in.Host
}
