package note

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
)

// Limits of a note. The API's description contains the same numbers.
const (
	MaxTitle = 300     // characters
	MaxBody  = 1 << 20 // bytes
	MaxTags  = 32
	MaxTag   = 64 // characters
)

// CreateParams are the content of a new note.
type CreateParams struct {
	Title string
	Body  string
	Tags  []string
	// Parent is empty for a note at the top.
	Parent ID `json:",omitzero"`
	// Template is the note from which the body is taken, if any. The new note gets only its files.
	Template ID `json:",omitzero"`
	// For a note that comes from elsewhere. ID is empty if it needs no certain one, and the times are
	// zero for now.
	ID                   ID        `json:",omitzero"`
	CreatedAt, UpdatedAt time.Time `json:",omitzero"`
	// Imported means that the mentions in the body notify nobody.
	Imported bool `json:"-"`
	// Draft means that its source did not publish it.
	Draft bool `json:"-"`
}

// Edit contains the new values of a change. nil keeps the current value.
type Edit struct {
	Title *string
	Body  *string
	Tags  *[]string
	// Restored means that the values are those of an earlier version, so the note gets no more files.
	Restored bool
	// Previous is what the note must have for the edit to apply, if anything.
	Previous *Fields
}

// Fields are the title and the tags of a note.
type Fields struct {
	Title string
	Tags  []string
}

// Check returns a *StaleError unless the note has these fields. nil allows all.
func (f *Fields) Check(a *Access) error {
	if f != nil && (f.Title != a.Title || !slices.Equal(f.Tags, a.Tags)) {
		return &StaleError{Current: *a}
	}
	return nil
}

// Empty reports whether the edit changes nothing.
func (e Edit) Empty() bool { return e.Title == nil && e.Body == nil && e.Tags == nil }

// Clean checks the limits and normalises the tags.
func (e Edit) Clean() (Edit, error) {
	if e.Title != nil {
		if err := checkTitle(*e.Title); err != nil {
			return Edit{}, err
		}
	}
	if e.Body != nil {
		if err := checkBody(*e.Body); err != nil {
			return Edit{}, err
		}
	}
	if e.Tags != nil {
		tags, err := cleanTags(*e.Tags)
		if err != nil {
			return Edit{}, err
		}
		e.Tags = &tags
	}
	return e, nil
}

// Clean checks the limits and normalises the tags.
func (d CreateParams) Clean() (CreateParams, error) {
	e, err := Edit{Title: &d.Title, Body: &d.Body, Tags: &d.Tags}.Clean()
	if err != nil {
		return CreateParams{}, err
	}
	d.Tags = *e.Tags
	return d, nil
}

// Times returns when the note was created and last changed.
func (d CreateParams) Times(now time.Time) (created, updated time.Time, err error) {
	created, updated = now, now
	if !d.CreatedAt.IsZero() {
		created = d.CreatedAt.UTC().Truncate(time.Microsecond)
		updated = created
	}
	if !d.UpdatedAt.IsZero() {
		updated = d.UpdatedAt.UTC().Truncate(time.Microsecond)
	}
	if created.Year() < 1900 || updated.Before(created) || now.Before(updated) {
		return created, updated, errs.Invalid("invalid-time", "createdAt must not be after updatedAt, and neither may be in the future.").WithField("updatedAt")
	}
	return created, updated, nil
}

func checkTitle(title string) error {
	switch {
	case !utf8.ValidString(title):
		return errs.Invalid("invalid-text", "The title is not valid text.").WithField("title")
	case utf8.RuneCountInString(title) > MaxTitle:
		return errs.Invalid("title-too-long", "A title has at most %d characters.", MaxTitle).WithField("title")
	case hasControl(title):
		return errs.Invalid("control-character", "A title must not contain control characters.").WithField("title")
	}
	return nil
}

func checkBody(body string) error {
	switch {
	case len(body) > MaxBody:
		return errs.Invalid("body-too-long", "A body has at most %d bytes.", MaxBody).WithField("body")
	case !utf8.ValidString(body) || strings.ContainsRune(body, 0):
		return errs.Invalid("invalid-text", "The body is not valid text.").WithField("body")
	}
	return nil
}

func hasControl(s string) bool { return strings.ContainsFunc(s, unicode.IsControl) }

// cleanTags trims tags and removes duplicates, which may differ in case. The first spelling and the
// order stay.
func cleanTags(tags []string) ([]string, error) {
	if len(tags) > MaxTags {
		return nil, errs.Invalid("too-many-tags", "A note has at most %d tags.", MaxTags).WithField("tags")
	}
	kept := make([]string, 0, len(tags))
	seen := make(map[string]bool, len(tags))
	for i, t := range tags {
		t = strings.TrimSpace(t)
		if err := checkTag(t); err != nil {
			return nil, err.WithField(fmt.Sprintf("tags[%d]", i))
		}
		if key := TagKey(t); !seen[key] {
			seen[key] = true
			kept = append(kept, t)
		}
	}
	return kept, nil
}

func checkTag(t string) *errs.Error {
	switch {
	case t == "":
		return errs.Invalid("empty-tag", "A tag must not be empty.")
	case !utf8.ValidString(t) || hasControl(t):
		return errs.Invalid("control-character", "A tag must not contain control characters.")
	case utf8.RuneCountInString(t) > MaxTag:
		return errs.Invalid("tag-too-long", "A tag has at most %d characters.", MaxTag)
	}
	return nil
}

// TagKey returns the same key for tags that differ only in case or outer spaces.
func TagKey(tag string) string { return strings.ToLower(strings.TrimSpace(tag)) }

// Touch creates the next version. Its time is later than that of the last version, whatever the
// clock does, because lists and HTTP caching depend on it.
func (a *Access) Touch(now time.Time) {
	if !now.After(a.UpdatedAt) {
		now = a.UpdatedAt.Add(time.Microsecond)
	}
	a.Version++
	a.UpdatedAt, a.UpdatedBy, a.UpdatedByName, a.UpdatedByAssistant = now, a.Viewer, a.ViewerName, false
}

// LargeBody is the size in bytes from which work on a text takes turns, because it would delay others.
const LargeBody = 32 << 10
