// Package auth identifies the person who makes a request. It verifies access tokens signed by the
// user service and stores the verified Actor in the context. No header or baggage is ever used as
// an identity.
//
// It accepts a token only with an Ed25519 signature by a published key of our issuer, for our
// audience, within its validity (5 s leeway), and with UUIDs for person, workspace and session.
// Every rejection is an errs.Unauthenticated whose detail does not help to forge a token. A bounded
// cache keeps verified tokens until they expire, so that a request costs a hash and not a signature
// check.
package auth

import (
	"context"
	"time"

	"noteworks.dev/services/telemetry"
)

// Actor is a verified person in a workspace, with the session and the expiry of their token.
type Actor struct {
	PersonID, WorkspaceID, SessionID string
	// Scope limits what an API token may do; it is empty for a person's session.
	Scope  string
	Limits Limits
	// Guest means that the person is not one of everybody, and cannot share.
	Guest   bool
	Expires time.Time
}

// Tag adds the workspace and the person to the span of ctx.
func (a Actor) Tag(ctx context.Context) {
	telemetry.Tag(ctx, telemetry.WorkspaceTag, a.WorkspaceID)
	telemetry.Tag(ctx, telemetry.PersonTag, a.PersonID)
}

type actorKey struct{}

// With returns a context with a as the actor.
func With(ctx context.Context, a Actor) context.Context {
	return context.WithValue(ctx, actorKey{}, a)
}

// From returns the actor in ctx; false means that there is none.
func From(ctx context.Context) (Actor, bool) {
	a, ok := ctx.Value(actorKey{}).(Actor)
	return a, ok
}
