// Package backup is this service's part of workspace archives: it writes a workspace's rows, files and
// pages, and fills a new workspace with them. Package archive describes the format.
package backup

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/google/uuid"
	"golang.org/x/time/rate"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/dataid"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/export"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/webhook"
)

// Archive implements transfer.Store.
type Archive struct {
	DB      *postgres.DB
	Storage *storage.Storage
	// Limit is in bytes a second, for the files and pages of all dumps together.
	Limit *rate.Limiter
	State transfer.State
	// JobsToCome returns the jobs of an errand that the service has yet to process.
	JobsToCome func(*gorm.DB, event.Event) ([]job.Job, error)
	// WebhooksDisabled is the service's setting, which a move checks.
	WebhooksDisabled bool
}

// Describe implements transfer.Store.
func (a Archive) Describe(ctx context.Context, _, workspace string) (d transfer.Description, err error) {
	for _, t := range slices.Concat(copied(), Archived(), earlier()) {
		d.Entries = append(d.Entries, transfer.TableEntry(t.Name))
	}
	d.Entries = append(d.Entries, jobsEntry, earlierJobsEntry, filesFolder)
	d.WebhooksDisabled = a.WebhooksDisabled
	if workspace == "" {
		return d, nil
	}
	err = a.DB.InWorkspace(ctx, workspace, func(tx *gorm.DB) error {
		if d.Data, err = dataid.Read(tx, workspace); err != nil {
			return err
		}
		if d.Indexing, err = index.IsRestoring(tx); err != nil {
			return err
		}
		d.Webhooks, err = webhook.Count(tx)
		d.HasWebhooks = d.Webhooks > 0
		return err
	})
	return d, err
}

// filesFolder has a folder for each content, because files with equal content share it.
const filesFolder = "files/"

// Dump implements transfer.Store. Only data/ is read in one snapshot: as long as it is open, PostgreSQL
// keeps every version of each row, and changes take longer and longer. So a note's page may be newer
// than its data.
func (a Archive) Dump(ctx context.Context, of transfer.Request, begun func() error, to transfer.Writer) error {
	workspace := of.Workspace
	release, err := a.Storage.Keep(ctx, note.WorkspaceID(workspace))
	if err != nil {
		return err
	}
	defer release()
	pages, contents, err := a.dumpData(ctx, of, begun, to)
	if err != nil {
		return err
	}
	to = &limited{ctx: ctx, bytes: a.Limit, to: to} // not before: it would keep the snapshot open
	if err := a.dumpFiles(ctx, workspace, contents, to); err != nil {
		return fmt.Errorf("files: %w", err)
	}
	if err := a.dumpPages(ctx, workspace, pages, to); err != nil {
		return fmt.Errorf("notes as Markdown: %w", err)
	}
	return nil
}

// dumpData writes the tables, and names everything that follows.
func (a Archive) dumpData(
	ctx context.Context, of transfer.Request, begun func() error, to transfer.Writer,
) (pages *export.Pages, contents []content, err error) {
	err = a.DB.Snapshot(ctx, of.Workspace, func(tx *gorm.DB) error {
		if err := begun(); err != nil {
			return err
		}
		for _, t := range Archived() {
			w, err := to.Create(transfer.TableEntry(t.Name), time.Time{})
			if err != nil {
				return err
			}
			if err := t.Dump(tx, w); err != nil {
				return err
			}
		}
		w, err := to.Create(jobsEntry, time.Time{})
		if err != nil {
			return err
		}
		if err := dumpJobs(tx, w); err != nil {
			return fmt.Errorf("read the jobs: %w", err)
		}
		if err := a.dumpErrands(tx, of.Errands, w); err != nil {
			return fmt.Errorf("add the jobs of events that are on their way: %w", err)
		}
		if pages, err = export.NamePages(tx); err != nil {
			return err
		}
		contents, err = nameContents(tx, pages)
		return err
	})
	return pages, contents, err
}

func (a Archive) dumpFiles(ctx context.Context, workspace string, contents []content, to transfer.Writer) error {
	for _, c := range contents {
		w, err := to.Create(c.path, c.created)
		if err != nil {
			return err
		}
		if _, err := io.Copy(w, a.Storage.Content(ctx, note.WorkspaceID(workspace), c.id, c.size)); err != nil {
			return err
		}
	}
	return nil
}

// content is what files have in common that are equal.
type content struct {
	id, path string
	size     int64
	created  time.Time
}

// nameContents names each content after the first file that has it.
func nameContents(tx *gorm.DB, pages *export.Pages) (all []content, err error) {
	var files []file.File
	err = tx.Select("id", "content_id", "name", "size", "created_at").
		Where("received = size").Order("content_id, id").Find(&files).Error
	for _, f := range files {
		if last := len(all) - 1; last >= 0 && all[last].id == f.ContentID {
			pages.Share(f.ID, all[last].path)
			continue
		}
		path := pages.AddFile(f.ID, filesFolder+f.ContentID+"/", f.Name)
		all = append(all, content{id: f.ContentID, path: path, size: f.Size, created: f.CreatedAt})
	}
	return all, err
}

// dumpPages writes the notes for people, those that pages has.
func (a Archive) dumpPages(ctx context.Context, workspace string, pages *export.Pages, to transfer.Writer) error {
	const atOnce = 20 // notes, which may be long
	names, err := postgres.Get(ctx, a.DB, note.WorkspaceID(workspace), func(tx *gorm.DB) (map[note.PersonID]string, error) { return directory.Names(tx) })
	if err != nil {
		return err
	}
	for last := note.ID(uuid.Nil.String()); ; {
		var all []page
		if err := a.DB.InWorkspace(ctx, workspace, func(tx *gorm.DB) (err error) {
			all, err = postgres.Rows(tx, func(s postgres.Scanner) (page, error) { return readPage(s, names) }, `
select n.id, n.title, n.body, n.tags, n.owner_id, n.created_at, n.updated_at, (
	select json_agg(json_build_object('Quote', t.quote, 'ResolvedAt', t.resolved_at, 'Comments', t.comments::json, 'Suggestion', t.suggestion::json) order by t.created_at, t.id)
	from note_threads t where t.workspace_id = n.workspace_id and t.note_id = n.id)
from notes n where own(n.workspace_id) and n.id > $1 order by n.id limit $2`, last, atOnce)
			return err
		}); err != nil || len(all) == 0 {
			return err
		}
		for _, p := range all {
			last = p.ID
			path, text := pages.Write(&p.Access, p.threads)
			if path == "" {
				continue // newer than the rest of the archive
			}
			w, err := to.Create(path, p.UpdatedAt)
			if err != nil {
				return err
			}
			if _, err := io.WriteString(w, text); err != nil {
				return err
			}
		}
	}
}

type page struct {
	note.Access
	threads []thread.Thread
}

func readPage(s postgres.Scanner, names map[note.PersonID]string) (p page, err error) {
	var (
		tags       postgres.Texts
		discussion []byte
	)
	if err := s.Scan(&p.ID, &p.Title, &p.Body, &tags, &p.Owner, &p.CreatedAt, &p.UpdatedAt, &discussion); err != nil {
		return p, err
	}
	p.Tags, p.OwnerName = tags, names[p.Owner]
	if discussion != nil {
		if err := json.Unmarshal(discussion, &p.threads); err != nil {
			return p, fmt.Errorf("comments on note %s: %w", p.ID, err)
		}
	}
	for i := range p.threads {
		p.threads[i].Names = names
	}
	return p, nil
}
