package history

import (
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// MaxMissed limits the bytes of edits that a request holds in memory, apart from one more version. A script that
// replaces a large note leaves a gigabyte of them.
const MaxMissed = 4 << 20

// EditsRow has the columns version, edits and created_at of note_edits.
type EditsRow struct {
	Version int
	Edits   []byte
	TypedAt time.Time
}

// Decode returns the row's version.
func (r EditsRow) Decode() (edit.Version, error) {
	v, err := edit.StoredVersion(r.Version, r.Edits)
	v.TypedAt = r.TypedAt
	return v, err
}

// Kept returns the kept versions of a note after one, up to MaxMissed. If there are more, Since fails as it does
// for forgotten edits.
func Kept(tx *gorm.DB, id note.ID, since int32) (Versions, error) {
	first, _, err := readBatch(tx, id, int(since))
	return first, err
}

// EachKept passes all kept versions of a note after one to visit, in batches of MaxMissed.
func EachKept(tx *gorm.DB, id note.ID, since int32, visit func(Versions)) error {
	for after := int(since); ; {
		batch, bytes, err := readBatch(tx, id, after)
		if err != nil {
			return err
		}
		visit(batch)
		if bytes < MaxMissed {
			return nil
		}
		after = batch[len(batch)-1].Version
	}
}

// KeptKeys returns all kept versions of a note after one. Their edits have only the key and the author.
func KeptKeys(tx *gorm.DB, id note.ID, since int32) (all Versions, err error) {
	err = EachKept(tx, id, since, func(batch Versions) {
		for _, v := range batch {
			keys := edit.Version{Version: v.Version}
			for _, e := range v.Edits {
				keys.Edits = append(keys.Edits, edit.Edit{Key: e.Key, ActorID: e.ActorID})
			}
			all = append(all, keys)
		}
	})
	return all, err
}

func readBatch(tx *gorm.DB, id note.ID, since int) (batch Versions, bytes int, err error) {
	batch, err = postgres.Rows(tx, func(s postgres.Scanner) (edit.Version, error) {
		var r EditsRow
		if err := s.Scan(&r.Version, &r.Edits, &r.TypedAt); err != nil {
			return edit.Version{}, err
		}
		bytes += len(r.Edits)
		return r.Decode()
	}, `-- SELECT note_edits
select version, edits, created_at from (
	select *, sum(octet_length(edits)) over (order by version) - octet_length(edits) as older
	from note_edits where own(workspace_id) and note_id = $1 and version > $2
) e where older < $3 order by version`, id, since, MaxMissed)
	return batch, bytes, err
}
