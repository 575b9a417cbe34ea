// Package publish decides what the visitors of a public link get. Transports take nothing for them from
// anywhere else.
//
// It guarantees:
//   - A link works as long as its creator may share its note. It ends at restricted notes and at the trash.
//   - No link shows a draft or a note below one, not even a link of that note.
//   - Visitors learn that a note is retired, but not by whom, and nothing of its verification.
//   - Visitors read only the comments whose authors knew it.
//   - A page has no properties, nothing that may be meant as front matter, and no settings of views.
//   - Files, linked notes and quotes are those of the published text, not of the stored one.
//   - The hits of a search, their order and their excerpts depend only on published titles and texts.
//     So does which notes it reads.
//   - Visitors read and write only in open threads that suggest nothing and are not about withheld text,
//     and never were.
package publish

import (
	"cmp"
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Pages has the use cases of visitors.
type Pages struct {
	DB        *postgres.DB
	Admission *admission.Controller
	Files     file.Store
	Languages *Languages
}

// Link is a public link, which the user service has checked.
type Link struct {
	Creator note.Actor
	Note    note.ID
	// WithBelow means that it also shows the notes below.
	WithBelow   bool
	WithThreads bool
	// CreatedAt is zero if it is not known.
	CreatedAt time.Time
}

// Page is the published form of a note.
type Page struct {
	ID          note.ID
	Title, Text string
	UpdatedAt   time.Time
	Threads     []Thread
	// Retired notes name their Replacement only if the link shows it.
	Retired     bool
	Replacement *note.Ref
	Neighbours
}

// Read returns the page of the link's note, or of one below it.
func (s Pages) Read(ctx context.Context, link Link, id note.ID) (Page, error) {
	n, public, err := s.open(ctx, link, id)
	if err != nil {
		return Page{}, err
	}
	page := Page{ID: id, Title: n.Title, Text: public.markdown, UpdatedAt: n.UpdatedAt}
	if page.Retired = n.Retirement != nil; page.Retired {
		if page.Replacement, err = s.ifShown(ctx, link, n.Retirement.Replacement); err != nil {
			return Page{}, err
		}
	}
	if link.WithBelow {
		if err := s.addNeighbours(ctx, link, &page); err != nil {
			return Page{}, err
		}
	}
	if link.WithThreads {
		if page.Threads, err = s.threads(ctx, link, id, public); err != nil {
			return Page{}, err
		}
	}
	return page, nil
}

// ifShown returns nil unless the link shows a note.
func (s Pages) ifShown(ctx context.Context, link Link, other *note.Ref) (*note.Ref, error) {
	if other == nil {
		return nil, nil
	}
	err := s.check(ctx, link, other.ID)
	if kind := errs.KindOf(err); err != nil && (kind == errs.KindNotFound || kind == errs.KindForbidden) {
		return nil, nil
	}
	return other, err
}

// open returns a note that the link shows, as it is stored, and its published text.
func (s Pages) open(ctx context.Context, link Link, id note.ID) (note.Access, text, error) {
	n, err := postgres.Get(ctx, s.DB, link.Creator.Workspace, func(tx *gorm.DB) (note.Access, error) {
		if err := link.reaches(tx, id); err != nil {
			return note.Access{}, err
		}
		return access.Read(tx, link.Creator, id, note.ToShare)
	})
	if err != nil {
		return note.Access{}, text{}, err
	}
	public, err := s.textOf(ctx, n.Body)
	return n, public, err
}

// check returns the error of open without reading the text.
func (s Pages) check(ctx context.Context, link Link, id note.ID) error {
	return s.DB.In(ctx, link.Creator.Workspace, func(tx *gorm.DB) error {
		if err := link.reaches(tx, id); err != nil {
			return err
		}
		return access.Check(tx, link.Creator, id, note.ToShare)
	})
}

func (l Link) reaches(tx *gorm.DB, id note.ID) error {
	path, err := access.ReadPath(tx, id)
	switch {
	case err != nil || !path.Publishing().Has(l.Note):
		return cmp.Or(err, note.ErrNotFound())
	case id == l.Note:
		return nil
	case !l.WithBelow:
		return note.ErrNotFound()
	}
	return access.Check(tx, l.Creator, l.Note, note.ToShare)
}
