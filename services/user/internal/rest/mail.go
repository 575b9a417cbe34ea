package rest

import (
	"context"

	"github.com/gin-gonic/gin"
	"golang.org/x/text/language"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
)

// errNoMail means that no SMTP server is set.
var errNoMail = errs.Conflict("no-mail", "Noteworks sends no e-mail here. Please ask the workspace's owner for a link.")

// postOf returns how to write to people because of this request: with links to its host, and in its
// language. It returns the zero Post if no e-mail is sent.
func (a *API) postOf(c *gin.Context) mail.Post {
	if !a.SendsMail {
		return mail.Post{}
	}
	return mail.Post{Origin: a.address(c), Language: languageOf(c)}
}

// languageOf returns the language of the request's sender.
func languageOf(c *gin.Context) mail.Language {
	if _, index := language.MatchStrings(languages, c.GetHeader("Accept-Language")); index == 1 {
		return mail.German
	}
	return ""
}

var languages = language.NewMatcher([]language.Tag{language.English, language.German}) //nolint:gochecknoglobals // a constant

// SendPasswordReset sends a link for a new password, if the address has an account.
func (a *API) SendPasswordReset(ctx context.Context, request userrest.SendPasswordResetRequestObject) (userrest.SendPasswordResetResponseObject, error) {
	c, ctx := incoming(ctx)
	email, err := person.ParseEmail(request.Body.Email)
	if err != nil {
		return nil, err
	}
	if !a.SendsMail {
		return nil, errNoMail
	}
	in, err := a.signInWorkspace(ctx, c, request.Body.Email)
	if err != nil {
		return nil, err
	}
	if err := admit(ctx, a.Letters, string(in)+" "+string(email)); err != nil {
		return nil, err
	}
	if err := a.Sessions.SendReset(ctx, in, email, a.postOf(c)); err != nil {
		return nil, err
	}
	return userrest.SendPasswordReset202Response{}, nil
}
