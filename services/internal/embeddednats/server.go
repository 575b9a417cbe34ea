// Package embeddednats runs a NATS server with JetStream in this process, on the loopback
// interface. Users have exactly the rights in their configuration. Stored data survives a restart
// with the same directory. The server logs to slog.
package embeddednats

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"noteworks.dev/services/internal/event"
)

// User may connect with its password. Nil rights mean all rights.
type User struct {
	Name, Password string
	Rights         *event.Rights
}

// Config configures a server.
type Config struct {
	// Dir contains JetStream's files.
	Dir string
	// Port is the port on 127.0.0.1; 0 means any free one.
	Port  int
	Users []User
	// SyncInterval is the interval of flushing files to disk; 0 means 10 s. Outboxes publish lost
	// messages again after a crash, so it can be long.
	SyncInterval time.Duration
	Log          *slog.Logger
}

const (
	defaultSync = 10 * time.Second
	startWithin = time.Minute
	maxPayload  = 1 << 20
	maxMemory   = 64 << 20 // for consumers in memory
	maxStore    = 1 << 60  // practically no limit: each stream has its own, and a full disk causes errors
)

// Server is a running server.
type Server struct {
	cfg  Config
	nats *server.Server
	port int
	stop sync.Once
}

// Start starts a server, and returns when it accepts connections.
func Start(ctx context.Context, cfg Config) (*Server, error) {
	if cfg.SyncInterval <= 0 {
		cfg.SyncInterval = defaultSync
	}
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	s, err := server.NewServer(options(cfg))
	if err != nil {
		return nil, fmt.Errorf("embedded NATS: %w", err)
	}
	log := &logger{log: cfg.Log, fatal: make(chan string, 1)}
	s.SetLoggerV2(log, false, false, false)
	go s.Start()
	if err := ready(ctx, s, log.fatal); err != nil {
		s.Shutdown()
		s.WaitForShutdown()
		return nil, fmt.Errorf("embedded NATS in %s: %w", cfg.Dir, err)
	}
	return &Server{cfg: cfg, nats: s, port: portOf(s)}, nil
}

func options(cfg Config) *server.Options {
	opts := &server.Options{
		ServerName:            "noteworks",
		Host:                  "127.0.0.1",
		Port:                  cfg.Port,
		NoSigs:                true,
		JetStream:             true,
		StoreDir:              cfg.Dir,
		SyncInterval:          cfg.SyncInterval,
		JetStreamMaxMemory:    maxMemory,
		JetStreamMaxStore:     maxStore,
		MaxPayload:            maxPayload,
		MaxPending:            16 << 20,
		PingInterval:          10 * time.Second,
		DisableShortFirstPing: true,
	}
	if cfg.Port == 0 {
		opts.Port = server.RANDOM_PORT
	}
	for _, u := range cfg.Users {
		opts.Users = append(opts.Users, &server.User{Username: u.Name, Password: u.Password, Permissions: permissions(u.Rights)})
	}
	return opts
}

func permissions(r *event.Rights) *server.Permissions {
	if r == nil {
		return nil
	}
	return &server.Permissions{
		Publish:   &server.SubjectPermission{Allow: r.Publish},
		Subscribe: &server.SubjectPermission{Allow: r.Subscribe},
	}
}

// ready waits until clients can connect, or the server reports a fatal error.
func ready(ctx context.Context, s *server.Server, fatal <-chan string) error {
	up := make(chan bool, 1)
	go func() { up <- s.ReadyForConnections(startWithin) }()
	select {
	case ok := <-up:
		if ok {
			return nil
		}
		return errors.New("not ready in time")
	case why := <-fatal:
		return errors.New(why)
	case <-ctx.Done():
		return ctx.Err()
	}
}

func portOf(s *server.Server) int {
	if u, err := url.Parse(s.ClientURL()); err == nil {
		var port int
		if _, err := fmt.Sscan(u.Port(), &port); err == nil {
			return port
		}
	}
	return 0
}

// URL returns the address for clients, without credentials.
func (s *Server) URL() string { return fmt.Sprintf("nats://127.0.0.1:%d", s.port) }

// InProcessConn connects a client in this process without the network: see event.Config. It fails
// after Stop.
func (s *Server) InProcessConn() (net.Conn, error) { return s.nats.InProcessConn() }

// Port returns the listening port.
func (s *Server) Port() int { return s.port }

// Stop closes all connections, writes the data to disk, and ends the server. It may be called
// again. If ctx ends first, the shutdown continues in the background.
func (s *Server) Stop(ctx context.Context) error {
	done := make(chan struct{})
	go func() {
		defer close(done)
		s.stop.Do(s.nats.Shutdown)
		s.nats.WaitForShutdown()
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("embedded NATS: stop: %w", ctx.Err())
	}
}

// logger passes the server's log lines to slog. The server's errors concern a client or the disk.
// They become warnings, because an affected service logs its own error.
type logger struct {
	log   *slog.Logger
	fatal chan string
}

func (l *logger) line(level slog.Level, format string, args []any) {
	l.log.Log(context.Background(), level, strings.TrimSpace(fmt.Sprintf(format, args...)))
}

func (l *logger) Noticef(format string, args ...any) { l.line(slog.LevelDebug, format, args) }
func (l *logger) Warnf(format string, args ...any)   { l.line(warnLevel(format), format, args) }
func (l *logger) Errorf(format string, args ...any)  { l.line(slog.LevelWarn, format, args) }
func (l *logger) Debugf(format string, args ...any)  { l.line(slog.LevelDebug, format, args) }
func (l *logger) Tracef(string, ...any)              {}

// warnLevel lowers the level of a warning that always appears: the passwords exist only in this
// process's memory, so hashing them would protect nothing.
func warnLevel(format string) slog.Level {
	if strings.HasPrefix(format, "Plaintext passwords") {
		return slog.LevelDebug
	}
	return slog.LevelWarn
}

// Fatalf is called when the server cannot start.
func (l *logger) Fatalf(format string, args ...any) {
	select {
	case l.fatal <- fmt.Sprintf(format, args...):
	default:
	}
}
