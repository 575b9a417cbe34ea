package identity

import (
	"errors"
	"fmt"
	"strings"
)

// Advice is the cause of a refusal for whoever runs the workspace: what the provider said, and what to change. It is
// written to the log, and shown by the test of signing in. It names no address.
type Advice struct{ Said, Change string }

func (a Advice) Error() string { return strings.TrimSpace(a.Said + " " + a.Change) }

// Check is the result of a test of signing in.
type Check struct {
	Works bool
	// Said is what the provider answered, and Changes what to do about it.
	Said    string
	Changes []string
}

// Failed returns the Check for an error of Client or Attempt.Check.
func Failed(err error) Check {
	if advice, is := errors.AsType[Advice](err); is {
		return Check{Said: advice.Said, Changes: []string{advice.Change}}
	}
	return Check{Said: err.Error()}
}

// Check says whether an account would be admitted, and what would not work for it.
func (p Provider) Check(a Account) Check {
	_, err := p.Admit(a)
	c := Check{Works: err == nil}
	if err != nil {
		c.Changes = Failed(err).Changes
	}
	groups := "missing"
	if a.Groups != nil {
		groups = fmt.Sprintf("%q", a.Groups)
	}
	c.Said = fmt.Sprintf("email: %q\nemail_verified: %s\nname: %q\ngroups: %s\nrefresh token: %v",
		a.Email, []string{Unsaid: "missing", Verified: "true", Denied: "false"}[a.EmailVerified], a.Name, groups, a.Refresh != "")
	c.Changes = append(c.Changes, a.Warnings()...)
	if a.Groups == nil && !a.TooManyGroups {
		c.Changes = append(c.Changes, "To let groups follow the provider, have it send the claim groups.")
	}
	return c
}

// Warnings returns what will go wrong later for an account that is admitted.
func (a Account) Warnings() (all []string) {
	if a.Refresh == "" {
		all = append(all, "The provider issued no refresh token, so people are signed out when the ID token expires. "+
			"Allow refresh tokens and the scope offline_access there, or set askConsent (OIDC_ASK_CONSENT).")
	}
	if a.TooManyGroups {
		all = append(all, "The person is in more groups than the provider sends, so their groups do not follow it. "+
			"Have it send only the groups that are assigned to the application.")
	}
	return all
}
