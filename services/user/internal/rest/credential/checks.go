package credential

import (
	"context"
	"net/url"

	"github.com/gin-gonic/gin"
	"github.com/google/uuid"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/identity"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// settingsPage is relative to oidcPath, like signInPage.
const settingsPage = "../../../../settings"

// CheckSignIn begins the owner's test of the identity provider, or with its answer, finishes it.
func (h *Handlers) CheckSignIn(ctx context.Context, request userrest.CheckSignInRequestObject) (userrest.CheckSignInResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	c.Header("Cache-Control", "no-store")
	var next identity.Attempt
	if request.Body.Answer != nil {
		got, _ := url.ParseQuery(*request.Body.Answer) // what cannot be read matches no attempt
		check, again, err := h.Sessions.FinishCheck(ctx, call.Actor(ctx), h.callback(c), decodeAttempt(call.OrEmpty(request.Body.Attempt)).Attempt, answerOf(got))
		if err != nil || again == nil {
			return userrest.CheckSignIn200JSONResponse(checkOf(check.Works, check.Said, check.Changes...)), err
		}
		next = *again
	}
	address, begun, check, err := h.Sessions.BeginCheck(ctx, call.Actor(ctx), h.callback(c), next)
	answer := checkOf(false, check.Said, check.Changes...)
	if address != "" {
		answer.Url, answer.Attempt = &address, new(attempt{Attempt: begun}.encode())
	}
	return userrest.CheckSignIn200JSONResponse(answer), err
}

// toCheck sends the provider's answer to a test on to the owner's page. In the fragment, no proxy logs it again.
func toCheck(c *gin.Context) userrest.FinishOidcResponseObject {
	page := settingsPage + "#" + url.Values{"answer": {c.Request.URL.RawQuery}}.Encode()
	return userrest.FinishOidc303Response{Headers: userrest.FinishOidc303ResponseHeaders{Location: &page}}
}

// CheckMail sends the owner a message at once.
func (h *Handlers) CheckMail(ctx context.Context, _ userrest.CheckMailRequestObject) (userrest.CheckMailResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	me := call.Actor(ctx)
	if err := me.Require(person.ManageSettings); err != nil {
		return nil, err
	}
	if !h.SendsMail {
		return nil, errNoMail
	}
	if err := call.Admit(ctx, h.Letters, string(me.Workspace)+" test"); err != nil {
		return nil, err
	}
	post, err := h.PostOf(c, me.Workspace)
	if err != nil {
		return nil, err
	}
	m := mail.Message{ID: uuid.NewString(), To: me.Email}
	m.Subject, m.Text = post.For(me.Person).Test()
	said, change := h.TryMail(ctx, m)
	if change == "" {
		return userrest.CheckMail200JSONResponse(checkOf(true, said)), nil
	}
	return userrest.CheckMail200JSONResponse(checkOf(false, said, change)), nil
}

func checkOf(works bool, said string, changes ...string) userrest.Check {
	return userrest.Check{Works: works, Said: said, Changes: append([]string{}, changes...)}
}
