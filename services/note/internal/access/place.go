package access

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Place is where a note is in its tree.
type Place struct {
	ID         note.ID
	Parent     note.ID // empty at the top
	Scope      note.ID
	Position   int64
	Restricted bool
	Draft      bool
	// Steps is the distance from the note at which a walk began.
	Steps int
}

// placeRow is a Place as it is stored.
type placeRow struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	NoteID      note.ID          `gorm:"primaryKey"`
	ParentID    *note.ID
	ScopeID     note.ID
	Position    int64
	Restricted  bool
}

// TableName implements gorm's interface.
func (placeRow) TableName() string { return "places" }

const placeColumns = `note_id, parent_id, scope_id, position, restricted, draft`

// walk returns a query for the place of a note, and for each place "next" that a step leads to from a place "walked".
func walk(id, step string) string {
	return `with recursive walked as (
	select ` + placeColumns + `, 0 as steps from places where own(workspace_id) and note_id = ` + id + `
	union all select next.*, walked.steps + 1 from walked, lateral (
		select ` + placeColumns + ` from places next where own(next.workspace_id) and ` + step + ` offset 0) next
	where walked.steps < ` + fmt.Sprint(note.MaxDepth) + `
) select * from walked`
}

const up, down = `next.note_id = walked.parent_id`, `next.parent_id = walked.note_id`

// Sources returns a query for the notes (note_id, steps) whose grants hold in a note: itself and those above it,
// up to a restricted one.
func Sources(id string) string { return walk(id, up+` and not walked.restricted`) }

// InDraft returns the condition that a note is a draft or below one.
func InDraft(id string) string {
	return `exists (select from (` + walk(id, up) + `) above where above.draft)`
}

// Below returns a query for a note and the notes below it (note_id, parent_id), as far as a person sees them. A note
// whose parent they do not see is not among them.
func Below(id, person string) string { return `select * from branch_of(` + id + `, ` + person + `)` }

func readPlaces(tx *gorm.DB, query string, args ...any) ([]Place, error) {
	all, err := postgres.Rows(tx, func(s postgres.Scanner) (p Place, err error) {
		return p, s.Scan(&p.ID, zeroID{&p.Parent}, &p.Scope, &p.Position, &p.Restricted, &p.Draft, &p.Steps)
	}, "-- SELECT places\n"+query, args...)
	if err != nil {
		return nil, fmt.Errorf("read the places of notes: %w", err)
	}
	return all, nil
}

// Path is the place of a note, and those of all notes above it. The top is the last.
type Path []Place

// ReadPath returns the path of a note; none if there is no such note.
func ReadPath(tx *gorm.DB, id note.ID) (Path, error) { return readPlaces(tx, walk("$1", up), id) }

// Top returns the id of the note at the top.
func (p Path) Top() note.ID { return p[len(p)-1].ID }

// Has reports whether a note is on the path.
func (p Path) Has(id note.ID) bool {
	return slices.ContainsFunc(p, func(one Place) bool { return one.ID == id })
}

// Open returns the path up to its first restricted note. The roles of these notes hold in the first.
func (p Path) Open() Path {
	if at := slices.IndexFunc(p, func(one Place) bool { return one.Restricted }); at >= 0 {
		return p[:at+1]
	}
	return p
}

// HasDraft reports whether a note on the path is a draft.
func (p Path) HasDraft() bool {
	return slices.ContainsFunc(p, func(one Place) bool { return one.Draft })
}

// Publishing returns the notes whose public links can show the first one.
func (p Path) Publishing() Path {
	if p.HasDraft() {
		return nil
	}
	return p.Open()
}

// IDs returns the ids of places.
func IDs(places []Place) []string {
	all := make([]string, len(places))
	for i, p := range places {
		all[i] = string(p.ID)
	}
	return all
}

// Title names a note.
type Title struct {
	ID    note.ID
	Title string
}

// Titles returns for each of the notes those above it, the highest first, as far as the person sees them.
func Titles(tx *gorm.DB, person note.PersonID, ids ...string) (map[note.ID][]Title, error) {
	all := map[note.ID][]Title{}
	return all, postgres.Each(tx, func(s postgres.Scanner) error {
		var (
			of    note.ID
			above Title
		)
		err := s.Scan(&of, &above.ID, &above.Title)
		all[of] = append(all[of], above)
		return err
	}, `-- SELECT places
select i.id, n.id, n.title from unnest((select $1::uuid[])) i (id),
	lateral (`+walk("i.id", up+` and `+Shown("next.note_id", "$2"))+`) above,
	lateral (select id, title from notes where own(workspace_id) and id = above.note_id offset 0) n
where above.steps > 0 order by above.steps desc`, ids, person)
}

// Shown is Sees with the trash, in which only the owner and who trashed a note see it.
func Shown(id, person string) string {
	return Sees(id, person) + ` and (
		select it.trashed_at is null or ` + person + `::uuid in (it.owner_id, it.trashed_by)
		from notes it where own(it.workspace_id) and it.id = ` + id + `)`
}

// selectRetired is retirement_of for many notes. It reads each place above them once.
const selectRetired = `-- SELECT places
with recursive above as (
	select p.* from unnest((select :'ids'::uuid[])) i (id), lateral (
		select note_id, parent_id, restricted, retired_at from places
		where own(workspace_id) and note_id = i.id offset 0) p
	where exists (select from places where own(workspace_id) and retired_at is not null)
	union select p.* from (select distinct parent_id from above where retired_at is null and not restricted) below,
		lateral (select note_id, parent_id, restricted, retired_at from places
			where own(workspace_id) and note_id = below.parent_id offset 0) p
), retired as (
	select note_id from above where retired_at is not null
	union select a.note_id from retired r join above a on a.parent_id = r.note_id and not a.restricted
)
select note_id from retired`

// Retired returns a set that has those of the notes that are retired.
func Retired(tx *gorm.DB, ids []string) (map[string]bool, error) {
	retired := map[string]bool{}
	return retired, postgres.Each(tx, func(s postgres.Scanner) error {
		id, err := postgres.Value[string](s)
		retired[id] = true
		return err
	}, selectRetired, postgres.Named{"ids": ids})
}
