package history

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Text returns the text of any recent version, also of one that is no revision, if the actor may do want. Its line breaks
// are "\n". The errors are those of Versions.Since.
func (s History) Text(ctx context.Context, actor note.Actor, id note.ID, version int32, want note.Act) (string, error) {
	text, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (string, error) {
		n, err := access.Read(tx, actor, id, want)
		if err != nil {
			return "", err
		}
		if version < 1 || version >= n.Version {
			_, err := Versions{}.Since(version, n.Version)
			return n.Body, err
		}
		return rebuild(tx, id, version)
	})
	return edit.PlainBreaks(text), err
}

// TextAndEdits returns the text of an earlier version of a locked note, and the versions since. The errors are those
// of Versions.Since.
func TextAndEdits(tx *gorm.DB, n *note.Note, version int32) (string, Versions, error) {
	kept, err := Kept(tx, n.ID, version)
	if err != nil {
		return "", nil, err
	}
	missed, err := kept.Since(version, n.Version)
	if err != nil {
		return "", nil, err
	}
	text, err := rebuild(tx, n.ID, version)
	return text, missed, err
}

// revisionText is the text of a stored revision.
type revisionText struct {
	Version int32
	Body    string
}

// TableName implements gorm's interface.
func (revisionText) TableName() string { return "note_revisions" }

// rebuild applies the edits since the last revision before a version.
func rebuild(tx *gorm.DB, id note.ID, version int32) (string, error) {
	earlier := tx.Where("note_id = ? and version <= ?", id, version).Order("version desc")
	base, found, err := postgres.Take[revisionText](earlier.Select("version", "body"))
	if err != nil {
		return "", fmt.Errorf("read the revision before version %d: %w", version, err)
	}
	if base.Version == version {
		return base.Body, nil
	}
	kept, err := Kept(tx, id, base.Version)
	if err != nil {
		return "", err
	}
	missed := int(version - base.Version)
	if !found || missed > len(kept) || kept[missed-1].Version != int(version) {
		return "", errGone(version)
	}
	all := edit.Replace(edit.Length(base.Body), 0, 0, "")
	for _, v := range kept[:missed] {
		for _, e := range v.Edits {
			if all, err = all.Compose(e.Change); err != nil {
				return "", fmt.Errorf("edits of version %d: %w", v.Version, err)
			}
		}
	}
	return all.Apply(base.Body)
}
