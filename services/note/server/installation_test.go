package server

import (
	"encoding/base64"
	"testing"

	"noteworks.dev/services/internal/config"
)

func TestOnKubernetesTheServiceAccountNamesTheInstallation(t *testing.T) {
	t.Parallel()
	encode := func(text string) string { return base64.RawURLEncoding.EncodeToString([]byte(text)) }
	claims := `{"aud":["user"],"kubernetes.io":{"pod":{"uid":"pod"},"serviceaccount":{"uid":"account"}}}`
	var cfg Config
	cfg.User.Token = config.Secret(encode(`{"alg":"RS256"}`) + "." + encode(claims) + "." + encode("signature"))
	if id := cfg.installation(); id != "account" {
		t.Errorf("the id is %q", id)
	}
}
