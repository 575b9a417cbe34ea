package history

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Versions are the latest versions of a text with their edits, up to the present one. The first
// ones may be missing.
type Versions []edit.Version

// Since returns the versions after the given one. present is the note's version.
func (v Versions) Since(version, present int32) (Versions, error) {
	switch missed := int(present - version); {
	case version < 1 || missed < 0:
		return nil, errs.Unprocessable("change-invalid", "The note has no version %d.", version).WithField("version")
	case missed == 0:
		return nil, nil
	case missed > len(v) || v[len(v)-missed].Version != int(version)+1 || v[len(v)-1].Version != int(present):
		return nil, errGone(version)
	default:
		return v[len(v)-missed:], nil
	}
}

func errGone(version int32) error {
	return errs.Gone("changes-gone", "The edits after version %d are not kept any more. Load the note.", version)
}

// Until leaves out the versions after one. Unless a note is locked, some may be newer than what was read of it.
func (v Versions) Until(version int32) Versions {
	for len(v) > 0 && v[len(v)-1].Version > int(version) {
		v = v[:len(v)-1]
	}
	return v
}

// With returns the versions up to the one with an edit that has this key, if there is one.
func (v Versions) With(key string) (Versions, bool) {
	for i, version := range v {
		for _, e := range version.Edits {
			if e.Key == key {
				return v[:i+1], true
			}
		}
	}
	return nil, false
}

// The edits of a version are kept for KeepEdits, and those of the latest KeepVersions for keepLatestEdits.
const KeepEdits, KeepVersions, keepLatestEdits = 24 * time.Hour, 1_000, 30 * 24 * time.Hour

// Versions returns the versions after the given one, with their edits.
func (s History) Versions(ctx context.Context, actor note.Actor, id note.ID, since Base) (Versions, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (Versions, error) {
		n, err := access.Read(tx, actor, id, note.ToRead)
		if err != nil {
			return nil, err
		}
		kept, err := Kept(tx, id, since.Version)
		if err != nil {
			return nil, err
		}
		return kept.Until(n.Version).After(since, n.Version, n.Body)
	})
}
