package oauth

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/zitadel/oidc/v3/pkg/oidc"
	"github.com/zitadel/oidc/v3/pkg/op"

	"noteworks.dev/services/internal/outbound"
)

const (
	// registered begins the id of a client that has registered. The rest is its metadata. That needs no
	// signature, because anybody can register anything.
	registered = "nwc_"
	// maxClientID leaves room for the rest of a request in a cookie, while the person signs in.
	maxClientID = 1500
	maxMetadata = 16 << 10 // bytes
)

// metadata is what we use of a client's registration or document.
type metadata struct {
	ID        string   `json:"client_id,omitempty"`
	Name      string   `json:"client_name,omitempty"`
	Redirects []string `json:"redirect_uris"`

	AuthMethod oidc.AuthMethod `json:"token_endpoint_auth_method,omitempty"`
}

// Register is the endpoint of RFC 7591. Some clients insist on a secret, so each gets one unless it asks for
// the method "none". The secret is neither stored nor checked: anybody could get one, and PKCE is the proof.
func Register(w http.ResponseWriter, r *http.Request) {
	refuse := func(code, why string) {
		write(w, http.StatusBadRequest, map[string]string{"error": code, "error_description": why})
	}
	m, err := readMetadata(r.Body)
	if err != nil {
		refuse("invalid_client_metadata", "The body must be a JSON object of at most 16 kB.")
		return
	}
	if len(m.Redirects) == 0 || slices.ContainsFunc(m.Redirects, func(uri string) bool { return destination(uri) == "" }) {
		refuse("invalid_redirect_uri", "Each of redirect_uris must use https, http on the loopback interface, or the scheme of an app, and have no fragment.")
		return
	}
	packed, _ := json.Marshal(metadata{Name: m.Name, Redirects: m.Redirects}) // only texts
	id := registered + base64.RawURLEncoding.EncodeToString(packed)
	if len(id) > maxClientID {
		refuse("invalid_client_metadata", "client_name and redirect_uris can have 1,000 bytes together.")
		return
	}
	client := map[string]any{
		"client_id": id, "client_name": m.Name, "redirect_uris": m.Redirects,
		"token_endpoint_auth_method": m.AuthMethod, "grant_types": grantTypes(), "response_types": responseTypes(),
	}
	if !slices.Contains(authMethods(), m.AuthMethod) {
		client["token_endpoint_auth_method"] = oidc.AuthMethodBasic // the standard's default
	}
	if m.AuthMethod != oidc.AuthMethodNone {
		client["client_secret"], client["client_secret_expires_at"] = rand.Text(), 0
	}
	write(w, http.StatusCreated, client)
}

func readMetadata(from io.Reader) (m metadata, _ error) {
	text, err := io.ReadAll(io.LimitReader(from, maxMetadata))
	if err != nil {
		return m, err
	}
	return m, json.Unmarshal(text, &m)
}

// client returns the metadata for a client id, and the host that has published it, if one has.
func (s Server) client(ctx context.Context, id string) (m metadata, publisher string, err error) {
	if len(id) > maxClientID {
		return m, "", errRequest("Its client_id is too long.")
	}
	if packed, is := strings.CutPrefix(id, registered); is {
		if m, err = readMetadata(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(packed))); err == nil {
			return m, "", nil
		}
	}
	u, err := url.Parse(id)
	if err != nil || s.Documents == nil || u.Scheme != "https" || len(u.Path) < 2 || u.User != nil || strings.Contains(id, "#") || strings.Contains(u.Path+"/", "/../") {
		return m, "", errRequest("Its client_id is unknown.")
	}
	m, err = s.fetch(ctx, id)
	switch {
	case errors.Is(err, outbound.ErrPrivate):
		return m, "", errRequest("Its client_id is a private address. The setting OUTBOUND_PRIVATE_NETWORKS can allow it.")
	case err != nil:
		return m, "", errRequest("The document at its client_id cannot be read from this server. " +
			"With the setting OAUTH_CLIENT_DOCUMENTS=false, apps register instead.").WithCause(err)
	case m.ID != id:
		return m, "", errRequest("The document at its client_id names another client_id.")
	}
	return m, hostOf(u), nil
}

func (s Server) fetch(ctx context.Context, address string) (metadata, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return metadata{}, err
	}
	r.Header.Set("Accept", "application/json")
	res, err := s.Documents.Do(r)
	if err != nil {
		return metadata{}, err
	}
	defer func() { _ = res.Body.Close() }()
	if res.StatusCode != http.StatusOK {
		return metadata{}, fmt.Errorf("status %d", res.StatusCode)
	}
	return readMetadata(res.Body)
}

// destination returns what people are shown of a redirect address: its host, or the scheme of an app on their
// device. It returns "" for an address to which no browser may be sent.
func destination(uri string) string {
	u, err := url.Parse(uri)
	if err != nil || u.User != nil || strings.ContainsAny(uri, `#\`) {
		return ""
	}
	switch _, loopback := op.HTTPLoopbackOrLocalhost(uri); {
	case loopback:
		return "localhost"
	case u.Scheme == "https":
		return hostOf(u)
	case slices.Contains([]string{"", "http", "javascript", "vbscript", "data", "blob", "file", "filesystem", "about", "view-source", "intent", "ftp", "ws", "wss"}, u.Scheme):
		return ""
	}
	return u.Scheme + ":"
}

// hostOf escapes other letters than ASCII, which could imitate a known name.
func hostOf(u *url.URL) string { return url.PathEscape(strings.ToLower(u.Hostname())) }

// native is a client for the library's check of redirect addresses, which calls only these methods. A native
// client may use any port on the loopback interface.
type native struct {
	op.Client
	redirects []string
}

// RedirectURIs implements op.Client.
func (c native) RedirectURIs() []string { return c.redirects }

// ApplicationType implements op.Client.
func (native) ApplicationType() op.ApplicationType { return op.ApplicationTypeNative }

// DevMode implements op.Client.
func (native) DevMode() bool { return false }
