package credential

import (
	"context"
	"encoding/base64"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/rest/call"
)

// GetPush is GET /api/v1/me/push.
func (h *Handlers) GetPush(ctx context.Context, _ userrest.GetPushRequestObject) (userrest.GetPushResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	key, err := h.Devices.Key(ctx)
	if err != nil {
		return nil, err
	}
	subscribed, err := h.Devices.Subscribed(ctx, call.Actor(ctx))
	return userrest.GetPush200JSONResponse{Key: base64.RawURLEncoding.EncodeToString(key.PublicKey().Bytes()), Subscribed: subscribed}, err
}

// Subscribe is PUT /api/v1/me/push.
func (h *Handlers) Subscribe(ctx context.Context, r userrest.SubscribeRequestObject) (userrest.SubscribeResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	return userrest.Subscribe204Response{}, h.Devices.Subscribe(ctx, call.Actor(ctx), push.Subscription{Endpoint: r.Body.Endpoint, P256DH: r.Body.P256dh, Auth: r.Body.Auth})
}

// Unsubscribe is DELETE /api/v1/me/push.
func (h *Handlers) Unsubscribe(ctx context.Context, _ userrest.UnsubscribeRequestObject) (userrest.UnsubscribeResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	return userrest.Unsubscribe204Response{}, h.Devices.Unsubscribe(ctx, call.Actor(ctx).Workspace, call.Actor(ctx).Session)
}
