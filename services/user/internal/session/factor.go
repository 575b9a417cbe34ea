package session

import (
	"context"
	"errors"
	"net/url"
	"strings"

	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/person"
)

// Site returns where the client uses the workspace, for passkeys.
func (c Client) Site() factor.Site {
	u, err := url.Parse(strings.ToLower(c.Origin))
	if err != nil {
		return factor.Site{}
	}
	return factor.Site{Origin: u.Scheme + "://" + u.Host, Host: u.Hostname()}
}

// secondStep is factor.Pass that records a wrong proof as a failed sign-in.
func (s *Sessions) secondStep(ctx context.Context, p person.Person, from Client, proof factor.Proof) (recoveryCodes []string, _ error) {
	codes, err := s.Factors.Pass(ctx, p, from.Site(), proof)
	if errors.Is(err, factor.ErrWrong) {
		err = s.refuse(ctx, p.Workspace, p.ID, err)
	}
	return codes, err
}
