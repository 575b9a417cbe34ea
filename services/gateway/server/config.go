package server

import (
	"crypto/tls"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"noteworks.dev/services/gateway/internal/socket"
	"noteworks.dev/services/gateway/internal/web"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/program"
)

// Config contains every setting of the gateway by its environment variable. Each can also be given
// as NAME_FILE.
type Config struct {
	program.Config
	// The public port. Single binary: `--listen`, `--port`.
	HTTPAddr string `env:"HTTP_ADDR" envDefault:":8080" should:"an address such as :8080"`
	// A second port, for requests that [another stack's gateway forwards](../operate/routes.md). It trusts the
	// client address of every caller, so let only gateways reach it.
	ForwardedAddr string `env:"FORWARDED_ADDR" should:"an address such as :8084"`

	// The files of a certificate, to serve https without a proxy; they are read again when they change. Single
	// binary: `--cert`, `--key`.
	TLSCertificate string `env:"TLS_CERTIFICATE" should:"a file with a certificate in PEM format"`
	TLSKey         string `env:"TLS_KEY" should:"the file with its key"`

	// TLS serves https with certificates of its own, in place of files.
	TLS *tls.Config

	// The services' addresses. If a name has several addresses, requests are spread over all of them.
	UserHTTPURL string `env:"USER_HTTP_URL,required" should:"a URL such as http://user:8081"`
	NoteHTTPURL string `env:"NOTE_HTTP_URL,required" should:"a URL such as http://note:8081"`
	UserRPCURL  string `env:"USER_RPC_URL,required" should:"a URL such as http://user:8082"`
	// Limit of the gateway's own calls: the lookup of a workspace, an API token or a public link. A page waits
	// half of it for its preview, and at least a second.
	UserTimeout time.Duration `env:"USER_RPC_TIMEOUT" envDefault:"2s"`

	// The directory of the built web app. Without it, the gateway serves only the API. Single binary: `--web`.
	WebDir string `env:"WEB_DIR" should:"the directory of the built web app"`
	// More hosts whose pages notes can [embed](../use/files.md#embeds), separated by commas, such as
	// `grafana.example.org,bi.example.org:8443`. They need HTTPS. Single binary: yes.
	EmbedHosts []string `env:"EMBED_HOSTS"`
	// The path of `PUBLIC_URL`, such as `/notes`, if it has one; a proxy may keep or remove it. Single binary:
	// `--url`.
	PublicPath string `env:"PUBLIC_PATH" should:"a path such as /notes"`
	// As for `user`. Single binary: only with `--url`.
	TrustedProxies []netip.Prefix `env:"TRUSTED_PROXIES"`

	Live socket.Config

	// [Limit](../operate/tracing.md#what-is-kept) for the traces of typing, reads and refusals; `0` lifts it.
	// Single binary: yes.
	TracesPerMinute uint32 `env:"TRACES_PER_MINUTE" envDefault:"2" should:"a whole number; 0 lifts the limit"`
	// Pages [confirm events and report their faults](../operate/tracing.md#the-browser). Single binary: yes.
	PageReports bool `env:"PAGE_REPORTS" envDefault:"true" should:"true or false"`

	// Limit of a forwarded request; slightly longer than the services' own, so that their response comes first.
	RequestTimeout time.Duration `env:"REQUEST_TIMEOUT" envDefault:"12s"`
	// Limit of the whole stop, `SHUTDOWN_LINGER` included.
	ShutdownGrace time.Duration `env:"SHUTDOWN_GRACE" envDefault:"15s"`
}

// Validate checks rules that the types do not express. config.Load calls it.
func (c *Config) Validate() error {
	check := c.Check(c.ShutdownGrace)
	check.FailIf(!service(c.UserHTTPURL), "USER_HTTP_URL", "is not the address of a service", "a URL such as http://user:8081")
	check.FailIf(!service(c.NoteHTTPURL), "NOTE_HTTP_URL", "is not the address of a service", "a URL such as http://note:8081")
	check.FailIf(!service(c.UserRPCURL), "USER_RPC_URL", "is not the address of a service", "a URL such as http://user:8082")
	check.FailIf(c.Live.MaxSockets < 1, "LIVE_MAX_SOCKETS", "is below 1", "a whole number, at least 1")
	check.FailIf((c.TLSCertificate == "") != (c.TLSKey == ""), "TLS_KEY", "and TLS_CERTIFICATE do not go together", "given with the other, or not at all")
	check.FailIf(!httpserver.IsPublicPath(c.PublicPath), "PUBLIC_PATH", "is not a possible path", "one such as /notes, and not below /api, /assets or /p")
	check.FailIf(c.RequestTimeout <= 0, "REQUEST_TIMEOUT", "is not positive", "a duration such as 12s")
	check.FailIf(c.UserTimeout < 0, "USER_RPC_TIMEOUT", "is negative", "a duration such as 2s")
	for _, host := range c.EmbedHosts {
		check.FailIf(!web.IsEmbedHost(host), "EMBED_HOSTS", "holds something that is not a host",
			"hosts in lower case, with commas and no spaces, such as grafana.example.org,bi.example.org:8443")
	}
	for _, origin := range c.Live.AllowedOrigins {
		check.FailIf(!httpserver.IsOrigin(origin), "ALLOWED_ORIGINS", "holds something that is not an origin", "a comma-separated list of origins such as https://app.example")
	}
	return check.Err()
}

// service reports whether text is a URL of a host without a path.
func service(text string) bool {
	u, err := url.Parse(text)
	return err == nil && u.Host != "" && (u.Scheme == "http" || u.Scheme == "https") && strings.Trim(u.Path, "/") == "" && u.RawQuery == ""
}
