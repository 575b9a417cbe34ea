package credential

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

const (
	oidcPath     = CookiePath + "/oidc"
	callbackPath = oidcPath + "/callback"
	// LogoutPath is where the provider posts a form.
	LogoutPath = oidcPath + "/logout"

	attemptCookie = "nw_oidc"
	linkCookie    = "nw_link"
	// invitationCookie has the code of a join link. The sign-up page sets it, because an address
	// with the code would be in the logs of proxies.
	invitationCookie = "nw_invitation"
	// signInPage is relative to oidcPath, because the app may be below a path.
	signInPage = "../../../../sign-in"
	// maxTo is the longest address of a page that fits into the cookie, in bytes.
	maxTo = 2000
)

// attempt is what the browser keeps in a cookie while the person signs in at the provider.
type attempt struct {
	identity.Attempt
	// To is the app's page to open afterwards. The app checks it.
	To string
}

// StartOidc sends the browser to the workspace's identity provider.
func (h *Handlers) StartOidc(ctx context.Context, request userrest.StartOidcRequestObject) (userrest.StartOidcResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if err := call.Admit(ctx, h.ByAddress, h.Network(c)); err != nil {
		return nil, err
	}
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	var kept attempt
	if to := request.Params.To; to != nil && len(*to) <= maxTo {
		kept.To = *to
	}
	address, err := h.begin(ctx, c, in, kept)
	return userrest.StartOidc303Response{Headers: userrest.StartOidc303ResponseHeaders{Location: &address}}, err
}

// begin returns the provider's address, and lets the browser keep the attempt.
func (h *Handlers) begin(ctx context.Context, c *gin.Context, in tenant.ID, kept attempt) (address string, err error) {
	if address, kept.Attempt, err = h.Sessions.BeginAtProvider(ctx, in, h.callback(c), kept.Attempt); err == nil {
		h.keepCookie(c, attemptCookie, oidcPath, kept.encode())
		c.Header("Cache-Control", "no-store")
	}
	return address, err
}

// callback returns the address to which the provider sends the browser back.
func (h *Handlers) callback(c *gin.Context) string {
	return h.PublicAddress(c) + callbackPath
}

// followProvider updates the person's groups, if they are known. It waits for groups that many people
// join at the same moment, but not as long as the request may take: the next renewal tries again.
func (h *Handlers) followProvider(ctx context.Context, signed session.SignedIn) {
	if signed.Groups == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	policy := retry.Policy{MaxAttempts: 10, FirstPause: 50 * time.Millisecond, MaxPause: time.Second, Retryable: func(err error) bool {
		return errs.KindOf(err) == errs.KindUnavailable
	}}
	if err := policy.Do(ctx, func() error {
		return h.Groups.FollowProvider(ctx, signed.Person.Workspace, signed.Person.ID, signed.Groups)
	}); err != nil {
		h.Telemetry.Log.WarnContext(ctx, "cannot update the person's groups", append(call.About(signed.Person), telemetry.Err(err))...)
	}
}

// FinishOidc signs the person in and sends the browser to the app.
func (h *Handlers) FinishOidc(ctx context.Context, _ userrest.FinishOidcRequestObject) (userrest.FinishOidcResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	kept, got := attemptOf(c), answerOf(c.Request.URL.Query())
	if strings.HasPrefix(got.State, identity.TestState) {
		return toCheck(c), nil
	}
	h.keepCookie(c, attemptCookie, oidcPath, "") // an attempt has one answer
	if err := call.Admit(ctx, h.ByAddress, h.Network(c)); err != nil {
		return nil, err
	}
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	invitation := onetime.Parse(call.OnlyCookie(c, invitationCookie))
	signed, err := h.Sessions.FinishAtProvider(ctx, in, h.ClientOf(c), h.callback(c), kept.Attempt, got, invitation)
	if again, is := errors.AsType[*session.AgainError](err); is {
		address, err := h.begin(ctx, c, in, attempt{again.Next, kept.To})
		return userrest.FinishOidc303Response{Headers: userrest.FinishOidc303ResponseHeaders{Location: &address}}, err
	}
	if invitation != onetime.None {
		h.keepCookie(c, invitationCookie, oidcPath, "")
	}
	var link *session.LinkError
	if errors.As(err, &link) {
		h.keepCookie(c, linkCookie, CookiePath, string(link.Code))
	}
	if err != nil {
		return nil, err
	}
	h.Telemetry.Log.InfoContext(ctx, "person signed in with the identity provider", call.About(signed.Person)...)
	h.followProvider(ctx, signed)
	c.Writer.Header().Add("Set-Cookie", *h.setCookie(c, signed.Refresh.String(), signed.RefreshExpires))
	c.Header("Cache-Control", "no-store")
	query := toPage(kept.To)
	query.Set("signed-in", "")
	page := signInPage + "?" + query.Encode()
	return userrest.FinishOidc303Response{Headers: userrest.FinishOidc303ResponseHeaders{Location: &page}}, nil
}

func answerOf(query url.Values) identity.Answer {
	return identity.Answer{
		Code: query.Get("code"), State: query.Get("state"), Issuer: query.Get("iss"), Error: query.Get("error"), Description: query.Get("error_description"),
	}
}

func (t attempt) encode() string {
	text, _ := json.Marshal(t) // texts and numbers
	return base64.RawURLEncoding.EncodeToString(text)
}

func attemptOf(c *gin.Context) attempt { return decodeAttempt(call.OnlyCookie(c, attemptCookie)) }

// decodeAttempt returns a zero attempt for what it cannot read. No answer matches that.
func decodeAttempt(encoded string) (kept attempt) {
	text, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || json.Unmarshal(text, &kept) != nil {
		return attempt{}
	}
	return kept
}

// LogoutOidc ends the sessions that have ended at the provider.
func (h *Handlers) LogoutOidc(ctx context.Context, request userrest.LogoutOidcRequestObject) (userrest.LogoutOidcResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if err := call.Admit(ctx, h.Renewals, h.Network(c)); err != nil {
		return nil, err
	}
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := h.Sessions.LogoutAtProvider(ctx, in, request.Body.LogoutToken); err != nil {
		return nil, err
	}
	c.Header("Cache-Control", "no-store")
	return userrest.LogoutOidc200Response{}, nil
}

// keepCookie stores a value in the browser for the time of an attempt. An empty value deletes it.
// The cookie also comes with the redirect from the provider's site, so it cannot be
// SameSite=Strict.
func (h *Handlers) keepCookie(c *gin.Context, name, path, value string) {
	cookie := http.Cookie{
		Name: name, Value: value, Path: h.PublicPath() + path, HttpOnly: true, SameSite: http.SameSiteLaxMode, MaxAge: int(identity.AttemptLife.Seconds()),
		Secure: h.isHTTPS(c.Request),
	}
	if value == "" {
		cookie.MaxAge = -1
	}
	c.Writer.Header().Add("Set-Cookie", cookie.String())
}

// link links the account of an earlier attempt, if there was one, to the person who has now proved
// who they are.
func (h *Handlers) link(ctx context.Context, c *gin.Context, signed session.SignedIn) {
	code := call.OnlyCookie(c, linkCookie)
	if code == "" {
		return
	}
	if err := h.Sessions.Link(ctx, signed.Person, onetime.Parse(code)); err != nil { // they are signed in, and can link it next time
		h.Telemetry.Log.WarnContext(ctx, "account at the identity provider not linked", telemetry.Err(err))
	}
}

// IsNavigation reports whether browsers open a route as a page.
func IsNavigation(route string) bool {
	return strings.HasPrefix(route, oidcPath+"/") && route != LogoutPath
}

// FailPage sends the browser to the sign-in page, which explains the error.
func FailPage(c *gin.Context, err error) {
	reason := errs.As(err)
	if cause := errors.Unwrap(reason); cause != nil && reason.Kind.Status() < http.StatusInternalServerError { // the others are logged anyway
		ctx := c.Request.Context()
		telemetry.LogFrom(ctx).WarnContext(ctx, "sign-in with the identity provider refused", slog.String("code", reason.Code), telemetry.Err(cause))
	}
	problem.Redirect(c.Writer, c.Request, signInPage, toPage(cmp.Or(c.Query("to"), attemptOf(c).To)), err)
}

// toPage returns the query of the sign-in page for opening a page of the app afterwards.
func toPage(to string) url.Values {
	if to == "" {
		return url.Values{}
	}
	return url.Values{"to": {to}}
}
