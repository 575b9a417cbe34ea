package notification

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Level says of which comments on a note a person is notified. It holds for the notes below too,
// and the nearest choice counts.
type Level string

// The levels.
const (
	LevelAll      Level = "everything"
	LevelUsual    Level = "usual" // those that concern them; see OfComment
	LevelMentions Level = "mentions"
)

// choice is a level that differed from the inherited one when the person chose it.
type choice struct {
	WorkspaceID note.WorkspaceID `gorm:"primaryKey"`
	NoteID      note.ID          `gorm:"primaryKey"`
	PersonID    note.PersonID    `gorm:"primaryKey"`
	Level       Level
}

// TableName implements gorm's interface.
func (choice) TableName() string { return "notification_levels" }

// nearest selects the choice or the follow of each person that holds in a note. With skip 1, it leaves out
// those made in the note itself.
func nearest[T choice | follow](tx *gorm.DB, id note.ID, skip int) *gorm.DB {
	chosen := tx.Model(new(T)).Where("note_id = above.note_id")
	return tx.Table("("+access.Ancestors("?")+") above, lateral (? offset 0) l", id, chosen).
		Select("distinct on (l.person_id) l.*").Where("above.steps >= ?", skip).Order("l.person_id, above.steps")
}

// levelIn returns a person's level in a note; see nearest.
func levelIn(tx *gorm.DB, person note.PersonID, id note.ID, skip int) (Level, error) {
	chosen, _, err := postgres.Take[choice](nearest[choice](tx, id, skip).Where("l.person_id = ?", person))
	return cmp.Or(chosen.Level, LevelUsual), err
}

// Settings say of what a person is notified in a note.
type Settings struct {
	Level Level
	// Follows means that they are notified of changes. In SetSettings, nil leaves that as it is.
	Follows *bool
}

// Settings returns those of the actor.
func (s Notifications) Settings(ctx context.Context, actor note.Actor, id note.ID) (Settings, error) {
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (Settings, error) {
		if err := access.Check(tx, actor, id, note.ToRead); err != nil {
			return Settings{}, err
		}
		level, err := levelIn(tx, actor.Person, id, 0)
		if err != nil {
			return Settings{}, err
		}
		follows, err := followsIn(tx, actor.Person, id, 0)
		return Settings{Level: level, Follows: &follows}, err
	})
}

// SetSettings changes them. After choosing those of the parent, the note inherits them again.
func (s Notifications) SetSettings(ctx context.Context, actor note.Actor, id note.ID, to Settings) error {
	if !slices.Contains([]Level{LevelAll, LevelUsual, LevelMentions}, to.Level) {
		return errs.Invalid("invalid-level", "A level is everything, usual or mentions.").WithField("level")
	}
	return s.DB.In(ctx, actor.Workspace, func(tx *gorm.DB) error {
		if err := access.Check(tx, actor, id, note.ToRead); err != nil {
			return err
		}
		if err := setLevel(tx, actor, id, to.Level); err != nil || to.Follows == nil {
			return err
		}
		return setFollow(tx, follow{actor.Workspace, id, actor.Person, *to.Follows, s.DB.Now()})
	})
}

func setLevel(tx *gorm.DB, actor note.Actor, id note.ID, level Level) error {
	inherited, err := levelIn(tx, actor.Person, id, 1)
	if err != nil {
		return err
	}
	chosen := &choice{WorkspaceID: actor.Workspace, NoteID: id, PersonID: actor.Person, Level: level}
	if level == inherited {
		return tx.Delete(chosen).Error
	}
	return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(chosen).Error
}

// OfComment completes the notice of a new comment. It concerns those whom it mentions, those who have
// commented in the thread before, and the note's owner, each as far as their level allows.
//
// A guest mentions nobody: anybody with a public link could send e-mails and push messages to all who see
// the note.
func OfComment(tx *gorm.DB, in note.WorkspaceID, n Notice, text string, on *note.Note, before []note.PersonID) (Notice, error) {
	var chosen []choice
	if err := nearest[choice](tx, n.Note, 0).Find(&chosen).Error; err != nil {
		return n, fmt.Errorf("read the notification levels of note %s: %w", n.Note, err)
	}
	n.Why, n.People = KindMention, map[note.PersonID]Kind{on.Owner: KindComment, on.CreatedBy: KindComment}
	for _, p := range before {
		n.People[p] = KindReply
	}
	for _, c := range chosen {
		switch c.Level {
		case LevelMentions:
			delete(n.People, c.PersonID)
		case LevelAll:
			n.People[c.PersonID] = cmp.Or(n.People[c.PersonID], KindComment)
		case LevelUsual:
		}
	}
	if n.Guest != "" {
		return n, nil
	}
	var people []note.PersonID
	people, n.Groups = Mentioned(in, text)
	return n.with(people), nil
}
