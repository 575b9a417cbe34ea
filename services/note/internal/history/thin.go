package history

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// thinAfter is how long all revisions are kept before they are thinned. thinWithin is the age up to
	// which they are. It must be longer than the service is ever stopped.
	thinAfter, thinWithin = 24 * time.Hour, 8 * 24 * time.Hour
	// seriesLength is the interval in which a person's revisions count as a series of automatic saves.
	seriesLength = 5 * time.Minute
	// maxKeptBytes limits the texts of a note that one run compares and then keeps. Each run compares them
	// again, so it begins with the newest.
	maxKeptBytes = 4 << 20
)

// pageSize is how many notes or revisions one search of the clean-up looks at.
const pageSize = 1_000

// selectReplaced returns the next revisions, the newest first, and whether Thin may delete each of them
// if the text allows it.
const selectReplaced = `-- SELECT note_revisions
select r.note_id, r.version, r.created_at, r.co_authors is null and exists (
		select from (select author_id, created_at, title, credit from note_revisions
			where own(workspace_id) and note_id = r.note_id and version > r.version order by version limit 1) next
		where next.author_id = r.author_id and next.title = r.title
			and next.credit - 'version' is not distinct from r.credit - 'version'
			and date_bin('5 minutes', next.created_at, 'epoch') = date_bin('5 minutes', r.created_at, 'epoch')
	) and exists (select from note_revisions
		where own(workspace_id) and note_id = r.note_id and version = r.version - 1 offset 0)
from (
	select note_id, version, created_at, co_authors, author_id, title, credit from note_revisions
	where own(workspace_id) and created_at >= :'oldest' and created_at <= :'time'
		and (created_at, version, note_id) < (:'time', :'version', :'note')
	order by created_at desc, version desc, note_id desc limit :'limit'
) r order by r.created_at desc, r.version desc, r.note_id desc`

// revisionKey names a revision and its place in time.
type revisionKey struct {
	note      note.ID
	version   int32
	createdAt time.Time
}

// Thin deletes old revisions that the same person replaced within the same five minutes, if the next
// revision that stays has nearly all of their text. It never deletes the first and the current version, one
// with several authors, or the last one with its title, which links may have as their words.
//
// Nor does it delete a revision whose previous version is missing, because it may have that version's text.
// If the next version is missing, text may have vanished there already, so the next revision must have all of
// its text. So small losses do not add up, in one run or in several, nor with those of typing.
func (s History) Thin(ctx context.Context, in note.WorkspaceID) error {
	now := s.DB.Now()
	last := revisionKey{note: postgres.BeforeAllIDs, createdAt: now.Add(-thinAfter).Truncate(seriesLength)}
	find := func(tx *gorm.DB) (replaced []revisionKey, more bool, err error) {
		args := postgres.Named{
			"oldest": now.Add(-thinWithin), "limit": pageSize,
			"time": last.createdAt, "version": last.version, "note": last.note,
		}
		count := 0
		err = postgres.Each(tx, func(row postgres.Scanner) error {
			var isReplaced bool
			err := row.Scan(&last.note, &last.version, &last.createdAt, &isReplaced)
			if isReplaced {
				replaced = append(replaced, last)
			}
			count++
			return err
		}, selectReplaced, args)
		return replaced, count == pageSize, err
	}
	keptBytes := map[note.ID]int{}
	return postgres.InBatches(ctx, s.DB, in, find, func(batch []revisionKey) error {
		return s.DB.In(ctx, in, func(tx *gorm.DB) error { return thinBatch(tx, batch, keptBytes) })
	})
}

func thinBatch(tx *gorm.DB, batch []revisionKey, keptBytes map[note.ID]int) error {
	for _, r := range batch {
		if keptBytes[r.note] >= maxKeptBytes {
			continue
		}
		kept, err := thin(tx, r)
		if err != nil {
			return fmt.Errorf("thin version %d of note %s: %w", r.version, r.note, err)
		}
		if kept > 0 {
			keptBytes[r.note] += kept
		}
	}
	return nil
}

// thin deletes a revision if the next one has its text. Otherwise it returns the size of both texts.
func thin(tx *gorm.DB, r revisionKey) (keptBytes int, err error) {
	var pair []revisionText
	fromHere := tx.Where("note_id = ? and version >= ?", r.note, r.version).Order("version")
	if err := fromHere.Limit(2).Find(&pair).Error; err != nil {
		return 0, err
	}
	if len(pair) < 2 || pair[0].Version != r.version {
		return 0, nil // deleted meanwhile
	}
	earlier, later := pair[0], pair[1]
	isReplaced := losesNothing
	if later.Version == earlier.Version+1 {
		isReplaced = losesLittle
	}
	if !isReplaced(earlier.Body, later.Body) {
		return len(earlier.Body) + len(later.Body), nil
	}
	return 0, tx.Where("note_id = ? and version = ?", r.note, r.version).Delete(&revisionText{}).Error
}
