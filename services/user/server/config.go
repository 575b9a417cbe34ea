package server

import (
	"crypto/tls"
	"net/netip"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/outbound"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/user/internal/argon2id"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/keyring"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/smtp"
)

// Config contains every setting of the service by its environment variable. Each can also be given
// as NAME_FILE.
type Config struct {
	program.Config
	// The port for REST; only the gateway's is public.
	HTTPAddr string `env:"HTTP_ADDR" envDefault:":8081" should:"an address such as :8081"`
	// Internal port: Connect, gRPC and gRPC-Web, and the user service's public keys.
	RPCAddr string `env:"RPC_ADDR" envDefault:":8082" should:"an address such as :8082"`

	// Workspaces are at `<slug>.<BASE_DOMAIN>`, the workspace `default` also at the domain itself.
	BaseDomain string `env:"BASE_DOMAIN" envDefault:"localhost" should:"a domain such as notes.example.org"`
	// Networks whose `X-Forwarded-*` headers are trusted, such as `10.0.0.0/8`.
	TrustedProxies []netip.Prefix `env:"TRUSTED_PROXIES"`
	// The address for links in e-mails and for identity providers, such as `https://example.org/notes`, if
	// there is one workspace; it then responds at every host. Single binary: `--url`.
	PublicURL string `env:"PUBLIC_URL" should:"an address such as https://notes.example.org or https://example.org/notes"`
	// Only this machine reaches the service, so anybody can sign up until the owner chooses; ignored with
	// `PUBLIC_URL`, another `BASE_DOMAIN` than `localhost`, or a workspace's own host.
	//
	// See isLocal.
	LocalOnly bool `env:"LOCAL_ONLY"`
	// LocalPort is the port of the workspaces below localhost, for links that are made without a
	// request. Only the single binary sets it.
	LocalPort string `env:"-"`

	// Where a browser reaches Jaeger's pages; the owner then gets [*Show trace*](../operate/tracing.md). Single
	// binary: yes.
	JaegerURL string `env:"JAEGER_URL" should:"an address such as https://jaeger.example.org"`

	SignIn SignIn

	Callers  rpc.Callers
	Database pg.Config

	// The note service, which provides a workspace's usage and the notes of public links; without it there are
	// no such links.
	NoteURL       string        `env:"NOTE_RPC_URL" should:"a URL such as http://note:8082"`
	NoteToken     config.Secret `env:"NOTE_RPC_TOKEN"`
	NoteTokenFile string        `env:"NOTE_RPC_TOKEN_FILE"`
	// Limit of a call, retries included.
	NoteTimeout time.Duration `env:"NOTE_RPC_TIMEOUT" envDefault:"2s"`

	// Lifetime of an access token, at most `9m`.
	AccessTokenLife time.Duration `env:"ACCESS_TOKEN_LIFE" envDefault:"5m"`
	// A session ends after the first in any case, and after the second without activity; it is then deleted
	// within an hour.
	SessionLife time.Duration `env:"SESSION_LIFE" envDefault:"720h"`
	SessionIdle time.Duration `env:"SESSION_IDLE" envDefault:"336h"`
	// Age at which a key is replaced; time between publishing a key and using it.
	SigningKeyMaxAge time.Duration `env:"SIGNING_KEY_MAX_AGE" envDefault:"720h"`
	SigningKeyLead   time.Duration `env:"SIGNING_KEY_LEAD" envDefault:"1m"`

	// Encrypts the signing keys, waiting e-mails, the secrets of [authenticator
	// apps](../administer/second-factor.md), and the secrets and tokens of identity providers, in the database:
	// 32 characters or more. To rotate it, set the new one, a comma and the old one; a day later the new one
	// alone. The single binary encrypts with the key in its data folder, and only
	// [decrypts](../administer/second-factor.md#backups-and-moving) with this one. Single binary: yes.
	SigningKeysSecret config.Secret `env:"SIGNING_KEYS_SECRET" should:"32 characters or more, without commas; to replace it, the new one, a comma and the old one"`

	// Attempts from one address to sign in or up, to enter the password of a public link, or to comment as a
	// visitor. API tokens have a separate count, to which each token in use adds one about every five minutes.
	// All `RATE_LIMIT_…` settings apply across all replicas. Without `--listen` and `--url`, the single binary
	// has higher defaults. Single binary: yes.
	AddressPerMinute int `env:"RATE_LIMIT_ADDRESS_PER_MINUTE" envDefault:"60" should:"a whole number, at least 1"`
	AddressBurst     int `env:"RATE_LIMIT_ADDRESS_BURST" envDefault:"60" should:"a whole number, at least 1"`
	// Sessions renewed or ended from one address; each open page renews its session every five minutes. Single
	// binary: yes.
	RenewalPerMinute int `env:"RATE_LIMIT_RENEWAL_PER_MINUTE" envDefault:"600" should:"a whole number, at least 1"`
	RenewalBurst     int `env:"RATE_LIMIT_RENEWAL_BURST" envDefault:"600" should:"a whole number, at least 1"`
	// The same attempts as by `RATE_LIMIT_ADDRESS_PER_MINUTE`, for one account or link. Single binary: yes.
	AccountPerMinute int `env:"RATE_LIMIT_ACCOUNT_PER_MINUTE" envDefault:"10" should:"a whole number, at least 1"`
	AccountBurst     int `env:"RATE_LIMIT_ACCOUNT_BURST" envDefault:"20" should:"a whole number, at least 1"`

	Mail smtp.Config

	// Domains to which new notifications are sent for [web push](api-comments.md#notifications), separated by
	// commas; `none` turns it off, as the chart does unless `webPush.enabled` is set. Default: those of Chrome,
	// Chromium, Edge, Firefox and Safari. Single binary: yes.
	PushServices []string `env:"PUSH_SERVICES" envDefault:"fcm.googleapis.com,jmt17.google.com,push.services.mozilla.com,notify.windows.com,push.apple.com" should:"domains, separated by commas, or none"`

	// Age at which entries of the [audit log](../administer/audit.md) are deleted, at least `720h`; whether
	// each is also a log line. Single binary: yes.
	AuditRetention time.Duration `env:"AUDIT_RETENTION" envDefault:"8760h" should:"a duration of at least 720h"`
	AuditLog       bool          `env:"AUDIT_LOG" envDefault:"true"`

	// Sign-ins handled and passwords hashed at once, 19 MiB each; by default they use at most half of the
	// container's memory. Default: all cores but one. Single binary: yes.
	//
	// Zero means the default.
	PasswordParallel int `env:"PASSWORD_PARALLEL" envDefault:"0" should:"a whole number, 0 for all cores but one"`
	// Requests that may wait for their turn, up to 5 s; more get 503, and the sign-in page retries. Single
	// binary: yes.
	PasswordQueue int `env:"PASSWORD_QUEUE" envDefault:"128" should:"a whole number"`
	// `false`: [apps](../use/assistants.md#oauth) have to register, and the service fetches no document of
	// theirs; the chart sets that unless `oauth.clientDocuments` is set. Single binary: yes.
	ClientDocuments bool `env:"OAUTH_CLIENT_DOCUMENTS" envDefault:"true"`
	// Private networks from which such documents may come, separated by commas. Single binary: yes.
	Outbound outbound.Config

	// documentsTLS is nil for the default. Only tests set it.
	documentsTLS *tls.Config
	// CertificateEnd returns when a TLS certificate expires that should have been renewed, or nil. Only the single
	// binary sets it.
	CertificateEnd func() *time.Time
	// CheapPasswords makes hashing fast and worthless. Only tests set it: it has no setting.
	CheapPasswords bool
	// JobPollInterval is how often idle job queues are read; 0 means a second. Only tests set it.
	JobPollInterval time.Duration `env:"-"`

	// Limit of a request to the API, and of internal calls if it is longer. Keep the gateway's
	// `REQUEST_TIMEOUT` about 2 s longer. Default: `10s`.
	//
	// Zero means httpserver.RequestTimeout.
	RequestTimeout time.Duration `env:"REQUEST_TIMEOUT"`
	// Limit of the whole stop, `SHUTDOWN_LINGER` included.
	ShutdownGrace time.Duration `env:"SHUTDOWN_GRACE" envDefault:"8s"`
}

// maxAccessTokenLife plus auth.OutageGrace must be below the 75 minutes for which a gateway
// remembers a revoked session. Otherwise a deactivated person could return with an old token.
const maxAccessTokenLife = 9 * time.Minute

// Validate checks rules that the types do not express. config.Load calls it.
func (c *Config) Validate() error {
	check := c.Check(c.ShutdownGrace)
	check.FailIf(c.RequestTimeout < 0, "REQUEST_TIMEOUT", "is negative", "a duration such as 10s")
	check.FailIf(c.NoteTimeout < 0, "NOTE_RPC_TIMEOUT", "is negative", "a duration such as 2s")
	const positive = "a duration above 0, such as 5m"
	check.FailIf(c.AccessTokenLife <= 0 || c.AccessTokenLife > maxAccessTokenLife, "ACCESS_TOKEN_LIFE", "is out of range", "a duration above 0 and up to 9m")
	check.FailIf(c.SessionLife <= 0, "SESSION_LIFE", "is not positive", positive)
	check.FailIf(c.SessionIdle <= 0, "SESSION_IDLE", "is not positive", positive)
	check.FailIf(c.SigningKeyMaxAge <= c.SigningKeyLead, "SIGNING_KEY_MAX_AGE", "is not above SIGNING_KEY_LEAD", "a duration such as 720h")
	check.FailIf(c.SigningKeyLead < keyring.MinLead, "SIGNING_KEY_LEAD", "is too short", "at least "+keyring.MinLead.String())
	check.FailIf(slices.ContainsFunc(c.keySecrets(), func(s string) bool { return len(s) < 32 }), "SIGNING_KEYS_SECRET", "is too short", "32 characters or more")
	check.FailIf(c.AddressPerMinute < 1, "RATE_LIMIT_ADDRESS_PER_MINUTE", "is below 1", "a whole number, at least 1")
	check.FailIf(c.AddressBurst < 1, "RATE_LIMIT_ADDRESS_BURST", "is below 1", "a whole number, at least 1")
	check.FailIf(c.RenewalPerMinute < 1, "RATE_LIMIT_RENEWAL_PER_MINUTE", "is below 1", "a whole number, at least 1")
	check.FailIf(c.RenewalBurst < 1, "RATE_LIMIT_RENEWAL_BURST", "is below 1", "a whole number, at least 1")
	check.FailIf(c.AccountPerMinute < 1, "RATE_LIMIT_ACCOUNT_PER_MINUTE", "is below 1", "a whole number, at least 1")
	check.FailIf(c.AccountBurst < 1, "RATE_LIMIT_ACCOUNT_BURST", "is below 1", "a whole number, at least 1")
	check.FailIf(c.AuditRetention < audit.MinRetention, "AUDIT_RETENTION", "is too short", "at least "+audit.MinRetention.String())
	check.FailIf(c.PasswordParallel < 0, "PASSWORD_PARALLEL", "is negative", "a whole number, 0 for all cores but one")
	check.FailIf(c.PasswordQueue < 0, "PASSWORD_QUEUE", "is negative", "a whole number")
	check.FailIf((c.NoteURL == "") != (c.NoteToken == ""), "NOTE_RPC_TOKEN", "and NOTE_RPC_URL do not go together", "given with the other, or not at all")
	check.FailIf(c.SignIn.Issuer != "" && c.SigningKeysSecret == "", "SIGNING_KEYS_SECRET", "is not set, and OIDC_ISSUER is", "32 characters or more, to encrypt what the identity provider entrusts to the service")
	if c.PublicURL != "" {
		_, _, reached := httpserver.SplitAddress(c.PublicURL)
		check.FailIf(!reached, "PUBLIC_URL", "is not a possible address", "one such as https://notes.example.org or https://example.org/notes")
	}
	if c.JaegerURL != "" {
		_, _, reached := httpserver.SplitAddress(strings.TrimSuffix(c.JaegerURL, "/"))
		check.FailIf(!reached, "JAEGER_URL", "is not a possible address", "one such as https://jaeger.example.org")
	}
	if c.NoteURL != "" {
		note := rpc.Config{URL: c.NoteURL}
		check.FailIf(note.Validate() != nil, "NOTE_RPC_URL", "is not a URL", "one such as http://note:8082")
	}
	return check.Err()
}

func (c *Config) note() rpc.Config {
	return rpc.Config{URL: c.NoteURL, Token: c.NoteToken, TokenFile: c.NoteTokenFile, Timeout: c.NoteTimeout}
}

// pushServices returns nil if web push is off. It needs the note service, which knows what is unread.
func (c *Config) pushServices() push.Services {
	if c.NoteURL == "" || slices.Equal(c.PushServices, []string{"none"}) {
		return nil
	}
	return c.PushServices
}

func (c *Config) lifetimes() session.Lifetimes {
	return session.Lifetimes{Absolute: c.SessionLife, Idle: c.SessionIdle}
}

// keys publishes an old key for twice the lifetime of a token after its successor has begun to
// sign, because clocks differ.
func (c *Config) keys() keyring.Policy {
	return keyring.Policy{MaxAge: c.SigningKeyMaxAge, Lead: c.SigningKeyLead, Retention: 2*c.AccessTokenLife + 2*auth.Leeway}
}

func (c *Config) keySecrets() secret.Keys { return secret.ParseKeys(c.SigningKeysSecret.Reveal()) }

func (c *Config) hashing() argon2id.Limits {
	const plenty = 512 << 20
	memory := program.ContainerMemory(os.DirFS("/"))
	parallel := c.PasswordParallel
	if parallel == 0 {
		parallel = passwordsAtOnce(runtime.GOMAXPROCS(0), memory)
	}
	return argon2id.Limits{Parallel: parallel, Queue: c.PasswordQueue, CollectGarbage: memory > 0 && memory < plenty}
}

// passwordsAtOnce returns one for each core but the first, because hashing delays everything that
// waits for a core by milliseconds. At most as many are returned as fit into half of the container's
// memory (0 means unlimited): containers often see many cores and have little memory.
func passwordsAtOnce(cores int, memory int64) int {
	cores = max(1, cores-1)
	if memory == 0 {
		return cores
	}
	each := int64(argon2id.Default().Memory) << 10
	return max(1, min(cores, int(memory/2/each)))
}

func (c Config) passwordCost() argon2id.Params {
	if c.CheapPasswords {
		return argon2id.Params{Time: 1, Memory: 64, Threads: 1}
	}
	return argon2id.Default()
}

// isLocal reports whether workspaces are open until their owner chooses. An address for other machines
// overrules LOCAL_ONLY, which may have stayed in a file of values.
func (c *Config) isLocal() bool {
	return c.LocalOnly && c.BaseDomain == "localhost" && c.PublicURL == ""
}
