package change

import (
	"fmt"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/person"
)

// ReleaseSites takes a person's sites from them. They show nothing until an administrator takes them over.
func ReleaseSites(tx *gorm.DB, of person.ID) error {
	return tx.Table("links").Where("person_id = ? and site <> ''", of).Update("person_id", nil).Error
}

// withSites completes a Left with the sites that wait for a new publisher. Those of earlier leavers count, too,
// because their successor may be the one who leaves now. It returns other events as they are.
func withSites(tx *gorm.DB, e Event) (Event, error) {
	left, isLeft := e.(Left)
	if !isLeft {
		return e, nil
	}
	const isAbandoned = `site <> '' and not exists (
		select from people where own(workspace_id) and id = links.person_id and active)`
	err := tx.Table("links").Where(isAbandoned).Distinct().Order("note_id").Pluck("note_id", &left.sites).Error
	if err != nil {
		return nil, fmt.Errorf("list the paused sites: %w", err)
	}
	return left, nil
}
