package server

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"golang.org/x/sys/unix"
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
	// The port for REST; only the gateway's is public.
	HTTPAddr string `env:"HTTP_ADDR" envDefault:":8081" should:"an address such as :8081"`
	// Internal port: Connect, gRPC and gRPC-Web.
	RPCAddr string `env:"RPC_ADDR" envDefault:":8082" should:"an address such as :8082"`

	Callers  rpc.Callers
	Database pg.Config
	// The user service, for people's names and signing keys. The timeout limits a call, retries included.
	User rpc.Config `envPrefix:"USER_RPC_"`

	// A [folder or bucket](#where-files-are-stored) for the files in notes; without it, they are in the
	// database. Single binary: yes.
	FilesURL string `env:"FILES_URL"`
	// The exact earlier `FILES_URL`, so that the service deletes the files there after a
	// [move](../operate/plugin.md#move-files); never set it in a copy of an installation. Single binary: yes.
	FilesPreviousURL string `env:"FILES_PREVIOUS_URL"`
	// How long [deleted files](#deleted-files) stay in the folder or bucket; set it to the age of your oldest
	// database backup. Single binary: yes.
	FilesRetention time.Duration `env:"FILES_RETENTION" envDefault:"720h"`
	// Tells this installation from a copy with the same `FILES_URL`; the same in all replicas. The single
	// binary [derives it](../operate/serve.md#copy-the-data-folder) from its data folder. Default: on
	// Kubernetes, the UID of the service account.
	InstallationID string `env:"INSTALLATION_ID"`
	// A folder for the compiled PDF reader, which may be lost at any time; without one, indexing a PDF takes ten
	// seconds longer. Default: `noteworks` in the user's cache folder. Single binary: yes.
	CacheDir string `env:"CACHE_DIR"`
	// Reserve is the space that files must leave free on the database's disk; nil for none. Only the
	// single binary sets it, because no other program can see that disk.
	Reserve *disk.Reserve `env:"-"`
	// Limit of all uploads to one replica together, so that [edits stay fast](performance.md); `0` is no limit.
	// Single binary: yes.
	UploadRate int `env:"UPLOAD_MB_PER_SECOND" envDefault:"20"`
	// The same for all [backups](archive.md#speed), downloads of an archive and `restore --compare`. Single
	// binary: yes.
	BackupRate int `env:"BACKUP_MB_PER_SECOND" envDefault:"20"`
	// Private networks that webhooks may reach, separated by commas, such as `10.1.2.0/24`. Single binary: yes.
	Outbound outbound.Config
	// `true`: nobody can create a [webhook](../use/webhooks.md), and none is sent; the chart sets that unless
	// `webhooks.enabled` is set. Single binary: yes.
	WebhooksDisabled bool `env:"WEBHOOKS_DISABLED" envDefault:"false"`
	// `true`: no webhook is sent, and deliveries wait for up to a week; the chart sets that in a
	// [rehearsal](../operate/install.md#rehearsal). Single binary: yes.
	WebhooksPaused bool `env:"WEBHOOKS_PAUSED" envDefault:"false"`
	// Encrypts the addresses and secrets of webhooks in the database: 32 characters or more. To rotate it, set
	// the new one, a comma and the old one; a day later the new one alone.
	WebhooksSecret config.Secret `env:"WEBHOOKS_SECRET" should:"32 characters or more, without commas; to replace it, the new one, a comma and the old one"`
	// The base of the links in webhooks; without it, the address at which each was created. Single binary:
	// `--url`.
	PublicURL string `env:"PUBLIC_URL" should:"an address such as https://notes.example.org or https://example.org/notes"`
	// Age at which notes in the trash are deleted, unless the workspace's policy says otherwise.
	TrashRetention time.Duration `env:"TRASH_RETENTION" envDefault:"720h"`
	// Limit of a request to the API, and of internal calls if it is longer; the search indexer gets twice as
	// long for a transaction. Keep the gateway's `REQUEST_TIMEOUT` about 2 s longer. Default: `10s`.
	//
	// Zero means httpserver.RequestTimeout.
	RequestTimeout time.Duration `env:"REQUEST_TIMEOUT"`
	// Limit of the whole stop, `SHUTDOWN_LINGER` included.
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

// cache returns the folder for extract.Text, or nothing if none can be written.
func (c *Config) cache() string {
	folder := c.CacheDir
	if usual, err := os.UserCacheDir(); folder == "" && err == nil {
		folder = filepath.Join(usual, "noteworks")
	}
	if os.MkdirAll(folder, 0o700) != nil || unix.Access(folder, unix.W_OK) != nil {
		return ""
	}
	folder, _ = filepath.Abs(folder) // it exists
	return folder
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
