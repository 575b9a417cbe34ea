package access

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// gap is the distance between the positions of siblings that leaves room for ten moves to the same spot.
const gap = 1 << 10

// Siblings are the children of a note, whose tree is locked. Without a Parent, they are the notes that Person
// sees at the top.
type Siblings struct {
	Tx     *gorm.DB
	Parent note.ID
	Person note.PersonID
}

// query returns a query for the siblings (note_id, position), and its parameter $1.
func (s Siblings) query() (string, any) {
	if s.Parent != "" {
		return `select note_id, position from places where own(workspace_id) and parent_id = $1`, s.Parent
	}
	return `select * from tops_of($1)`, s.Person
}

// Is reports whether a position would leave a sibling where it is.
func (s Siblings) Is(id note.ID, at int64) (bool, error) {
	all, of := s.query()
	passed, err := s.position(`select count(*) from (`+all+`) s,
		(select position from places where own(workspace_id) and note_id = $2) own
where s.note_id <> $2 and ((s.position, s.note_id) < (own.position, $2)) <> ((s.position, s.note_id) < ($3::bigint, $2))`, of, id, at)
	return passed == 0, err
}

// Last returns a position after all siblings.
func (s Siblings) Last(now time.Time) (int64, error) {
	all, of := s.query()
	return s.position(`select greatest(max(position) + $2, $3) from (`+all+`) s`, of, gap, now.UnixMicro())
}

// First returns a position before all siblings.
func (s Siblings) First(now time.Time) (int64, error) {
	all, of := s.query()
	return s.position(`select least(min(position) - $2, $3) from (`+all+`) s`, of, gap, now.UnixMicro())
}

// After returns a position between a note and the next sibling. If there is none, it makes room. At the top, only
// the person's own notes move for that.
func (s Siblings) After(p Place) (int64, error) {
	all, of := s.query()
	later := `from (` + all + `) s where (position, note_id) > ($2, $3::uuid)`
	next, err := s.position(`select least(min(position), $4) `+later, of, p.Position, p.ID, p.Position+gap)
	if err != nil || next-p.Position > 1 {
		return p.Position + (next-p.Position)/2, err
	}
	if s.Parent == "" {
		later += ` and note_id in (select note_id from tops_of($1, true) own)`
	}
	_, err = postgres.Exec(s.Tx, `update places set position = position + $4
		where own(workspace_id) and note_id = any(array(select note_id `+later+`))`, of, p.Position, p.ID, gap)
	if err != nil {
		return 0, fmt.Errorf("make room after note %s: %w", p.ID, err)
	}
	return p.Position + gap/2, nil
}

func (s Siblings) position(query string, args ...any) (int64, error) {
	at, _, err := postgres.Row(s.Tx, postgres.Value[int64], query, args...)
	if err != nil {
		return 0, fmt.Errorf("read the order of notes: %w", err)
	}
	return at, nil
}
