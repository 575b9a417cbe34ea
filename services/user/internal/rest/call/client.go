package call

import (
	"strings"
	"unicode"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/user/internal/i18n"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/tenant"
)

// maxAgent is the length at which a User-Agent is cut, in characters. Those of browsers have about
// 120.
const maxAgent = 250

// ClientOf describes where the request comes from.
func (s *Site) ClientOf(c *gin.Context) session.Client {
	agent := []rune(strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(c.Request.UserAgent(), "")))
	from := session.Client{Agent: string(agent[:min(len(agent), maxAgent)]), Origin: s.PublicAddress(c), Language: string(languageOf(c))}
	if addr := httpserver.ClientIP(c.Request, s.TrustedProxies); addr.IsValid() {
		from.Address = addr.String()
	}
	return from
}

// PostOf returns how to write to people because of this request: with links to its host, and in its
// language. It returns the zero Post if no e-mail is sent.
func (s *Site) PostOf(c *gin.Context, in tenant.ID) (mail.Post, error) {
	if !s.SendsMail {
		return mail.Post{}, nil
	}
	title, err := s.Workspaces.Title(c.Request.Context(), in)
	return mail.Post{Origin: s.PublicAddress(c), Language: languageOf(c), Workspace: title}, err
}

// languageOf returns the language of the request's sender.
func languageOf(c *gin.Context) i18n.Language {
	return i18n.Accepted(c.GetHeader("Accept-Language"))
}

// OnlyCookie returns the value of a request's cookie. If there are two cookies with the name, which
// a neighbouring domain can cause, it returns "".
func OnlyCookie(c *gin.Context, name string) string {
	found := c.Request.CookiesNamed(name)
	if len(found) != 1 {
		return ""
	}
	return found[0].Value
}
