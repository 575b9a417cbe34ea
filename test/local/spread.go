package local

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"noteworks.dev/test/port"
)

// SpreadOptions are the settings of a Spread.
type SpreadOptions struct {
	// Dir contains all data. PostgreSQL's account must have access to it.
	Dir string
	// Number of replicas (at least 1) and of NATS servers (1 or 3).
	Notes, Gateways, NATS int
	// Via can put a proxy between two parts: it returns the address to use instead of upstream. The
	// link's name contains both parts, such as "note-1 to postgres". Nil: no proxies.
	Via func(link, upstream string) (string, error)
	// Additional settings for all services, and for single ones by kind or name: "note", "note-2".
	Settings map[string]string
	Of       map[string]map[string]string
	// Postgres are settings of PostgreSQL.
	Postgres map[string]string
	// Standby adds a synchronous standby, behind the link "standby to postgres".
	Standby bool
	// NATSCommand returns a command that runs a NATS server; the program's path is appended. Nil:
	// the server runs directly.
	NATSCommand func(name, dir string) []string
	// Log returns the writer for a process's log.
	Log func(process string) io.Writer
}

// Spread is the stack as separate processes on the loopback interface: user, replicas of note and
// gateway, NATS and PostgreSQL. Each can be killed and started again. The replicas share one
// address, as behind a Kubernetes Service. Balancing over several addresses is tested in
// services/internal/balance and on a cluster.
type Spread struct {
	Postgres *Postgres
	// Door forwards to the gateways, Notes to the replicas of note.
	Door, Notes *Endpoints

	options   SpreadOptions
	programs  Programs
	nats      []natsServer
	standby   *Postgres
	processes map[string]*Process
	order     []string
	links     map[string]string
	rpc       map[string]string // the internal address of each replica

	mu        sync.Mutex
	passwords map[string]string // NATS passwords by user
	database  map[string]string // PostgreSQL passwords by role
	callers   map[string]string
}

func secret() string { return rand.Text()[:20] }

func secrets(names ...string) map[string]string {
	all := map[string]string{}
	for _, name := range names {
		all[name] = secret()
	}
	return all
}

// New prepares a Spread and starts PostgreSQL and the two shared addresses. Start starts the rest.
// Call Stop also after an error.
func (p Programs) New(o SpreadOptions) (*Spread, error) {
	if o.Via == nil {
		o.Via = func(_, upstream string) (string, error) { return upstream, nil }
	}
	s := &Spread{
		options: o, programs: p, processes: map[string]*Process{}, links: map[string]string{}, rpc: map[string]string{},
		passwords: secrets(NATSAdmin, "user", "note", "gateway"), database: secrets("user_owner", "user_app", "note_owner", "note_app"),
		callers: secrets("note", "user", "operator", "admin"),
	}
	if err := os.MkdirAll(filepath.Join(o.Dir, "web"), 0o755); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(o.Dir, "web", "index.html"), []byte("<!doctype html><title>Noteworks</title>"), 0o600); err != nil {
		return nil, err
	}
	for _, step := range []func() error{s.preparePostgres, s.prepareNATS, s.TellNATSPasswords, s.prepareServices} {
		if err := step(); err != nil {
			s.Stop()
			return nil, err
		}
	}
	return s, nil
}

func (s *Spread) prepareNATS() error {
	for i := range s.options.NATS {
		n := natsServer{name: "nats-" + strconv.Itoa(i+1)}
		n.dir, n.file = s.NATSDir(n.name), filepath.Join(s.options.Dir, n.name+".conf")
		for _, addr := range []*string{&n.client, &n.cluster, &n.http} {
			free, err := port.ReserveAddress()
			if err != nil {
				return err
			}
			*addr = free
		}
		n.route = n.cluster
		if s.options.NATS > 1 {
			var err error
			if n.route, err = s.via("cluster", n.name, n.cluster); err != nil {
				return err
			}
		}
		s.nats = append(s.nats, n)
		command := []string{s.programs.path("nats"), "-c", n.file}
		if s.options.NATSCommand != nil {
			command = append(s.options.NATSCommand(n.name, n.dir), command...)
		}
		s.add(&Process{Name: n.name, path: command[0], args: command[1:], env: os.Environ, live: "http://" + n.http + "/healthz?js-enabled-only=true"})
	}
	return s.writeNATS()
}

func (s *Spread) add(p *Process) {
	p.log = s.options.Log(p.Name)
	s.processes[p.Name] = p
	s.order = append(s.order, p.Name)
}

// via returns the address that from uses for upstream.
func (s *Spread) via(from, to, upstream string) (string, error) {
	link := from + " to " + to
	if known, ok := s.links[link]; ok {
		return known, nil
	}
	addr, err := s.options.Via(link, upstream)
	if err != nil {
		return "", fmt.Errorf("%s: %w", link, err)
	}
	s.links[link] = addr
	return addr, nil
}

// DatabaseURL returns the URL of a database without links, for a role such as "note_app"; for the
// superuser if role is empty.
func (s *Spread) DatabaseURL(name, role string) (string, error) {
	if role != "" {
		return fmt.Sprintf("postgres://%s:%s@%s/%s?sslmode=disable", role, s.database[role], s.Postgres.Addr, name), nil
	}
	text, err := s.Postgres.AdminURL()
	if err != nil {
		return "", err
	}
	u, err := url.Parse(text)
	if err != nil {
		return "", err
	}
	u.Path = name
	return u.String(), nil
}

// Process returns a process by its name: "user", "note-1", "gateway-1", "nats-1" and so on.
func (s *Spread) Process(name string) *Process { return s.processes[name] }

// Names returns the names of all processes of a kind such as "note", in order. If kind is empty, it
// returns all services.
func (s *Spread) Names(kind string) []string {
	var all []string
	for _, name := range s.order {
		is, _, _ := strings.Cut(name, "-")
		if is == kind || kind == "" && is != "nats" {
			all = append(all, name)
		}
	}
	return all
}

// Metrics returns the URL of a service's metrics.
func (s *Spread) Metrics(name string) string {
	return strings.TrimSuffix(s.processes[name].live, "/readyz") + "/metrics"
}

// URL returns the URL of the default workspace.
func (s *Spread) URL() string { return s.WorkspaceURL("") }

// WorkspaceURL returns the URL of the workspace with this slug.
func (s *Spread) WorkspaceURL(slug string) string {
	_, port, _ := net.SplitHostPort(s.Door.Addr)
	if slug != "" {
		slug += "."
	}
	return "http://" + slug + "localhost:" + port
}

// Start starts all processes, dependencies first.
func (s *Spread) Start(ctx context.Context) error {
	for _, name := range s.order {
		if err := s.processes[name].Launch(); err != nil {
			return err
		}
		// A gateway is ready without the user service's keys, and asks for them again only after a second.
		if name == "user" {
			if err := s.processes[name].Await(ctx); err != nil {
				return err
			}
		}
	}
	return s.Await(ctx)
}

// Await waits until all processes are up.
func (s *Spread) Await(ctx context.Context) error {
	for _, name := range s.order {
		if err := s.processes[name].Await(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Command returns a process that runs a subcommand of a service, such as "migrate", with the
// replica's settings and additional ones.
func (s *Spread) Command(name string, more map[string]string, args ...string) *Process {
	base := s.processes[name]
	return &Process{Name: name + " " + strings.Join(args, " "), path: base.path, args: args, log: base.log, env: func() []string {
		return append(base.env(), environment(more)()...)
	}}
}

// ApplyWorkspaces creates the default workspace and others by slug, as the chart does.
func (s *Spread) ApplyWorkspaces(slugs ...string) error {
	dir := filepath.Join(s.options.Dir, "owners")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	var list []string
	for _, slug := range append([]string{"default"}, slugs...) {
		if err := os.WriteFile(filepath.Join(dir, slug), []byte(secret()), 0o600); err != nil {
			return err
		}
		list = append(list, fmt.Sprintf(`{"slug":%q,"title":%q,"owner":{"email":"owner@%s.example","name":"Owner"}}`, slug, slug, slug))
	}
	c := s.Command("user", map[string]string{
		"WORKSPACES": "[" + strings.Join(list, ",") + "]", "WORKSPACE_PASSWORDS_DIR": dir,
	}, "apply-workspaces")
	if err := c.Launch(); err != nil {
		return err
	}
	return c.Ended(stopTimeout)
}

// Stop kills all processes.
func (s *Spread) Stop() {
	for _, p := range s.processes {
		p.Kill()
	}
	for _, e := range []*Endpoints{s.Door, s.Notes} {
		if e != nil {
			e.close()
		}
	}
	if s.Postgres != nil {
		s.Postgres.Stop()
	}
	if s.standby != nil {
		s.standby.Stop()
	}
}
