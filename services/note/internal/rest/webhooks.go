package rest

import (
	"cmp"
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/webhook"
)

// ListWebhooks is GET /api/v1/webhooks.
func (a *API) ListWebhooks(ctx context.Context, _ noterest.ListWebhooksRequestObject) (noterest.ListWebhooksResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	all, err := a.Webhooks.List(ctx, actor)
	return noterest.ListWebhooks200JSONResponse{Items: each(all, webhookJSON), Disabled: a.Webhooks.Disabled}, err
}

// CreateWebhook is POST /api/v1/webhooks.
func (a *API) CreateWebhook(ctx context.Context, r noterest.CreateWebhookRequestObject) (_ noterest.CreateWebhookResponseObject, err error) {
	c, ctx, actor := incoming(ctx)
	params := webhook.CreateParams{URL: r.Body.Url, Format: string(r.Body.Format), Events: r.Body.Events}
	if r.Body.NoteId != nil {
		if params.Note, err = param.NoteID(*r.Body.NoteId); err != nil {
			return nil, err
		}
	}
	origin := cmp.Or(c.GetHeader("X-Forwarded-Proto"), "http") + "://" + c.Request.Host // the gateway sets the header
	made, secret, err := a.Webhooks.Create(ctx, actor, params, origin)
	c.Header("Cache-Control", "no-store")
	answer := webhookJSON(made)
	answer.Secret = &secret
	return noterest.CreateWebhook201JSONResponse(answer), err
}

// DeleteWebhook is DELETE /api/v1/webhooks/{webhookId}.
func (a *API) DeleteWebhook(ctx context.Context, r noterest.DeleteWebhookRequestObject) (noterest.DeleteWebhookResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	if !param.Canonical(r.WebhookId) {
		return nil, webhook.ErrNotFound()
	}
	return noterest.DeleteWebhook204Response{}, a.Webhooks.Delete(ctx, actor, r.WebhookId)
}

// ListDeliveries is GET /api/v1/webhooks/{webhookId}/deliveries.
func (a *API) ListDeliveries(ctx context.Context, r noterest.ListDeliveriesRequestObject) (noterest.ListDeliveriesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	if !param.Canonical(r.WebhookId) {
		return nil, webhook.ErrNotFound()
	}
	all, err := a.Webhooks.Log(ctx, actor, r.WebhookId)
	return noterest.ListDeliveries200JSONResponse{Items: each(all, func(d webhook.Delivery) noterest.Delivery {
		shown := noterest.Delivery{
			Id: d.ID, Event: d.Event, NoteId: string(d.Note), NoteTitle: d.Title, At: d.At.UTC(), Attempts: d.Attempts, Status: d.Status, Failure: d.Failure,
		}
		if d.DueAt != nil {
			shown.NextAttemptAt = new(d.DueAt.UTC())
		}
		return shown
	})}, err
}

// SendAgain is POST /api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/send.
func (a *API) SendAgain(ctx context.Context, r noterest.SendAgainRequestObject) (noterest.SendAgainResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	if !param.Canonical(r.WebhookId) || !param.Canonical(r.DeliveryId) {
		return nil, webhook.ErrNotFound()
	}
	return noterest.SendAgain202Response{}, a.Webhooks.SendAgain(ctx, actor, r.WebhookId, r.DeliveryId)
}

func webhookJSON(h webhook.Webhook) noterest.Webhook {
	shown := noterest.Webhook{
		Id: h.ID, Url: h.URL, Format: h.Format, Events: h.Events, NoteTitle: h.Title, CreatedAt: h.CreatedAt.UTC(), Failing: h.Failing, SwitchedOff: h.SwitchedOff,
	}
	if h.Note != "" {
		shown.NoteId = new(string(h.Note))
	}
	return shown
}
