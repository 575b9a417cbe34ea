// Package server assembles and runs the user service. It is the service's only package that others
// import: main, noteworks and the system test.
package server

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/admin"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/freeze"
	"noteworks.dev/services/internal/health"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/program"
	kitrpc "noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/accesstoken"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/argon2id"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/expiry"
	"noteworks.dev/services/user/internal/forward"
	"noteworks.dev/services/user/internal/group"
	"noteworks.dev/services/user/internal/invitation"
	"noteworks.dev/services/user/internal/keyring"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/listen"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/oidc"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/ratelimit"
	"noteworks.dev/services/user/internal/rest"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/rest/credential"
	"noteworks.dev/services/user/internal/rpc"
	"noteworks.dev/services/user/internal/scim"
	"noteworks.dev/services/user/internal/session"
	"noteworks.dev/services/user/internal/smtp"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

const name = "user"

// How many links for a forgotten password one account can be sent.
const (
	lettersPerMinute = 1
	lettersAtOnce    = 3
)

// How many failed sign-ins a workspace's audit log records.
const (
	refusalsPerMinute = 1
	refusalsAtOnce    = 100
)

// Server is the service. Its lifecycle is New, Start once, Stop.
type Server struct {
	*program.Parts
	cfg     Config
	tel     *telemetry.Telemetry
	db      *postgres.DB
	bus     *event.Bus
	keys    *keyring.Keyring
	public  *httpserver.Server
	inner   *httpserver.Server
	ops     *httpserver.Server
	notes   *rpc.Notes // nil without a note service
	waiting *program.Waiting
}

// Migrations returns the migrations of the service's database.
func Migrations() []fs.FS {
	return []fs.FS{outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations()}
}

// New assembles the service. It contacts nothing, so the database and NATS may be down.
func New(ctx context.Context, cfg Config, tel *telemetry.Telemetry) (*Server, error) {
	cfg.Now = precise(cfg.Now)
	cfg.RequestTimeout = cmp.Or(cfg.RequestTimeout, httpserver.RequestTimeout)
	callers, err := kitrpc.NewCallers(cfg.Callers, cfg.Now)
	if err != nil {
		return nil, err
	}
	cfg.Database.Schema = postgres.Schema()
	s := &Server{cfg: cfg, tel: tel, waiting: program.NewWaiting(tel.Log)}
	s.db = &postgres.DB{Now: cfg.Now, Secrets: cfg.keySecrets()}
	if cfg.AuditLog {
		s.db.AuditLog = tel.Log
	}
	if s.db.DB, err = pg.Open(ctx, cfg.Database, tel); err != nil {
		return nil, err
	}
	cfg.NATS.Name = name
	if s.bus, err = event.Connect(ctx, cfg.NATS, tel); err != nil {
		s.db.Close()
		return nil, err
	}
	s.bus.CheckInBackground()
	s.db.Outbox = outbox.New(s.db.DB, s.bus, outbox.Config{Stream: event.StreamUser, Source: name, Now: cfg.Now}, tel)
	if cfg.NoteURL != "" {
		s.notes = rpc.NewNotes(cfg.note(), tel)
	}
	s.build(callers)
	return s, nil
}

// build connects the parts whose creation cannot fail.
func (s *Server) build(callers kitrpc.CallerVerifier) {
	cfg := s.cfg
	audited := s.consumer("user-audit", &notev1.NoteAudited{})
	listen.RegisterAudit(audited, s.db)
	reminded := s.consumer("user-mail", &notev1.NotificationsMissed{})
	listen.RegisterUnread(reminded, s.db, cfg.Mail.Host != "")
	jobs := s.jobs()
	devices := push.Devices{DB: s.db, Services: cfg.pushServices()}
	added := s.push(devices, jobs)
	s.keys = keyring.New(s.db.DB, keyring.Secrets(s.db.Secrets), cfg.keys(), cfg.Now, s.tel.Log)
	hasher := argon2id.New(cfg.passwordCost(), cfg.hashing())
	accounts := account.Accounts{DB: s.db, Hasher: hasher, Collaborators: s.notes.Collaborators}
	job.Handle(jobs, job.Short, accounts.EndOverdue)
	jobs.InEach(time.Hour, account.EndOverdue{}, s.db.Workspaces)
	signer := accesstoken.NewSigner(s.keys, cfg.AccessTokenLife, cfg.Now)
	providers := oidc.New(cfg.SignIn.Issuer, cfg.Now, s.tel)
	factors := s.factors(hasher, jobs)
	invitations := invitation.Invitations{DB: s.db, Local: cfg.isLocal()}
	sessions := &session.Sessions{
		DB: s.db, Hasher: hasher, Signer: signer, Lifetimes: cfg.lifetimes(), Defaults: cfg.SignIn.methods(), Providers: providers, Factors: factors, Log: s.tel.Log,
		Refusals: s.limit("refusal", refusalsPerMinute, refusalsAtOnce), Invitations: invitations,
	}
	workspaces := &workspace.Workspaces{
		DB: s.db, Hasher: hasher, Notes: s.noteService(), Base: cfg.BaseDomain,
		AnyHost: cfg.PublicURL != "", Methods: cfg.SignIn.methods(), Local: cfg.isLocal(),
	}
	job.Handle(jobs, job.Short, workspaces.Announce)

	groups := group.Groups{DB: s.db}

	visits := link.NewVisits(s.db, s.tel.Log.With(telemetry.Component("links")))
	links := link.Links{DB: s.db, Notes: s.linked(), Hasher: hasher, Visits: visits}
	job.Handle(jobs, 10*job.Short, links.CheckLinks)
	jobs.InEach(time.Hour, change.CheckLinks{}, s.db.Workspaces)
	tokens := apitoken.Tokens{DB: s.db, Signer: signer, Sessions: sessions}

	state := transfer.State{
		Freeze: freeze.Switch{DB: s.db.DB, Outbox: s.db.Outbox, Inboxes: []*inbox.Inbox{audited, reminded, added}}, Keys: s.db.Secrets, Tables: archive.Moved(),
	}
	part := archive.Part{
		DB: s.db, Workspaces: workspaces, State: state, PublicURL: cfg.PublicURL, LocalPort: cfg.LocalPort,
		SendsMail: cfg.Mail.Host != "", SendsPush: devices.Enabled(),
	}

	api := rest.API{
		Handlers: credential.Handlers{
			Site: &call.Site{
				Workspaces: workspaces, Telemetry: s.tel, TrustedProxies: cfg.TrustedProxies,
				Identities: &dataid.Store{DB: s.db.DB}, CertificateEnd: cfg.CertificateEnd,
				PublicURL: cfg.PublicURL, JaegerURL: strings.TrimSuffix(cfg.JaegerURL, "/"), SendsMail: cfg.Mail.Host != "",
				ByAddress: s.limit("address", cfg.AddressPerMinute, cfg.AddressBurst), ByAccount: s.limit("account", cfg.AccountPerMinute, cfg.AccountBurst),
			},
			Sessions: sessions, Accounts: accounts, Groups: groups, Factors: factors, APITokens: tokens, OAuth: s.oauth(), Devices: devices, Hasher: hasher,
			Renewals: s.limit("renewal", cfg.RenewalPerMinute, cfg.RenewalBurst), Letters: s.limit("letter", lettersPerMinute, lettersAtOnce),
			TryMail: smtp.NewSender(cfg.Mail, s.db, nil, s.tel).Try,
		},
		Invitations: invitations, Audit: audit.Log{DB: s.db}, Links: links, Archives: archive.NewDownloads(workspaces, s.archive(part)),
		SCIM:   &scim.Service{DB: s.db, Accounts: accounts, Groups: groups},
		Tokens: auth.NewVerifier(accesstoken.Keys{Keyring: s.keys}, cfg.Now),
	}
	handler := program.ConfirmWrites(api.Handler(), rest.ReadingPosts()...)
	s.public = httpserver.New(name+" http", cfg.HTTPAddr, handler, s.tel, httpserver.WithLinger(cfg.ShutdownLinger),
		httpserver.WithListener(cfg.Listeners[cfg.HTTPAddr]),
		httpserver.WithRequestTimeout(cfg.RequestTimeout),
		httpserver.WithLongLived(func(r *http.Request) bool {
			return slices.Contains([]string{rest.AuditDownloadPath, rest.ArchivePath}, r.URL.Path) || strings.HasPrefix(r.URL.Path, rest.LinkFilePath)
		}))

	inner := kitrpc.NewServer(callers, s.tel)
	inner.Deadline = cfg.RequestTimeout
	rpc.Mount(inner, workspaces, sessions, accounts, groups, links, s.tel)
	rpc.MountPeople(inner, workspaces, sessions, accounts, factors, cfg.PublicURL, s.tel)
	rpc.MountTokens(inner, tokens, s.limit("api token", cfg.AddressPerMinute, cfg.AddressBurst))
	rpc.MountLinks(inner, links)
	health.Mount(inner, s.db.DB, s.bus, s.db.Outbox, rpc.Operator)
	rpc.MountForwards(inner, forward.Service{DB: s.db.DB, Workspaces: workspaces})
	admin.Mount(inner, admin.Events{Bus: s.bus, Outbox: s.db.Outbox, Consumers: []string{audited.Consumer(), reminded.Consumer(), added.Consumer()}}, s.tel)
	inner.Handle("GET /.well-known/jwks.json", accesstoken.JWKS(s.keys, cfg.Now))
	rpc.MountBackups(inner, workspaces)
	transfer.Mount(inner, name, part, part.State, s.tel)
	s.inner = httpserver.New(name+" rpc", cfg.RPCAddr, inner, s.tel, httpserver.WithH2C(),
		httpserver.WithListener(cfg.Listeners[cfg.RPCAddr]), httpserver.WithLinger(cfg.ShutdownLinger),
		httpserver.WithRequestTimeout(max(httpserver.RequestTimeout, cfg.RequestTimeout)),
		httpserver.WithStreams(transfer.Streams))

	s.ops = httpserver.NewOps(cfg.OpsAddr, cfg.OpsPprof, s.ready, s.tel)

	s.Parts = program.NewParts("user service", s.waiting, cfg.ShutdownGrace,
		s.ops, program.Database(s.db.DB, cfg.Database, s.waiting, Migrations()...), program.Closing(s.bus.Close), program.Closing(providers.Close),
		s.db.Outbox, s.keys, jobs, audited, reminded, added, visits, s.inner, s.public)
}

func (s *Server) limit(name string, perMinute, burst int) *ratelimit.Shared {
	return ratelimit.NewShared(name, perMinute, burst, s.db.DB, s.cfg.Now)
}

// consumer returns an inbox for one type of the note service's events.
func (s *Server) consumer(name string, of proto.Message) *inbox.Inbox {
	return inbox.New(s.db.DB, s.bus, inbox.Config{Consumer: name, Stream: event.StreamNote, Filter: event.SubjectsOf(of)}, s.tel)
}

// jobs returns the runner of the jobs for mail, the audit log and expired credentials.
func (s *Server) jobs() *job.Runner {
	jobs := job.NewRunner(s.db.DB, s.tel)
	jobs.PollInterval = s.cfg.JobPollInterval
	jobs.Hold = freeze.Holds
	if sender := smtp.NewSender(s.cfg.Mail, s.db, s.unread(), s.tel); s.cfg.Mail.Host != "" {
		job.Handle(jobs, job.Short, sender.Send)
		jobs.SetWorkers(mail.Send{}.Queue(), 1) // mail servers limit the connections of a client
	}
	job.Handle(jobs, job.Short, func(ctx context.Context, in tenant.ID, _ audit.DeleteOld) error {
		deleted, err := audit.Log{DB: s.db}.DeleteBefore(ctx, in, s.cfg.Now().Add(-s.cfg.AuditRetention))
		if deleted > 0 {
			s.tel.Log.InfoContext(ctx, "old entries of the audit log deleted", telemetry.WorkspaceID(in), slog.Int64("entries", deleted))
		}
		return err
	})
	jobs.InEach(time.Hour, audit.DeleteOld{}, s.db.Workspaces)
	job.Handle(jobs, job.Short, expiry.Cleanup{DB: s.db, SessionIdle: s.cfg.SessionIdle}.DeleteExpired)
	jobs.InEach(time.Hour, expiry.DeleteExpired{}, s.db.Workspaces)
	return jobs
}

func (s *Server) noteService() workspace.Notes {
	if s.cfg.NoteURL == "" {
		return nil
	}
	return rpc.NewNoteService(s.cfg.note(), s.tel)
}

// archive returns nil without a note service.
func (s *Server) archive(part archive.Part) archive.Write {
	if s.cfg.NoteURL == "" {
		return nil
	}
	return rpc.NewArchive(part, s.cfg.note(), s.tel)
}

// linked returns nil without a note service. It must not be a nil pointer in the interface.
func (s *Server) linked() link.Notes {
	if s.notes == nil {
		return nil
	}
	return s.notes
}

// unread returns nil without a note service.
func (s *Server) unread() smtp.Unread {
	if s.notes == nil {
		return nil
	}
	return s.notes.CountUnread
}

// ready requires NATS only until it has been reached once. Later, events wait in the outbox while
// NATS is down, and everything else works.
func (s *Server) ready(ctx context.Context) error {
	if err := s.waiting.Err(); err != nil {
		return err
	}
	return errors.Join(s.db.Ready(ctx), s.bus.Ready())
}

// RotateKeys publishes a new signing key now. The key signs after SIGNING_KEY_LEAD.
func (s *Server) RotateKeys(ctx context.Context) error { return s.keys.Rotate(ctx) }

// HTTPAddr returns the address of the public API.
func (s *Server) HTTPAddr() string { return s.public.Addr() }

// RPCAddr returns the address of the internal API.
func (s *Server) RPCAddr() string { return s.inner.Addr() }

// OpsAddr returns the address of /livez, /readyz and /metrics.
func (s *Server) OpsAddr() string { return s.ops.Addr() }

// precise rounds the clock to the database's precision, so that saved and read times are equal.
func precise(now func() time.Time) func() time.Time {
	if now == nil {
		now = time.Now
	}
	return func() time.Time { return now().UTC().Truncate(time.Microsecond) }
}

// Program returns the service as a command.
func Program() program.Program {
	return program.Program{
		Name: name, Summary: "the service for workspaces, people, credentials, sessions and tokens", Serve: Run,
		Commands: []program.Command{
			program.Check(name, postgres.Schema()),
			program.Migrate(name, postgres.Schema(), Migrations()...),
			applyWorkspaces(),
		},
	}
}

// Run runs the service until ctx ends, then stops it within SHUTDOWN_GRACE.
func Run(ctx context.Context, lookup config.LookupFunc, logs io.Writer) error {
	return program.Serve(ctx, name, lookup, logs, New)
}
