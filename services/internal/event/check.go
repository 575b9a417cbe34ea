package event

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/services/internal/preflight"
)

// checkTimeout limits all requests of Check together.
const checkTimeout = 5 * time.Second

// Check reports whether the service cfg.Name can work with its NATS: the connection, the version,
// the permissions, JetStream, the streams' installation and the account's limits. It opens a
// connection of its own, changes nothing, and ends within seconds. It leaves out the checks that
// depend on a failed one.
func Check(ctx context.Context, cfg Config) preflight.Results {
	const name = "NATS connection"
	c, err := newChecker(cfg)
	if err != nil {
		return preflight.Results{preflight.Fail(name, oneLine(err.Error()), connectionCure(err))}
	}
	defer c.nc.Close()
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()

	results := preflight.Results{
		preflight.Pass(name, c.nc.ConnectedAddr()),
		checkVersion(c.nc.ConnectedServerVersion(), c.nc.ConnectedClusterName() != ""),
		c.checkPermissions(ctx),
	}
	if results.Err() != nil {
		return results
	}
	return append(results, c.checkJetStream(ctx)...)
}

// CheckInBackground runs Check as soon as the bus is connected, and logs the failures and warnings
// with their cures. Until then the bus logs why it cannot connect. Readiness does not depend on it.
func (b *Bus) CheckInBackground() {
	go func() {
		if b.Await(b.open, nil) != nil {
			return
		}
		if results := Check(b.open, b.cfg); b.open.Err() == nil {
			results.Log(b.open, b.log)
		}
	}()
}

func connectionCure(err error) string {
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	_, network := errors.AsType[*net.OpError](err)
	switch {
	case isRefusal(err):
		return "correct NATS_USER and NATS_PASSWORD, NATS_CREDS_FILE, or the client certificate"
	case untrusted:
		return "use the certificate's host name in NATS_URL, and name its authority in NATS_TLS_CA_FILE"
	case strings.Contains(err.Error(), "tls:"): // crypto/tls does not export the server's alerts
		return "set NATS_TLS_CERT_FILE and NATS_TLS_KEY_FILE to a client certificate that the server accepts"
	case network, errors.Is(err, nats.ErrNoServers):
		return "check NATS_URL, and that the server runs and can be reached from here"
	}
	return "check NATS_URL, the credentials and the server's log"
}

// checker is the connection of one Check.
type checker struct {
	cfg    Config
	rights Rights
	nc     *nats.Conn
	js     jetstream.JetStream
	denied chan error // permission violations
}

func newChecker(cfg Config) (*checker, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	rights, err := RightsOf(cfg.Name)
	if err != nil {
		return nil, err
	}
	c := &checker{cfg: cfg, rights: rights, denied: make(chan error, 1)}
	opts := append(cfg.options(slog.New(slog.DiscardHandler)), nats.NoReconnect(), nats.ErrorHandler(c.asyncError))
	c.nc, err = nats.Connect(cfg.URL, opts...)
	if err != nil {
		return nil, err
	}
	c.js, err = jetstream.New(c.nc)
	if err != nil {
		c.nc.Close()
		return nil, err
	}
	return c, nil
}

func (c *checker) asyncError(_ *nats.Conn, _ *nats.Subscription, err error) {
	if !errors.Is(err, nats.ErrPermissionViolation) {
		return
	}
	select {
	case c.denied <- err:
	default:
	}
}

// unlessDenied runs a request. If NATS denies it, there is no response, so unlessDenied cancels it
// and returns nats.ErrPermissionViolation.
func unlessDenied[T any](ctx context.Context, c *checker, request func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var (
		response T
		err      error
	)
	done := make(chan struct{})
	go func() {
		defer close(done)
		response, err = request(ctx)
	}()
	select {
	case <-done:
		return response, err
	case denial := <-c.denied:
		var none T
		return none, denial
	}
}

// checkVersion requires 2.10, the first version whose streams have metadata.
func checkVersion(version string, clustered bool) preflight.Result {
	const name, fix = "NATS version", "use NATS 2.10 or later"
	supported, err := versionAtLeast(version, 2, 10)
	switch {
	case err != nil:
		return preflight.Warn(name, err.Error(), fix)
	case !supported:
		return preflight.Fail(name, "NATS "+version+" is too old", fix)
	case clustered && !supportsBatches(version):
		return preflight.Warn(name, "a cluster of NATS "+version+" takes one event for each round trip: "+
			"about 130 a second across zones", "use NATS 2.14 or later, which takes atomic batches")
	}
	return preflight.Pass(name, version)
}

func (c *checker) checkJetStream(ctx context.Context) preflight.Results {
	const name = "NATS JetStream"
	// The account is read first, so that a stream that is being created does not count twice.
	account, accountErr := unlessDenied(ctx, c, c.js.AccountInfo)
	streams, err := c.streams(ctx)
	if errors.Is(err, nats.ErrPermissionViolation) {
		return preflight.Results{preflight.Fail(name, err.Error(), permissionsCure)}
	}
	if err != nil {
		return preflight.Results{preflight.Fail(name, "JetStream is not available: "+err.Error(),
			"enable JetStream on the server and for the account; in a cluster, most servers must run")}
	}
	results := preflight.Results{preflight.Pass(name, "enabled"), c.checkInstallation(streams)}
	if c.cfg.Name == "gateway" { // it creates no streams, and does not know their size
		return results
	}
	results = append(results, checkTrimming(streams))
	if accountErr != nil {
		return append(results, preflight.Warn(limitsCheck, "not checked: "+accountErr.Error(), permissionsCure))
	}
	return append(results, c.checkLimits(account, streams)...)
}

// streams returns the configurations of the existing streams that the service uses.
func (c *checker) streams(ctx context.Context) ([]jetstream.StreamConfig, error) {
	names := []string{StreamUser, StreamNote}
	if c.cfg.Name != "gateway" {
		names = append(names, StreamDead)
	}
	var found []jetstream.StreamConfig
	for _, name := range names {
		stream, err := unlessDenied(ctx, c, func(ctx context.Context) (jetstream.Stream, error) {
			return c.js.Stream(ctx, name)
		})
		if errors.Is(err, jetstream.ErrStreamNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		found = append(found, stream.CachedInfo().Config)
	}
	return found, nil
}

func (c *checker) checkInstallation(streams []jetstream.StreamConfig) preflight.Result {
	const name = "NATS streams"
	for _, stream := range streams {
		if err := c.cfg.requireOwn(stream); err != nil {
			return preflight.Fail(name, err.Error(), "give each installation a NATS account of its own; "+
				"if this one was renamed, set NATS_INSTALLATION to the stream's name for it")
		}
	}
	return preflight.Pass(name, "none belongs to another installation")
}

// checkTrimming cannot warn of other programs' consumers, because a service may not list them.
func checkTrimming(streams []jetstream.StreamConfig) preflight.Result {
	const name = "NATS trimming"
	for _, stream := range streams {
		if stream.DenyPurge && stream.Name != StreamDead {
			return preflight.Warn(name,
				"the stream "+stream.Name+" denies purges, so live updates stop if a week's events fill it",
				"delete the stream, and its service creates and refills it")
		}
	}
	return preflight.Pass(name, "processed events are purged, without waiting for the consumers of other programs")
}
