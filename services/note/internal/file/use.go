package file

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// NewIn returns the files whose addresses are in a text, and were not in the text before. It runs for each typed
// version, so it does not parse. A note thus has a file also while the Markdown around it is half typed.
func NewIn(text, before string) (ids []string) {
	has := markdown.Candidates(text, markdown.File)
	if len(has) == 0 {
		return nil
	}
	had := markdown.Candidates(before, markdown.File)
	for id := range has {
		if !had[id] {
			ids = append(ids, id)
		}
	}
	return ids
}

// IsReplaced reports whether a text has lost the address of a file, and got that of another.
func IsReplaced(before, after string) bool {
	return len(NewIn(after, before)) > 0 && len(NewIn(before, after)) > 0
}

// use says that a note has a file that was added to another note.
type use struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	NoteID      note.ID          `gorm:"primaryKey"`
	FileID      string           `gorm:"primaryKey"`
}

// TableName implements gorm's interface.
func (use) TableName() string { return "file_uses" }

// NotesOf returns a query for the notes (note_id) that have the file in a row of note_files.
func NotesOf(f string) string {
	return `select ` + f + `.note_id
		union all select note_id from file_uses where own(workspace_id) and file_id = ` + f + `.id`
}

// filesOf returns a query for the files of a note. It has the parameter twice.
func filesOf(id string) string {
	return `select id from note_files where own(workspace_id) and note_id = ` + id + `
		union all select file_id from file_uses where own(workspace_id) and note_id = ` + id
}

// mayRead returns the condition that a person sees one of the notes that have the file f. below is null, or the note
// that restrictions them.
func mayRead(f, person, below string) string {
	return `exists (select from (` + NotesOf(f) + `) has where ` + access.Shown("has.note_id", person) + `
	and (` + below + `::uuid is null or ` + access.Within("has.note_id", below+"::uuid") + `))`
}

// Source says which files a text may bring into a note.
type Source struct {
	// Reader has written or copied the text, and must be able to read the files. Below is the subtree
	// to which their token is restricted, if any.
	Reader note.PersonID
	Below  note.ID
	// Note is set if the text is copied from there. Only its files count then, because somebody else
	// may have written the address of one that only Reader can read.
	Note note.ID
}

// Use returns the statement that gives a note those of the files in its text that their source allows.
func Use(in note.WorkspaceID, id note.ID, from Source, files []string) postgres.Statement {
	return postgres.NewStatement(`
insert into file_uses (workspace_id, note_id, file_id)
select $1, $2, f.id from unnest($4::uuid[]) i (id),
	lateral (select id, note_id from note_files where own(workspace_id) and id = i.id offset 0) f
where f.note_id <> $2 and `+mayRead("f", "$3", "$5")+` and ($6::uuid is null or $6 in (`+NotesOf("f")+`))
on conflict do nothing`, in, id, from.Reader, files, postgres.NullID(from.Below), postgres.NullID(from.Note))
}

func readable(tx *gorm.DB, actor note.Actor, id ID) (File, error) {
	f, found, err := postgres.Take[File](tx.Where("id = ?", id).
		Where(mayRead("note_files", "(@person)", "(@below)"), sql.Named("person", actor.Person), sql.Named("below", postgres.NullID(actor.Restrictions.Below))))
	if err != nil || !found {
		return File{}, cmp.Or(err, ErrNotFound())
	}
	return f, nil
}

// Has reports whether a note has a file.
func (s Store) Has(ctx context.Context, in note.WorkspaceID, n note.ID, id ID) (bool, error) {
	return postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (bool, error) {
		return postgres.Exists(tx.Model(&File{}).Where("id = ? and ? in ("+NotesOf("note_files")+")", id, n))
	})
}

// NotesDeleted deletes the files of deleted notes that no other note has, and gives each of the
// others to a note that has it. The clean-up deletes the contents.
func NotesDeleted(tx *gorm.DB, ids []string) error {
	files, err := postgres.Rows(tx, postgres.Value[string], `
with used as (delete from file_uses where own(workspace_id) and note_id = any($1::uuid[]) returning file_id)
select file_id from used union select id from note_files where own(workspace_id) and note_id = any($1::uuid[])`, ids)
	if err == nil && len(files) > 0 {
		alive := tx.Model(&postgres.Note{}).Select("true").Where("id = has.note_id")
		err = tx.Where("id = any(?::uuid[])", postgres.Array(files)).
			Where("not exists (select from ("+NotesOf("note_files")+") has where (?))", alive).Delete(&File{}).Error
	}
	if err == nil && len(files) > 0 {
		heir := tx.Model(&use{}).Select("note_id").Where("file_id = note_files.id").Order("note_id").Limit(1)
		err = tx.Model(&File{}).Where("note_id = any(?::uuid[])", postgres.Array(ids)).
			Update("note_id", gorm.Expr("coalesce((?), note_id)", heir)).Error
	}
	if err != nil {
		return fmt.Errorf("delete the files of note %s: %w", ids[0], err)
	}
	return nil
}
