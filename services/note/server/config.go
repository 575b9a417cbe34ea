package server

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"golang.org/x/time/rate"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/outbound"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/secret"
)

// Config contains every setting of the service by its environment variable. Each can also be given
// as NAME_FILE.
type Config struct {
	program.Config
	HTTPAddr string `env:"HTTP_ADDR" envDefault:":8081" should:"an address such as :8081"`
	RPCAddr  string `env:"RPC_ADDR" envDefault:":8082" should:"an address such as :8082"`

	Callers  rpc.Callers
	Database pg.Config
	// User is the user service's internal port, for its directory and the public keys of access
	// tokens.
	User rpc.Config `envPrefix:"USER_RPC_"`

	// FilesURL is the folder or bucket for the contents of files; see package bucket. Empty is the
	// database.
	FilesURL string `env:"FILES_URL"`
	// FilesPreviousURL is an earlier FilesURL in which the service may still delete.
	FilesPreviousURL string `env:"FILES_PREVIOUS_URL"`
	// FilesRetention is how far back the database can be recovered and still find its files.
	FilesRetention time.Duration `env:"FILES_RETENTION" envDefault:"720h"`
	// InstallationID tells this installation from a copy that has the same FilesURL.
	InstallationID string `env:"INSTALLATION_ID"`
	// Reserve is the space that files must leave free on the database's disk; nil for none. Only the
	// single binary sets it, because no other program can see that disk.
	Reserve *disk.Reserve `env:"-"`
	// UploadRate and BackupRate limit all uploads and all backups of this replica, in MB a second. 0 is
	// no limit.
	UploadRate int `env:"UPLOAD_MB_PER_SECOND" envDefault:"20"`
	BackupRate int `env:"BACKUP_MB_PER_SECOND" envDefault:"20"`
	// Outbound says which private addresses webhooks may reach.
	Outbound outbound.Config
	// WebhooksDisabled means that nobody can create a webhook, and none is sent.
	WebhooksDisabled bool `env:"WEBHOOKS_DISABLED" envDefault:"false"`
	// WebhooksPaused means that none is sent, and that their deliveries wait.
	WebhooksPaused bool `env:"WEBHOOKS_PAUSED" envDefault:"false"`
	// WebhooksSecret encrypts the addresses and secrets of webhooks in the database. Several are separated
	// by commas: the first encrypts, the others only decrypt.
	WebhooksSecret config.Secret `env:"WEBHOOKS_SECRET" should:"32 characters or more, without commas; to replace it, the new one, a comma and the old one"`
	// PublicURL begins the links in webhooks; empty for the address at which each was created.
	PublicURL string `env:"PUBLIC_URL" should:"an address such as https://notes.example.org or https://example.org/notes"`
	// TrashRetention is how long a note stays in the trash.
	TrashRetention time.Duration `env:"TRASH_RETENTION" envDefault:"720h"`
	// RequestTimeout is the deadline of a request to the API. The indexer gets twice as long for a transaction.
	// Zero means httpserver.RequestTimeout.
	RequestTimeout time.Duration `env:"REQUEST_TIMEOUT"`
	// ShutdownGrace is the maximum duration of a stop.
	ShutdownGrace time.Duration `env:"SHUTDOWN_GRACE" envDefault:"8s"`
	// JobPollInterval is how often idle job queues are read; 0 means a second. Only tests set it.
	JobPollInterval time.Duration `env:"-"`
}

// Validate checks rules that the types do not express. config.Load calls it.
func (c *Config) Validate() error {
	check := c.Check(c.ShutdownGrace)
	check.FailIf(c.RequestTimeout < 0, "REQUEST_TIMEOUT", "is negative", "a duration such as 10s")
	check.FailIf(c.TrashRetention <= 0, "TRASH_RETENTION", "is not positive", "a duration above 0, such as 720h")
	check.FailIf(c.FilesRetention < 0, "FILES_RETENTION", "is negative", "a duration such as 720h")
	check.FailIf(c.UploadRate < 0, "UPLOAD_MB_PER_SECOND", "is negative", "a whole number such as 20, or 0 for no limit")
	check.FailIf(c.BackupRate < 0, "BACKUP_MB_PER_SECOND", "is negative", "a whole number such as 20, or 0 for no limit")
	check.FailIf(c.User.URL != "" && c.User.Validate() != nil, "USER_RPC_URL", "is not a URL", "one such as http://user:8082")
	check.FailIf(slices.ContainsFunc(c.webhookKeys(), func(key string) bool { return len(key) < secret.MinKey }), "WEBHOOKS_SECRET", "is too short", "32 characters or more")
	_, _, reached := httpserver.SplitAddress(c.PublicURL)
	check.FailIf(c.PublicURL != "" && !reached, "PUBLIC_URL", "is not a possible address", "one such as https://notes.example.org or https://example.org/notes")
	if c.FilesURL != "" {
		_, err := bucket.Open(context.Background(), c.FilesURL)
		check.FailIf(err != nil, "FILES_URL", fmt.Sprintf("cannot be used (%v)", err), "s3://BUCKET?region=REGION, or file:// and the path of a folder")
	}
	if c.FilesPreviousURL != "" {
		_, err := bucket.Open(context.Background(), c.FilesPreviousURL)
		check.FailIf(err != nil, "FILES_PREVIOUS_URL", fmt.Sprintf("cannot be used (%v)", err), "an earlier FILES_URL")
	}
	return check.Err()
}

// installation returns the installation's id. On Kubernetes, it is the UID of the service account: all replicas
// have it, and a copy gets a new one, even if it has all Secrets.
func (c *Config) installation() string {
	var claims struct {
		jwt.RegisteredClaims
		Kubernetes struct {
			Account struct {
				UID string `json:"uid"`
			} `json:"serviceaccount"`
		} `json:"kubernetes.io"`
	}
	_, _, _ = jwt.NewParser().ParseUnverified(c.User.Token.Reveal(), &claims) // elsewhere, our token is no JWT
	return cmp.Or(c.InstallationID, claims.Kubernetes.Account.UID, "unnamed")
}

func (c *Config) webhookKeys() secret.Keys { return secret.ParseKeys(c.WebhooksSecret.Reveal()) }

// limiter returns a limiter of bytes for a setting in MB a second.
func limiter(megabytes int) *rate.Limiter {
	const mb = 1 << 20
	if megabytes == 0 {
		return rate.NewLimiter(rate.Inf, mb)
	}
	return rate.NewLimiter(rate.Limit(megabytes)*mb, mb)
}
