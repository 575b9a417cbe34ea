package export

import (
	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
)

// Pages are all notes of a workspace as Markdown. Name their files before the first is written.
type Pages struct{ *layout }

// NamePages names the notes of a workspace.
func NamePages(tx *gorm.DB) (*Pages, error) {
	entries, err := readEntries(tx, `case when n.trashed_at is null then 'notes/' else 'trash/' end`, `true`)
	return &Pages{newLayout(entries)}, err
}

// AddFile names a file in its folder, and returns its path.
func (p *Pages) AddFile(id file.ID, folder, name string) string {
	stem, ending := splitName(name)
	path := names{}.take(folder, stem, ending)
	p.files[string(id)] = path
	return path
}

// Share gives a file the path of another one with the same content.
func (p *Pages) Share(id file.ID, path string) { p.files[string(id)] = path }

// Write returns the path of a note, or nothing if it was not named, and the note with its comments and
// working links.
func (p *Pages) Write(n *note.Access, threads []thread.Thread) (path, text string) {
	path = p.paths[n.ID]
	return path, withFrontMatter(n, p.positions[n.ID], threads, p.relink(path, n.Body, func(string) {}))
}
