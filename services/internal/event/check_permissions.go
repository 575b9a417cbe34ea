package event

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/nats-io/nats.go"

	"noteworks.dev/services/internal/preflight"
)

const permissionsCure = "give the NATS user the permissions in charts/noteworks/charts/nats/files/rights.yaml"

// checkPermissions compares the permissions that the server reports with RightsOf. Trying them out
// would change streams.
func (c *checker) checkPermissions(ctx context.Context) preflight.Result {
	const name = "NATS permissions"
	granted, err := unlessDenied(ctx, c, c.permissions)
	if errors.Is(err, nats.ErrPermissionViolation) && !strings.Contains(err.Error(), userInfoSubject) {
		return preflight.Fail(name, err.Error(), permissionsCure) // the user cannot receive responses
	}
	if err != nil {
		return preflight.Warn(name, "not checked: "+err.Error(), permissionsCure)
	}
	if missing := granted.Subscribe.missing(c.rights.Subscribe); len(missing) > 0 {
		return preflight.Fail(name, "the user may not subscribe to "+strings.Join(missing, ", "), permissionsCure)
	}
	missing := granted.Publish.missing(c.rights.Publish)
	if len(missing) == 0 {
		return preflight.Pass(name, "complete")
	}
	found := "the user may not publish to " + strings.Join(missing, ", ")
	if slices.ContainsFunc(missing, isAlwaysNeeded) {
		return preflight.Fail(name, found, permissionsCure)
	}
	return preflight.Warn(name, found, permissionsCure)
}

func isAlwaysNeeded(subject string) bool {
	return subject != accountInfoSubject && !strings.HasPrefix(subject, ackPrefixV2)
}

type permissions struct{ Publish, Subscribe permission }

// permission allows every subject if Allow is empty. Deny takes precedence.
type permission struct{ Allow, Deny []string }

func (c *checker) permissions(ctx context.Context) (permissions, error) {
	m, err := c.nc.RequestWithContext(ctx, userInfoSubject, nil)
	if err != nil {
		return permissions{}, err
	}
	var response struct {
		Data *struct{ Permissions permissions }
	}
	if err := json.Unmarshal(m.Data, &response); err != nil {
		return permissions{}, err
	}
	if response.Data == nil {
		return permissions{}, errors.New("the server does not report them")
	}
	return response.Data.Permissions, nil
}

// missing returns the needed subjects that are not allowed, or are denied as a whole.
func (p permission) missing(needed []string) []string {
	var missing []string
	for _, subject := range needed {
		matches := func(pattern string) bool { return covers(pattern, subject) }
		allowed := len(p.Allow) == 0 || slices.ContainsFunc(p.Allow, matches)
		if !allowed || slices.ContainsFunc(p.Deny, matches) {
			missing = append(missing, subject)
		}
	}
	return missing
}

// covers reports whether pattern matches everything that subject matches. Both may have wildcards.
func covers(pattern, subject string) bool {
	patterns, tokens := strings.Split(pattern, "."), strings.Split(subject, ".")
	for i, p := range patterns {
		switch {
		case i == len(tokens):
			return false
		case p == ">":
			return true
		case tokens[i] == ">", p != "*" && p != tokens[i]:
			return false
		}
	}
	return len(patterns) == len(tokens)
}
