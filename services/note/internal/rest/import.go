package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/imports"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/trash"
)

// maxImported is the number of notes that one request can write.
const maxImported = 100

// ImportNotes is POST /api/v1/import. Each note is written on its own, one after the other, so that
// siblings keep their order. The answer is an error only if none could be written.
func (a *API) ImportNotes(ctx context.Context, r noterest.ImportNotesRequestObject) (noterest.ImportNotesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	if n := len(r.Body.Items); n == 0 || n > maxImported {
		return nil, errs.Invalid("invalid-items", "Give 1 to 100 notes.").WithField("items")
	}
	var (
		there   []noterest.ImportedNote
		refused error
	)
	for _, item := range r.Body.Items {
		n, err := a.importNote(ctx, actor, item)
		if err != nil {
			refused = err
			continue
		}
		there = append(there, n)
	}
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
	n, existed, err := imports.Create(ctx, a.Typing, actor, withExtras(params, from.Extras), a.Threads.DB.Now())
	return noterest.ImportedNote{Id: string(n.ID), Existed: &existed, TrashedAt: when(n.TrashedAt)}, err
}

func withExtras(params note.CreateParams, extras *noterest.NoteExtras) imports.Note {
	given := valueOf(extras)
	params.Draft = valueOf(given.Draft)
	return imports.Note{
		CreateParams: params,
		Marks:        note.Marks{Pinned: valueOf(given.Pinned), Archived: valueOf(given.Archived)},
		Threads: each(valueOf(given.Threads), func(t noterest.ImportedThread) thread.Imported {
			return thread.Imported{Quote: valueOf(t.Quote), Comments: t.Comments, Resolved: valueOf(t.Resolved)}
		}),
	}
}

// ListDeletedImports is GET /api/v1/import/deleted.
func (a *API) ListDeletedImports(ctx context.Context, _ noterest.ListDeletedImportsRequestObject) (noterest.ListDeletedImportsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	all, err := a.Trash.DeletedImports(ctx, actor)
	below := each(all.BelowTrashed, func(c trash.Child) noterest.TrashedChild {
		return noterest.TrashedChild{Id: c.ID, ParentId: c.ParentID}
	})
	response := noterest.ListDeletedImports200JSONResponse{
		Ids: notNull(all.Deleted), BelowTrashed: &below, Trashed: new(notNull(all.Trashed)),
	}
	if actor.Restrictions.Below != "" {
		response.DefaultParentId = new(string(actor.Restrictions.Below))
	}
	return response, err
}

// ListMissingFiles is GET /api/v1/import/missing-files.
func (a *API) ListMissingFiles(
	ctx context.Context, r noterest.ListMissingFilesRequestObject,
) (noterest.ListMissingFilesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	ids, err := param.NoteIDs(r.Params.Ids)
	if err != nil {
		return nil, err
	}
	missing, err := a.Files.Missing(ctx, actor, ids)
	return noterest.ListMissingFiles200JSONResponse{Items: each(missing, func(m file.Missing) noterest.MissingFile {
		return noterest.MissingFile{Id: string(m.ID), NoteId: string(m.Note)}
	})}, err
}
