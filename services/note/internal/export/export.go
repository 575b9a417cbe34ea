// Package export writes a person's notes as a zip file of Markdown, which Obsidian and other programs
// open with working links.
//
// It guarantees:
//   - It holds one note and one piece of a file in memory, however many there are.
//   - Each note begins with its title, tags, dates, id, position, marks, comments and properties, from which
//     an import restores them. Its children are in a folder of its name.
//   - An export is in the workspace's audit log before its first byte is written.
//   - Only what does not exist for the person is left out. After any other error the zip file has no end.
//   - Every system can unpack the names, and no two of them are equal.
package export

import (
	"archive/zip"
	"context"
	"fmt"
	"io"
	"regexp"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/thread"
)

// Exporter contains the use case. It has no state of its own.
type Exporter struct {
	DB        *postgres.DB
	Files     file.Store
	Admission *admission.Controller
}

// Archive is what will be written.
type Archive struct {
	from  *Exporter
	actor note.Actor
	*layout
}

// All returns an archive of all notes that the actor sees.
func (e *Exporter) All(ctx context.Context, actor note.Actor) (*Archive, error) {
	if top := actor.Restrictions.Below; top != "" {
		return e.Branch(ctx, actor, top)
	}
	return e.archive(ctx, actor, "", `select id from notes_of($1)`)
}

// Branch returns an archive of a note and the notes below it, with their files.
func (e *Exporter) Branch(ctx context.Context, actor note.Actor, id note.ID) (*Archive, error) {
	if _, err := (access.Notes{DB: e.DB}).Read(ctx, actor, id, note.ToRead); err != nil {
		return nil, err
	}
	return e.archive(ctx, actor, id, `select note_id from (`+access.Below("$2", "$1")+`) below`, id)
}

// One returns an archive of a single note with its files.
func (e *Exporter) One(ctx context.Context, actor note.Actor, id note.ID) (*Archive, error) {
	if _, err := (access.Notes{DB: e.DB}).Read(ctx, actor, id, note.ToRead); err != nil {
		return nil, err
	}
	return e.archive(ctx, actor, id, `select $2::uuid`, id)
}

// archive returns the notes of a query, whose first parameter is the actor.
func (e *Exporter) archive(ctx context.Context, actor note.Actor, audited note.ID, query string, args ...any) (*Archive, error) {
	entries, err := postgres.Get(ctx, e.DB, actor.Workspace, func(tx *gorm.DB) ([]entry, error) {
		return readEntries(tx, `case n.owner_id when $1 then '' else 'Shared/' end`, `n.id = any(array(`+query+`)) and n.trashed_at is null`,
			append([]any{actor.Person}, args...)...)
	})
	if err != nil {
		return nil, fmt.Errorf("list the notes to export: %w", err)
	}
	return &Archive{from: e, actor: actor, layout: newLayout(entries)}, change.Exported(ctx, e.DB, actor, audited)
}

// Write writes the zip file. Notes that disappear meanwhile are left out.
func (a *Archive) Write(ctx context.Context, to io.Writer) error {
	ctx = pg.PlannedOnce(ctx)
	z := zip.NewWriter(to)
	for _, id := range a.notes {
		one, threads, err := a.read(ctx, id)
		if errs.KindOf(err) == errs.KindNotFound {
			continue
		}
		if err != nil {
			return err
		}
		if err := a.writeNote(ctx, z, &one, threads); err != nil {
			return fmt.Errorf("export note %s: %w", one.ID, err)
		}
	}
	return z.Close()
}

// read returns a note with its threads, from one transaction.
func (a *Archive) read(ctx context.Context, id note.ID) (n note.Access, threads []thread.Thread, err error) {
	err = a.from.DB.In(ctx, a.actor.Workspace, func(tx *gorm.DB) (err error) {
		if n, err = access.Read(tx, a.actor, id, note.ToRead); err != nil {
			return err
		}
		if threads, err = thread.Of(tx, &n.Note); err != nil || a.paths[n.Parent] != "" {
			return err
		}
		above, err := access.ReadPath(tx, id) // a draft above it is not in the archive
		n.Draft = above.HasDraft()
		return err
	})
	return n, threads, err
}

func (a *Archive) writeNote(ctx context.Context, z *zip.Writer, n *note.Access, threads []thread.Thread) error {
	path := a.paths[n.ID]
	body, files, err := a.relinkWithFiles(ctx, path, n.Body)
	if err != nil {
		return err
	}
	w, err := z.CreateHeader(&zip.FileHeader{Name: path, Method: zip.Deflate, Modified: n.UpdatedAt})
	if err != nil {
		return err
	}
	if _, err := io.WriteString(w, withFrontMatter(n, a.positions[n.ID], threads, body)); err != nil {
		return err
	}
	for _, f := range files {
		if err := writeFile(z, f); err != nil {
			return fmt.Errorf("file %s: %w", f.ID, err)
		}
	}
	return nil
}

func writeFile(z *zip.Writer, f attachment) error {
	method := zip.Deflate
	if compressed.MatchString(f.Type) {
		method = zip.Store
	}
	w, err := z.CreateHeader(&zip.FileHeader{Name: f.path, Method: method, Modified: f.CreatedAt})
	if err != nil {
		return err
	}
	_, err = io.Copy(w, f.content)
	return err
}

// compressed matches types that zip makes no smaller.
var compressed = regexp.MustCompile(`^(?:image/(?:png|jpeg|gif|webp|avif|heic)|video/|audio/|application/(?:zip|x-gzip|pdf))`)
