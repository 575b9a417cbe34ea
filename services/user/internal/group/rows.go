package group

import (
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

func memberIDs(tx *gorm.DB, id ID) *gorm.DB {
	return tx.Table("group_members").Select("person_id").Where("group_id = ?", id)
}

// lock returns a group with its members.
func lock(tx *gorm.DB, id ID) (Group, error) {
	g, err := postgres.Take[Group](postgres.ForUpdate(tx).Where("id = ?", id), ErrNotFound)
	if err == nil {
		err = memberIDs(tx, id).Order("person_id").Find(&g.Members).Error
	}
	return g, err
}

// save writes a new version of a group, if g is one. by is empty for the actor of the request.
func save(tx *gorm.DB, was, g Group, by person.ID) ([]change.Event, error) {
	if g.Version == was.Version {
		return nil, nil
	}
	added, removed := without(g.Members, was.Members), without(was.Members, g.Members)
	err := tx.Clauses(clause.OnConflict{Columns: []clause.Column{{Name: "workspace_id"}, {Name: "id"}}, UpdateAll: true}).Create(&g).Error
	if err == nil {
		err = tx.Table("group_members").Where("group_id = ? and person_id = any(?::uuid[])", g.ID, postgres.Array(removed)).Delete(nil).Error
	}
	if err == nil {
		err = tx.Exec("insert into group_members (workspace_id, group_id, person_id) select ?, ?, unnest(?::uuid[])", g.Workspace, g.ID, postgres.Array(added)).Error
	}
	switch {
	case pg.IsUniqueViolation(err, "groups_name"):
		return nil, ErrNameTaken.WithCause(err)
	case pg.IsForeignKeyViolation(err, "group_members_person"):
		return nil, person.ErrNotFound.WithCause(err)
	}
	return []change.Event{change.GroupSaved{
		Group: string(g.ID), Name: g.Name, Version: g.Version, Redefined: g.Name != was.Name || g.Source != was.Source, Added: added, Removed: removed, By: by,
	}}, err
}
