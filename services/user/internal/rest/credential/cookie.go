package credential

import (
	"net/http"
	"time"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/user/internal/rest/call"
)

const (
	cookieName = "nw_refresh"
	// CookiePath limits the refresh cookie to the routes that need it, below the path of the public URL.
	CookiePath = "/api/v1/auth"
)

func refreshCookie(c *gin.Context) string { return call.OnlyCookie(c, cookieName) }

// setCookie returns the header that stores the refresh token in the browser for the time lasts.
// With lasts 0 it deletes the cookie.
func (h *Handlers) setCookie(c *gin.Context, token string, lasts time.Duration) *string {
	cookie := http.Cookie{
		Name: cookieName, Value: token, Path: h.PublicPath() + CookiePath, HttpOnly: true, SameSite: http.SameSiteStrictMode,
		Secure: httpserver.Scheme(c.Request, h.TrustedProxies) == "https",
		MaxAge: int(lasts / time.Second),
	}
	if cookie.MaxAge <= 0 {
		cookie.MaxAge = -1
	}
	header := cookie.String()
	return &header
}
