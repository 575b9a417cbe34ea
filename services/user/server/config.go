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
	HTTPAddr string `env:"HTTP_ADDR" envDefault:":8081" should:"an address such as :8081"`
	RPCAddr  string `env:"RPC_ADDR" envDefault:":8082" should:"an address such as :8082"`

	// BaseDomain is the parent domain of the workspaces' hosts: <slug>.<BaseDomain>.
	BaseDomain     string         `env:"BASE_DOMAIN" envDefault:"localhost" should:"a domain such as notes.example.org"`
	TrustedProxies []netip.Prefix `env:"TRUSTED_PROXIES"`
	// PublicURL is for an installation with one workspace. It then answers at every host, and e-mails
	// and identity providers lead to this address.
	PublicURL string `env:"PUBLIC_URL" should:"an address such as https://notes.example.org or https://example.org/notes"`
	// LocalOnly says that only this machine reaches the service. See isLocal.
	LocalOnly bool `env:"LOCAL_ONLY"`
	// LocalPort is the port of the workspaces below localhost, for links that are made without a
	// request. Only the single binary sets it.
	LocalPort string `env:"-"`

	// JaegerURL is where a browser reaches Jaeger's pages. With it, owners get links to traces.
	JaegerURL string `env:"JAEGER_URL" should:"an address such as https://jaeger.example.org"`

	SignIn SignIn

	Callers  rpc.Callers
	Database pg.Config

	// The note service, which measures a workspace's usage and reads the notes of public links.
	// Without it the usage is unknown and there are no public links, and everything else works.
	NoteURL       string        `env:"NOTE_RPC_URL" should:"a URL such as http://note:8082"`
	NoteToken     config.Secret `env:"NOTE_RPC_TOKEN"`
	NoteTokenFile string        `env:"NOTE_RPC_TOKEN_FILE"`
	NoteTimeout   time.Duration `env:"NOTE_RPC_TIMEOUT" envDefault:"2s"`

	AccessTokenLife  time.Duration `env:"ACCESS_TOKEN_LIFE" envDefault:"5m"`
	SessionLife      time.Duration `env:"SESSION_LIFE" envDefault:"720h"`
	SessionIdle      time.Duration `env:"SESSION_IDLE" envDefault:"336h"`
	SigningKeyMaxAge time.Duration `env:"SIGNING_KEY_MAX_AGE" envDefault:"720h"`
	// SigningKeyLead is how long a new key is published before it signs.
	SigningKeyLead time.Duration `env:"SIGNING_KEY_LEAD" envDefault:"1m"`

	// SigningKeysSecret encrypts the signing keys, waiting e-mails and the tokens of identity
	// providers in the database. Several are separated by commas: the first encrypts, the others only
	// decrypt.
	SigningKeysSecret config.Secret `env:"SIGNING_KEYS_SECRET" should:"32 characters or more, without commas; to replace it, the new one, a comma and the old one"`

	// Limits over all replicas: for sign-in attempts by client address and by account, and for
	// renewing and ending sessions by client address.
	AddressPerMinute int `env:"RATE_LIMIT_ADDRESS_PER_MINUTE" envDefault:"60" should:"a whole number, at least 1"`
	AddressBurst     int `env:"RATE_LIMIT_ADDRESS_BURST" envDefault:"60" should:"a whole number, at least 1"`
	RenewalPerMinute int `env:"RATE_LIMIT_RENEWAL_PER_MINUTE" envDefault:"600" should:"a whole number, at least 1"`
	RenewalBurst     int `env:"RATE_LIMIT_RENEWAL_BURST" envDefault:"600" should:"a whole number, at least 1"`
	AccountPerMinute int `env:"RATE_LIMIT_ACCOUNT_PER_MINUTE" envDefault:"10" should:"a whole number, at least 1"`
	AccountBurst     int `env:"RATE_LIMIT_ACCOUNT_BURST" envDefault:"20" should:"a whole number, at least 1"`

	// Mail is the SMTP server for invitations and forgotten passwords.
	Mail smtp.Config

	// PushServices are the domains of the browser makers' services that may be called for web push. none
	// turns it off.
	PushServices []string `env:"PUSH_SERVICES" envDefault:"fcm.googleapis.com,jmt17.google.com,push.services.mozilla.com,notify.windows.com,push.apple.com" should:"domains, separated by commas, or none"`

	// AuditRetention is the age at which entries of the audit log are deleted. AuditLog also writes
	// each entry to the log.
	AuditRetention time.Duration `env:"AUDIT_RETENTION" envDefault:"8760h" should:"a duration of at least 720h"`
	AuditLog       bool          `env:"AUDIT_LOG" envDefault:"true"`

	// PasswordParallel is the number of passwords that are hashed at the same time, with 19 MiB and
	// one core each; 0 leaves one core for everything else.
	PasswordParallel int `env:"PASSWORD_PARALLEL" envDefault:"0" should:"a whole number, 0 for all cores but one"`
	PasswordQueue    int `env:"PASSWORD_QUEUE" envDefault:"128" should:"a whole number"`
	// ClientDocuments lets apps name a metadata document in place of registering. Outbound says which private
	// addresses it may have.
	ClientDocuments bool `env:"OAUTH_CLIENT_DOCUMENTS" envDefault:"true"`
	Outbound        outbound.Config

	// documentsTLS is nil for the default. Only tests set it.
	documentsTLS *tls.Config
	// CheapPasswords makes hashing fast and worthless. Only tests set it: it has no setting.
	CheapPasswords bool
	// JobPollInterval is how often idle job queues are read; 0 means a second. Only tests set it.
	JobPollInterval time.Duration `env:"-"`

	// RequestTimeout is the deadline of a request to the API.
	// Zero means httpserver.RequestTimeout.
	RequestTimeout time.Duration `env:"REQUEST_TIMEOUT"`
	// ShutdownGrace is the maximum duration of a stop.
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
