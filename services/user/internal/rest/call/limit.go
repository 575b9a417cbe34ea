package call

import (
	"context"
	"crypto/sha256"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/tenant"
)

// Network returns the request's address for limits.
func (s *Site) Network(c *gin.Context) string {
	return ratelimit.Network(httpserver.ClientIP(c.Request, s.TrustedProxies))
}

// AdmitAccount counts an attempt for an account, whether or not the account exists.
func (s *Site) AdmitAccount(ctx context.Context, in tenant.ID, account string) error {
	key := sha256.Sum256([]byte(string(in) + "\x00" + account))
	return Admit(ctx, s.ByAccount, string(key[:16]))
}

// Admit counts an attempt, and returns an error if it is one too many.
func Admit(ctx context.Context, limit *ratelimit.Shared, key string) error {
	return Limited(limit.Take(ctx, key))
}

// Limited returns the error for an attempt that has to wait.
func Limited(wait time.Duration, err error) error {
	if err != nil || wait <= 0 {
		return err
	}
	return errs.RateLimited("rate-limited", "Too many attempts. Please wait a moment.").WithRetryAfter(max(wait, time.Second))
}
