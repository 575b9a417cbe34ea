package credential

import (
	"context"
	"encoding/base64"
	"errors"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

// ListFactors returns the person's passkeys and apps.
func (h *Handlers) ListFactors(ctx context.Context, _ userrest.ListFactorsRequestObject) (userrest.ListFactorsResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	have, err := h.Factors.Of(ctx, call.Actor(ctx))
	if err != nil {
		return nil, err
	}
	answer := userrest.ListFactors200JSONResponse{
		Items: []userrest.Factor{}, RecoveryCodesLeft: len(have.Of(factor.Recovery)), Required: have.Rule.Required(), Fixed: have.Rule.Fixed,
	}
	for _, one := range have.Of(factor.Passkey, factor.App) {
		shown := userrest.Factor{
			Id: one.ID, Kind: string(one.Kind), Name: one.Name, Host: call.UnlessZero(one.Host), CreatedAt: one.CreatedAt.UTC(),
			Unreadable: one.Kind == factor.App && one.Secret == "",
		}
		if !one.UsedAt.IsZero() {
			shown.UsedAt = new(one.UsedAt.UTC())
		}
		answer.Items = append(answer.Items, shown)
	}
	return answer, nil
}

// OfferFactor begins to add a passkey or an app.
func (h *Handlers) OfferFactor(ctx context.Context, request userrest.OfferFactorRequestObject) (userrest.OfferFactorResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	me, err := h.confirming(ctx, request.Body.CurrentPassword)
	if err != nil {
		return nil, err
	}
	made, err := h.Factors.Offer(ctx, me, h.ClientOf(c).Site(), request.Body.CurrentPassword)
	c.Header("Cache-Control", "no-store")
	return userrest.OfferFactor200JSONResponse(offerOf(made)), err
}

// AddFactor adds the passkey or the app that answers the offer.
func (h *Handlers) AddFactor(ctx context.Context, request userrest.AddFactorRequestObject) (userrest.AddFactorResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	body := request.Body
	codes, err := h.Factors.Add(ctx, call.Actor(ctx), h.ClientOf(c).Site(), call.OrEmpty(body.Name), proofOf(body.FactorCode, body.Passkey))
	c.Header("Cache-Control", "no-store")
	return userrest.AddFactor201JSONResponse{RecoveryCodes: append([]string{}, codes...)}, err
}

// RemoveFactor removes a passkey or an app.
func (h *Handlers) RemoveFactor(ctx context.Context, request userrest.RemoveFactorRequestObject) (userrest.RemoveFactorResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me, err := h.confirming(ctx, request.Body.CurrentPassword)
	if err != nil {
		return nil, err
	}
	return userrest.RemoveFactor204Response{}, h.Factors.Remove(ctx, me, request.FactorId, request.Body.CurrentPassword)
}

// RenewRecoveryCodes replaces the person's recovery codes.
func (h *Handlers) RenewRecoveryCodes(ctx context.Context, request userrest.RenewRecoveryCodesRequestObject) (userrest.RenewRecoveryCodesResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	me, err := h.confirming(ctx, request.Body.CurrentPassword)
	if err != nil {
		return nil, err
	}
	codes, err := h.Factors.RenewRecovery(ctx, me, request.Body.CurrentPassword)
	c.Header("Cache-Control", "no-store")
	return userrest.RenewRecoveryCodes200JSONResponse{RecoveryCodes: codes}, err
}

// SetFactorRule sets whether the workspace requires a second factor.
func (h *Handlers) SetFactorRule(ctx context.Context, request userrest.SetFactorRuleRequestObject) (userrest.SetFactorRuleResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	rule := request.Body.Rule
	if !rule.Valid() {
		return nil, errs.Invalid("invalid-policy", "The rule must be required or optional.").WithField("rule")
	}
	return userrest.SetFactorRule204Response{}, h.Factors.Choose(ctx, call.Actor(ctx), rule == "required")
}

// confirming returns the actor of a request that gives their password, and counts the attempt.
func (h *Handlers) confirming(ctx context.Context, password string) (person.Actor, error) {
	const longest = 1024
	me := call.Actor(ctx)
	if password == "" || len(password) > longest {
		return me, errs.Invalid("current-password-missing", "Enter your current password.").WithField("currentPassword")
	}
	return me, h.AdmitAccount(ctx, me.Workspace, string(me.ID))
}

func proofOf(code, passkey *string) factor.Proof {
	return factor.Proof{Code: call.OrEmpty(code), Passkey: call.OrEmpty(passkey)}
}

func offerOf(o factor.Offer) userrest.FactorOffer {
	return userrest.FactorOffer{
		Secret: o.Secret, Url: o.URL, Picture: "data:image/png;base64," + base64.StdEncoding.EncodeToString(o.Picture), Passkey: call.UnlessZero(o.Passkey),
	}
}

// asking adds the question of a factor.NeededError to its problem. It returns other errors as they are.
func asking(err error) error {
	if needed, is := errors.AsType[*factor.NeededError](err); is {
		return questionError{needed}
	}
	return err
}

type questionError struct{ *factor.NeededError }

// ProblemExtensions is for package problem.
func (e questionError) ProblemExtensions() map[string]any {
	if e.Offer != nil {
		return map[string]any{"secondFactor": userrest.FactorQuestion{Offer: new(offerOf(*e.Offer))}}
	}
	return map[string]any{"secondFactor": userrest.FactorQuestion{App: &e.Challenge.App, Passkey: call.UnlessZero(e.Challenge.Passkey)}}
}
