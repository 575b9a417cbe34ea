package authenticator

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"

	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/person"
)

// Passkeys implements factor.Passkeys. The relying party is exactly the site's host, and answers from
// other origins are refused, so a passkey is worth nothing in a neighbouring workspace.
type Passkeys struct{}

// BeginCreation implements factor.Passkeys.
func (Passkeys) BeginCreation(at factor.Site, p person.Person, have []factor.Factor) (string, []byte, error) {
	if !domainName(at.Host) {
		return "", nil, nil
	}
	c, err := newCeremony(at, p, have, nil)
	if err != nil {
		return "", nil, err
	}
	options, state, err := c.party.BeginRegistration(c, webauthn.WithExclusions(webauthn.Credentials(c.credentials).CredentialDescriptors()))
	if err != nil {
		return "", nil, fmt.Errorf("offer a passkey: %w", err)
	}
	return encode(options.Response, state)
}

// domainName reports whether browsers make passkeys for a host.
func domainName(host string) bool {
	ip, _ := netip.ParseAddr(host)
	return !ip.IsValid() && protocol.ValidateRPID(host) == nil
}

// FinishCreation implements factor.Passkeys.
func (Passkeys) FinishCreation(at factor.Site, p person.Person, state []byte, answer string) ([]byte, error) {
	c, err := newCeremony(at, p, nil, state)
	if err != nil {
		return nil, err
	}
	parsed, err := protocol.ParseCredentialCreationResponseBytes([]byte(answer))
	if err != nil {
		return nil, err
	}
	made, err := c.party.CreateCredential(c, c.state, parsed)
	if err != nil {
		return nil, err
	}
	return json.Marshal(made)
}

// BeginAssertion implements factor.Passkeys.
func (Passkeys) BeginAssertion(at factor.Site, p person.Person, have []factor.Factor) (string, []byte, error) {
	c, err := newCeremony(at, p, have, nil)
	if err != nil {
		return "", nil, err
	}
	options, state, err := c.party.BeginLogin(c)
	if err != nil {
		return "", nil, fmt.Errorf("ask for a passkey: %w", err)
	}
	return encode(options.Response, state)
}

// FinishAssertion implements factor.Passkeys.
func (Passkeys) FinishAssertion(at factor.Site, p person.Person, have []factor.Factor, state []byte, answer string) (factor.Factor, error) {
	c, err := newCeremony(at, p, have, state)
	if err != nil {
		return factor.Factor{}, err
	}
	parsed, err := protocol.ParseCredentialRequestResponseBytes([]byte(answer))
	if err != nil {
		return factor.Factor{}, err
	}
	// The library refuses a passkey whose flag "backup eligible" has changed. That happens when it is synced to
	// another program, and no rule here depends on the flag.
	for i := range c.credentials {
		c.credentials[i].Flags.BackupEligible = parsed.Response.AuthenticatorData.Flags.HasBackupEligible()
	}
	valid, err := c.party.ValidateLogin(c, c.state, parsed)
	if err != nil {
		return factor.Factor{}, err
	}
	if valid.Authenticator.CloneWarning {
		return factor.Factor{}, errors.New("the passkey's counter went back, so there is a copy of it")
	}
	used := have[slices.IndexFunc(c.credentials, func(one webauthn.Credential) bool { return bytes.Equal(one.ID, valid.ID) })]
	used.Verifier, err = json.Marshal(valid)
	return used, err
}

// ceremony is one exchange with a person's browser. It implements webauthn.User.
type ceremony struct {
	party       *webauthn.WebAuthn
	person      person.Person
	credentials []webauthn.Credential
	state       webauthn.SessionData
}

func newCeremony(at factor.Site, p person.Person, have []factor.Factor, state []byte) (c *ceremony, err error) {
	c = &ceremony{person: p, credentials: make([]webauthn.Credential, len(have))}
	for i, one := range have {
		if err := json.Unmarshal(one.Verifier, &c.credentials[i]); err != nil {
			return nil, fmt.Errorf("read passkey %s: %w", one.ID, err)
		}
	}
	if state != nil {
		if err := json.Unmarshal(state, &c.state); err != nil {
			return nil, fmt.Errorf("read what the passkey was asked: %w", err)
		}
	}
	c.party, err = webauthn.New(&webauthn.Config{
		RPID: at.Host, RPDisplayName: "Noteworks",
		// Behind a proxy that is not trusted, the service takes https for http.
		RPOrigins: []string{at.Origin, strings.Replace(at.Origin, "http://", "https://", 1)},
		AuthenticatorSelection: protocol.AuthenticatorSelection{
			ResidentKey: protocol.ResidentKeyRequirementPreferred, UserVerification: protocol.VerificationPreferred,
		},
	})
	return c, err
}

// WebAuthnID implements webauthn.User.
func (c *ceremony) WebAuthnID() []byte { return []byte(c.person.ID) }

// WebAuthnName implements webauthn.User.
func (c *ceremony) WebAuthnName() string { return string(c.person.Email) }

// WebAuthnDisplayName implements webauthn.User.
func (c *ceremony) WebAuthnDisplayName() string { return string(c.person.Name) }

// WebAuthnCredentials implements webauthn.User.
func (c *ceremony) WebAuthnCredentials() []webauthn.Credential { return c.credentials }

func encode(options any, state *webauthn.SessionData) (string, []byte, error) {
	sent, err := json.Marshal(options)
	if err != nil {
		return "", nil, err
	}
	kept, err := json.Marshal(state)
	return string(sent), kept, err
}
