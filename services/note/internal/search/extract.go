package search

import (
	"gorm.io/gorm"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Extractor returns the index of documents.
func Extractor() index.Extractor {
	return index.Extractor{Tables: []string{"note_search"}, Update: putDocuments}
}

const putDocument = `-- INSERT note_search
insert into note_search as s (workspace_id, note_id, version, at, title, doc)
select :'workspace'::uuid, :'note'::uuid, :'version'::int, :'at'::timestamptz, :'title'::text, :'doc'::text::tsvector
where (select true from notes where own(workspace_id) and id = :'note') -- it may have been deleted meanwhile
on conflict (workspace_id, note_id) do update
	set version = excluded.version, at = excluded.at, title = excluded.title, doc = excluded.doc
	where s.version <= excluded.version`

func putDocuments(tx *gorm.DB, in note.WorkspaceID, notes []*index.Note) ([]event.Event, error) {
	for _, n := range notes {
		document := ParseLanguages(n.Languages).Document(n.Title, n.Tags, frontmatter.AsProse(n.Body), n.Comments...)
		_, err := postgres.Exec(tx, putDocument, postgres.Named{
			"workspace": in, "note": n.ID, "version": n.Version, "at": n.At, "title": Fold(n.Title), "doc": document,
		})
		if err != nil {
			return nil, err
		}
	}
	return nil, nil
}
