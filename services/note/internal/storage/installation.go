package storage

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// sharedFor is how long an installation counts as a user of a workspace's objects after it last said so.
const sharedFor = 48 * time.Hour

// usersKey names the blob that says when each installation last used a workspace's objects in a place.
func usersKey(in note.WorkspaceID) string { return "installations/" + string(in) + ".json" }

// ownPlaces returns those of Home and Previous in which no other installation uses the workspace's objects. It
// also tells the others where this one uses any.
func (s *Storage) ownPlaces(ctx context.Context, in note.WorkspaceID) (own []string, err error) {
	for _, place := range []string{s.Home, s.Previous} {
		if place == "" {
			continue
		}
		isShared, failed := s.announce(ctx, in, place)
		if failed != nil {
			err = failed // the other place may work
		} else if !isShared {
			own = append(own, place)
		}
	}
	return own, err
}

// announce records in a place whether this installation needs objects there, and reports whether another does. Two
// that write at once can lose one's entry of this hour; it is repeated in the next.
func (s *Storage) announce(ctx context.Context, in note.WorkspaceID, place string) (isShared bool, err error) {
	now := s.DB.Now()
	var needed bool
	err = s.DB.In(ctx, in, func(tx *gorm.DB) error {
		kept := tx.Model(&object{}).Where("place = ? and (state <> 'unused' or since > ?)", place, s.expiry(now))
		needed, err = postgres.Exists(kept)
		return err
	})
	if err != nil {
		return false, err
	}
	users, err := s.users(ctx, in, place)
	if err != nil {
		return false, err
	}
	had := len(users)
	delete(users, s.Installation)
	maps.DeleteFunc(users, func(_ string, at time.Time) bool { return now.Sub(at) > sharedFor })
	isShared = len(users) > 0
	if needed {
		users[s.Installation] = now.UTC()
	}
	if !needed && len(users) == had {
		return isShared, nil
	}
	return isShared, s.saveUsers(ctx, in, place, users)
}

func (s *Storage) users(ctx context.Context, in note.WorkspaceID, place string) (map[string]time.Time, error) {
	const whole = -1
	users := map[string]time.Time{}
	text, err := s.places.Read(ctx, place, usersKey(in), 0, whole)
	if bucket.Lacks(err) {
		return users, nil
	}
	if err == nil && (json.Unmarshal(text, &users) != nil || users == nil) {
		users = map[string]time.Time{"unknown": s.DB.Now()} // a damaged list may have named anybody
	}
	return users, err
}

func (s *Storage) saveUsers(ctx context.Context, in note.WorkspaceID, place string, users map[string]time.Time) error {
	if len(users) == 0 {
		return s.places.Delete(ctx, place, usersKey(in))
	}
	text, err := json.Marshal(users)
	if err != nil {
		return err
	}
	return s.places.Write(ctx, place, usersKey(in), int64(len(text)), bytes.NewReader(text))
}
