package rest

import (
	"context"
	"encoding/base64"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/push"
)

// GetPush is GET /api/v1/me/push.
func (a *API) GetPush(ctx context.Context, _ userrest.GetPushRequestObject) (userrest.GetPushResponseObject, error) {
	_, ctx = incoming(ctx)
	key, err := a.Devices.Key(ctx)
	if err != nil {
		return nil, err
	}
	subscribed, err := a.Devices.Subscribed(ctx, actor(ctx))
	return userrest.GetPush200JSONResponse{Key: base64.RawURLEncoding.EncodeToString(key.PublicKey().Bytes()), Subscribed: subscribed}, err
}

// Subscribe is PUT /api/v1/me/push.
func (a *API) Subscribe(ctx context.Context, r userrest.SubscribeRequestObject) (userrest.SubscribeResponseObject, error) {
	_, ctx = incoming(ctx)
	return userrest.Subscribe204Response{}, a.Devices.Subscribe(ctx, actor(ctx), push.Subscription{Endpoint: r.Body.Endpoint, P256DH: r.Body.P256dh, Auth: r.Body.Auth})
}

// Unsubscribe is DELETE /api/v1/me/push.
func (a *API) Unsubscribe(ctx context.Context, _ userrest.UnsubscribeRequestObject) (userrest.UnsubscribeResponseObject, error) {
	_, ctx = incoming(ctx)
	return userrest.Unsubscribe204Response{}, a.Devices.Unsubscribe(ctx, actor(ctx).Workspace, actor(ctx).Session)
}
