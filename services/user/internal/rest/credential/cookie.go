package credential

import (
	"net/http"
	"net/url"
	"strings"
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
		Secure: h.isHTTPS(c.Request),
		MaxAge: int(lasts / time.Second),
	}
	if cookie.MaxAge <= 0 {
		cookie.MaxAge = -1
	}
	header := cookie.String()
	return &header
}

// isHTTPS reports whether the browser uses https, also behind a proxy that is not trusted. A false claim only
// restricts the sender's own cookies.
func (h *Handlers) isHTTPS(r *http.Request) bool {
	if httpserver.Scheme(r, h.TrustedProxies) == "https" || strings.HasPrefix(r.Header.Get("Origin"), "https://") {
		return true
	}
	public, err := url.Parse(h.PublicURL)
	if err != nil || public.Scheme != "https" {
		return false
	}
	// A proxy may add the default port to the host, or remove the port.
	asked := url.URL{Host: strings.TrimSuffix(r.Host, ":443")}
	samePort := asked.Port() == "" || asked.Port() == public.Port()
	return samePort && strings.EqualFold(asked.Hostname(), public.Hostname())
}
