// Package note defines what all packages of the service share: notes, roles, limits and pages.
//
// It guarantees:
//   - Access.May is the only access check. A note that a person cannot see is errs.NotFound.
//   - An error about a limit names the field.
//
// Imports the standard library and errs. Knows no SQL, HTTP or protobuf.
package note

import (
	"slices"
	"time"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/internal/errs"
)

// ID is the id of a note, a UUID in canonical form.
type ID string

// PersonID is the id of a person.
type PersonID string

// GroupID is the id of a group of people.
type GroupID string

// Everybody returns the id of the group of all people in a workspace but its guests.
func Everybody(in WorkspaceID) GroupID { return GroupID(in) }

// WorkspaceID is the id of a workspace.
type WorkspaceID string

// Actor is the person who sends the request, from the verified token.
type Actor struct {
	Person    PersonID
	Workspace WorkspaceID
	// Session is the session or the API token of the request; empty for work without one.
	Session string
	// ByToken means that a program acts for the person.
	ByToken bool
	// Outsider means that the person is a guest of the workspace.
	Outsider bool
	// Guest is set if somebody without an account comments by a public link that Person created.
	Guest *Guest
	// Assistant means that the person's assistant acts for them.
	Assistant bool
	// MayShowWithheld allows edits that show visitors what public links have left out so far.
	MayShowWithheld bool
	// Restrictions are those of the API token.
	Restrictions Restrictions
}

// Guest is somebody without an account, who comments by a public link.
type Guest struct {
	// Link is the link's id. It stands for that of a person.
	Link PersonID
	// Name is what they call themselves.
	Name string
}

// MaxDepth is the number of levels that a tree can have.
const MaxDepth = 32

// ErrTooDeep is the error for a change that would add a level to them.
func ErrTooDeep() error { return errs.Conflict("too-deep", "A tree has at most %d levels.", MaxDepth) }

// Note is a Markdown text. Its owner is that of its tree. Version increases by one when the title, body or tags
// change, and when the note itself is moved to or from the trash. UpdatedAt and UpdatedBy belong to
// that version.
type Note struct {
	ID        ID
	Owner     PersonID
	Title     string
	Body      string
	Tags      []string
	Version   int32
	CreatedAt time.Time
	UpdatedAt time.Time
	UpdatedBy PersonID
	CreatedBy PersonID
	TrashedAt time.Time // zero if the note is not in the trash
	TrashedBy PersonID  // if it is there
}

// Trashed reports whether the note is in the trash.
func (n *Note) Trashed() bool { return !n.TrashedAt.IsZero() }

// Access is a note as one person sees it: the content, their role, and their own marks.
type Access struct {
	Note
	Viewer PersonID
	Role   Role // RoleNone: the viewer cannot see the note
	// Outsider means that the viewer is a guest of the workspace, who decides for nobody who sees a note.
	Outsider bool
	Marks    Marks
	// Nested means that the note has a parent. Parent is that note, if the viewer sees it.
	Nested bool
	Parent ID
	// Restricted means that the note takes no role from above, except the owner's.
	Restricted bool
	// Draft means that visitors get neither the note nor those below it.
	Draft bool
	// Locked means that apps do not offer to edit the note. The service refuses nothing because of it.
	Locked       bool
	Verification *Verification // or nil
	Retirement   *Retirement   // or nil
	// HasChildren counts only those that the viewer sees.
	HasChildren bool
	// Names; empty if this service does not know them.
	OwnerName, UpdatedByName, ViewerName, CreatedByName string
	// UpdatedByAssistant means that the assistant of UpdatedBy made the present version.
	UpdatedByAssistant bool
	// SeenAt is the time of the last change for this viewer without a new version: a mark, a role
	// or an owner.
	SeenAt time.Time
}

// Marks belong to one person; others do not see them.
type Marks struct {
	Pinned   bool
	Archived bool
}

// ModifiedAt is the time of the last change that the viewer can see.
func (a *Access) ModifiedAt() time.Time {
	if a.SeenAt.After(a.UpdatedAt) {
		return a.SeenAt
	}
	return a.UpdatedAt
}

// TouchView updates SeenAt after a change without a new version. The new time is at least a full
// second later than ModifiedAt, because HTTP dates have no fractions and clients must notice the
// change.
func (a *Access) TouchView(now time.Time) {
	a.SeenAt = laterSecond(a.ModifiedAt(), now)
}

func laterSecond(before, now time.Time) time.Time {
	if next := before.Truncate(time.Second).Add(time.Second); now.Before(next) {
		return next
	}
	return now
}

// Base lists the versions that a change may be based on; nil allows all.
type Base []int32

// StaleError means that the note has a newer version than the one the change was based on.
type StaleError struct{ Current Access }

func (e *StaleError) Error() string { return "stale: the note has changed since" }

// Unwrap returns an errs.Stale for callers that do not know this type.
func (e *StaleError) Unwrap() error {
	return errs.Stale("stale", "The note has changed since the version you started from.")
}

// Check returns a *StaleError unless a change may be based on the version of a.
func (b Base) Check(a *Access) error {
	if b != nil && !slices.Contains(b, a.Version) {
		return &StaleError{Current: *a}
	}
	return nil
}

// ExcerptLength is the length of an excerpt in a list or an event, in characters.
const ExcerptLength = 200

// Excerpt returns the beginning of a body's text, without its properties. It is part of every keystroke, so it
// reads a bounded part of the body, and is empty if the front matter is longer.
func Excerpt(body string) string { return Beginning(frontmatter.CutBounded(body), ExcerptLength) }

// Beginning returns the first n characters of a text.
func Beginning(text string, n int) string {
	for at := range text {
		if n == 0 {
			return text[:at]
		}
		n--
	}
	return text
}
