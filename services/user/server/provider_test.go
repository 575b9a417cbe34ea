package server_test

import (
	"testing"

	"noteworks.dev/services/internal/testing/oidctest"
	"noteworks.dev/services/user/server"
)

type (
	provider struct{ *oidctest.Provider }
	account  = oidctest.Account
)

// startProvider starts an identity provider at which Ann signs in.
func startProvider(t *testing.T) *provider {
	t.Helper()
	p := oidctest.Start(t)
	p.Sites = []string{"http://localhost:8080", "http://acme.localhost:8080"}
	p.Account = account{Subject: "ann-1", Email: "Ann@example.org", Name: "Ann", Session: "laptop", Verified: true}
	return &provider{p}
}

// using makes p the identity provider of all workspaces.
func (p *provider) using(changes ...change) change {
	return func(c *server.Config) {
		c.SigningKeysSecret = "a secret of thirty-two characters"
		c.SignIn.Issuer, c.SignIn.ClientID, c.SignIn.ClientSecret, c.SignIn.Name = p.URL, oidctest.ClientID, oidctest.ClientSecret, "Example"
		for _, also := range changes {
			also(c)
		}
	}
}

func withoutPasswords(c *server.Config) { c.SignIn.Password = "Disabled" }
