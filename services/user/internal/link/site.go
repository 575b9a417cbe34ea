package link

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/site"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

var (
	errSiteName = errs.Invalid("invalid-site",
		"A site's name has up to 63 lower-case letters and digits, with hyphens between them.").WithField("site")
	errSiteOptions = errs.Invalid("invalid-site",
		"A site shows the notes below, and has no comments, password or expiry.").WithField("site")
	errSiteTaken = errs.Conflict("site-name-taken", "Another note is published under this name.").WithField("site")
)

// CreateSite publishes a note and those below it under a name. If the note has that site, the actor takes it over.
func (l Links) CreateSite(
	ctx context.Context, by person.Actor, note NoteID, name string, d CreateParams,
) (Link, error) {
	switch {
	case !site.IsName(name):
		return Link{}, errSiteName
	case d.Role != Viewer || d.Days != nil || d.Password != nil || !d.Below:
		return Link{}, errSiteOptions
	}
	if err := l.RequireSharer(ctx, by, note); err != nil {
		return Link{}, err
	}
	if err := by.Require(person.ManageSettings); err != nil {
		return Link{}, err
	}
	if err := l.freeName(ctx, by.Workspace, name); err != nil {
		return Link{}, err
	}
	made := Link{
		ID: postgres.NewID[ID](), Workspace: by.Workspace, Note: note, Role: Viewer, By: by.ID, ByName: by.Name,
		Site: name, Hash: onetime.Hash(site.Secret(name)), Preview: true, Below: true, CreatedAt: l.DB.Now(),
	}
	err := change.Do(ctx, l.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		if err := lock(tx, by); err != nil {
			return nil, err
		}
		replaced, err := change.RevokeLinks(tx.Where("note_id = ? and site = ?", note, name), by.ID)
		if err != nil {
			return nil, err
		}
		created := change.LinkCreated{Link: string(made.ID), Note: string(note), Site: name}
		return append(replaced, created), add(tx, made)
	})
	if pg.IsUniqueViolation(err, "links_hash") {
		return Link{}, errSiteTaken
	}
	return made, err
}

// freeName ends the site of this name if its note is deleted. No event names a note that was deleted with one above.
func (l Links) freeName(ctx context.Context, in tenant.ID, name string) error {
	holders, err := l.unexpired(ctx, in, "site = ?", name)
	if err != nil || len(holders) == 0 {
		return err
	}
	isDeleted, err := l.Notes.IsDeleted(ctx, in, holders[0].Note)
	if err != nil || !isDeleted {
		return err
	}
	return change.Do(ctx, l.DB, in, func(*gorm.DB) ([]change.Event, error) {
		return []change.Event{change.NoteDeleted{Note: string(holders[0].Note)}}, nil
	})
}

// AllSites returns the sites of the workspace by name, except those whose notes are deleted.
func (l Links) AllSites(ctx context.Context, by person.Actor) (shown []Link, _ error) {
	if err := by.Require(person.ManageSettings); err != nil || l.Notes == nil {
		return nil, err
	}
	all, err := postgres.List[Link](ctx, l.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB {
		return withCreator(tx).Where("site <> ''").Order("site")
	})
	if err != nil {
		return nil, err
	}
	for _, one := range all {
		may, err := l.Notes.MayShare(ctx, by.Workspace, one.Note, append(activeCreators(one), by.ID)...)
		if err != nil {
			return nil, err
		}
		one.Paused, one.MayTakeOver = !may[one.By], may[by.ID]
		isDeleted := false
		if one.Paused {
			if isDeleted, err = l.Notes.IsDeleted(ctx, by.Workspace, one.Note); err != nil {
				return nil, err
			}
		}
		if !isDeleted {
			shown = append(shown, one)
		}
	}
	return shown, nil
}

// EndSite ends a site, whether the actor sees its note or not.
func (l Links) EndSite(ctx context.Context, by person.Actor, name string) error {
	if err := by.Require(person.ManageSettings); err != nil {
		return err
	}
	if !site.IsName(name) {
		return ErrNotFound
	}
	return change.Do(ctx, l.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		revoked, err := change.RevokeLinks(tx.Where("site = ?", name), by.ID)
		if err == nil && revoked == nil {
			err = ErrNotFound
		}
		return revoked, err
	})
}

// SitesAbove returns the names of the sites of other notes that show one, and its title. The actor must see it.
func (l Links) SitesAbove(ctx context.Context, by person.Actor, note NoteID) (names []string, title string, _ error) {
	if l.Notes == nil {
		return nil, "", nil
	}
	may, err := l.Notes.MayShare(ctx, by.Workspace, note, by.ID)
	if _, sees := may[by.ID]; err != nil || !sees {
		return nil, "", cmp.Or[error](err, ErrNoNote)
	}
	all, err := l.working(ctx, by.Workspace, "site <> '' and note_id <> ?", note)
	if err != nil {
		return nil, "", err
	}
	for _, one := range all {
		one.Page = note
		page, err := l.Notes.Read(ctx, one, Rendering{})
		switch {
		case err == nil:
			names, title = append(names, one.Site), page.Title
		case errs.CodeOf(hidden(err)) != errs.CodeOf(ErrNotFound):
			return nil, "", err
		}
	}
	slices.Sort(names)
	return names, title, nil
}

// Sites returns the names of the sites that show their notes now.
func (l Links) Sites(ctx context.Context, in tenant.ID) (names []string, _ error) {
	all, err := l.working(ctx, in, "site <> ?", "")
	if err != nil || l.Notes == nil {
		return nil, err
	}
	for _, one := range all {
		may, err := l.Notes.MayShare(ctx, in, one.Note, one.By)
		if err != nil {
			return nil, err
		}
		if may[one.By] {
			names = append(names, one.Site)
		}
	}
	return names, nil
}
