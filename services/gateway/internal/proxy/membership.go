package proxy

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
)

// maxLookups limits how many sockets ask for their groups at the same time. After a gateway has gone,
// thousands arrive at once, and the note service would refuse most of them.
const maxLookups = 8

// Memberships returns the groups of token's person. Every error is errs.Unavailable.
func (p *Proxy) Memberships(ctx context.Context, token string) ([]audience.Membership, error) {
	all, err := p.memberships(ctx, token)
	if err != nil {
		return nil, errs.Unavailable("live-unavailable", "Live updates are unavailable. Please try again.").WithRetryAfter(time.Second).WithCause(err)
	}
	return all, nil
}

func (p *Proxy) memberships(ctx context.Context, token string) (all []audience.Membership, err error) {
	select {
	case p.lookups <- struct{}{}:
		defer func() { <-p.lookups }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	req, err := http.NewRequestWithContext(telemetry.Routine(ctx), http.MethodGet, "http://"+Note.String()+audience.MembershipsPath, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+token)
	res, err := p.to[Note].Transport.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = res.Body.Close() }() // it was only read
	body, err := io.ReadAll(res.Body)
	if err != nil {
		return nil, err
	}
	if res.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the note service answered %s", res.Status)
	}
	return all, json.Unmarshal(body, &all)
}
