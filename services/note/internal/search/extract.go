package search

import (
	"fmt"
	"hash/fnv"
	"regexp"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// Somebody is still typing if a note has got several versions, and the last one within typingPause.
	typingPause = 2 * time.Second
	// maxStaleness is how long a document may stay as it is meanwhile.
	maxStaleness = 30 * time.Second
	// lookAgain counts from the last key. It is longer than the indexer's interval during typing, so that mostly a
	// further change comes first.
	lookAgain = 4 * time.Second
)

// Extractor returns the index of documents.
func Extractor() index.Extractor {
	return index.Extractor{Tables: []string{"note_search"}, Update: putDocuments}
}

func putDocuments(tx *gorm.DB, in note.WorkspaceID, notes []*index.Note) ([]event.Event, error) {
	for _, n := range notes {
		postponed, err := postponeDocument(tx, n)
		if err == nil && !postponed {
			err = putDocument(tx, in, n)
		}
		if err != nil {
			return nil, err
		}
	}
	return nil, nil
}

const upsertDocument = `-- INSERT note_search
insert into note_search as s (workspace_id, note_id, version, at, title, doc, frame)
select :'workspace'::uuid, :'note'::uuid, :'version'::int, :'at'::timestamptz, :'title'::text, :'doc'::text::tsvector,
	:'frame'::bigint
where (select true from notes where own(workspace_id) and id = :'note') -- it may have been deleted meanwhile
on conflict (workspace_id, note_id) do update
	set version = excluded.version, at = excluded.at, title = excluded.title, doc = excluded.doc, frame = excluded.frame
	where s.version <= excluded.version`

func putDocument(tx *gorm.DB, in note.WorkspaceID, n *index.Note) error {
	document := ParseLanguages(n.Languages).Document(n.Title, n.Tags, frontmatter.AsProse(n.Body), n.Comments...)
	_, err := postgres.Exec(tx, upsertDocument, postgres.Named{
		"workspace": in, "note": n.ID, "version": n.Version, "at": n.At, "title": fold.Text(n.Title), "doc": document,
		"frame": frameOf(n),
	})
	return err
}

// The version advances, because mentions depend on it. No index has that column, so the terms are not written again.
const advanceVersion = `-- UPDATE note_search
with postponed as (
	update note_search set version = :'version'
	where own(workspace_id) and note_id = :'note' and frame = :'frame'
		and version between 1 and :'version' - 2 and at > :'oldest'
	returning workspace_id, note_id
)
insert into note_search_queue (workspace_id, note_id, due_at)
select workspace_id, note_id, now() + make_interval(secs => :'seconds') from postponed`

// postponeDocument marks a note for later if only its body has changed, and somebody is still typing in it.
// Writing a document costs many times as much as the keystrokes do.
func postponeDocument(tx *gorm.DB, n *index.Note) (bool, error) {
	pause := time.Since(n.At).Abs()
	if !n.IsEdited || pause > typingPause {
		return false, nil
	}
	marks, err := postgres.Exec(tx, advanceVersion, postgres.Named{
		"note": n.ID, "version": n.Version, "frame": frameOf(n),
		"oldest": n.At.Add(-maxStaleness), "seconds": (lookAgain - pause).Seconds(),
	})
	return marks > 0, err
}

// noteAddress matches what the document needs for backlinks.
var noteAddress = regexp.MustCompile(`/n/[0-9a-fA-F-]{36}`)

// frameOf returns a hash of all that a document is made of, except for the body's words.
func frameOf(n *index.Note) int64 {
	sum := fnv.New64a()
	links := noteAddress.FindAllString(n.Body, -1)
	_, _ = fmt.Fprintf(sum, "%q %q %q %q %q", n.Languages, n.Title, n.Tags, n.Comments, links) // it cannot fail
	return int64(sum.Sum64() >> 1)
}
