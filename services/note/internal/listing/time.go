package listing

import (
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// firstLook is how many of the newest notes are checked before anything is counted, and at least
	// looksPerItem for each note of the page.
	firstLook, looksPerItem = 600, 6
	// fewNotes is the number of candidates up to which all of them are read. With more, a page is among
	// the newest secondLook notes of a million, unless they are all old.
	fewNotes, secondLook = 6_000, 20_000
)

// ByTime returns the positions of a page, and one more if there is a next one.
//
// It starts from the workspace's newest notes, or from the candidates: the notes of the person, of the tree or of
// the tag. Which is faster depends on how many notes the person sees, and PostgreSQL does not know that when it
// plans. So ByTime counts.
func (l Lister) ByTime() ([]note.Position, error) {
	args, newest := l.Args(), amongNewest
	if l.View == ViewTrash {
		newest = amongNewestInTrash
	}
	args["limit"], args["look"] = l.Limit+1, max(firstLook, l.Limit*looksPerItem)
	found, err := postgres.Rows(l.tx, scanTime, newest, args)
	if err != nil || len(found) > l.Limit {
		return found, err
	}
	source, isFew, err := l.smallSource()
	if err != nil {
		return nil, err
	}
	if !isFew {
		args["look"] = secondLook
		found, err = postgres.Rows(l.tx, scanTime, newest, args)
		if err != nil || len(found) > l.Limit {
			return found, err
		}
	}
	args["source"] = source
	return postgres.Rows(l.tx, scanTime, amongCandidates, args)
}

func scanTime(s postgres.Scanner) (p note.Position, err error) {
	err = s.Scan(&p.ID, &p.At)
	return p, err
}

const amongNewest = `-- SELECT notes
select n.id, n.updated_at from (
	select id, updated_at, owner_id, created_by from notes where own(workspace_id) and trashed_at is null
		and updated_at >= :'since' and (updated_at, id) < (:'before'::timestamptz, :'before_id'::uuid)
	order by updated_at desc, id desc limit :'look') n
where case when (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
	and (select max(role) from roles_in(n.id, :'person')) > 0 then (select * from has_terms(n.id, :'terms')) end
order by n.updated_at desc, n.id desc limit :'limit'`

const amongNewestInTrash = `-- SELECT notes
select n.id, n.updated_at from (
	select id, updated_at, owner_id, created_by from notes
	where own(workspace_id) and trashed_at is not null and (owner_id = :'person' or trashed_by = :'person')
		and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection')
		and updated_at >= :'since' and (updated_at, id) < (:'before'::timestamptz, :'before_id'::uuid)
	order by updated_at desc, id desc limit :'look') n
where case when (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
	and (select max(role) from roles_in(n.id, :'person')) > 0 then (select * from has_terms(n.id, :'terms')) end
order by n.updated_at desc, n.id desc limit :'limit'`

const amongCandidates = `-- SELECT notes
select n.id, n.updated_at from (
	select n.* from (select distinct id from candidates_of(:'source', :'person', :'selection')) c, lateral (
		select id, updated_at, owner_id, created_by from notes where own(workspace_id) and id = c.id
			and fits_trash(trashed_at, trashed_with, owner_id, trashed_by, :'person', :'selection')
			and updated_at >= :'since' and (updated_at, id) < (:'before'::timestamptz, :'before_id'::uuid) offset 0) n
	order by n.updated_at desc, n.id desc offset 0) n
where case when (select * from is_selected(n.id, n.owner_id, n.created_by, :'person', :'selection'))
	and (select max(role) from roles_in(n.id, :'person')) > 0 then (select * from has_terms(n.id, :'terms')) end
order by n.updated_at desc, n.id desc limit :'limit'`
