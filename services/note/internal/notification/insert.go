package notification

import (
	"context"
	"fmt"

	"github.com/google/uuid"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/note/internal/cause"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Each kind of cause has a statement. All leave out those who do not see the note, and those who have been notified
// of this cause. They share these parts:
const (
	commonColumns = `workspace_id, note_id, actor_id, actor_name, created_at, traceparent, person_id, id, kind`
	commonValues  = `:'workspace', :'note', :'by', :'guest', :'at', nullif(:'traceparent'::text, ''),
	t.person, t.id, t.kind`
	fromPeople  = `from unnest(:'people'::uuid[], :'ids'::uuid[], :'kinds'::text[]) as t (person, id, kind)`
	seesNote    = `(select max(role) > 0 from roles_in(:'note', t.person))`
	byThisActor = `select i.person_id from notifications i
		where own(i.workspace_id) and i.note_id = :'note' and i.actor_id = :'by'`
	atThisTime = byThisActor + ` and i.thread_id is null and i.kind = :'why' and i.created_at = :'at'`
)

// A share with a group is news only for those who see the note in no other way.
const insertForNote = `-- INSERT notifications
insert into notifications (` + commonColumns + `)
select ` + commonValues + ` ` + fromPeople + `
where t.person not in (` + atThisTime + `)
	and (select max(role) > 0 and bool_and(principal_id = :'only_by') is not false from roles_in(:'note', t.person))
returning person_id, id`

// An edit of a comment does not mention anybody again. The comment may have been deleted before a job runs.
const insertForComment = `-- INSERT notifications
insert into notifications (` + commonColumns + `, thread_id, comment_id, outcome)
select ` + commonValues + `, :'thread', :'comment', nullif(:'outcome', '') ` + fromPeople + `
where t.person not in (` + byThisActor + ` and i.thread_id = :'thread' and i.comment_id = :'comment'
		and coalesce(i.outcome, '') = :'outcome' and (i.created_at = :'at' or i.kind = 'mention'))
	and ` + seesNote + `
	and exists (select from note_threads d where own(d.workspace_id) and d.note_id = :'note' and d.id = :'thread'
		and d.comments::jsonb @> jsonb_build_array(jsonb_build_object('id', :'comment'::uuid)))
returning person_id, id`

// A mention in the text needs a line that was inserted for the person or one of their groups. Jobs of 0.6.0 know
// their lines only by the version.
const insertForMention = `-- INSERT notifications
with lines as materialized (
	select id, principal_id, is_group, task, line from note_mentions
	where own(workspace_id) and note_id = :'note'
		and case when cardinality(:'lines'::uuid[]) > 0 then id = any(:'lines') else version = :'version' end
)
insert into notifications (` + commonColumns + `, version, mention_id)
select ` + commonValues + `, :'version', line.id ` + fromPeople + `,
	lateral (select l.id from lines l where l.principal_id in (t.person, :'everybody')
			or l.is_group and (select l.principal_id = any(ids) from principals_of(t.person))
		order by l.is_group, l.task desc, l.line limit 1) line
where t.person not in (` + atThisTime + `) and ` + seesNote + `
returning person_id, id`

// insert returns the statement that notifies people, and their notifications.
func (n Notice) insert(
	ctx context.Context, in note.WorkspaceID, people []note.PersonID,
) (s postgres.Statement, added []*notev1.NotificationsAdded_Added, err error) {
	var ids, kinds []string
	for _, person := range people {
		id, err := uuid.NewV7()
		if err != nil {
			return s, nil, fmt.Errorf("id of a notification: %w", err)
		}
		ids = append(ids, id.String())
		kinds = append(kinds, string(n.People[person]))
		added = append(added, &notev1.NotificationsAdded_Added{NotificationId: id.String(), PersonId: string(person)})
	}
	return n.statement(in, postgres.Named{
		"workspace": in, "note": n.Note, "by": n.By, "guest": n.Guest, "at": n.At, "traceparent": cause.Of(ctx),
		"people": postgres.IDs(people), "ids": ids, "kinds": kinds, "why": n.Why,
	}), added, nil
}

// statement adds the arguments of this kind of cause to the common ones.
func (n Notice) statement(in note.WorkspaceID, args postgres.Named) postgres.Statement {
	switch {
	case n.Thread != "":
		args["thread"], args["comment"], args["outcome"] = n.Thread, n.Comment, n.Outcome
		return postgres.NewStatement(insertForComment, args)
	case n.Version > 0:
		args["version"], args["lines"], args["everybody"] = n.Version, n.Lines, note.Everybody(in)
		return postgres.NewStatement(insertForMention, args)
	}
	var onlyBy note.GroupID
	if n.Why == KindShare && len(n.Groups) > 0 {
		onlyBy = n.Groups[0]
	}
	args["only_by"] = postgres.NullID(onlyBy)
	return postgres.NewStatement(insertForNote, args)
}
