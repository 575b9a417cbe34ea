package event

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/telemetry"
)

// Config holds the address and credentials of NATS.
type Config struct {
	// The NATS server.
	URL string `env:"NATS_URL" envDefault:"nats://127.0.0.1:4222"`
	// The credentials for NATS.
	User     string        `env:"NATS_USER"`
	Password config.Secret `env:"NATS_PASSWORD"`
	// PasswordFile replaces Password, and is read again for each connection.
	PasswordFile string `env:"NATS_PASSWORD_FILE"`
	// A user's JWT and seed, for NATS in operator mode.
	CredsFile string `env:"NATS_CREDS_FILE"`
	// A client certificate and its key, as PEM.
	CertFile string `env:"NATS_TLS_CERT_FILE"`
	KeyFile  string `env:"NATS_TLS_KEY_FILE"`
	// The authorities of the server's certificate, as PEM. Default: the system's.
	CAFile string `env:"NATS_TLS_CA_FILE"`
	// [Names the streams' owner](../operate/nats.md#installations); the same in all services.
	//
	// It is a setting because it must outlive the databases.
	Installation string `env:"NATS_INSTALLATION"`
	// Size limit of each stream in bytes, at least 64 KiB; processed events are
	// [trimmed](../operate/plugin.md#outboxes-and-streams) long before it, and at the limit new ones wait in
	// the outbox. Default: 8 GiB. Single binary: yes.
	//
	// Zero means the default.
	StreamBytes int64 `env:"NATS_STREAM_MAX_BYTES"`
	// Servers of a NATS cluster that keep each stream: 1, 3 or 5. Default: unchanged.
	//
	// Zero leaves the number unchanged.
	StreamReplicas int `env:"NATS_STREAM_REPLICAS" should:"1, 3 or 5"`
	// Name is the service's name. NATS shows it in its monitoring, and it is the first token of the
	// client's inbox subject.
	Name string `env:"-"`
	// InProcess, if set, is a server in this process. The client then connects without the network,
	// and URL is only a name.
	InProcess nats.InProcessConnProvider `env:"-"`
}

// Validate reports settings that NATS would reject or never answer. Errors quote no part of the
// URL, because it may contain a password.
func (c *Config) Validate() error {
	var all []error
	for one := range strings.SplitSeq(c.URL, ",") {
		if !isServer(strings.TrimSpace(one)) {
			all = append(all, &config.SettingError{Name: "NATS_URL", Problem: "is not the address of a NATS server", Should: "a URL such as nats://nats:4222, or several with commas"})
			break
		}
	}
	switch c.StreamReplicas {
	case 0, 1, 3, 5:
	default: // an even number tolerates no more failures than the odd number below it
		all = append(all, &config.SettingError{Name: "NATS_STREAM_REPLICAS", Problem: "is another number", Should: "1, 3 or 5"})
	}
	if c.StreamBytes > 0 && c.StreamBytes < minStreamBytes {
		all = append(all, &config.SettingError{
			Name: "NATS_STREAM_MAX_BYTES", Problem: "is too small for the events of a note",
			Should: "a number of bytes, such as 1073741824 for 1 GiB",
		})
	}
	if (c.CertFile == "") != (c.KeyFile == "") {
		all = append(all, &config.SettingError{
			Name: "NATS_TLS_KEY_FILE", Problem: "and NATS_TLS_CERT_FILE are not both set",
			Should: "the path of the client certificate's key",
		})
	}
	return errors.Join(all...)
}

// isServer reports whether the NATS client accepts text as an address: a URL, or a host with or
// without a port.
func isServer(text string) bool {
	if !strings.Contains(text, "://") {
		text = "nats://" + text
	}
	u, err := url.Parse(text)
	return err == nil && u.Hostname() != "" && slices.Contains([]string{"nats", "tls", "ws", "wss"}, u.Scheme)
}

const (
	dialTimeout     = 2 * time.Second
	reconnectFirst  = 50 * time.Millisecond
	reconnectAtMost = 2 * time.Second
	pingEvery       = 5 * time.Second
	pingsLost       = 2
	// pingsWaiting is the size of the queue of unsent pings. Further pings add no information.
	pingsWaiting = 16
	// repeatLogAfter is how often the log repeats the reason for a missing connection.
	repeatLogAfter = 5 * time.Minute
	// startTimeout is how long a new process stays unready when it cannot reach NATS.
	startTimeout = 30 * time.Second
)

// Bus is one connection to NATS, shared by all parts of a service. Close it last.
type Bus struct {
	cfg     Config
	nc      *nats.Conn
	js      jetstream.JetStream
	tel     *telemetry.Telemetry
	log     *slog.Logger
	metrics metric.Registration
	pings   chan string     // services whose relays to wake
	open    context.Context // ends with Close
	end     context.CancelFunc

	refusedUpdates sync.Map // by stream: the last logged reason
	sizes          sync.Map // by stream: its streamSize

	mu        sync.Mutex
	connected bool
	refused   bool      // NATS rejected the credentials, and this was logged
	since     time.Time // time of the last change of connected
	began     time.Time
	reached   bool   // connected at least once
	missed    string // the last logged connection error, logged at missedAt
	missedAt  time.Time
	lastError error
	watchers  map[chan struct{}]struct{}
}

// Connect starts connecting and returns immediately; NATS may be down. It returns an error only
// when cfg is invalid.
func Connect(ctx context.Context, cfg Config, tel *telemetry.Telemetry) (*Bus, error) {
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("connect to NATS: %w", err)
	}
	if cfg.Name == "" || strings.ContainsAny(cfg.Name, ".*> \t") {
		return nil, fmt.Errorf("connect to NATS: name %q is not one token of a subject", cfg.Name)
	}
	if err := cfg.Validate(); err != nil {
		return nil, fmt.Errorf("connect to NATS: %w", err) // nats.Connect's error would quote the URL
	}
	b := &Bus{
		cfg: cfg, tel: tel, log: tel.Log.With(telemetry.Component("nats")),
		since: time.Now(), began: time.Now(), watchers: map[chan struct{}]struct{}{},
		pings: make(chan string, pingsWaiting),
	}
	nc, err := nats.Connect(cfg.URL, b.options()...)
	if err != nil {
		return nil, fmt.Errorf("connect to NATS: %w", err)
	}
	b.nc = nc
	if b.js, err = jetstream.New(nc, jetstream.WithDefaultTimeout(apiTimeout)); err != nil {
		nc.Close()
		return nil, fmt.Errorf("connect to NATS: %w", err)
	}
	if err := b.observe(); err != nil {
		nc.Close()
		return nil, err
	}
	b.open, b.end = context.WithCancel(context.Background())
	go b.sendPings(b.open)
	return b, nil
}

func (b *Bus) options() []nats.Option {
	return append(b.cfg.options(b.log),
		nats.RetryOnFailedConnect(true),
		nats.MaxReconnects(-1),
		nats.IgnoreAuthErrorAbort(), // by default, two equal authentication errors close the connection permanently
		nats.CustomReconnectDelay(reconnectDelay),
		nats.ReconnectBufSize(-1), // while disconnected, publishing fails immediately instead of buffering
		nats.PingInterval(pingEvery),
		nats.MaxPingsOutstanding(pingsLost),
		nats.ConnectHandler(func(nc *nats.Conn) { b.up(nc) }),
		nats.ReconnectHandler(func(nc *nats.Conn) { b.up(nc) }),
		nats.DisconnectErrHandler(func(_ *nats.Conn, err error) { b.down(err) }),
		nats.ReconnectErrHandler(func(_ *nats.Conn, err error) { b.logOutage(err) }),
		nats.ErrorHandler(func(_ *nats.Conn, sub *nats.Subscription, err error) { b.asyncError(sub, err) }),
	)
}

// options returns the options with which a client reaches NATS and signs in.
func (c *Config) options(log *slog.Logger) []nats.Option {
	opts := []nats.Option{nats.Name(c.Name), nats.CustomInboxPrefix("_INBOX." + c.Name), nats.Timeout(dialTimeout)}
	if c.InProcess != nil {
		opts = append(opts, nats.InProcessServer(c.InProcess))
	}
	if c.User != "" {
		opts = append(opts, nats.UserInfoHandler(func() (string, string) { return c.User, c.password(log) }))
	}
	if c.CredsFile != "" {
		opts = append(opts, nats.UserCredentials(c.CredsFile))
	}
	if c.CertFile != "" {
		opts = append(opts, nats.ClientCert(c.CertFile, c.KeyFile))
	}
	if c.CAFile != "" {
		opts = append(opts, nats.RootCAs(c.CAFile))
	}
	return opts
}

// password runs for each connection. If the password file is unreadable, it returns the password
// from startup; NATS may reject it, and the client tries again.
func (c *Config) password(log *slog.Logger) string {
	if c.PasswordFile == "" {
		return c.Password.Reveal()
	}
	read, err := os.ReadFile(c.PasswordFile)
	if err != nil {
		log.Warn("password file unreadable", telemetry.Err(err))
		return c.Password.Reveal()
	}
	return strings.TrimRight(string(read), "\r\n")
}

// reconnectDelay doubles from 50 ms to 2 s, minus up to a quarter at random, so that clients do not
// all reconnect at once.
func reconnectDelay(attempts int) time.Duration {
	d := reconnectAtMost
	if attempts < 6 {
		d = min(d, reconnectFirst<<max(attempts-1, 0))
	}
	return d - rand.N(d/4)
}

func (b *Bus) up(nc *nats.Conn) {
	b.mu.Lock()
	b.connected, b.reached, b.refused, b.missed, b.since = true, true, false, "", time.Now()
	b.notifyWatchers()
	b.mu.Unlock()
	b.log.Info("connected", slog.String("server", nc.ConnectedUrlRedacted()))
}

func (b *Bus) down(err error) {
	b.mu.Lock()
	was := b.connected
	b.connected, b.since = false, time.Now()
	b.notifyWatchers()
	b.mu.Unlock()
	if was && err != nil {
		b.log.Warn("connection lost, reconnecting", telemetry.Err(err))
	}
}

// logOutage logs each connection error once, and repeats it after repeatLogAfter.
func (b *Bus) logOutage(err error) {
	if errors.Is(err, nats.ErrNoServers) { // arrives between two attempts and carries no information
		return
	}
	b.mu.Lock()
	b.lastError = err
	again := err.Error() == b.missed && time.Since(b.missedAt) < repeatLogAfter
	if !again {
		b.missed, b.missedAt = err.Error(), time.Now()
	}
	b.mu.Unlock()
	if !again {
		b.log.Warn("not connected, retrying", telemetry.Err(err), slog.String("cure", connectionCure(err)))
	}
}

// Ready returns an error until the process has reached NATS once, for at most startTimeout. Later
// it always returns nil, because services work without NATS. The delay protects a rollout: a new
// version with a wrong address or password does not replace a working one. After startTimeout, NATS
// is probably down for every process.
func (b *Bus) Ready() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case b.reached || time.Since(b.began) > startTimeout:
		return nil
	case b.lastError != nil:
		return fmt.Errorf("waiting: NATS has not been reached yet: %w", b.lastError)
	}
	return errors.New("waiting: NATS has not been reached yet")
}

func (b *Bus) asyncError(sub *nats.Subscription, err error) {
	if isRefusal(err) && b.refusedBefore() {
		return // the client retries every two seconds; one log line is enough
	}
	attrs := []any{telemetry.Err(err)}
	if isRefusal(err) {
		attrs = append(attrs, slog.String("cure", connectionCure(err)))
	}
	if sub != nil {
		attrs = append(attrs, slog.String("subject", sub.Subject))
	}
	b.log.Warn("asynchronous NATS error", attrs...)
}

func isRefusal(err error) bool {
	return errors.Is(err, nats.ErrAuthorization) || errors.Is(err, nats.ErrAuthExpired) || errors.Is(err, nats.ErrAuthRevoked) ||
		errors.Is(err, nats.ErrAccountAuthExpired)
}

func (b *Bus) refusedBefore() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	was := b.refused
	b.refused = true
	return was
}

// notifyWatchers notifies all watchers of the connection. The caller holds the lock.
func (b *Bus) notifyWatchers() {
	for ch := range b.watchers {
		select {
		case ch <- struct{}{}:
		default:
		}
	}
}

// watch returns a channel that receives a token whenever the client connects or disconnects.
func (b *Bus) watch() (changed <-chan struct{}, stop func()) {
	ch := make(chan struct{}, 1)
	b.mu.Lock()
	b.watchers[ch] = struct{}{}
	b.mu.Unlock()
	return ch, func() {
		b.mu.Lock()
		delete(b.watchers, ch)
		b.mu.Unlock()
	}
}

// connection returns the number of the current connection, or 0 while disconnected. Two equal
// results other than 0 mean that the connection did not break between the two calls.
func (b *Bus) connection() uint64 {
	before := b.nc.Stats().Reconnects
	if !b.nc.IsConnected() || b.nc.Stats().Reconnects != before {
		return 0
	}
	return before + 1
}

// ErrDisconnected means that NATS is down, or that the connection broke before the answer arrived.
var ErrDisconnected = errors.New("no connection to NATS")

// await waits for a connection and returns its number.
func (b *Bus) await(ctx context.Context) (uint64, error) {
	for {
		if err := b.Await(ctx, nil); err != nil {
			return 0, err
		}
		if n := b.connection(); n != 0 {
			return n, nil
		}
	}
}

// Await returns nil once connected, ErrDisconnected when stop closes first, and ctx's error when
// ctx ends first.
func (b *Bus) Await(ctx context.Context, stop <-chan struct{}) error {
	changed, unwatch := b.watch()
	defer unwatch()
	for b.connection() == 0 {
		select {
		case <-changed:
		case <-stop:
			return ErrDisconnected
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// Connected reports whether the client is connected, and since when.
func (b *Bus) Connected() (is bool, since time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.connected, b.since
}

// Close ends the connection. Unacknowledged publishes are lost.
func (b *Bus) Close() {
	b.end()
	_ = b.metrics.Unregister() // fails only on a second call
	b.nc.Close()
}
