// Package link manages public links: addresses under which anybody can read one note, or a note and
// those below it, and comment if the link allows that. A site is a link whose address is a name.
//
// It guarantees:
//   - A link works as long as the person who created it is active and may share the note,
//     and the workspace allows public links. The note service decides who may share.
//   - Once that person may not share the note, the link is revoked.
//   - A site outlives that person. It is paused until an administrator takes it over or ends it.
//   - For readers, links that are revoked, have expired or never existed are the same.
//   - Secrets and passwords are stored as hashes. A password is never part of an address.
//   - Counting a visit makes no reader wait.
package link

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"strconv"
	"strings"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// ID is a link's id, a UUID in canonical form. It is no secret.
type ID string

// NoteID is the id of a note, a UUID in canonical form.
type NoteID string

// Role is what people with a link may do.
type Role string

const (
	Viewer    Role = "viewer"    // read the note
	Commenter Role = "commenter" // also read its comments, and write some under any name
)

const (
	// Max is the maximum number of links of a note.
	Max     = 50
	maxDays = 365
	day     = 24 * time.Hour
	// passLife is how long a reader does not have to give the password again.
	passLife = 12 * time.Hour
)

// Link is a public link without its secret.
type Link struct {
	ID        ID
	Workspace tenant.ID `gorm:"column:workspace_id"`
	Note      NoteID    `gorm:"column:note_id"`
	Role      Role
	By        person.ID   `gorm:"column:person_id"` // empty for a site without a publisher
	ByName    person.Name `gorm:"->"`               // from a join
	ByActive  bool        `gorm:"->"`               // likewise
	Hash      []byte
	Password  person.PasswordHash // "" if there is none
	// Site is the name of a site, and empty for a link with a secret address.
	Site string
	// Preview means that chats may show the note's title and first words.
	Preview bool
	// Below means that it also shows the notes below. Page is the one that a reader asks for.
	Below     bool
	Page      NoteID `gorm:"-"`
	CreatedAt time.Time
	ExpiresAt time.Time `gorm:"default:null"` // zero if the link does not expire
	Visits    int64
	VisitedAt time.Time `gorm:"default:null"` // zero before the first visit
	// Paused means that the link shows nothing, because its creator is not active or may not share the note now.
	Paused bool `gorm:"-"`
	// MayTakeOver means that the administrator who lists the sites may share the note.
	MayTakeOver bool `gorm:"-"`
}

// Errors that callers distinguish.
var (
	ErrNotFound = errs.NotFound("link-not-found", "This link was revoked, has expired, or never existed.")
	// ErrNoNote is the error for notes that the person cannot see.
	ErrNoNote         = errs.NotFound("not-found", "There is no such note.")
	ErrForbidden      = errs.Forbidden("public-links-forbidden", "This workspace does not allow public links.")
	ErrTooMany        = errs.Conflict("too-many-links", "A note has at most %d public links. Revoke one that nobody needs.", Max)
	ErrPasswordNeeded = errs.Forbidden("link-password-needed", "This link needs a password.")
	ErrWrongPassword  = errs.Forbidden("wrong-password", "The password is wrong.").WithField("password")
	errReadOnly       = errs.Forbidden("role-too-low", "This link is for reading only.")
	errRole           = errs.Forbidden("role-too-low", "You can view this note. Only editors can share it.")
)

// CreateParams is the unchecked input for a new link.
type CreateParams struct {
	Role     Role
	Days     *int    // until it expires; nil: never
	Password *string // nil: none
	Preview  bool
	Below    bool
}

func (d CreateParams) check() error {
	switch {
	case d.Role != Viewer && d.Role != Commenter:
		return errs.Invalid("invalid-role", "The role of a link is viewer or commenter.").WithField("role")
	case d.Days != nil && (*d.Days < 1 || *d.Days > maxDays):
		return errs.Invalid("invalid-expiry", "A link expires after 1 to %d days, or never.", maxDays).WithField("expiresInDays")
	case d.Password != nil:
		return person.CheckPassword("password", *d.Password, "", "")
	}
	return nil
}

// pass returns a text that replaces the password until a time. It becomes invalid with the link.
func (l Link) pass(until time.Time) string {
	mac := hmac.New(sha256.New, []byte(l.Password))
	_, _ = fmt.Fprint(mac, l.ID, " ", until.Unix()) // a hash accepts everything
	return fmt.Sprintf("%d.%s", until.Unix(), base64.RawURLEncoding.EncodeToString(mac.Sum(nil)))
}

// accepts reports whether pass came from this link and is still valid.
func (l Link) accepts(pass string, now time.Time) bool {
	end, _, _ := strings.Cut(pass, ".")
	seconds, err := strconv.ParseInt(end, 10, 64)
	if err != nil {
		return false
	}
	until := time.Unix(seconds, 0)
	return now.Before(until) && hmac.Equal([]byte(pass), []byte(l.pass(until)))
}
