// Package param reads the ids, query parameters, cursors and conditions of REST requests. What it
// cannot read is an error that names the parameter.
package param

import (
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/google/uuid"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
)

// MaxQuery is the length of a search in characters, and MaxLimit the size of a page.
const MaxQuery, MaxLimit = 200, 100

const (
	defaultLimit = 50
	maxKey       = 255
)

// CheckQuery rejects a query that two programs could read differently.
func CheckQuery(raw string) error {
	query, err := url.ParseQuery(raw)
	if err != nil {
		return oddQuery().WithCause(err)
	}
	for name, values := range query {
		switch {
		case len(values) > 1:
			return errs.Invalid("repeated-parameter", "A parameter is given more than once.").WithField(printable(name))
		case !utf8.ValidString(values[0]) || strings.ContainsRune(values[0], 0):
			return oddQuery().WithField(printable(name))
		}
	}
	return nil
}

func oddQuery() *errs.Error {
	return errs.Invalid("invalid-query", "The query of the URL is not valid.")
}

// printable returns a parameter's name if it is safe to repeat in an error.
func printable(name string) string {
	if len(name) > 32 || strings.ContainsFunc(name, func(r rune) bool { return r < '!' || r > '~' }) {
		return ""
	}
	return name
}

// NoteID accepts only the canonical form of an id. No note has any other.
func NoteID(id string) (note.ID, error) {
	if !Canonical(id) {
		return "", note.ErrNotFound()
	}
	return note.ID(id), nil
}

// PersonID is NoteID for a person.
func PersonID(id string) (note.PersonID, error) {
	if !Canonical(id) {
		return "", directory.ErrNoPerson()
	}
	return note.PersonID(id), nil
}

// Canonical reports whether id is a UUID in its usual form.
func Canonical(id string) bool {
	parsed, err := uuid.Parse(id)
	return err == nil && parsed.String() == id
}

// Limit returns the size of a page.
func Limit(limit *int) (int, error) {
	switch {
	case limit == nil:
		return defaultLimit, nil
	case *limit < 1 || *limit > MaxLimit:
		return 0, errs.Invalid("invalid-limit", "A page holds 1 to %d items.", MaxLimit).WithField("limit")
	}
	return *limit, nil
}

// Window returns the page of l that a request asks for.
func Window(cursor *string, limit *int, l List) (w note.Window, err error) {
	if w.Limit, err = Limit(limit); err != nil {
		return note.Window{}, err
	}
	if cursor != nil {
		w.After, err = l.place(*cursor)
	}
	return w, err
}

// Selection parses the list's parameters, and returns the query and the list's identity for cursors.
func Selection(actor note.Actor, p noterest.ListNotesParams) (listing.Selection, List, error) {
	var q listing.Selection
	if p.Q != nil {
		q.Words = *p.Q
	}
	if p.Tag != nil {
		q.Tag = *p.Tag
	}
	if utf8.RuneCountInString(q.Words) > MaxQuery {
		return listing.Selection{}, List{},
			errs.Invalid("invalid-q", "A search has at most %d characters.", MaxQuery).WithField("q")
	}
	if utf8.RuneCountInString(q.Tag) > note.MaxTag || strings.ContainsFunc(q.Tag, unicode.IsControl) {
		return listing.Selection{}, List{}, errs.Invalid("invalid-tag", "This is not a valid tag.").WithField("tag")
	}
	name := string(noterest.All)
	if p.View != nil {
		name = string(*p.View)
	}
	view, known := viewNamed(name)
	if !known {
		return listing.Selection{}, List{},
			errs.Invalid("invalid-view", "A view is all, mine, shared, pinned, archived or trash.").WithField("view")
	}
	q.View, q.WithPaths = view, p.WithPath != nil && *p.WithPath
	l := List{Name: "notes", Actor: actor, Of: []string{name, note.TagKey(q.Tag), q.Words}}
	includes(&q, &l, p)
	err := inTree(&q, &l, p)
	if err == nil {
		err = filters(&q, &l, p)
	}
	if err == nil {
		q.Window, err = Window(p.Cursor, p.Limit, l)
	}
	return q, l, err
}

// NoteIDs reads the parameter ids.
func NoteIDs(list string) (ids []note.ID, err error) {
	const most = 100
	for id := range strings.SplitSeq(list, ",") {
		if !Canonical(id) || len(ids) == most {
			invalid := errs.Invalid("invalid-ids", "ids should be up to %d ids of notes, separated by commas.", most)
			return nil, invalid.WithField("ids")
		}
		ids = append(ids, note.ID(id))
	}
	return ids, nil
}

// includes reads the parameters that add notes to a list.
func includes(q *listing.Selection, l *List, p noterest.ListNotesParams) {
	if p.IncludeSubtags != nil && *p.IncludeSubtags {
		q.IncludeSubtags = true
		l.Of = append(l.Of, "subtags")
	}
	if p.IncludeArchived != nil && *p.IncludeArchived {
		q.IncludeArchived = true
		l.Of = append(l.Of, "archived")
	}
}

// inTree reads the parameters that select a part of a tree.
func inTree(q *listing.Selection, l *List, p noterest.ListNotesParams) (err error) {
	if p.Parent != nil {
		if l.Of, q.Top = append(l.Of, "parent", *p.Parent), *p.Parent == "none"; !q.Top {
			q.Parent, err = NoteID(*p.Parent)
		}
	}
	if p.Below != nil && err == nil {
		l.Of = append(l.Of, "below", *p.Below)
		q.Below, err = NoteID(*p.Below)
	}
	if p.Ids != nil && err == nil {
		l.Of = append(l.Of, "ids", *p.Ids)
		q.IDs, err = NoteIDs(*p.Ids)
	}
	if p.HasChildren != nil {
		q.HasChildren = p.HasChildren
		l.Of = append(l.Of, "children", strconv.FormatBool(*p.HasChildren))
	}
	if q.ForGroup = p.ForGroup; p.ForGroup != nil {
		l.Of = append(l.Of, strconv.FormatBool(*p.ForGroup))
	}
	return err
}

// filters reads how words must match, and who changed the notes when.
func filters(q *listing.Selection, l *List, p noterest.ListNotesParams) error {
	if p.Match != nil && *p.Match != noterest.MatchAll {
		if *p.Match != noterest.MatchBest {
			return errs.Invalid("invalid-match", "A match is all or best.").WithField("match")
		}
		q.Best, l.Of = true, append(l.Of, "best")
	}
	if p.Author != nil {
		if !Canonical(*p.Author) {
			return errs.Invalid("invalid-author", "An author is a person's id.").WithField("author")
		}
		q.Author, l.Of = note.PersonID(*p.Author), append(l.Of, "author", *p.Author)
	}
	if p.Verification != nil {
		if !p.Verification.Valid() {
			return errs.Invalid("invalid-verification", "A verification is verified, overdue or changed.").
				WithField("verification")
		}
		q.Verification, l.Of = string(*p.Verification), append(l.Of, "verification", string(*p.Verification))
	}
	if p.ChangedSince != nil {
		q.Since, l.Of = *p.ChangedSince, append(l.Of, "since", p.ChangedSince.UTC().String())
	}
	if p.ChangedBefore != nil {
		q.Before, l.Of = *p.ChangedBefore, append(l.Of, "before", p.ChangedBefore.UTC().String())
	}
	return nil
}

func viewNamed(name string) (listing.View, bool) {
	switch noterest.ListNotesParamsView(name) {
	case noterest.All:
		return listing.ViewAll, true
	case noterest.Mine:
		return listing.ViewMine, true
	case noterest.Shared:
		return listing.ViewShared, true
	case noterest.Pinned:
		return listing.ViewPinned, true
	case noterest.Archived:
		return listing.ViewArchived, true
	case noterest.Trash:
		return listing.ViewTrash, true
	}
	return 0, false
}

// IdempotencyKey returns a valid Idempotency-Key, or "" if there is none.
func IdempotencyKey(header *string) (string, error) {
	if header == nil {
		return "", nil
	}
	if !IsKey(*header, maxKey) {
		return "", errs.Invalid("invalid-idempotency-key", "The key has 1 to %d visible characters.", maxKey).WithField("Idempotency-Key")
	}
	return *header, nil
}

// IsKey reports whether a key has 1 to most characters, all of them visible ASCII.
func IsKey(key string, most int) bool {
	return key != "" && len(key) <= most && !strings.ContainsFunc(key, func(r rune) bool { return r < ' ' || r > '~' })
}

// Base returns the version in If-Match. It returns nil without the header, and for *, which matches
// every version. Our ETag is a version in quotes; no other tag and no weak one matches a note (RFC
// 9110, 13.1.1).
func Base(ifMatch *string) (note.Base, error) {
	if ifMatch == nil || *ifMatch == "*" {
		return nil, nil
	}
	if version, ours := versionOf(*ifMatch); ours { // the usual case
		return note.Base{version}, nil
	}
	if !entityTags.MatchString(*ifMatch) {
		return nil, errs.Invalid("invalid-if-match", "If-Match should be an ETag of the note, such as \"3\".").WithField("If-Match")
	}
	versions := note.Base{}
	for _, tag := range entityTag.FindAllString(*ifMatch, -1) {
		if version, ours := versionOf(tag); ours {
			versions = append(versions, version)
		}
	}
	return versions, nil
}

// versionOf returns the version in one of our ETags.
func versionOf(tag string) (version int32, ours bool) {
	n, err := strconv.ParseInt(strings.Trim(tag, `"`), 10, 32)
	return int32(n), err == nil && ETag(int32(n)) == tag
}

var (
	entityTag  = regexp.MustCompile(`(?:W/)?"[^\x00-\x20"\x7f]*"`)
	entityTags = regexp.MustCompile(`^[ \t,]*` + entityTag.String() + `(?:[ \t]*,[ \t,]*` + entityTag.String() + `)*[ \t,]*$`)
)

// RequiredBase is Base for changes that need a version: neither a missing header nor * is enough.
func RequiredBase(ifMatch *string) (note.Base, error) {
	versions, err := Base(ifMatch)
	if err == nil && versions == nil {
		err = errs.PreconditionRequired("if-match-required", "Send If-Match with the ETag of the version you changed.")
	}
	return versions, err
}

// ETag returns the tag of a version.
func ETag(version int32) string { return `"` + strconv.Itoa(int(version)) + `"` }

// Unchanged reports whether the client has the current note. The ETag contains only the version,
// while the date also covers marks and roles. If the client sends both, both must match.
func Unchanged(p noterest.GetNoteParams, version int32, modified time.Time) bool {
	if p.IfNoneMatch == nil || !names(*p.IfNoneMatch, ETag(version)) {
		return false
	}
	if p.IfModifiedSince == nil {
		return true
	}
	since, err := http.ParseTime(*p.IfModifiedSince)
	return err == nil && !modified.Truncate(time.Second).After(since)
}

// names is the weak comparison of RFC 9110 with a list of tags.
func names(list, tag string) bool {
	for candidate := range strings.SplitSeq(list, ",") {
		candidate = strings.TrimPrefix(strings.TrimSpace(candidate), "W/")
		if candidate == tag || candidate == "*" {
			return true
		}
	}
	return false
}
