// Package server assembles and runs the note service. It is the service's only package that others
// import: main, noteworks and the system test.
package server

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"noteworks.dev/services/api/gen/archive/v1/archivev1connect"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/admin"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/background"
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
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/backup"
	"noteworks.dev/services/note/internal/cleanup"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/export"
	"noteworks.dev/services/note/internal/extract"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/filetext"
	"noteworks.dev/services/note/internal/follow"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/leaving"
	"noteworks.dev/services/note/internal/listen"
	"noteworks.dev/services/note/internal/mark"
	"noteworks.dev/services/note/internal/mcp"
	"noteworks.dev/services/note/internal/mention"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/property"
	"noteworks.dev/services/note/internal/publish"
	"noteworks.dev/services/note/internal/rest"
	"noteworks.dev/services/note/internal/rewrite"
	"noteworks.dev/services/note/internal/rpc"
	"noteworks.dev/services/note/internal/search"
	"noteworks.dev/services/note/internal/share"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/note/internal/task"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/trash"
	"noteworks.dev/services/note/internal/tree"
	"noteworks.dev/services/note/internal/trust"
	"noteworks.dev/services/note/internal/typing"
	"noteworks.dev/services/note/internal/usage"
	"noteworks.dev/services/note/internal/webhook"
	"noteworks.dev/services/telemetry"
)

const name = "note"

// Server is the service. Its lifecycle is New, Start once, Stop.
type Server struct {
	*program.Parts
	cfg       Config
	tel       *telemetry.Telemetry
	db        *pg.DB
	bus       *event.Bus
	client    *http.Client
	outbound  *http.Client
	keys      *auth.JWKS
	outbox    *outbox.Outbox
	people    *inbox.Inbox
	search    *inbox.Inbox
	groups    *inbox.Inbox
	indexer   *index.Indexer
	admission *admission.Controller
	jobs      *job.Runner
	public    *httpserver.Server
	inner     *httpserver.Server
	ops       *httpserver.Server
	waiting   *program.Waiting
}

// Migrations returns the migrations of the service's database.
func Migrations() []fs.FS {
	return []fs.FS{outbox.Migrations, inbox.Migrations, job.Migrations, postgres.Migrations}
}

// New assembles the service. It contacts nothing, so the database, NATS and the user service may be
// down.
func New(ctx context.Context, cfg Config, tel *telemetry.Telemetry) (*Server, error) {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	cfg.RequestTimeout = cmp.Or(cfg.RequestTimeout, httpserver.RequestTimeout)
	callers, err := kitrpc.NewCallers(cfg.Callers, cfg.Now)
	if err != nil {
		return nil, err
	}
	client, options := kitrpc.NewClient(cfg.User, tel)
	cfg.Database.Schema = postgres.Schema()
	s := &Server{cfg: cfg, tel: tel, client: client, outbound: cfg.Outbound.Client(webhook.Timeout), waiting: program.NewWaiting(tel.Log)}
	if s.db, err = pg.Open(ctx, cfg.Database, tel); err != nil {
		return nil, err
	}
	cfg.NATS.Name = name
	if s.bus, err = event.Connect(ctx, cfg.NATS, tel); err != nil {
		s.db.Close()
		return nil, err
	}
	s.bus.CheckInBackground()
	s.outbox = outbox.New(s.db, s.bus, outbox.Config{Stream: event.StreamNote, Source: name, Now: cfg.Now}, tel)
	db := &postgres.DB{DB: s.db, Outbox: s.outbox, Clock: cfg.Now}
	contents := &storage.Storage{
		DB: db, Home: cfg.FilesURL, Previous: cfg.FilesPreviousURL, Retention: cfg.FilesRetention, Log: tel.Log,
		Reserve: cfg.Reserve, Installation: cfg.installation(),
	}
	s.listen(db)
	users := rpc.NewDirectory(userv1connect.NewDirectoryServiceClient(client, cfg.User.URL, options...))
	s.work(db, contents, users)
	s.serve(db, contents, users, callers)
	return s, nil
}

// listen connects the consumers with the tables.
func (s *Server) listen(db *postgres.DB) {
	s.people = inbox.New(s.db, s.bus, inbox.Config{Consumer: listen.PeopleConsumer, Stream: event.StreamUser}, s.tel)
	listen.RegisterPeople(s.people, db)
	s.groups = inbox.New(s.db, s.bus, inbox.Config{Consumer: "note-groups", Stream: event.StreamUser, Filter: event.SubjectsOf(&userv1.GroupUpdated{})}, s.tel)
	listen.RegisterGroups(s.groups, db)
	s.search = inbox.New(s.db, s.bus, inbox.Config{
		Consumer: "note-search", Stream: event.StreamNote, Linger: searchLinger, Batch: searchBatch,
		Idempotent: true, // handlers only mark notes, so repeating them is safe
	}, s.tel)
	s.admission = admission.New(db)
	s.indexer = index.NewIndexer(db, s.admission, s.tel, Extractors(), 2*s.cfg.RequestTimeout)
	listen.RegisterSearch(s.search, s.indexer, s.webhooks(db))
}

// Extractors returns all that is indexed.
func Extractors() index.Extractors {
	return index.Extractors{search.Extractor(), mention.Extractor(), task.Extractor(), property.Extractor()}
}

func (s *Server) webhooks(db *postgres.DB) webhook.Webhooks {
	return webhook.Webhooks{DB: db, Outbound: s.cfg.Outbound, Disabled: s.cfg.WebhooksDisabled, Keys: s.cfg.webhookKeys()}
}

// work connects the jobs with what runs them.
func (s *Server) work(db *postgres.DB, contents *storage.Storage, users rpc.Directory) {
	s.jobs = job.NewRunner(s.db, s.tel)
	s.jobs.PollInterval = s.cfg.JobPollInterval
	s.jobs.Hold = backup.Holds
	notifications := notification.Notifications{DB: db, Tracer: s.tel.Tracer()}
	follows := follow.Follows{DB: db, Tracer: s.tel.Tracer()}
	old := cleanup.Cleanup{
		DB: db, Storage: contents, Indexes: Extractors(), TrashRetention: s.cfg.TrashRetention, Log: s.tel.Log,
	}

	job.Handle(s.jobs, job.Short, notifications.NotifyGroups)
	job.Handle(s.jobs, job.Short, notifications.Remind)
	job.Handle(s.jobs, job.Short, follows.Notify)
	job.Handle(s.jobs, job.Short, task.Tasks{DB: db}.Remind)
	job.Handle(s.jobs, job.Short, trust.Notes{DB: db}.Remind)
	job.Handle(s.jobs, job.Short, share.Shares{DB: db}.HandOver)
	job.Handle(s.jobs, job.Short, share.Shares{DB: db}.Apply)
	job.Handle(s.jobs, job.Short, leaving.Leavers{DB: db}.Leave)
	job.Handle(s.jobs, job.Short, access.Notes{DB: db}.ForgetGroup)
	job.Handle(s.jobs, job.Short, s.indexer.Reindex)
	job.Handle(s.jobs, job.Short, old.DeleteWorkspace)
	job.Handle(s.jobs, job.Long, old.DeleteOld)
	job.Handle(s.jobs, job.Long, contents.Move)
	job.Handle(s.jobs, job.Short, contents.DeleteObjects)
	sender := webhook.Sender{
		Webhooks: s.webhooks(db), Users: users, Client: s.outbound, Tracer: s.tel.Tracer(), Log: s.tel.Log,
		PublicURL: strings.TrimSuffix(s.cfg.PublicURL, "/"),
	}
	if !s.cfg.WebhooksPaused {
		job.Handle(s.jobs, job.Short, sender.Send)
	}
	job.Handle(s.jobs, job.Short, sender.Encrypt)
	s.jobs.SetWorkers(webhook.Send{}.Queue(), webhook.AtOnce)
	texts := filetext.Texts{
		DB: db, Storage: contents, Terms: search.FileTerms, Cache: s.cfg.cache(), Log: s.tel.Log,
		LacksMemory: filetext.CheckMemory(program.ContainerMemory(os.DirFS("/")), debug.SetMemoryLimit(-1)),
	}
	job.Handle(s.jobs, job.Long, texts.Extract)
	s.jobs.SetWorkers(filetext.Extract{}.Queue(), 1)

	s.jobs.InEach(time.Minute, notification.Remind{}, notifications.ToRemind)
	s.jobs.InEach(time.Minute, follow.Notify{}, follows.ToNotify)
	s.jobs.InEach(time.Minute, task.Remind{}, task.Tasks{DB: db}.ToRemind)
	s.jobs.InEach(time.Minute, trust.Remind{}, trust.Notes{DB: db}.ToRemind)
	workspaces := func(ctx context.Context) ([]string, error) { return directory.Workspaces(ctx, db) }
	s.jobs.InEach(time.Hour, cleanup.DeleteOld{}, workspaces)
	s.jobs.InEach(time.Hour, filetext.Extract{}, workspaces)
	s.jobs.InEach(time.Hour, webhook.Encrypt{}, workspaces)
	s.jobs.InEach(time.Hour, storage.DeleteObjects{}, contents.WithObjects)
	s.jobs.Every(storage.KeepObjects, "delete-leftovers", contents.DeleteLeftovers)
}

// serve connects the APIs with the use cases.
func (s *Server) serve(db *postgres.DB, contents *storage.Storage, users rpc.Directory, callers kitrpc.CallerVerifier) {
	cfg := s.cfg
	s.keys = auth.NewJWKS(strings.TrimSuffix(cfg.User.URL, "/")+"/.well-known/jwks.json", s.client, cfg.Now)
	files, trees := file.Store{DB: db, Storage: contents}, tree.Trees{DB: db, Links: users}
	admit := s.admission
	api := rest.API{
		Notes: access.Notes{DB: db}, Typing: typing.NewQueue(db, cfg.RequestTimeout),
		Rewrite: rewrite.Notes{DB: db}, Search: search.Notes{DB: db}, History: history.History{DB: db},
		Shares: share.Shares{DB: db, Users: users}, Marks: mark.Marks{DB: db}, Trash: trash.Trash{DB: db, Trees: trees},
		Trees: trees, Threads: thread.Threads{DB: db}, Notifications: notification.Notifications{DB: db},
		Files: files, Uploads: file.NewReceiver(files, limiter(cfg.UploadRate), cfg.Now),
		Admission: admit, Export: &export.Exporter{DB: db, Files: files, Admission: admit},
		Webhooks: s.webhooks(db), Tokens: auth.NewVerifier(s.keys, cfg.Now), Telemetry: s.tel,
		Identities: &dataid.Store{DB: s.db}, Now: db.Now, Tasks: task.Tasks{DB: db},
		Properties: property.Properties{DB: db, Admission: admit},
		Follows:    follow.Follows{DB: db},
		Trust:      trust.Notes{DB: db},
		Pages:      publish.Pages{DB: db, Admission: admit, Files: files, Languages: &publish.Languages{}},
	}
	api.MCP = (&mcp.Tools{
		Notes: api.Notes, Typing: api.Typing, Rewrite: api.Rewrite, Search: api.Search, History: api.History,
		Trash: api.Trash, Trees: api.Trees, Threads: api.Threads, Tasks: api.Tasks, Properties: api.Properties,
		Admission: admit, Telemetry: s.tel,
	}).Handler()
	handler := program.ConfirmWrites(api.Handler())
	s.public = httpserver.New(name+" http", cfg.HTTPAddr, handler, s.tel, httpserver.WithLinger(cfg.ShutdownLinger),
		httpserver.WithListener(cfg.Listeners[cfg.HTTPAddr]),
		httpserver.WithRequestTimeout(cfg.RequestTimeout),
		httpserver.WithLongLived(func(r *http.Request) bool {
			return strings.HasPrefix(r.URL.Path, rest.FilesPath) || r.URL.Path == rest.ExportPath
		}))

	inner := kitrpc.NewServer(callers, s.tel)
	inner.Deadline = cfg.RequestTimeout
	rpc.MountUsage(inner, usage.Meter{DB: db}, api.Identities, cfg.Now)
	health.Mount(inner, s.db, s.bus, s.outbox, "operator", "user")
	rpc.MountData(inner, api.Identities)
	rpc.MountLinks(inner, admit, api.Notes, api.Pages)
	rpc.MountGuests(inner, api.Notes)
	rpc.MountNotifications(inner, api.Notifications, api.Tasks)
	admin.Mount(inner, admin.Events{Bus: s.bus, Outbox: s.outbox, Consumers: []string{s.people.Consumer(), s.groups.Consumer(), s.search.Consumer()}}, s.tel)
	rpc.MountLoad(inner, admit, db)
	rpc.MountFiles(inner, contents, s.tel)
	state := transfer.State{
		Freeze: freeze.Switch{DB: s.db, Outbox: s.outbox, Inboxes: []*inbox.Inbox{s.people, s.groups, s.search}}, Keys: cfg.webhookKeys(), Tables: backup.Moved(),
	}
	part := backup.Archive{
		DB: db, Storage: contents, Limit: limiter(cfg.BackupRate), State: state, WebhooksDisabled: cfg.WebhooksDisabled,
		JobsToCome: listen.JobsToCome,
	}
	transfer.Mount(inner, name, part, state, s.tel)
	inner.Allow("user", // for the owner of the workspace
		archivev1connect.ArchiveServiceDescribeWorkspaceProcedure,
		archivev1connect.ArchiveServiceDumpWorkspaceProcedure)
	s.inner = httpserver.New(name+" rpc", cfg.RPCAddr, inner, s.tel, httpserver.WithH2C(),
		httpserver.WithListener(cfg.Listeners[cfg.RPCAddr]), httpserver.WithLinger(cfg.ShutdownLinger),
		httpserver.WithRequestTimeout(max(httpserver.RequestTimeout, cfg.RequestTimeout)),
		httpserver.WithStreams(func(r *http.Request) bool {
			return transfer.Streams(r) || rpc.MovesFiles(r)
		}))

	s.ops = httpserver.NewOps(cfg.OpsAddr, cfg.OpsPprof, s.ready, s.tel)

	s.Parts = program.NewParts("note service", s.waiting, cfg.ShutdownGrace,
		s.ops, program.Database(s.db, cfg.Database, s.waiting, Migrations()...), program.Closing(s.bus.Close), program.Closing(s.client.CloseIdleConnections),
		program.Closing(s.outbound.CloseIdleConnections), background.New(s.logFilesCheck),
		s.keys, s.outbox, s.jobs, s.indexer, s.people, s.groups, s.search, s.inner, s.public)
}

// ready requires the user service and NATS only until both have been reached once. Later, events
// wait while NATS is down, and signed-in people can continue. A new replica cannot verify tokens
// without the user service's keys, while older replicas may have them.
func (s *Server) ready(ctx context.Context) error {
	if err := s.waiting.Err(); err != nil {
		return err
	}
	return errors.Join(s.db.Ready(ctx), s.bus.Ready(), s.keys.Ready())
}

// HTTPAddr returns the address of the public API.
func (s *Server) HTTPAddr() string { return s.public.Addr() }

// RPCAddr returns the address of the internal API.
func (s *Server) RPCAddr() string { return s.inner.Addr() }

// OpsAddr returns the address of /livez, /readyz and /metrics.
func (s *Server) OpsAddr() string { return s.ops.Addr() }

// Changes within searchLinger are marked together, which delays the search index by that time.
const (
	searchLinger = 200 * time.Millisecond
	searchBatch  = 1024
)

// Program returns the service as a command.
func Program() program.Program {
	return program.Program{
		Name: name, Summary: "the service for notes, shares, revisions and search", Serve: Run,
		ChildMemory: extract.Memory,
		Commands: []program.Command{
			program.Check(name, postgres.Schema(), checkFiles),
			program.Migrate(name, postgres.Schema(), Migrations()...),
		},
	}
}

// Run runs the service until ctx ends, then stops it within SHUTDOWN_GRACE.
func Run(ctx context.Context, lookup config.LookupFunc, logs io.Writer) error {
	return program.Serve(ctx, name, lookup, logs, New)
}
