package thread

import (
	"cmp"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"
	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// row is a Thread as it is stored.
type row struct {
	WorkspaceID                         note.WorkspaceID `gorm:"primaryKey"`
	NoteID                              note.ID          `gorm:"primaryKey"`
	ID                                  ID               `gorm:"primaryKey"`
	Revision                            int32
	Quote                               string
	AnchorVersion, AnchorFrom, AnchorTo *int32
	AnchorGone, AnchorVacant            bool
	AnchorWords                         string
	Comments                            string  // JSON
	PublicComments                      string  // JSON: Comment.Public by the ids of comments
	Suggestion                          *string // JSON
	CreatedAt                           time.Time
	ResolvedAt                          sql.NullTime
	ResolvedBy                          *note.PersonID
}

// TableName implements gorm's interface.
func (row) TableName() string { return "note_threads" }

func rowOf(in note.WorkspaceID, id note.ID, t *Thread) *row {
	r := &row{
		WorkspaceID: in, NoteID: id, ID: t.ID, Revision: t.Revision, Quote: t.Quote, Comments: postgres.JSON(t.Comments),
		CreatedAt: t.CreatedAt, ResolvedAt: postgres.NullTime(t.ResolvedAt), ResolvedBy: postgres.NullID(t.ResolvedBy),
	}
	public := map[CommentID]bool{}
	for _, c := range t.Comments {
		if c.Public != nil {
			public[c.ID] = *c.Public
		}
	}
	r.PublicComments = postgres.JSON(public)
	if t.Suggestion != nil {
		r.Suggestion = new(postgres.JSON(t.Suggestion))
	}
	r.AnchorVersion, r.AnchorFrom, r.AnchorTo = place(t.Anchor)
	if a := t.Anchor; a != nil {
		r.AnchorWords, r.AnchorGone, r.AnchorVacant = a.Words, a.Gone, a.Vacant
	}
	return r
}

// load returns the stored threads of a note, oldest first, or one of them.
func load(tx *gorm.DB, id note.ID, thread ID) ([]Thread, error) {
	var rows []row
	if err := tx.Where(&row{NoteID: id, ID: thread}).Order("created_at, id").Find(&rows).Error; err != nil {
		return nil, err
	}
	all := make([]Thread, len(rows))
	for i, r := range rows {
		t := Thread{ID: r.ID, Revision: r.Revision, Quote: r.Quote, CreatedAt: r.CreatedAt, ResolvedAt: r.ResolvedAt.Time}
		if r.AnchorVersion != nil {
			t.Anchor = &Anchor{Version: *r.AnchorVersion, From: int(*r.AnchorFrom), To: int(*r.AnchorTo), Words: r.AnchorWords, Gone: r.AnchorGone, Vacant: r.AnchorVacant}
		}
		if r.ResolvedBy != nil {
			t.ResolvedBy = *r.ResolvedBy
		}
		if err := json.Unmarshal([]byte(r.Comments), &t.Comments); err != nil {
			return nil, fmt.Errorf("comments of thread %s: %w", r.ID, err)
		}
		var public map[CommentID]*bool
		if err := json.Unmarshal([]byte(r.PublicComments), &public); err != nil {
			return nil, fmt.Errorf("public comments of thread %s: %w", r.ID, err)
		}
		for j, c := range t.Comments {
			t.Comments[j].Public = public[c.ID]
		}
		if r.Suggestion != nil {
			if err := json.Unmarshal([]byte(*r.Suggestion), &t.Suggestion); err != nil {
				return nil, fmt.Errorf("suggestion of thread %s: %w", r.ID, err)
			}
		}
		all[i] = t
	}
	return all, nil
}

// read returns the threads of a note, or one of them, with names, and anchors in the present text.
func read(tx *gorm.DB, n *note.Note, thread ID) ([]Thread, error) {
	all, err := followed(tx, n, thread, longWay)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	people := []note.PersonID{n.Owner} // without any, Names would read all
	for i := range all {
		people = append(people, all[i].people()...)
		all[i].compare(n)
	}
	slices.Sort(people)
	names, err := directory.Names(tx, slices.Compact(people)...)
	for i := range all {
		all[i].Names = names
	}
	return all, err
}

func readOne(tx *gorm.DB, n *note.Note, thread ID) (Thread, error) {
	all, err := read(tx, n, thread)
	if err != nil || len(all) == 0 {
		return Thread{}, cmp.Or(err, ErrNoThread())
	}
	return all[0], nil
}

// usage is what threads count towards the limits of their note.
type usage struct {
	Threads int
	Bytes   int64
}

// usageOf sums the threads that a query selects.
func usageOf(threads *gorm.DB) (u usage, err error) {
	const bytes = "coalesce(sum(octet_length(comments) + coalesce(octet_length(suggestion), 0)), 0)"
	err = threads.Model(&row{}).Select("count(*) as threads, " + bytes + " as bytes").Scan(&u).Error
	return u, err
}

// checkRoom checks the limits of the note with this thread. Conflicts may have exceeded the number of threads.
func (r *row) checkRoom(tx *gorm.DB, isNew bool) error {
	others, err := usageOf(tx.Where("note_id = ? and id <> ?", r.NoteID, r.ID))
	if err != nil {
		return err
	}
	if !isNew {
		others.Threads = 0
	}
	return checkLimits(others.Threads+1, others.Bytes+int64(r.size()))
}

// size returns the bytes of what people wrote.
func (r *row) size() int {
	if r.Suggestion == nil {
		return len(r.Comments)
	}
	return len(r.Comments) + len(*r.Suggestion)
}

func threadForEvent(t *Thread) *notev1.Thread {
	m := &notev1.Thread{
		Quote: t.Quote, CreatedAt: timestamppb.New(t.CreatedAt), ResolvedAt: timestamp(t.ResolvedAt),
		ResolvedBy: string(t.ResolvedBy), ResolvedByName: t.Names[t.ResolvedBy],
	}
	if a := t.Anchor; a.Shown() {
		m.Anchor = &notev1.Thread_Anchor{Version: a.Version, From: int32(a.From), To: int32(a.To)} //nolint:gosec // a text has at most 1 MiB
	}
	if s := t.Suggestion; s != nil {
		m.Replacement, m.Replaces, m.Accepted, m.Outdated = &s.Replacement, s.Words, s.Accepted, s.Outdated
		m.Companions = postgres.IDs(s.Companions())
		m.Conflict, m.CanKeepBoth = t.IsConflict(), t.CanKeepBoth()
	}
	for _, c := range t.Comments {
		one := &notev1.Thread_Comment{
			Id: string(c.ID), AuthorId: string(c.Author), AuthorName: t.AuthorOf(c), Guest: c.Guest != "", Assistant: c.Assistant, Body: c.Body,
			CreatedAt: timestamppb.New(c.CreatedAt), EditedAt: timestamp(c.EditedAt), Public: c.Public,
		}
		for _, r := range c.Reactions {
			one.Reactions = append(one.Reactions, &notev1.Thread_Reaction{Emoji: r.Emoji, UserIds: postgres.IDs(r.By)})
		}
		m.Comments = append(m.Comments, one)
	}
	return m
}

// timestamp returns nil for the zero time.
func timestamp(t time.Time) *timestamppb.Timestamp {
	if t.IsZero() {
		return nil
	}
	return timestamppb.New(t)
}
