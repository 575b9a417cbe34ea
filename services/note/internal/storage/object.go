package storage

import (
	"context"
	"io"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// object is a copy of a content in a folder or bucket. It is begun before it is written, then used,
// and unused from the moment when the content has another copy or no file. Only unused objects are
// deleted, and none is used again. So a row never lacks its object, and no object is forgotten.
type object struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	ID          string           `gorm:"primaryKey"`
	ContentID   string
	Place       string // empty: the content is in the database
	Size        int64
	State       string
	Since       time.Time
}

// TableName implements gorm's interface.
func (object) TableName() string { return "file_objects" }

// key is the object's name in its place.
func (o object) key() string { return string(o.WorkspaceID) + "/" + o.ID }

const (
	partOf = `
left join file_objects o on own(o.workspace_id) and o.content_id = f.content_id and o.state = 'used'
left join file_pieces p on own(p.workspace_id) and o.id is null and p.content_id = f.content_id and p.number = $2 `
	partColumns   = `select coalesce(o.id::text, ''), coalesce(o.place, ''), p.data from `
	partOfFile    = partColumns + `note_files f` + partOf + `where own(f.workspace_id) and f.id = $1`
	partOfContent = partColumns + `(select $1::uuid as content_id) f` + partOf
)

// retire marks the objects of a query as unused.
func retire(query *gorm.DB, now time.Time) error {
	return query.Updates(&object{State: "unused", Since: now}).Error
}

// elsewhere selects the contents f that are not where they belong, each with its used object o, if any.
func (s *Storage) elsewhere(tx *gorm.DB) *gorm.DB {
	contents := tx.Table("note_files").Distinct("workspace_id", "content_id", "size").
		Where("received = size and size > 0")
	return tx.Table("(?) f", contents).
		Joins("left join file_objects o on own(o.workspace_id) and o.content_id = f.content_id and o.state = 'used'").
		Where("coalesce(o.place, '') <> ?", s.Home)
}

// part returns a part of the content that statement finds by id.
func (s *Storage) part(ctx context.Context, workspace note.WorkspaceID, statement, id string, offset, size int64) (data []byte, err error) {
	at := object{WorkspaceID: workspace}
	err = s.DB.In(ctx, workspace, func(tx *gorm.DB) error {
		_, found, err := postgres.Row(tx, func(r postgres.Scanner) (struct{}, error) {
			return struct{}{}, r.Scan(&at.ID, &at.Place, &data)
		}, statement, id, offset/PieceSize)
		if err == nil && (!found || at.ID == "" && data == nil) {
			err = ErrNoFile()
		}
		return err
	})
	if err != nil || at.ID == "" {
		return data, err
	}
	return s.places.Read(ctx, at.Place, at.key(), offset, size)
}

// open returns what an object has.
func (s *Storage) open(ctx context.Context, o object) io.Reader {
	return NewReader(o.Size, func(offset, size int64) ([]byte, error) {
		return s.places.Read(ctx, o.Place, o.key(), offset, size)
	})
}

// begin records that a content will be copied to where it belongs. It returns false if that is not
// necessary any more.
func (s *Storage) begin(ctx context.Context, of object, now time.Time) (o object, needed bool, err error) {
	err = s.DB.In(ctx, of.WorkspaceID, func(tx *gorm.DB) error {
		fresh := s.elsewhere(tx).Where("f.content_id = ?", of.ContentID).
			Select("f.workspace_id, gen_random_uuid(), f.content_id, ?::text, f.size, 'begun', 'epoch'", s.Home)
		err := tx.Exec(`insert into file_objects (workspace_id, id, content_id, place, size, state, since)
			? on conflict do nothing`, fresh).Error
		if err != nil {
			return err
		}
		o = object{}
		begun := tx.Model(&o).Clauses(clause.Returning{}).
			Where("content_id = ? and place = ? and state = 'begun'", of.ContentID, s.Home).Update("since", now)
		needed = begun.RowsAffected > 0
		return begun.Error
	})
	return o, needed, err
}

// use makes files read a written object instead of the content's other copy.
func (s *Storage) use(ctx context.Context, o object, now time.Time) error {
	return s.DB.In(ctx, o.WorkspaceID, func(tx *gorm.DB) error {
		if err := lockContents(tx, o.WorkspaceID); err != nil {
			return err
		}
		begun, err := postgres.Lock(tx.Model(&object{}).Where("id = ? and state = 'begun'", o.ID))
		if err != nil || !begun {
			return err // no file has the content any more, or another replica was faster
		}
		if err := retire(tx.Where("content_id = ? and state = 'used'", o.ContentID), now); err != nil {
			return err
		}
		if err := tx.Updates(&object{ID: o.ID, State: "used", Since: now}).Error; err != nil {
			return err
		}
		return tx.Where("content_id = ?", o.ContentID).Delete(&piece{}).Error
	})
}

// takeIn copies the content of a used object into the database, unless another replica does. The
// transaction is as long as reading takes; only the housekeeping waits for it.
func (s *Storage) takeIn(ctx context.Context, o object, now time.Time) error {
	return s.DB.Fill(ctx, string(o.WorkspaceID), func(tx *gorm.DB) error {
		lock := clause.Locking{Strength: clause.LockingStrengthUpdate, Options: clause.LockingOptionsSkipLocked}
		used, err := postgres.Exists(tx.Model(&object{}).Clauses(lock).Where("id = ? and state = 'used'", o.ID))
		if err != nil || !used {
			return err
		}
		if err := (Pieces{tx, o.WorkspaceID, o.ContentID}).AddAll(s.open(ctx, o)); err != nil {
			return err
		}
		return retire(tx.Where("id = ?", o.ID), now)
	})
}

// adopt records that a used object is found where it belongs, under the same name.
func (s *Storage) adopt(ctx context.Context, o object) error {
	return s.DB.In(ctx, o.WorkspaceID, func(tx *gorm.DB) error {
		return tx.Model(&object{}).Where("id = ? and state = 'used'", o.ID).Update("place", s.Home).Error
	})
}

// misplaced returns a batch of the contents that are not where they belong, after the one with the id
// after.
func (s *Storage) misplaced(ctx context.Context, workspace note.WorkspaceID, after string) (all []object, err error) {
	err = s.DB.In(ctx, workspace, func(tx *gorm.DB) error {
		return s.elsewhere(tx).Select("f.workspace_id, o.id, f.content_id, o.place, f.size").
			Where("f.content_id > ?", after).Order("f.content_id").Limit(postgres.Batch).Find(&all).Error
	})
	return all, err
}

// misplacedIn counts them.
func (s *Storage) misplacedIn(ctx context.Context, workspace note.WorkspaceID) (count Amount, err error) {
	err = s.DB.In(ctx, workspace, func(tx *gorm.DB) error {
		return s.elsewhere(tx).Select("count(*) as files, coalesce(sum(f.size), 0)::bigint as bytes").Scan(&count).Error
	})
	return count, err
}

// expiry returns the time since which an object must be unused to be deleted now.
func (s *Storage) expiry(now time.Time) time.Time { return now.Add(-KeepObjects).Add(-s.Retention) }

// unused returns a batch of objects that can be deleted in these places.
func (s *Storage) unused(
	ctx context.Context, workspace note.WorkspaceID, places []string, now time.Time,
) (all []object, err error) {
	err = s.DB.In(ctx, workspace, func(tx *gorm.DB) error {
		// Nobody continues what was begun before the setting changed.
		abandoned := tx.Where("state = 'begun' and place <> ? and since < ?", s.Home, now.Add(-KeepObjects))
		if err := retire(abandoned, now); err != nil {
			return err
		}
		return tx.Where("state = 'unused' and since <= ?", s.expiry(now)).
			Where("place in ?", places).Limit(postgres.Batch).Find(&all).Error
	})
	return all, err
}

// forgetObject deletes the record of an object that was deleted, or has it deleted a day later.
func (s *Storage) forgetObject(ctx context.Context, o object, deleted bool, now time.Time) error {
	return s.DB.In(ctx, o.WorkspaceID, func(tx *gorm.DB) error {
		if deleted {
			return tx.Delete(&o).Error
		}
		return tx.Model(&o).Update("since", now.Add(-s.Retention)).Error
	})
}
