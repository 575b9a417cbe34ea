package export

import (
	"cmp"
	"slices"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// entry is a note in a tree of files.
type entry struct {
	id, parent note.ID
	title      string
	position   int64
	// folder is where it goes if its parent is not in the same one.
	folder string
}

// readEntries reads the notes n with their places p that a condition selects. folder is SQL.
func readEntries(tx *gorm.DB, folder, condition string, args ...any) ([]entry, error) {
	return postgres.Rows(tx, func(s postgres.Scanner) (e entry, err error) {
		return e, s.Scan(&e.id, &e.parent, &e.title, &e.position, &e.folder)
	}, `
select n.id, coalesce(p.parent_id::text, ''), n.title, p.position, `+folder+`
from notes n, lateral (select parent_id, position from places where own(workspace_id) and note_id = n.id offset 0) p
where own(n.workspace_id) and `+condition, args...)
}

// layout says where notes and files are in an archive.
type layout struct {
	paths, titles map[note.ID]string
	// files has the paths of files, by their ids.
	files map[string]string
	// positions counts the children of each note from 1.
	positions map[note.ID]int
	names     names
	// notes has parents before their children.
	notes []note.ID
}

// newLayout names notes. The children of "Title.md" are in the folder "Title".
func newLayout(entries []entry) *layout {
	l := &layout{
		paths: map[note.ID]string{}, titles: map[note.ID]string{}, files: map[string]string{}, positions: map[note.ID]int{}, names: names{"files": 1, "shared": 1},
	}
	slices.SortFunc(entries, func(a, b entry) int { return cmp.Or(cmp.Compare(a.position, b.position), cmp.Compare(a.id, b.id)) })
	folders := make(map[note.ID]string, len(entries))
	for _, e := range entries {
		folders[e.id] = e.folder
	}
	children := map[note.ID][]entry{}
	for _, e := range entries {
		if folder, here := folders[e.parent]; !here || folder != e.folder {
			e.parent = ""
		}
		children[e.parent] = append(children[e.parent], e)
	}
	for _, top := range children[""] {
		l.add(top, top.folder, children)
	}
	return l
}

func (l *layout) add(e entry, folder string, children map[note.ID][]entry) {
	path := l.names.take(folder, e.title, ".md")
	for len(children[e.id]) > 0 && !l.names.claim(strings.TrimSuffix(path, ".md")) {
		path = l.names.take(folder, e.title, ".md")
	}
	l.paths[e.id], l.titles[e.id], l.notes = path, e.title, append(l.notes, e.id)
	for i, child := range children[e.id] {
		l.positions[child.id] = i + 1
		l.add(child, strings.TrimSuffix(path, ".md")+"/", children)
	}
}
