package share

import (
	"context"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// request is an open request for access to a note.
type request struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	NoteID      note.ID          `gorm:"primaryKey"`
	PersonID    note.PersonID    `gorm:"primaryKey"`
	RequestedAt time.Time
}

// TableName implements gorm's interface.
func (request) TableName() string { return "access_requests" }

// Request is an open request.
type Request struct {
	By     note.PersonID
	ByName string
	At     time.Time
}

// Request tells the note's editors that the actor wants to see it. There is no error for a note that does
// not exist, so that existence does not leak. It does not use change.Do, because the actor has no role.
func (s Shares) Request(ctx context.Context, actor note.Actor, id note.ID) error {
	return s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		switch err := access.Check(tx, actor, id, note.ToRead); {
		case err == nil:
			return errs.Conflict("already-shared", "You can see this note already.")
		case errs.KindOf(err) != errs.KindNotFound:
			return err
		}
		wanted, found, err := postgres.Take[postgres.Note](
			tx.Select("title").Where("id = ? and trashed_at is null", id))
		if err != nil || !found {
			return err
		}
		asked := request{WorkspaceID: actor.Workspace, NoteID: id, PersonID: actor.Person, RequestedAt: s.DB.Now()}
		if saved := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&asked); saved.Error != nil || saved.RowsAffected == 0 {
			return saved.Error // they have asked before
		}
		n := &note.Access{Note: note.Note{ID: id, Title: wanted.Title}, Viewer: actor.Person}
		return change.Publish(tx, s.DB, actor, n, change.AccessRequested{At: asked.RequestedAt})
	})
}

// Requests returns the open requests, oldest first. It leaves out people who see the note since, as
// members of a group.
func (s Shares) Requests(ctx context.Context, actor note.Actor, id note.ID) ([]Request, error) {
	const most = 100
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (all []Request, err error) {
		if err := access.Check(tx, actor, id, note.ToShare); err != nil {
			return nil, err
		}
		return all, tx.Table("access_requests r").Select("r.person_id as by, p.name as by_name, r.requested_at as at").
			Joins("join people p on own(p.workspace_id) and p.id = r.person_id and p.active").
			Where("r.note_id = ?", id).Where(access.Role("r.note_id", "r.person_id") + " = 0").
			Order("r.requested_at, r.person_id").Limit(most).Find(&all).Error
	})
}

// Decline removes a person's request. They may ask again.
func (s Shares) Decline(ctx context.Context, actor note.Actor, id note.ID, who note.PersonID) error {
	err := s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		if err := access.Check(tx, actor, id, note.ToShare); err != nil {
			return err
		}
		removed := tx.Delete(&request{WorkspaceID: actor.Workspace, NoteID: id, PersonID: who})
		if removed.Error == nil && removed.RowsAffected == 0 {
			return errs.NotFound("request-not-found", "This person has not requested access to the note.").WithField("userId")
		}
		return removed.Error
	})
	if err != nil {
		return err
	}
	return notification.Notifications{DB: s.DB}.ReadRequest(ctx, actor, id, who)
}
