package dataid

import (
	"context"
	"net/http"
	"sync"
	"time"

	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/pg"
)

// verifiedFor is how long Verify relies on what it has read.
const verifiedFor = time.Second

// Store reads and writes identities in transactions of their own.
type Store struct {
	DB *pg.DB

	mu       sync.Mutex
	verified map[string]string // ids by workspace
	expires  time.Time
}

// Read is the function Read.
func (s *Store) Read(ctx context.Context, workspace string) (state *workspacev1.DataState, err error) {
	err = s.DB.InWorkspace(ctx, workspace, func(tx *gorm.DB) error {
		state, err = Read(tx, workspace)
		return err
	})
	return state, err
}

// Add is the function Add. It also works in a frozen workspace.
func (s *Store) Add(ctx context.Context, workspace string, identity *workspacev1.DataIdentity) error {
	return s.DB.InWorkspace(pg.DespiteFreeze(ctx), workspace, func(tx *gorm.DB) error {
		return Add(tx, workspace, identity)
	})
}

// Verify refuses a request if the gateway expects other data than the database has. So no client hears that
// its notes or its session are gone, even before the operator has noticed the loss.
func (s *Store) Verify(r *http.Request, workspace string) error {
	expected := r.Header.Get(httpserver.DataIDHeader)
	if expected == "" || s.cached(workspace) == expected {
		return nil
	}
	state, err := s.Read(r.Context(), workspace)
	if err != nil {
		return err
	}
	if state.GetIdentity().GetId() != expected {
		return httpserver.ErrDataMissing()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.verified[workspace] = expected
	return nil
}

func (s *Store) cached(workspace string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := time.Now(); now.After(s.expires) {
		s.verified = map[string]string{}
		s.expires = now.Add(verifiedFor)
	}
	return s.verified[workspace]
}
