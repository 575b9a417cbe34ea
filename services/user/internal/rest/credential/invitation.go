package credential

import (
	"context"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/tenant"
)

var errInvitationSent = errs.Forbidden("invitation-sent",
	"Unless this address has an account already, an invitation is on its way to it. Please sign up with its link.")

// SendInvitation mails an invitation to an address at one of the workspace's domains.
func (h *Handlers) SendInvitation(
	ctx context.Context, request userrest.SendInvitationRequestObject,
) (userrest.SendInvitationResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	in, err := h.signInWorkspace(ctx, c, request.Body.Email)
	if err != nil {
		return nil, err
	}
	return userrest.SendInvitation202Response{}, h.mailInvitation(c, in, request.Body.Email)
}

func (h *Handlers) mailInvitation(c *gin.Context, in tenant.ID, address string) error {
	ctx := c.Request.Context()
	email, err := person.ParseEmail(address)
	if err != nil {
		return err
	}
	if err := call.Admit(ctx, h.Letters, string(in)+" "+string(email.ASCII())); err != nil {
		return err
	}
	post, err := h.PostOf(c, in)
	if err != nil {
		return err
	}
	return h.Sessions.Invitations.Request(ctx, in, email, post)
}

// OpenInvitation tells the holder of a code whether it works, before they fill in the form.
func (h *Handlers) OpenInvitation(
	ctx context.Context, request userrest.OpenInvitationRequestObject,
) (userrest.OpenInvitationResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if err := call.Admit(ctx, h.Renewals, h.Network(c)); err != nil {
		return nil, err
	}
	in, err := h.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	found, err := h.Sessions.Invitations.OfCode(ctx, in, onetime.Parse(request.Body.Code))
	if err != nil {
		return nil, err
	}
	c.Header("Cache-Control", "no-store")
	email := call.UnlessZero(string(found.Email))
	return userrest.OpenInvitation200JSONResponse{Email: email, Guest: found.Guest != nil}, nil
}
