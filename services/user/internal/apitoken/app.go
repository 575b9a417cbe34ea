package apitoken

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"strings"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

const (
	// AccessLife is how long the secret of an app's token works. The app then gets another one.
	AccessLife = time.Hour
	codeLife   = 5 * time.Minute
	// appDays is how long an app stays connected without being used.
	appDays = 90
	// reuseGrace is for two processes of one app that renew at the same time. One is refused, and nothing ends.
	reuseGrace = 30 * time.Second
)

// App is what a token has if a person has connected an app by OAuth.
//
// The app holds one key at a time: first the code, then each refresh token. All its keys begin with the same
// random family, so that an earlier one is recognised. Somebody has copied it then, and the token ends.
type App struct {
	ClientID string
	// Host is where the code was sent, for the person to recognise the app.
	Host string
	// RedirectURI and Challenge (PKCE) bind the code. Challenge is empty once it is used.
	RedirectURI, Challenge string
	FamilyHash, KeyHash    []byte
	RenewedAt              time.Time
}

// Access is what a person lets an app do. These are the scopes of OAuth.
type Access string

// The kinds of access. Each includes the one before. No app can share a note.
const (
	ToRead    Access = "read"
	ToSuggest Access = "suggest"
	ToWrite   Access = "write"
)

// Accesses returns all kinds, the lowest first.
func Accesses() []Access { return []Access{ToRead, ToSuggest, ToWrite} }

// Access returns what an app's token may do.
func (t Token) Access() Access {
	if t.Limits.OnlySuggest {
		return ToSuggest
	}
	return Access(t.Scope)
}

// Errors about apps.
var (
	ErrAppsForbidden = errs.Forbidden("apps-forbidden", "This workspace does not allow connected apps.")
	ErrKey           = errs.Unauthenticated("invalid-token", "The code or the refresh token is wrong, used or expired.")
)

// AppStore saves what Store does not. AddToken saves Token.App, and returns ErrAppsForbidden.
type AppStore interface {
	// AppsOf returns the tokens of a person's apps that have used their code, newest first.
	AppsOf(ctx context.Context, in tenant.ID, who person.ID) ([]Token, error)
	// ChangeApp locks the token of a family, and saves it or ends it. It returns ErrKey if there is none.
	ChangeApp(ctx context.Context, in tenant.ID, familyHash []byte, change func(*Token) (end bool, err error)) error
	// AllowApps returns ErrAppsForbidden or ErrForbidden if the workspace forbids apps, or all tokens.
	AllowApps(ctx context.Context, in tenant.ID) error
	// ForbidApps saves the workspace's choice. Forbidding ends all apps.
	ForbidApps(ctx context.Context, in tenant.ID, forbidden bool) error
}

// Apps contains the use cases for connected apps. Tokens.End ends one.
type Apps struct {
	tokens *Tokens
	store  AppStore
	// newSecret has a prefix of its own, by which gateways accept it only at /mcp.
	newSecret func() string
}

// NewApps returns the use cases.
func NewApps(tokens *Tokens, store AppStore, newSecret func() string) *Apps {
	return &Apps{tokens: tokens, store: store, newSecret: newSecret}
}

// Allowed returns an error if the workspace allows no apps.
func (a *Apps) Allowed(ctx context.Context, in tenant.ID) error { return a.store.AllowApps(ctx, in) }

// Forbid sets whether people can connect apps.
func (a *Apps) Forbid(ctx context.Context, by person.Actor, forbidden bool) error {
	if err := by.Require(person.ManageSettings); err != nil {
		return err
	}
	return a.store.ForbidApps(ctx, by.Workspace, forbidden)
}

// List returns the actor's apps.
func (a *Apps) List(ctx context.Context, by person.Actor) ([]Token, error) {
	return a.store.AppsOf(ctx, by.Workspace, by.ID)
}

// Connect saves the actor's consent, and returns the code for the app. below is a note's id, or empty.
func (a *Apps) Connect(ctx context.Context, by person.Actor, name string, app App, access Access, below string) (code string, _ error) {
	d := Draft{Name: name, Scope: string(Write), Days: appDays, Limits: Limits{Below: below, OnlySuggest: access == ToSuggest, NoSharing: true}}
	if access != ToSuggest && access != ToWrite {
		d.Scope = string(Read)
	}
	now := a.tokens.cfg.Now()
	made, err := d.token(by, now)
	if err != nil {
		return "", err
	}
	id, err := a.tokens.cfg.NewID()
	if err != nil {
		return "", err
	}
	family := rand.Text()
	code = family + "." + rand.Text()
	app.FamilyHash, app.KeyHash, app.RenewedAt = hash(family), hash(code), now
	made.ID, made.App, made.ExpiresAt, made.Hash = ID(id), &app, now.Add(codeLife), hash(rand.Text()) // no secret works yet
	return code, a.tokens.store.AddToken(ctx, by, made)
}

// Issued is what an app gets for a key.
type Issued struct {
	Secret, Refresh string
	Access          Access
}

// Renew replaces a key, and the token's secret with it. check decides whether the request fits the app. It has to
// tell a code from a refresh token by App.Challenge.
func (a *Apps) Renew(ctx context.Context, in tenant.ID, key string, check func(App) error) (got Issued, _ error) {
	family, _, _ := strings.Cut(key, ".")
	var refusal error
	err := a.store.ChangeApp(ctx, in, hash(family), func(t *Token) (end bool, _ error) {
		now := a.tokens.cfg.Now()
		used := subtle.ConstantTimeCompare(t.App.KeyHash, hash(key)) == 0
		if used && now.Sub(t.App.RenewedAt) > reuseGrace {
			refusal = ErrKey
			return true, nil
		}
		if used || !now.Before(t.ExpiresAt) {
			return false, ErrKey
		}
		if err := check(*t.App); err != nil {
			return false, err
		}
		got = Issued{Secret: a.newSecret(), Refresh: family + "." + rand.Text(), Access: t.Access()}
		t.Hash, t.ExpiresAt = hash(got.Secret), now.Add(appDays*day)
		t.App.KeyHash, t.App.Challenge, t.App.RenewedAt = hash(got.Refresh), "", now
		return false, nil
	})
	return got, cmp.Or(err, refusal)
}
