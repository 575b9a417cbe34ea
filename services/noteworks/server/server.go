// Package server runs user, note and gateway with an embedded NATS server and a private PostgreSQL
// in one process. It configures each service with the same settings that its environment would
// contain, and starts it with its own server package.
package server

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	gatewayserver "noteworks.dev/services/gateway/server"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/disk"
	"noteworks.dev/services/internal/embeddednats"
	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/program"
	noteserver "noteworks.dev/services/note/server"
	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/services/telemetry"
	userserver "noteworks.dev/services/user/server"
)

// stopTimeout limits a stop. Ctrl-C ends the process within this time, even if a part hangs.
const stopTimeout = 10 * time.Second

// Server is the whole stack. Start it once. Stop ends the parts that have started.
type Server struct {
	options  Options
	lookup   config.LookupFunc
	progress io.Writer
	logs     io.Writer

	installation string    // its id
	hadData      bool      // the data folder must have its databases
	recovery     *recovery // nil unless this start recovers
	workspaces   workspacev1connect.WorkspaceServiceClient

	secrets   *secrets
	applied   []applied // in the order of the options
	demoHint  string    // how to sign in to the sample account
	addresses addresses
	listeners map[string]net.Listener // by address
	nats      atomic.Pointer[embeddednats.Server]
	postgres  *embeddedpg.Server
	database  func(name, role, password string) string
	log       *slog.Logger
	tls       *tls.Config                      // for certificates by ACME
	served    atomic.Pointer[x509.Certificate] // the last one of them
	ops       map[string]func() string         // returns the address of a service's operations port, for started services
	stops     []stop                           // of the started parts, in order
}

// startTimeout limits the start of each service. On a cluster, services wait for their dependencies
// without a limit; here the dependencies already run, and a person is waiting at the terminal.
const startTimeout = 2 * time.Minute

// stop ends one part.
type stop struct {
	what string
	do   func(context.Context) error
}

// New returns a stack that has not started. It writes a line for each step to progress, and the log
// to logs. lookup provides the settings that several services share, such as OTEL_*.
func New(o Options, lookup config.LookupFunc, progress, logs io.Writer) *Server {
	return &Server{options: o, lookup: lookup, progress: progress, logs: logs, ops: map[string]func() string{}}
}

// run starts the stack, prints how to sign in, and stops the stack when ctx ends. It also stops it, and
// fails, when PostgreSQL has ended and does not start again.
func run(ctx context.Context, o Options, lookup config.LookupFunc, stdout, stderr io.Writer) error {
	lookup, err := resolved(lookup)
	if err != nil {
		return err
	}
	s := New(o, lookup, stdout, stderr)
	if err := s.Start(ctx); err != nil {
		if ctx.Err() != nil { // Ctrl-C during the start is not a failure
			return nil
		}
		return s.explainFullDisk(err)
	}
	s.welcome(stdout)
	go program.ReturnMemory(ctx)
	failure := s.explainFullDisk(s.postgres.KeepRunning(ctx))
	say(stdout, "\nstopping")
	within, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	err = s.Stop(within)
	return cmp.Or(failure, err) // without the database, a stop has errors that only repeat the failure
}

// Start returns when people can sign in. After a failure it stops the parts that had started.
func (s *Server) Start(ctx context.Context) error {
	for _, step := range []func(context.Context) error{
		s.listen, s.openData, s.startServices,
		s.awaitCertificate, s.grantCommands, s.applyWorkspaces, s.recordVersion, s.fillDemo, s.startBackups,
	} {
		if err := step(ctx); err != nil {
			within, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
			defer cancel()
			return errors.Join(err, s.Stop(within))
		}
	}
	return nil
}

// openData starts PostgreSQL and NATS. It writes to a used data folder only after it has found the databases there.
func (s *Server) openData(ctx context.Context) error {
	for _, step := range []func(context.Context) error{
		s.claim, s.beginRecovery, s.refuseEarlierArchives, s.startPostgres,
		s.completeFolder, s.dumpBeforeUpgrade, s.prepareDatabases, s.startNATS,
	} {
		if err := step(ctx); err != nil {
			return explainPermission(s.options.Data, err)
		}
	}
	return nil
}

// Stop ends the started parts in reverse order, also when one of them fails.
func (s *Server) Stop(ctx context.Context) error {
	var all []error
	for i := len(s.stops) - 1; i >= 0; i-- {
		if err := s.stops[i].do(ctx); err != nil {
			all = append(all, fmt.Errorf("stop %s: %w", s.stops[i].what, err))
		}
	}
	s.stops = nil
	return errors.Join(all...)
}

func (s *Server) onStop(what string, do func(context.Context) error) {
	s.stops = append(s.stops, stop{what, do})
}

// URL returns the address of the default workspace.
func (s *Server) URL() string { return s.url(defaultSlug) }

func (s *Server) url(slug string) string {
	if s.options.Certificate != "" || s.options.ACME != "" {
		return s.options.URL // no certificate is for localhost
	}
	_, port, _ := net.SplitHostPort(s.addresses.gateway)
	if slug == defaultSlug {
		_, path := s.door().split()
		return "http://localhost:" + port + path
	}
	return "http://" + slug + ".localhost:" + port
}

// Owner returns the first owner's credentials for a workspace.
func (s *Server) Owner(slug string) (email, password string) {
	r := s.secrets.Workspaces[slug]
	return r.Email, r.Password
}

// UserRPC returns the address and token that tests need to act as the operator.
func (s *Server) UserRPC() (url, operatorToken string) {
	return "http://" + s.addresses.userRPC, s.secrets.Callers["operator"]
}

// claim locks the data directory, and loads what the other steps need.
func (s *Server) claim(context.Context) error {
	if _, err := os.Stat(filepath.Join(s.options.Web, "index.html")); err != nil {
		return fmt.Errorf("the web app is not built in %s (make up builds it): %w", s.options.Web, err)
	}
	file, err := lock(s.options.Data)
	if err != nil {
		return err
	}
	s.onStop("the lock", func(context.Context) error { return disk.Unlock(file) })
	s.secrets, err = readSecrets(s.options.Data)
	if err != nil {
		return err
	}
	s.hadData = wasUsed(s.options.Data)
	s.installation, _ = readInstallation(s.options.Data) // completeFolder creates it, or reports the error
	tel, err := telemetry.New(context.Background(), "allinone", environment(nil, s.lookup), s.logs)
	if err != nil {
		return err
	}
	s.onStop("telemetry", tel.Shutdown)
	s.log = tel.Log
	return nil
}

// completeFolder writes what a new, copied or older data folder lacks.
func (s *Server) completeFolder(context.Context) (err error) {
	makePrivate(s.options.Data)
	if s.installation, err = makeInstallation(s.options.Data); err != nil {
		return err
	}
	return s.secrets.save(s.options)
}

func (s *Server) startServices(ctx context.Context) error {
	say(s.progress, "starting the services")
	s.tls = s.certificates()
	launch := s.options.Launch
	if launch == nil {
		launch = s.LaunchInProcess
	}
	bounded := func(e environmentOf) (func(context.Context) error, error) {
		ctx, cancel := context.WithTimeout(ctx, startTimeout)
		defer cancel()
		return launch(ctx, e.service, e.settings)
	}
	nats, local := s.nats.Load().URL(), s.localSettings()
	for _, e := range environments(s.addresses, nats, s.database, s.secrets, s.options.Web, s.door(), local) {
		if e.service == "gateway" {
			if err := s.finishRecovery(ctx); err != nil {
				return err
			}
		}
		if e.service == "note" {
			e.settings["INSTALLATION_ID"] = s.installation
		}
		end, err := bounded(e)
		if err != nil {
			return fmt.Errorf("%s: %w", e.service, err)
		}
		s.onStop(e.service, end)
	}
	return nil
}

// grantCommands gives the other commands access to the services while they run.
func (s *Server) grantCommands(context.Context) error {
	s.onStop("the commands' access", func(context.Context) error { return cli.Revoke(s.options.Data) })
	urls := map[string]string{}
	for _, w := range s.options.Workspaces {
		urls[w.Slug] = s.url(w.Slug)
	}
	return cli.Grant(s.options.Data, cli.Access{
		Token:        s.secrets.Callers["admin"],
		Installation: s.installation,
		Services:     map[string]string{"user": "http://" + s.addresses.userRPC, "note": "http://" + s.addresses.noteRPC},
		Operations:   s.operations(),
		Workspaces:   urls,
	})
}

// operations returns the URLs of the operations ports, which are free ports chosen at the start.
func (s *Server) operations() map[string]string {
	all := map[string]string{}
	for service, addr := range s.ops {
		all[service] = "http://" + addr()
	}
	return all
}

// LaunchInProcess is the default Launch: it starts the service's own server package.
func (s *Server) LaunchInProcess(
	ctx context.Context, service string, settings map[string]string,
) (func(context.Context) error, error) {
	lookup := environment(settings, s.lookup)
	switch service {
	case "user":
		return program.Start(ctx, service, lookup, s.logs, func(ctx context.Context, cfg userserver.Config, tel *telemetry.Telemetry) (*userserver.Server, error) {
			cfg.NATS.InProcess = s
			cfg.Now = s.options.Now
			cfg.Listeners = s.listeners
			cfg.JobPollInterval = s.options.JobPollInterval
			cfg.CertificateEnd = s.certificateEnd
			cfg.CheapPasswords = s.options.CheapPasswords
			_, cfg.LocalPort, _ = net.SplitHostPort(s.addresses.gateway)
			made, err := userserver.New(ctx, cfg, tel)
			s.ops[service] = made.OpsAddr
			return made, err
		})
	case "note":
		return program.Start(ctx, service, lookup, s.logs, func(ctx context.Context, cfg noteserver.Config, tel *telemetry.Telemetry) (*noteserver.Server, error) {
			cfg.NATS.InProcess = s
			cfg.Now = s.options.Now
			cfg.Listeners = s.listeners
			cfg.JobPollInterval = s.options.JobPollInterval
			cfg.Reserve = s.reserve()
			made, err := noteserver.New(ctx, cfg, tel)
			s.ops[service] = made.OpsAddr
			return made, err
		})
	default:
		return program.Start(ctx, service, lookup, s.logs, func(ctx context.Context, cfg gatewayserver.Config, tel *telemetry.Telemetry) (*gatewayserver.Server, error) {
			cfg.NATS.InProcess, cfg.TLS = s, s.tls
			cfg.Now = s.options.Now
			cfg.Listeners = s.listeners
			made, err := gatewayserver.New(ctx, cfg, tel)
			s.ops[service] = made.OpsAddr
			return made, err
		})
	}
}

// InProcessConn connects a service of this process to the current embedded NATS server.
func (s *Server) InProcessConn() (net.Conn, error) { return s.nats.Load().InProcessConn() }

func (s *Server) startNATS(ctx context.Context) error {
	say(s.progress, "starting NATS")
	s.onStop("NATS", s.StopNATS)
	return s.StartNATS(ctx)
}

// NATSDir returns the directory of the embedded NATS server's streams.
func (s *Server) NATSDir() string { return filepath.Join(s.options.Data, natsDir) }

// StartNATS starts the embedded NATS server. Start calls it; tests also stop and restart the server.
func (s *Server) StartNATS(ctx context.Context) error {
	cfg := embeddednats.Config{Dir: s.NATSDir(), Port: s.options.NATSPort, Log: s.log}
	for name, password := range s.secrets.NATS {
		rights, err := event.RightsOf(name)
		if err != nil {
			return err
		}
		cfg.Users = append(cfg.Users, embeddednats.User{Name: name, Password: password, Rights: &rights})
	}
	started, err := embeddednats.Start(ctx, cfg)
	if err != nil {
		return err
	}
	s.nats.Store(started)
	return nil
}

// StopNATS stops the embedded NATS server.
func (s *Server) StopNATS(ctx context.Context) error {
	if running := s.nats.Load(); running != nil {
		return running.Stop(ctx)
	}
	return nil
}

// say prints a line for the user. It ignores errors, because there is no other place to report
// them.
func say(w io.Writer, line string) { _, _ = fmt.Fprintln(w, line) }
