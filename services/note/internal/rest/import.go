package rest

import (
	"context"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
)

const (
	// maxImported is the number of notes that one request can write.
	maxImported = 100
	// importers is how many of them are written at the same time, so that others can write, too.
	importers = 2
)

// ImportNotes is POST /api/v1/import. Each note is written on its own. The answer is an error only if
// none could be written.
func (a *API) ImportNotes(ctx context.Context, r noterest.ImportNotesRequestObject) (noterest.ImportNotesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	if n := len(r.Body.Items); n == 0 || n > maxImported {
		return nil, errs.Invalid("invalid-items", "Give 1 to 100 notes.").WithField("items")
	}
	var (
		mu      sync.Mutex
		there   = []noterest.ImportedNote{}
		refused error
		work    errgroup.Group
	)
	if work.SetLimit(importers); slices.ContainsFunc(r.Body.Items, func(n noterest.NewNote) bool { return n.ParentId != nil }) {
		work.SetLimit(1) // parents before their children, and siblings in their order
	}
	for i := range r.Body.Items {
		work.Go(func() error {
			n, err := a.importNote(ctx, actor, r.Body.Items[i])
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				refused = err
				return nil // the others are written all the same
			}
			there = append(there, n)
			return nil
		})
	}
	_ = work.Wait() // no function returns an error
	if len(there) == 0 {
		return nil, refused
	}
	return noterest.ImportNotes200JSONResponse{Items: there}, nil
}

func (a *API) importNote(ctx context.Context, actor note.Actor, from noterest.NewNote) (noterest.ImportedNote, error) {
	params, err := createParams(from)
	if err != nil {
		return noterest.ImportedNote{}, err
	}
	n, _, err := a.Typing.Create(ctx, actor, params, "")
	return noterest.ImportedNote{Id: string(n.ID), TrashedAt: when(n.TrashedAt)}, err
}

// ListDeletedImports is GET /api/v1/import/deleted.
func (a *API) ListDeletedImports(ctx context.Context, _ noterest.ListDeletedImportsRequestObject) (noterest.ListDeletedImportsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	ids, err := a.Trash.DeletedImports(ctx, actor)
	return noterest.ListDeletedImports200JSONResponse{Ids: notNull(ids)}, err
}
