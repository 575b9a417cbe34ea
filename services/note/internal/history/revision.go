// Package history keeps what notes were: revisions, which people read and restore, and the edits of the
// latest versions, with which later edits are merged.
package history

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Revision is an earlier version of a note.
type Revision struct {
	Version    int32
	Title      string
	Body       string
	Tags       []string
	Author     note.PersonID
	AuthorName string
	// Assistant means that the author's assistant made it.
	Assistant bool
	// CoAuthors are the others who typed since the revision before, by name, or who suggested the change.
	CoAuthors []CoAuthor
	CreatedAt time.Time
	// Trace is the id of the trace that made the version; empty if none was recorded.
	Trace string
}

// CoAuthor is somebody who typed a part of a version.
type CoAuthor struct {
	ID   note.PersonID
	Name string
	// Assistant means that it was their assistant.
	Assistant bool
}

// Credit says who had a part in a version besides its author. Such a version is a revision of its own. The JSON is how
// it is stored.
type Credit struct {
	Version int32 `json:"version"`
	// Assistant means that the author's assistant made the version.
	Assistant bool `json:"assistant,omitempty"`
	// SuggestedBy is whose suggestion the author accepted.
	SuggestedBy          note.PersonID `json:"suggestedBy,omitempty"`
	SuggestedByAssistant bool          `json:"suggestedByAssistant,omitempty"`
}

// History reads and thins the history of notes.
type History struct{ DB *postgres.DB }

// KeepRevision begins the statement that keeps the present version of notes n, which is about to
// change. It may be kept already: the releases that write data format 3 or less keep a version when they
// make it.
const KeepRevision = `
	insert into note_revisions (workspace_id, note_id, version, title, body, tags, author_id, created_at, trace_id, co_authors, credit)
	select n.workspace_id, n.id, n.version, n.title, n.body, n.tags, n.updated_by, n.updated_at, n.trace_id, ` + coAuthors + `, ` + credit

// coAuthors are those of the present version of notes n. Only a typed version has some.
const coAuthors = `case when n.typing_since is not null then n.co_authors end`

// credit is that of the present version of notes n.
const credit = `case when (n.credit ->> 'version')::int = n.version then n.credit end`

// revisionColumns also selects the present version, which is kept as a revision when it changes.
const revisionColumns = `
select r.version, r.title, %s, r.tags, r.author_id, coalesce(p.name, ''), r.created_at, coalesce(replace(r.trace_id::text, '-', ''), ''), (
	select coalesce(json_agg(json_build_object('id', a.id, 'name', coalesce(c.name, '')) order by c.name, a.id), '[]')
	from unnest(r.co_authors) a (id) left join people c on c.workspace_id = r.workspace_id and c.id = a.id),
	coalesce(r.credit, '{}'),
	coalesce((select name from people where own(workspace_id) and id = (r.credit ->> 'suggestedBy')::uuid), '')
from (
	select workspace_id, id as note_id, version, title, body, tags, updated_by as author_id, updated_at as created_at, trace_id, ` + coAuthors + ` as co_authors,
		` + credit + ` as credit
	from notes n where own(n.workspace_id)
	union all
	select r.workspace_id, r.note_id, r.version, r.title, r.body, r.tags, r.author_id, r.created_at, r.trace_id, r.co_authors, r.credit
	from note_revisions r join notes n on n.workspace_id = r.workspace_id and n.id = r.note_id and n.version > r.version
	where own(r.workspace_id)
) r left join people p on p.workspace_id = r.workspace_id and p.id = r.author_id
where r.note_id = $1 and r.version `

// Revisions returns the versions of a note without bodies, newest first.
func (s History) Revisions(ctx context.Context, actor note.Actor, id note.ID, w note.Window) (note.Page[Revision], error) {
	var found []Revision
	err := s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		n, err := access.Read(tx, actor, id, note.ToRead)
		if err != nil {
			return err
		}
		before := n.Version + 1
		if w.After != nil {
			before = w.After.Version
		}
		found, err = postgres.Rows(tx, readRevision, fmt.Sprintf(revisionColumns, "''")+`< $2 order by r.version desc limit $3`, id, before, w.Limit+1)
		return err
	})
	if err != nil {
		return note.Page[Revision]{}, fmt.Errorf("list revisions: %w", err)
	}
	return note.PageOf(found, w.Limit, func(r Revision) (Revision, note.Position) { return r, note.Position{Version: r.Version} }), nil
}

// Revision returns a version of a note.
func (s History) Revision(ctx context.Context, actor note.Actor, id note.ID, version int32) (Revision, error) {
	var r Revision
	err := s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		if err := access.Check(tx, actor, id, note.ToRead); err != nil {
			return err
		}
		var (
			found bool
			err   error
		)
		r, found, err = postgres.Row(tx, readRevision, fmt.Sprintf(revisionColumns, "r.body")+`= $2`, id, version)
		if err == nil && !found {
			err = errs.NotFound("revision-not-found", "The note has no such version, or it is not kept any more.").WithField("version")
		}
		return err
	})
	return r, err
}

func readRevision(s postgres.Scanner) (r Revision, err error) {
	var (
		tags             postgres.Texts
		others, credited []byte
		suggester        string
		c                Credit
	)
	if err := s.Scan(&r.Version, &r.Title, &r.Body, &tags, &r.Author, &r.AuthorName, &r.CreatedAt, &r.Trace, &others, &credited, &suggester); err != nil {
		return r, err
	}
	if err := errors.Join(json.Unmarshal(others, &r.CoAuthors), json.Unmarshal(credited, &c)); err != nil {
		return r, err
	}
	r.Tags, r.Assistant = tags, c.Assistant
	if c.SuggestedBy != "" && (c.SuggestedBy != r.Author || c.SuggestedByAssistant != c.Assistant) {
		r.CoAuthors = append(r.CoAuthors, CoAuthor{ID: c.SuggestedBy, Name: suggester, Assistant: c.SuggestedByAssistant})
	}
	return r, nil
}

// Expire deletes the revisions that were replaced before the given time, oldest first.
func (s History) Expire(ctx context.Context, in note.WorkspaceID, before time.Time) error {
	var since time.Time // where the next batch starts, so that remaining revisions are not read again
	return job.Repeat(ctx, func() (bool, error) {
		deleted, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (int, error) {
			n, _, err := postgres.Row(tx, func(r postgres.Scanner) (n int, err error) { return n, r.Scan(&n, &since) }, `
with old as materialized (
	select r.note_id, r.version, r.created_at from note_revisions r
	where own(r.workspace_id) and r.created_at >= $1 and r.created_at < $2 and exists (
		select from note_revisions next
		where next.workspace_id = r.workspace_id and next.note_id = r.note_id and next.version > r.version and next.created_at < $2
		union all
		select from notes n
		where n.workspace_id = r.workspace_id and n.id = r.note_id and n.version > r.version and coalesce(n.typing_since, n.updated_at) < $2)
	order by r.created_at limit $3
), gone as (
	delete from note_revisions r using old
		where own(r.workspace_id) and r.note_id = old.note_id and r.version = old.version
)
select count(*), coalesce(max(created_at), $1::timestamptz) from old`, since, before, postgres.Batch)
			return n, err
		})
		return deleted == postgres.Batch, err
	})
}
