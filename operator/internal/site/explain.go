package site

import (
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/registry"
)

// Explain turns an error that users or time can solve into the condition Registered, and returns all others.
// h is the health of the stack, and operator the operator's service account.
func (s Site) Explain(err error, h health.Health, operator string) (metav1.Condition, error) {
	if p, is := errors.AsType[*secretProblem](err); is {
		return condition.False(p.reason, p.message), nil
	}
	f, is := errors.AsType[*registry.Failure](err)
	switch {
	case !is:
		return metav1.Condition{}, err
	case f.Code == registry.CodeSlugTaken:
		return condition.Taken(s.ws, condition.ReasonSlugTaken), nil
	case f.Code == registry.CodeHostTaken:
		return condition.Taken(s.ws, condition.ReasonHostTaken), nil
	case f.Code == registry.CodeRowSecurityBypassed:
		return condition.False(condition.ReasonPlatformFailed, f.Detail), nil
	case f.Kind == registry.Conflict:
		return condition.False(condition.ReasonInvalidSpec, f.Detail), nil
	case f.Kind == registry.Invalid:
		return condition.False(condition.ReasonInvalidSpec, specField(f.Field)+" is not valid: "+f.Detail), nil
	}
	reason, message := s.outage(f, h, operator)
	last := condition.Of(s.ws, v1alpha1.ConditionRegistered)
	if last.Status == metav1.ConditionTrue || last.Status == metav1.ConditionUnknown {
		return condition.Unknown(reason, message), nil // it was registered at the last contact
	}
	return condition.False(reason, message), nil
}

func (s Site) outage(f *registry.Failure, h health.Health, operator string) (reason, message string) {
	url, down := s.User.URL, h.About(outage.Postgres, outage.User)
	switch {
	case down != "" && (f.Kind == registry.Unavailable || f.Kind == registry.Absent):
		return condition.ReasonPlatformUnavailable, down
	case f.Kind == registry.Absent && h.Installed:
		return condition.ReasonPlatformUnavailable, url + " has no ready pod; the operator tries again"
	case f.Kind == registry.Unavailable:
		return condition.ReasonPlatformUnavailable,
			fmt.Sprintf("%s does not respond: %s; the operator tries again", url, f.Detail)
	case f.Kind == registry.Absent:
		return condition.ReasonPlatformNotFound, "the Service of " + url + " does not exist: is the platform " +
			"installed, and are the operator's settings platform.release and platform.namespace right?"
	case f.Kind == registry.NotPermitted:
		return condition.ReasonNotPermitted, fmt.Sprintf("%s rejected the operator's credentials (%s): "+
			"set user.rpc.callers.operator of that release to %s, and user.rpc.audience to %s",
			url, f.Detail, operator, s.User.Audience)
	}
	return condition.ReasonPlatformFailed, fmt.Sprintf("%s failed: %s; see its log", url, f.Detail)
}

// specField returns the field of spec for a field of the user service's request.
func specField(field string) string {
	if field == "" {
		return "spec"
	}
	if field == "owner.initial_password" {
		return "the password in the owner's Secret"
	}
	return "spec." + strings.NewReplacer(
		"policy.sign_up", "access.signUp", "policy.email_domains", "access.emailDomains",
		"policy.search_languages", "searchLanguages", "policy.", "",
		"sign_in.identity_provider.allowed_domains", "signIn.oidc.allowedDomains",
		"sign_in.identity_provider", "signIn.oidc", "sign_in.", "signIn.").Replace(field)
}
