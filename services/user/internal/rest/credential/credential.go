// Package credential has the REST handlers for signing up, in and out, and for what a person manages
// after that: sessions, second factors, their address, API tokens, apps and push subscriptions.
package credential

import (
	"context"

	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/argon2id"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/oauth"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/session"
)

// Handlers is a part of the API. All fields must be set.
type Handlers struct {
	*call.Site
	Sessions  *session.Sessions
	Accounts  account.Accounts
	Groups    group.Groups
	Factors   factor.Factors
	APITokens apitoken.Tokens
	OAuth     oauth.Server
	Devices   push.Devices
	// Hasher has the queue in which people wait to sign in.
	Hasher *argon2id.Hasher
	// Renewals limits the use of refresh tokens by address, and Letters the e-mails to one account.
	Renewals, Letters *ratelimit.Shared
	// TryMail sends a message at once. change is what to do about a failure.
	TryMail func(context.Context, mail.Message) (said, change string)
}
