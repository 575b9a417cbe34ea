package typing

import "noteworks.dev/services/api/edit"

// maxVanished is the number of characters that cannot be typed and deleted between two revisions. The defaults of
// the columns typed_inserted and typed_deleted have it, too.
const maxVanished = 200

// counts are the inserted and the deleted UTF-16 units of some edits, each up to maxVanished. Text that is in neither
// the revision before them nor the one after them has been both inserted and deleted, so the smaller count limits it.
type counts struct{ inserted, deleted int }

func countsOf(edits []edit.Edit) (sum counts) {
	for _, e := range edits {
		sum = sum.plus(counts{inserted: edit.Length(e.Change.Inserted()), deleted: e.Change.Deleted()})
	}
	return sum
}

func (c counts) plus(more counts) counts {
	return counts{min(c.inserted+more.inserted, maxVanished), min(c.deleted+more.deleted, maxVanished)}
}

func (c counts) needRevision() bool { return min(c.inserted, c.deleted) >= maxVanished }
