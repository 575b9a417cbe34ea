package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/registry"
)

// register creates or updates the workspace in the user service. It only reads if nothing differs.
func (r *Reconciler) register(ctx context.Context, w *work) error {
	if w.taken != "" {
		w.registered = w.no(w.taken, takenBy(w, w.taken))
		return nil
	}
	if !w.stack.is() {
		if !w.registered.is() {
			w.registered = w.no(ReasonWaitingForStack, "the workspace is registered as soon as its stack is ready")
		}
		return nil
	}
	to, want := r.at(w), r.wanted(w)
	var err error
	if want.SignIn, err = r.signIn(ctx, w.ws); err != nil {
		return r.unregistered(w, err)
	}
	if err := w.health.userServiceDown(); err != nil {
		return r.unregistered(w, err)
	}
	have, err := r.Registry.Get(ctx, to, want.GetWorkspaceId())
	if err == nil && fits(have, want) {
		return r.registeredAs(ctx, w, have)
	}
	if err != nil && !registry.Is(err, registry.NotFound) {
		w.unanswered = err
		return r.unregistered(w, err)
	}
	got, err := r.apply(w.changing(ctx), w, want, have)
	if err != nil {
		return r.unregistered(w, err)
	}
	return r.registeredAs(ctx, w, got)
}

// apply registers the workspace. It sends a password only while the workspace has no owner.
func (r *Reconciler) apply(ctx context.Context, w *work, want *workspacev1.ApplyWorkspaceRequest, have *workspacev1.Workspace) (*workspacev1.Workspace, error) {
	if have.GetOwnerId() == "" {
		password, err := r.ownerPassword(ctx, w)
		if err != nil {
			return nil, err
		}
		want.Owner = &workspacev1.Owner{Email: w.ws.Spec.Owner.Email, Name: w.ws.Spec.Owner.NameOrDefault(), InitialPassword: password}
	}
	got, err := r.Registry.Apply(ctx, r.at(w), want)
	if f, failed := errors.AsType[*registry.Failure](err); failed && f.Code == registry.CodeSlugTaken {
		got, err = r.takeOver(ctx, w, want, f)
	}
	if err != nil {
		return nil, err
	}
	r.Log.InfoContext(ctx, "workspace applied", logged(w), slog.String("id", got.GetWorkspaceId()), slog.Int("version", int(got.GetVersion())))
	if w.registered.is() && w.registered.generation == w.ws.Generation && got.GetVersion() != have.GetVersion() && !have.GetPolicy().GetMoving() {
		r.event(w, corev1.EventTypeWarning, EventRegisteredAgain, "The user service had lost or changed the workspace, for example after a restored backup. It is registered again.")
	}
	return got, nil
}

// takeOver adopts this namespace's workspace whose object vanished without releasing it, as when the
// databases are restored in a new cluster. It returns taken if another object here has the slug. The user
// service refuses the workspaces of other namespaces.
func (r *Reconciler) takeOver(ctx context.Context, w *work, want *workspacev1.ApplyWorkspaceRequest, taken error) (*workspacev1.Workspace, error) {
	var here v1alpha1.NoteWorkspaceList
	if err := r.Live.List(ctx, &here, client.InNamespace(w.ws.Namespace)); err != nil { // the cache may miss an object
		return nil, wrap("list workspaces", err)
	}
	withSlug := slices.DeleteFunc(here.Items, func(ws v1alpha1.NoteWorkspace) bool { return ws.SlugOrName() != want.GetSlug() })
	if len(withSlug) != 1 || withSlug[0].UID != w.ws.UID {
		return nil, taken
	}
	want.TakeOver = true
	return r.Registry.Apply(ctx, r.at(w), want)
}

// registeredAs records the user service's response.
func (r *Reconciler) registeredAs(ctx context.Context, w *work, have *workspacev1.Workspace) error {
	first := !w.registered.is()
	w.found.WorkspaceID = have.GetWorkspaceId()
	w.found.Usage = usageOf(have.GetUsage(), w.found.Usage)
	w.registered = w.yes(ReasonRegistered, "the user service has the workspace with the values of the spec")
	if !first {
		return nil
	}
	adopted := have.GetWorkspaceId() != w.id() && have.GetWorkspaceId() != w.ws.Status.WorkspaceID // a move gives a new id
	if adopted {
		r.event(w, corev1.EventTypeNormal, EventAdopted, "Took over the data of the earlier workspace with this slug. People sign in as before.")
	}
	return r.keepOwnerSecret(ctx, w, adopted)
}

// unregistered turns errors that users or time can solve into a condition, and returns all others.
func (r *Reconciler) unregistered(w *work, err error) error {
	var secret *secretProblem
	if errors.As(err, &secret) {
		w.registered = w.no(secret.reason, secret.message)
		return nil
	}
	var f *registry.Failure
	if !errors.As(err, &f) {
		return wrap("register", err)
	}
	away := w.no
	if w.registered.is() || w.registered.reason == ReasonPlatformUnavailable && w.found.WorkspaceID != "" {
		away = w.unknown // it was registered at the last contact
	}
	down := w.health.about(outage.Postgres, outage.User)
	switch {
	case down != "" && (f.Kind == registry.Unavailable || f.Kind == registry.Absent):
		w.registered = away(ReasonPlatformUnavailable, down)
		return nil
	case f.Kind == registry.Absent && w.health.installed:
		w.registered = away(ReasonPlatformUnavailable, r.at(w).URL+" has no ready pod; the operator tries again")
		return nil
	}
	switch f.Kind {
	case registry.Unavailable:
		w.registered = away(ReasonPlatformUnavailable, fmt.Sprintf("%s does not respond: %s; the operator tries again", r.at(w).URL, f.Detail))
	case registry.Absent:
		w.registered = away(ReasonPlatformNotFound, fmt.Sprintf("the Service of %s does not exist: is the platform installed, and are the operator's settings platform.release and platform.namespace right?", r.at(w).URL))
	case registry.NotPermitted:
		w.registered = away(ReasonNotPermitted, fmt.Sprintf(
			"%s rejected the operator's credentials (%s): set user.rpc.callers.operator of that release to %s, and user.rpc.audience to %s", r.at(w).URL, f.Detail, r.Config.Operator, r.at(w).Audience))
	case registry.Invalid:
		w.registered = w.no(ReasonInvalidSpec, fmt.Sprintf("%s is not valid: %s", specField(f.Field), f.Detail))
	case registry.Conflict:
		reason := ReasonInvalidSpec
		switch f.Code {
		case registry.CodeSlugTaken:
			reason = ReasonSlugTaken
		case registry.CodeHostTaken:
			reason = ReasonHostTaken
		}
		w.registered = w.no(reason, takenBy(w, reason))
		if reason == ReasonInvalidSpec {
			w.registered.message = f.Detail
		}
	default:
		w.registered = away(ReasonPlatformFailed, fmt.Sprintf("%s failed: %s; see its log", r.at(w).URL, f.Detail))
	}
	return nil
}

// takenBy returns the message for reason.
func takenBy(w *work, reason string) string {
	if reason == ReasonHostTaken {
		return fmt.Sprintf("another workspace has the host %s: choose another spec.host, or remove the host from the other workspace", w.ws.Spec.Host)
	}
	return fmt.Sprintf("another workspace has the slug %s, or the retained data of one in another namespace has it: create a NoteWorkspace with another spec.slug", w.ws.SlugOrName())
}

// specField returns the field of spec for a field of the user service's request.
func specField(field string) string {
	if field == "" {
		return "spec"
	}
	if field == "owner.initial_password" {
		return "the password in the owner's Secret"
	}
	return "spec." + strings.NewReplacer("policy.sign_up", "access.signUp", "policy.email_domains", "access.emailDomains", "policy.search_languages", "searchLanguages", "policy.", "",
		"sign_in.identity_provider.allowed_domains", "signIn.oidc.allowedDomains", "sign_in.identity_provider", "signIn.oidc", "sign_in.", "signIn.").Replace(field)
}

func (r *Reconciler) wanted(w *work) *workspacev1.ApplyWorkspaceRequest {
	ws, policy := w.ws, policyOf(&w.ws.Spec)
	policy.Suspended = w.isClosed()
	title := cmp.Or(strings.TrimSpace(ws.Spec.Title), ws.SlugOrName()) // as the user service does, so that the two are equal
	return &workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: w.id(), Slug: ws.SlugOrName(), Title: title, Host: ws.Spec.Host, Administrator: ws.Namespace, Policy: policy,
	}
}

func policyOf(spec *v1alpha1.NoteWorkspaceSpec) *workspacev1.Policy {
	signUp := map[v1alpha1.SignUp]workspacev1.SignUp{
		v1alpha1.SignUpOpen: workspacev1.SignUp_SIGN_UP_OPEN, v1alpha1.SignUpInvite: workspacev1.SignUp_SIGN_UP_INVITATION,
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
			Members: orZero(spec.Limits.Members), Notes: orZero(spec.Limits.Notes), RequestsPerMinute: orZero(spec.Limits.RequestsPerMinute),
		},
		Retention:            &workspacev1.Retention{TrashDays: orZero(spec.Retention.TrashDays), RevisionDays: orZero(spec.Retention.RevisionDays)},
		ApiTokensForbidden:   spec.APITokens == v1alpha1.APITokensForbidden,
		PublicLinksForbidden: spec.PublicLinks == v1alpha1.PublicLinksForbidden,
		NotificationText:     spec.NotificationText == v1alpha1.NotificationTextAllowed,
		SearchLanguages:      slices.Sorted(slices.Values(spec.SearchLanguages)),
	}
	if b := spec.Limits.Bytes; b != nil {
		policy.Limits.Bytes = b.Value()
	}
	return policy
}

func orZero(n *int32) int32 {
	if n == nil {
		return 0
	}
	return *n
}

// fits reports whether the registered workspace has the wanted values.
func fits(have *workspacev1.Workspace, want *workspacev1.ApplyWorkspaceRequest) bool {
	return have.GetOwnerId() != "" && have.GetReleasedAt() == nil &&
		have.GetSlug() == want.GetSlug() && have.GetTitle() == want.GetTitle() && have.GetHost() == want.GetHost() &&
		sameAccess(have, want.GetPolicy()) && same(have.GetPolicy(), want.GetPolicy()) && sameSignIn(have.GetSignIn(), want.GetSignIn())
}

// sameAccess compares who can join. If the object does not say it, whatever the owner chooses fits. A
// user service of an earlier release has no such choice.
func sameAccess(have *workspacev1.Workspace, want *workspacev1.Policy) bool {
	fixed := want.GetSignUp() != workspacev1.SignUp_SIGN_UP_UNSPECIFIED || len(want.GetEmailDomains()) > 0
	if have.SignUpFixed != nil && (!fixed || !have.GetSignUpFixed()) {
		return fixed == have.GetSignUpFixed()
	}
	is := have.GetPolicy()
	return max(is.GetSignUp(), workspacev1.SignUp_SIGN_UP_OPEN) == max(want.GetSignUp(), workspacev1.SignUp_SIGN_UP_OPEN) &&
		slices.Equal(is.GetEmailDomains(), want.GetEmailDomains())
}

// same compares the rest of two policies. An unset field equals its default.
func same(a, b *workspacev1.Policy) bool {
	type flat struct {
		members, notes, requests  int32
		bytes                     int64
		trash, revisions          int32
		suspended, moving         bool
		noTokens, noLinks, quotes bool
	}
	of := func(p *workspacev1.Policy) flat {
		return flat{
			p.GetLimits().GetMembers(), p.GetLimits().GetNotes(), p.GetLimits().GetRequestsPerMinute(), p.GetLimits().GetBytes(),
			p.GetRetention().GetTrashDays(), p.GetRetention().GetRevisionDays(), p.GetSuspended(), p.GetMoving(),
			p.GetApiTokensForbidden(), p.GetPublicLinksForbidden(), p.GetNotificationText(),
		}
	}
	return of(a) == of(b) && slices.Equal(a.GetSearchLanguages(), b.GetSearchLanguages())
}

// usageOf converts the usage. While the user service has no numbers about notes, it keeps the last
// ones.
func usageOf(u *workspacev1.Usage, before *v1alpha1.Usage) *v1alpha1.Usage {
	now := &v1alpha1.Usage{Members: u.GetMembers(), Notes: u.GetNotes(), Bytes: u.GetBytes()}
	if u.GetAsOf() == nil && before != nil {
		now.Notes, now.Bytes = before.Notes, before.Bytes
	}
	return now
}
