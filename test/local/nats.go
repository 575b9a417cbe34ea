package local

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"sigs.k8s.io/yaml"

	"noteworks.dev/charts"
)

const (
	// NATSAdmin is a NATS user with all rights, for manual changes.
	NATSAdmin = "admin"
	// rightsFile contains the services' rights in the chart.
	rightsFile = charts.Umbrella + "/charts/nats/files/rights.yaml"
)

type rights struct {
	Publish   []string `json:"publish"`
	Subscribe []string `json:"subscribe"`
}

// natsServer is a server of the cluster, with its addresses and its directory.
type natsServer struct {
	name, client, cluster, http, dir, file string
	route                                  string // where the other servers reach cluster
}

// NATSPassword returns the current password of a NATS user.
func (s *Spread) NATSPassword(user string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.passwords[user]
}

// RotateNATS changes the passwords of the services' users on the servers. It also updates the
// services' files if tell is true.
func (s *Spread) RotateNATS(tell bool) error {
	s.mu.Lock()
	for user := range s.passwords {
		if user != NATSAdmin {
			s.passwords[user] = secret()
		}
	}
	s.mu.Unlock()
	if err := s.writeNATS(); err != nil {
		return err
	}
	for _, n := range s.nats {
		s.Process(n.name).Signal(syscall.SIGHUP) // makes it reload its configuration
	}
	if !tell {
		return nil
	}
	return s.TellNATSPasswords()
}

// TellNATSPasswords writes the current passwords to the services' files.
func (s *Spread) TellNATSPasswords() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for user, password := range s.passwords {
		// Replaces the file by renaming, as Kubernetes does with mounted Secrets.
		file := s.passwordFile(user)
		if err := os.WriteFile(file+".new", []byte(password), 0o600); err != nil {
			return err
		}
		if err := os.Rename(file+".new", file); err != nil {
			return err
		}
	}
	return nil
}

func (s *Spread) passwordFile(user string) string { return filepath.Join(s.options.Dir, "nats-"+user) }

// NATSDir returns the directory of a NATS server; the first one is "nats-1".
func (s *Spread) NATSDir(name string) string { return filepath.Join(s.options.Dir, name) }

// NATSURL returns the URLs of the NATS servers themselves, without links.
func (s *Spread) NATSURL() string {
	var all []string
	for _, n := range s.nats {
		all = append(all, "nats://"+n.client)
	}
	return strings.Join(all, ",")
}

// writeNATS writes the configuration of each server, with the rights from the chart.
func (s *Spread) writeNATS() error {
	text, err := fs.ReadFile(charts.FS(), rightsFile)
	if err != nil {
		return err
	}
	var users map[string]rights
	if err := yaml.Unmarshal(text, &users); err != nil {
		return fmt.Errorf("%s: %w", rightsFile, err)
	}
	for _, n := range s.nats {
		if err := os.WriteFile(n.file, []byte(s.natsConfig(n, users)), 0o600); err != nil {
			return err
		}
	}
	return nil
}

func (s *Spread) natsConfig(n natsServer, users map[string]rights) string {
	var b strings.Builder
	line := func(format string, args ...any) { _, _ = fmt.Fprintf(&b, format+"\n", args...) }
	line("server_name: %s", n.name)
	line("listen: %q", n.client)
	line("http: %q", n.http)
	line("max_payload: 1MB\nmax_pending: 16MB\nping_interval: 10s")
	line("jetstream {store_dir: %q, max_memory_store: 64MB, max_file_store: 64GB, sync_interval: 2s}", n.dir)
	if len(s.nats) > 1 {
		line("cluster {name: noteworks, listen: %q, advertise: %q, routes: [", n.cluster, n.route)
		for _, other := range s.nats {
			line("  %q", "nats://"+other.route)
		}
		line("]}")
	}
	line("authorization {timeout: 5, users: [")
	line("  {user: %s, password: %q}", NATSAdmin, s.NATSPassword(NATSAdmin))
	for user, may := range users {
		line("  {user: %s, password: %q, permissions: {publish: {allow: %s}, subscribe: {allow: %s}}}", user, s.NATSPassword(user), listOf(may.Publish), listOf(may.Subscribe))
	}
	line("]}")
	return b.String()
}

// listOf formats a list for NATS's configuration.
func listOf(subjects []string) string {
	var all []string
	for _, subject := range subjects {
		all = append(all, strconv.Quote(subject))
	}
	return "[" + strings.Join(all, ", ") + "]"
}
