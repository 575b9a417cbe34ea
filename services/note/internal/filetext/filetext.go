// Package filetext keeps the texts of files for the search. Package extract reads them, and package search finds them.
//
// It guarantees:
//   - Each content is read once in a workspace, and again only for other languages.
//   - A replica reads one file at a time, the newest first, and workspaces take turns.
//   - A file that cannot be read delays no other.
//   - The texts are derived: archives do not have them, and they are deleted with the last file of their content.
package filetext

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/extract"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/telemetry"
)

const (
	// turnLength is the time after which a workspace begins no further file before others have had their turn.
	turnLength = 10 * time.Second
	// filesPerTurn are read in a random order, so that two replicas rarely read the same one.
	filesPerTurn = 50
	// roomPause is how long the job waits for memory or for room on the disk.
	roomPause = 10 * time.Minute
)

// Extract is the job that reads the files of a workspace whose text is missing.
type Extract struct{}

// Kind implements job.Job.
func (Extract) Kind() string { return "extract-texts" }

// Queue implements job.Job. It has one worker.
func (Extract) Queue() string { return "extract" }

// Later adds the job.
func Later(tx *gorm.DB) error { return job.AddUnlessWaiting(tx, Extract{}, 0) }

// Tables returns those of this package.
func Tables() []string { return []string{"file_texts", "file_parts"} }

type text struct {
	WorkspaceID note.WorkspaceID
	Hash        []byte
	Outcome     extract.Outcome
	Languages   string
	Terms       string
}

// TableName implements gorm's interface.
func (text) TableName() string { return "file_texts" }

type part struct {
	WorkspaceID note.WorkspaceID
	Hash        []byte
	Number      int
	Page        int
	Sheet       string
	Text        string
	Terms       string
}

// TableName implements gorm's interface.
func (part) TableName() string { return "file_parts" }

// content is one whose text is missing.
type content struct {
	ContentID string
	Hash      []byte
	Type      string
	Size      int64
}

// Texts runs the job.
type Texts struct {
	DB      *postgres.DB
	Storage *storage.Storage
	// Terms returns the tsvector of all texts, and that of each. It ends at the first text that does not fit.
	Terms func(languages string, texts []string) (all string, each []string)
	// Cache is the argument of extract.Text.
	Cache string
	// LacksMemory is the result of CheckMemory.
	LacksMemory error
	Log         *slog.Logger
}

// Extract runs the job.
func (t Texts) Extract(ctx context.Context, in note.WorkspaceID, _ Extract) error {
	missing, languages, err := t.missing(ctx, in)
	if err != nil || len(missing) == 0 {
		return err
	}
	const mostRows = 32 << 20 // bytes, of one file
	if err := errors.Join(t.LacksMemory, t.Storage.CheckRoom(mostRows)); err != nil {
		t.Log.WarnContext(ctx, "files are not searchable yet", telemetry.WorkspaceID(in), telemetry.Err(err))
		return job.Postpone(roomPause)
	}
	rand.Shuffle(len(missing), func(i, j int) { missing[i], missing[j] = missing[j], missing[i] })
	began, done := time.Now(), 0
	for _, c := range missing {
		if failure := t.extract(ctx, in, c, languages); failure != nil {
			err = fmt.Errorf("read content %s: %w", c.ContentID, failure)
		} else {
			done++
		}
		if time.Since(began) > turnLength {
			break
		}
	}
	switch {
	case done == 0:
		return err
	case done < len(missing) || done == filesPerTurn:
		return job.Postpone(0)
	}
	return nil
}

func (t Texts) missing(ctx context.Context, in note.WorkspaceID) (all []content, languages string, _ error) {
	err := t.DB.In(ctx, in, func(tx *gorm.DB) error {
		w, err := directory.ThisWorkspace(tx)
		if err != nil || w.Deleted {
			return err
		}
		languages = w.SearchLanguages
		known := tx.Model(&text{}).Select("true").Where("hash = note_files.hash and languages = ?", languages)
		return tx.Table("note_files").Select("content_id, hash, type, size").
			Where("received = size and type like any(?::text[])", postgres.Array(extract.Types())).
			Where("not exists (?)", known).Group("content_id, hash, type, size").
			Order("max(created_at) desc").Limit(filesPerTurn).Find(&all).Error
	})
	return all, languages, err
}

func (t Texts) extract(ctx context.Context, in note.WorkspaceID, c content, languages string) error {
	f := extract.File{Type: c.Type, Size: c.Size, Content: t.Storage.Content(ctx, in, c.ContentID, c.Size)}
	found, outcome, err := extract.Text(ctx, f, t.Cache)
	if err != nil {
		return err
	}
	texts := make([]string, len(found))
	for i, p := range found {
		texts[i] = p.Words()
	}
	all, each := t.Terms(languages, texts)
	if len(each) < len(found) {
		outcome = extract.Partial
	}
	parts := make([]part, len(each))
	for i, p := range found[:len(each)] {
		parts[i] = part{in, c.Hash, i, p.Page, p.Sheet, p.Text, each[i]}
	}
	whole := text{in, c.Hash, outcome, languages, all}
	return t.DB.In(ctx, in, func(tx *gorm.DB) error { return save(tx, whole, parts) })
}

// save replaces a text. Its row makes another replica wait.
func save(tx *gorm.DB, whole text, parts []part) error {
	const partsPerStatement = 20
	replace := clause.OnConflict{
		Columns:   []clause.Column{{Name: "workspace_id"}, {Name: "hash"}},
		DoUpdates: clause.AssignmentColumns([]string{"outcome", "languages", "terms"}),
	}
	if err := tx.Clauses(replace).Create(&whole).Error; err != nil {
		return err
	}
	if err := tx.Where("hash = ?", whole.Hash).Delete(&part{}).Error; err != nil || len(parts) == 0 {
		return err
	}
	return tx.CreateInBatches(parts, partsPerStatement).Error
}

// Outcomes returns how much of each content was read, by its hash. Those that wait are missing.
func Outcomes(tx *gorm.DB, hashes [][]byte) (map[string]extract.Outcome, error) {
	all := map[string]extract.Outcome{}
	err := postgres.Each(tx, func(s postgres.Scanner) error {
		var t text
		err := s.Scan(&t.Hash, &t.Outcome)
		all[string(t.Hash)] = t.Outcome
		return err
	}, `select hash, outcome from file_texts where own(workspace_id) and hash = any($1::bytea[])`, hashes)
	return all, err
}

// ForgetUnused deletes the texts of the contents that no file has.
func ForgetUnused(ctx context.Context, db *postgres.DB, in note.WorkspaceID) error {
	const forget = `
with gone as (delete from file_texts where own(workspace_id) and hash = any(array(
	select t.hash from file_texts t where own(t.workspace_id)
		and not exists (select from note_files f where own(f.workspace_id) and f.hash = t.hash) limit 10))
	returning hash
), parts as (delete from file_parts where own(workspace_id) and hash = any(array(select hash from gone)))
select count(*) > 0 from gone`
	return job.Repeat(ctx, func() (bool, error) {
		return postgres.Get(ctx, db, in, func(tx *gorm.DB) (bool, error) {
			more, _, err := postgres.Row(tx, postgres.Value[bool], forget)
			return more, err
		})
	})
}
