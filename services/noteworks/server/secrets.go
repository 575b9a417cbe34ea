package server

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/google/uuid"

	userserver "noteworks.dev/services/user/server"
)

const secretsFile = "secrets.json"

// secrets are generated once and stored with the data.
type secrets struct {
	// Passwords of database roles and NATS users, and tokens of internal callers, by name.
	Database map[string]string `json:"database"`
	NATS     map[string]string `json:"nats"`
	Callers  map[string]string `json:"callers"`
	// SigningKeys encrypts the keys that sign access tokens, and the other secrets in the databases.
	SigningKeys string `json:"signingKeys"`
	// Workspaces by slug.
	Workspaces map[string]registration `json:"workspaces"`
}

// registration holds the data with which a workspace is applied at each start.
type registration struct {
	ID       string `json:"id"`
	Email    string `json:"email"`
	Password string `json:"password"`
	// Title is the last one that --title or --workspace gave.
	Title string `json:"title,omitempty"`
}

const defaultSlug = "default"

func (s *secrets) register(w Workspace, o Options) {
	slug := w.Slug
	r, known := s.Workspaces[slug]
	if !known {
		r = registration{ID: uuid.Must(uuid.NewV7()).String(), Email: "owner@" + slug + ".example", Password: rand.Text()[:20]}
	}
	if slug == defaultSlug {
		r.Title = cmp.Or(o.Title, r.Title)
	} else {
		r.Title = cmp.Or(w.Title, r.Title)
	}
	if slug == defaultSlug && !known {
		r.ID, r.Email = userserver.DefaultWorkspace, "owner@noteworks.example"
		if o.Owner != nil {
			r.Email = o.Owner.Address
		}
	}
	s.Workspaces[slug] = r
}

// readSecrets returns no entries before the first start.
func readSecrets(data string) (*secrets, error) {
	path := filepath.Join(data, secretsFile)
	s := &secrets{}
	content, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the secrets: %w", err)
	}
	if err := json.Unmarshal(content, s); err != nil {
		return nil, fmt.Errorf("%s is damaged: %w", path, err)
	}
	return s, nil
}

// save adds missing entries to the file: at the first start, and after an upgrade that needs more of them.
func (s *secrets) save(o Options) error {
	s.complete(o)
	completed, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	path := filepath.Join(o.Data, secretsFile)
	if content, err := os.ReadFile(path); err == nil && string(content) == string(completed) {
		return nil
	}
	return writePrivate(path, completed)
}

func (s *secrets) complete(o Options) {
	fill := func(m *map[string]string, names ...string) {
		if *m == nil {
			*m = map[string]string{}
		}
		for _, n := range names {
			if (*m)[n] == "" {
				(*m)[n] = rand.Text()
			}
		}
	}
	fill(&s.Database, "user_owner", "user_app", "note_owner", "note_app")
	fill(&s.NATS, "user", "note", "gateway")
	fill(&s.Callers, "user", "note", "operator", "admin")
	if s.SigningKeys == "" {
		s.SigningKeys = rand.Text() + rand.Text()
	}
	if s.Workspaces == nil {
		s.Workspaces = map[string]registration{}
	}
	for _, w := range o.Workspaces {
		s.register(w, o)
	}
}
