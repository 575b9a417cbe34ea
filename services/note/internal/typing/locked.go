package typing

import (
	"time"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
)

// locked is a note that no other transaction can change until this one ends.
type locked struct {
	note.Access
	holders access.Holders
	// roles has those of the people who type, and of those whom the writers mention.
	roles map[note.PersonID]note.Role
	// origin is set if the viewer did not write the new text.
	origin origin
	// restrictions has those of the writers who have some.
	restrictions map[note.PersonID]note.Restrictions
	// was is the note's usage before the change, and remaining what the limits still allow.
	// remaining.Notes is set only for writes that add a note.
	was       note.Usage
	remaining note.Remaining
	// before is the version before the change.
	before struct {
		by   note.PersonID
		at   time.Time
		body string
	}
	// place is that of a new note.
	place access.Place
	// typingSince is when people began to type the present text; zero if they do not.
	typingSince time.Time
	// counts are those since the last revision. They mean nothing without typingSince.
	counts counts
	// typedAt is when the oldest edit of the change was typed; zero if it is as old as its version.
	typedAt time.Time
}

// origin says where a text comes from, which decides about the files that it brings along.
type origin struct {
	// source is the note that it is copied from.
	source note.ID
	// suggester has suggested it, with a token that was restricted to the subtree below, if any.
	suggester note.PersonID
	below     note.ID
}

func (l *locked) restrict(writer note.Actor) {
	if writer.Restrictions == (note.Restrictions{}) {
		return
	}
	if l.restrictions == nil {
		l.restrictions = map[note.PersonID]note.Restrictions{}
	}
	l.restrictions[writer.Person] = writer.Restrictions
}
