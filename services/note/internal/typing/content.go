package typing

import (
	"cmp"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/usage"
)

// edited is a note after a change of its content.
type edited struct {
	access   *note.Access
	happened change.Changed
	trace    string
	// typedAt is the time of the version's row in note_edits.
	typedAt time.Time
	// step means that the text before is a revision, and timed that it is one unless its author has many.
	step, timed bool
	// typingSince is null if this version is a revision of its own.
	typingSince *time.Time
	// counts are those of this version alone.
	counts counts
}

const (
	// A pause of typingPause ends a revision. Without a pause it ends after maxTyping, or after
	// minTyping when somebody else goes on.
	typingPause, maxTyping, minTyping = 10 * time.Minute, 30 * time.Minute, time.Minute
)

// edited returns the note after a change, and decides whether the text before becomes a revision: always
// if one of the two versions was not typed, and otherwise at steps that a person would recognise, and
// before more text could vanish. The edits of one version cannot delete each other's text, so they count together.
func (l *locked) edited(happened change.Changed, trace string) edited {
	e := edited{access: &l.Access, happened: happened, trace: trace, typedAt: cmp.Or(l.typedAt, l.UpdatedAt)}
	if !happened.Typed {
		e.step = true
		return e
	}
	since, now := l.typingSince, l.UpdatedAt
	e.step = since.IsZero() || happened.Cleared || l.before.by != l.UpdatedBy && now.Sub(since) >= minTyping
	e.counts = countsOf(happened.Edits)
	e.step = e.step || l.counts.plus(e.counts).needRevision()
	// A drawing is saved as another file in the place of the last one.
	e.step = e.step || e.counts.deleted > 0 && e.counts.inserted > 0 && file.IsReplaced(l.before.body, l.Body)
	// history.Text applies edits to the last revision. Those before a long pause may be deleted.
	e.step = e.step || now.Sub(l.before.at) >= history.KeepEdits
	e.timed = !e.step && (now.Sub(l.before.at) >= typingPause || now.Sub(since) >= maxTyping)
	if e.step || e.timed {
		since = now
	}
	e.typingSince = &since
	return e
}

// A null keeps the current value, so that an unchanged body is not sent. All parts of the
// statement see the notes as they were before it. The authors and the counts of the text before stay, unless it
// becomes a revision here or by keepTimed.
const (
	// The first two are optional parts of updateContents. PostgreSQL prepares a part even if it changes no row.
	withRevisions = `r as (` + history.KeepRevision + `
	from notes n where own(n.workspace_id) and n.id = any($9::uuid[])
	on conflict do nothing
), `
	withUsage = `u as (` + usage.Insert + ` values ($11, $18, $19, $20) ` + usage.OnConflictAdd + `), `

	updateContents = `e as (
	insert into note_edits (workspace_id, note_id, version, edits, created_at)
	select $11, unnest($1::uuid[]), unnest($5::int[]), unnest($8::text[]), unnest($14::timestamptz[])
)
update notes n set (
	title, body, tags, version, updated_at, updated_by, typing_since, trace_id, co_authors,
	typed_inserted, typed_deleted
) = (
	select coalesce(($2::text[])[i], n.title), coalesce(($3::text[])[i], n.body), coalesce(($4::text[])[i]::jsonb, n.tags),
		$5[i], ($6::timestamptz[])[i], ($7::uuid[])[i], ($10::timestamptz[])[i],
		nullif(($12::text[])[i], '')::uuid,
		(select array_agg(distinct a) from unnest(($13::text[])[i]::uuid[] ||
			case when not before.is_kept then n.co_authors || n.updated_by end) a where a <> $7[i]),
		least(($15::int[])[i] + case when before.is_kept then 0 else n.typed_inserted end, $17),
		least(($16::int[])[i] + case when before.is_kept then 0 else n.typed_deleted end, $17)
	from array_position($1, n.id) i, lateral (select case
		when n.id = any($9::uuid[]) then true
		when ($10::timestamptz[])[i] <> n.typing_since then exists (select from note_revisions r
			where own(r.workspace_id) and r.note_id = n.id and r.version = n.version)
		else false
	end as is_kept offset 0) before
) where own(n.workspace_id) and n.id = any($1)`

	// keepTimed keeps one revision an hour if the last eight are the same author's, from the last twelve
	// hours. A working day then leaves fewer than 20 copies of a note, however often the author pauses.
	keepTimed = history.KeepRevision + `
	from notes n where own(n.workspace_id) and n.id = $1 and (
		select count(*) < 8 or max(r.created_at) <= n.updated_at - interval '1 hour'
		from (select author_id, created_at from note_revisions
			where own(workspace_id) and note_id = n.id order by version desc limit 8) r
		where r.author_id = n.updated_by and r.created_at > n.updated_at - interval '12 hours')
	on conflict do nothing`
)

// keepChanges returns the statements for the changed notes. The last one also counts more.
func (p *plan) keepChanges(more note.Usage) (all []postgres.Statement) {
	if len(p.changes) == 0 {
		return nil
	}
	var (
		ids, by, edits, traces []string
		authors                []string // of each, an array
		titles, bodies, tags   pg.Texts
		versions               []int32
		at, typedAt            []time.Time
		steps                  []string // notes whose text before is a revision
		typing                 []*time.Time
		inserted, deleted      []int
	)
	for _, c := range p.changes {
		ids, traces = append(ids, string(c.access.ID)), append(traces, c.trace)
		titles, bodies = append(titles, c.happened.Title), append(bodies, c.happened.Body)
		tags = append(tags, c.tagsText())
		versions, at, by = append(versions, c.access.Version), append(at, c.access.UpdatedAt), append(by, string(c.access.UpdatedBy))
		edits, typing = append(edits, editsText(c.happened.Edits)), append(typing, c.typingSince)
		authors = append(authors, authorsText(c.happened.Edits))
		typedAt = append(typedAt, c.typedAt)
		inserted, deleted = append(inserted, c.counts.inserted), append(deleted, c.counts.deleted)
		if c.step {
			steps = append(steps, string(c.access.ID))
		}
		if c.timed {
			all = append(all, postgres.Statement{SQL: keepTimed, Args: []any{c.access.ID}})
		}
	}
	parts := "with "
	args := []any{
		ids, titles, bodies, tags, versions, at, by, edits, steps, typing, p.workspace, traces, authors, typedAt,
		inserted, deleted, maxVanished,
	}
	if len(steps) > 0 {
		parts += withRevisions
	}
	if more != (note.Usage{}) {
		parts += withUsage
		args = append(args, p.shard, more.Notes, more.Bytes)
	}
	return append(all, postgres.NewStatement(parts+updateContents, args...))
}

func editsText(edits []edit.Edit) string {
	if len(edits) == 0 {
		return "[]"
	}
	return postgres.JSON(edits)
}

// authorsText returns who made the edits, as an array of PostgreSQL.
func authorsText(edits []edit.Edit) string {
	ids := make([]string, 0, len(edits))
	for _, e := range edits {
		ids = append(ids, e.ActorID)
	}
	return arrayText(ids)
}

// tagsText returns the tags for a jsonb parameter, or nil to keep the current ones.
func (e *edited) tagsText() *string {
	if e.happened.Tags == nil {
		return nil
	}
	text := postgres.JSON(*e.happened.Tags)
	return &text
}

func (p *plan) keepTags(id note.ID, tags []string) {
	if len(tags) > 0 {
		p.exec(insertTags, tagArgs(p.workspace, id, tags)...)
	}
}

const insertTags = `
insert into note_tags (workspace_id, note_id, tag_key, tag)
select $1, $2, t.key, t.tag from unnest($3::text[], $4::text[]) as t (key, tag)`

func tagArgs(workspace note.WorkspaceID, id note.ID, tags []string) []any {
	keys := make([]string, len(tags))
	for i, t := range tags {
		keys[i] = note.TagKey(t)
	}
	return []any{workspace, id, keys, tags}
}
