package smtp

import (
	"context"
	"errors"
	"fmt"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"
)

var errNoToken = errors.New("no OAuth token for the mail server")

// token fetches an access token for XOAUTH2. Mail is rare enough to ask anew for each message.
func (c *Config) token(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, tryWithin)
	defer cancel()
	client := clientcredentials.Config{
		TokenURL: c.TokenURL, ClientID: c.ClientID, ClientSecret: c.Password.Reveal(), Scopes: []string{c.Scope},
	}
	token, err := client.Token(ctx)
	if refusal, is := errors.AsType[*oauth2.RetrieveError](err); is { // without the body, which can name the tenant
		return "", fmt.Errorf("%w: %s %s", errNoToken, refusal.Response.Status, refusal.ErrorCode)
	}
	if err != nil {
		return "", fmt.Errorf("%w: the provider does not respond, or is not trusted", errNoToken)
	}
	return token.AccessToken, nil
}
