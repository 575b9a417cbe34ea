package rpc

import (
	"time"

	"noteworks.dev/services/internal/config"
)

const (
	shouldTokens   = "a list such as note=<token>, unless RPC_SERVICE_ACCOUNTS is given"
	shouldAccounts = "a list such as note=<namespace>/<service account>"
)

// Callers configures how an internal port identifies callers: by preconfigured tokens or by
// Kubernetes service accounts.
type Callers struct {
	// Callers by fixed token: `operator=<token>,note=<token>`; `oncall` may use the [on-call
	// commands](../operate/plugin.md#on-call-commands), `backup` may back up and restore, `admin` both.
	// Default: this or the next.
	Tokens   config.Secret `env:"RPC_CALLERS" should:"a list such as note=<token>"`
	Accounts ServiceAccounts
}

// Validate implements config.Load's check. It rejects settings that would block every caller or
// allow any.
func (c *Callers) Validate() error {
	switch {
	case c.Tokens != "" && c.Accounts.List != "":
		return &config.SettingError{Name: "RPC_CALLERS", Problem: "and RPC_SERVICE_ACCOUNTS are both given", Should: "given without the other"}
	case c.Tokens == "" && c.Accounts.List == "":
		return &config.SettingError{Name: "RPC_CALLERS", Problem: "is not set", Should: shouldTokens}
	case c.Tokens != "":
		if _, err := NewStaticCallers(c.Tokens); err != nil {
			return &config.SettingError{Name: "RPC_CALLERS", Problem: "cannot be used (" + err.Error() + ")", Should: shouldTokens}
		}
		return nil
	}
	return c.Accounts.problems()
}

// NewCallers returns the verifier for settings that Validate has accepted.
func NewCallers(c Callers, now func() time.Time) (CallerVerifier, error) {
	if err := c.Validate(); err != nil {
		return nil, err
	}
	if c.Tokens != "" {
		return NewStaticCallers(c.Tokens)
	}
	return newAccountCallers(c.Accounts, now)
}

func (s *ServiceAccounts) problems() error {
	var check config.Check
	_, err := parseAccounts(s.List)
	if err != nil {
		check.FailIf(true, "RPC_SERVICE_ACCOUNTS", "cannot be used ("+err.Error()+")", shouldAccounts)
	}
	check.FailIf(s.Audience == "", "RPC_TOKEN_AUDIENCE", "is not set", "what callers' tokens are made for, such as noteworks-user")
	check.FailIf(!isHTTPS(s.ClusterURL), "RPC_CLUSTER_URL", "is not an https URL", "that of the Kubernetes API server, such as https://kubernetes.default.svc")
	check.FailIf(s.ClusterTokenFile == "", "RPC_CLUSTER_TOKEN_FILE", "is not set", "the path of a projected token for the API server")
	check.FailIf(s.ClusterCAFile == "", "RPC_CLUSTER_CA_FILE", "is not set", "the path of the API server's certificate authority")
	return check.Err()
}
