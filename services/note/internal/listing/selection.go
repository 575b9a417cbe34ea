package listing

import (
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// View selects a list of notes.
type View uint8

// Archived notes appear only in ViewArchived, in ViewPinned if they are pinned, and with Selection.Best
// or Selection.IncludeArchived.
const (
	ViewAll      View = iota // all visible notes
	ViewMine                 // the actor's own notes
	ViewShared               // other people's notes
	ViewPinned               // notes that the actor pinned
	ViewArchived             // notes that the actor archived
	ViewTrash                // what the actor moved to the trash, or anybody in their trees
)

// Selection selects notes.
type Selection struct {
	View  View
	Tag   string // in any spelling; "" for all
	Words string // full-text search; "" lists by time, and siblings in their order
	// Best is for people: see search.Languages.ParseBest. It corrects typing mistakes, and finds archived notes too.
	Best bool
	// IncludeSubtags lets the Tag "work" select "work/plans", too.
	IncludeSubtags bool
	// IncludeArchived adds the notes that the actor has archived.
	IncludeArchived bool
	// HasChildren selects the notes with children that the actor sees, or the others.
	HasChildren *bool
	// Author has created the notes.
	Author note.PersonID
	// The last change was at Since or later, and before Before. Each may be zero.
	Since, Before time.Time
	// Parent selects the children of a note, and Top the notes without a parent that the actor sees.
	Parent note.ID
	Top    bool
	// Below selects a note and all below it.
	Below note.ID
	// ForGroup selects the notes in which a group or everybody has a role, or the others.
	ForGroup *bool
	// Verification selects the notes that are "verified", "overdue" or "changed" at the time Now.
	Verification string
	Now          time.Time
	// IDs, unless it is empty, selects these notes.
	IDs []note.ID
	// WithPaths adds the notes above each item.
	WithPaths bool
	note.Window
}

// filter is a Selection for the SQL functions of the migration query_functions.
type filter struct {
	View       string `json:"view"`
	WholeTrash bool   `json:"wholeTrash,omitempty"` // also the notes that went there with one above them
	Owned      *bool  `json:"owned,omitempty"`
	Archived   *bool  `json:"archived,omitempty"`

	Author  note.PersonID `json:"author,omitempty"`
	Tag     string        `json:"tag,omitempty"`
	Subtags bool          `json:"subtags,omitempty"`

	Parent note.ID `json:"parent,omitempty"`
	Top    bool    `json:"top,omitempty"`
	// OnlyTop replaces Top for a token that is restricted to this note.
	OnlyTop     note.ID `json:"onlyTop,omitempty"`
	Below       note.ID `json:"below,omitempty"`
	HasChildren *bool   `json:"hasChildren,omitempty"`
	ForGroup    *bool   `json:"forGroup,omitempty"`

	IDs          []note.ID `json:"ids,omitempty"`
	Verification string    `json:"verification,omitempty"`
	Now          time.Time `json:"now,omitzero"`
}

func (l Lister) filter() filter {
	f := filter{
		View:       [...]string{"all", "mine", "shared", "pinned", "archived", "trash"}[l.View],
		WholeTrash: l.wholeTrash, Author: l.Author, Tag: note.TagKey(l.Tag), Subtags: l.IncludeSubtags,
		Parent: l.Parent, Below: l.Below, HasChildren: l.HasChildren, ForGroup: l.ForGroup, IDs: l.IDs,
	}
	if l.Verification != "" {
		f.Verification, f.Now = l.Verification, l.Now
	}
	if l.Top {
		f.OnlyTop = l.actor.Restrictions.Below
		f.Top = f.OnlyTop == ""
	}
	if l.View == ViewMine || l.View == ViewShared {
		f.Owned = new(l.View == ViewMine)
	}
	findsArchived := l.IncludeArchived || l.Best && l.Words != ""
	if l.View == ViewArchived || l.isByRole() && !findsArchived {
		f.Archived = new(l.View == ViewArchived)
	}
	return f
}

// isByRole reports whether the view has notes because the person sees them, and not for a mark or the trash.
func (s Selection) isByRole() bool {
	return s.View == ViewAll || s.View == ViewMine || s.View == ViewShared
}

// Args returns the arguments person, selection, terms, since, before and before_id.
func (l Lister) Args() postgres.Named {
	before := note.Position{At: time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC), ID: uuid.Nil.String()}
	if !l.Before.IsZero() {
		before.At = l.Before
	}
	if l.After != nil && l.Words == "" && !l.ofSiblings() && l.After.At.Before(before.At) {
		before = *l.After
	}
	return postgres.Named{
		"person": l.actor.Person, "selection": postgres.JSON(l.filter()), "terms": l.Terms,
		"since": l.Since, "before": before.At, "before_id": before.ID,
	}
}
