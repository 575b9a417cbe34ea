package link

import (
	"cmp"
	"context"
	"time"
	"unicode/utf8"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/api/site"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/user/internal/change"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// Notes knows the notes. Its methods call the note service, so do not use them in a transaction.
type Notes interface {
	// MayShare returns which of people see the note, and whether each of them may share it.
	MayShare(ctx context.Context, in tenant.ID, note NoteID, people ...person.ID) (map[person.ID]bool, error)
	// HasLost reports whether a person may not share a note that exists, and is not in the trash.
	HasLost(ctx context.Context, in tenant.ID, note NoteID, who person.ID) (bool, error)
	// Read returns the page of a link whose creator may share its note. Otherwise it returns ErrNoNote or
	// errs.Forbidden.
	Read(ctx context.Context, by Link, as Rendering) (Note, error)
	// Granting returns the note and those above whose shares hold for it, or ErrNoNote if who does not see it.
	Granting(ctx context.Context, in tenant.ID, note NoteID, who person.ID) ([]string, error)
	// IsDeleted reports whether a note has been deleted permanently.
	IsDeleted(ctx context.Context, in tenant.ID, note NoteID) (bool, error)
	// Pages lists or searches the notes of a link, on the same condition.
	Pages(ctx context.Context, by Link, words string) (Pages, error)
	// File returns a file that the note of a link shows, on the same condition.
	File(ctx context.Context, by Link, id string) (File, error)
	// Comment adds a comment to the note of a link, on the same condition.
	Comment(ctx context.Context, by Link, c Comment) (Thread, error)
}

// Note is what readers of a link get.
type Note struct {
	ID          string
	Title, Body string
	Rendered    *string // in the format of the Key
	Language    string  // with Rendered
	UpdatedAt   time.Time
	Threads     []Thread // if the link allows to comment
	Retired     bool
	Replacement Title       // of a retired note, if the link shows it
	Navigation  *Navigation // if it shows the notes below
}

// Navigation leads to the other notes of a link: from its own down to the parent, to the children, and to those that the
// text links to.
type Navigation struct {
	Above, Children, Linked []Title
	Tree                    []Page
	Previous, Next          Title // zero at the ends
}

// Title names a note.
type Title struct{ ID, Title string }

// Links has the use cases for public links.
type Links struct {
	DB *postgres.DB
	// Notes is nil without a note service. Then no workspace has public links.
	Notes  Notes
	Hasher person.Hasher
	Visits *Visits
}

// Possible reports whether there can be public links at all.
func (l Links) Possible() bool { return l.Notes != nil }

// Create returns a new link and its secret, which is not stored.
func (l Links) Create(ctx context.Context, by person.Actor, note NoteID, d CreateParams) (made Link, text string, err error) {
	if err := d.check(); err != nil {
		return Link{}, "", err
	}
	if err := l.RequireSharer(ctx, by, note); err != nil {
		return Link{}, "", err
	}
	text = secret.New("")
	made = Link{
		ID: postgres.NewID[ID](), Workspace: by.Workspace, Note: note, Role: d.Role, By: by.ID, ByName: by.Name, Hash: onetime.Hash(text), Preview: d.Preview, Below: d.Below,
		CreatedAt: l.DB.Now(),
	}
	if d.Days != nil {
		made.ExpiresAt = made.CreatedAt.Add(time.Duration(*d.Days) * day)
	}
	if d.Password != nil {
		if made.Password, err = l.Hasher.Hash(ctx, *d.Password); err != nil {
			return Link{}, "", err
		}
	}
	return made, text, change.Do(ctx, l.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		if err := lock(tx, by); err != nil {
			return nil, err
		}
		return []change.Event{change.LinkCreated{Link: string(made.ID), Note: string(note)}}, add(tx, made)
	})
}

// lock comes before add. It locks the workspace's policy, so that parallel requests cannot exceed the limit.
func lock(tx *gorm.DB, by person.Actor) error {
	if policy, err := workspace.LockPolicy(tx); err != nil || policy.PublicLinksForbidden {
		return cmp.Or[error](err, ErrForbidden)
	}
	_, err := person.LockActor(tx, by)
	return err
}

// add saves a link, and deletes the note's expired ones.
func add(tx *gorm.DB, l Link) error {
	if err := tx.Where("note_id = ? and expires_at <= ?", l.Note, l.CreatedAt).Delete(&Link{}).Error; err != nil {
		return err
	}
	if others, err := postgres.Count(tx.Model(&Link{}).Where("note_id = ?", l.Note)); err != nil || others >= Max {
		return cmp.Or[error](err, ErrTooMany)
	}
	return tx.Create(&l).Error
}

// Granting returns the notes whose shares hold for one that the actor sees: itself, and those above.
func (l Links) Granting(ctx context.Context, by person.Actor, note NoteID) ([]string, error) {
	if l.Notes == nil {
		return nil, nil
	}
	return l.Notes.Granting(ctx, by.Workspace, note, by.ID)
}

// RequireSharer returns an error unless the actor may share the note.
func (l Links) RequireSharer(ctx context.Context, by person.Actor, note NoteID) error {
	if l.Notes == nil {
		return ErrForbidden
	}
	may, err := l.Notes.MayShare(ctx, by.Workspace, note, by.ID)
	share, sees := may[by.ID]
	switch {
	case err != nil:
		return err
	case !sees:
		return ErrNoNote
	case !share:
		return errRole
	}
	return by.Require(person.Share)
}

// List returns the links of a note that the actor can see, newest first. Expired ones stay until the
// next is created.
func (l Links) List(ctx context.Context, by person.Actor, note NoteID) ([]Link, error) {
	if l.Notes == nil {
		return nil, nil
	}
	all, err := postgres.List[Link](ctx, l.DB, by.Workspace, func(tx *gorm.DB) *gorm.DB {
		return withCreator(tx).Where("note_id = ?", note).Order("id desc")
	})
	if err != nil {
		return nil, err
	}
	may, err := l.Notes.MayShare(ctx, by.Workspace, note, append(activeCreators(all...), by.ID)...)
	if err != nil {
		return nil, err
	}
	if _, sees := may[by.ID]; !sees {
		return nil, ErrNoNote
	}
	for i := range all {
		all[i].Paused = !may[all[i].By]
		if !by.Can(person.SeeEverybody) { // the creator may be somebody whom a guest must not find
			all[i].ByName = ""
		}
	}
	return all, nil
}

func withCreator(tx *gorm.DB) *gorm.DB {
	return tx.Select(`*, (select name from people where own(workspace_id) and id = links.person_id) as by_name,
		` + hasActiveCreator + ` as by_active`)
}

const hasActiveCreator = `exists (select from people where own(workspace_id) and id = links.person_id and active)`

// activeCreators takes links that were read withCreator.
func activeCreators(links ...Link) (people []person.ID) {
	for _, one := range links {
		if one.ByActive {
			people = append(people, one.By)
		}
	}
	return people
}

// Issued returns the number of a person's public links that have not expired, and the names of their sites.
func (l Links) Issued(ctx context.Context, by person.Actor, of person.ID) (links int, sites []string, _ error) {
	if err := by.Require(person.ManagePeople); err != nil {
		return 0, nil, err
	}
	all, err := postgres.Get(ctx, l.DB, by.Workspace, func(tx *gorm.DB) (all []Link, _ error) {
		if _, err := person.ByID(tx, of); err != nil {
			return nil, err
		}
		err := tx.Select("site").Where("person_id = ?", of).Where(notExpired, l.DB.Now()).Order("site").Find(&all).Error
		return all, err
	})
	for _, one := range all {
		if one.Site != "" {
			sites = append(sites, one.Site)
		}
	}
	return len(all) - len(sites), sites, err
}

// Below returns the links of notes that also show those below, and all of the note itself, which may be empty.
// The site of a deactivated person counts, because reactivating them resumes it without a look at its notes.
func (l Links) Below(ctx context.Context, in tenant.ID, notes []string, itself string) ([]Link, error) {
	const condition = "person_id is not null and note_id in ? and (below or note_id::text = ?)"
	return l.unexpired(ctx, in, condition, notes, itself)
}

// working is unexpired without the sites that have no active publisher.
func (l Links) working(ctx context.Context, in tenant.ID, condition string, values ...any) ([]Link, error) {
	return l.unexpired(ctx, in, "("+condition+") and "+hasActiveCreator, values...)
}

const notExpired = "expires_at is null or expires_at > ?"

// unexpired returns the links with a condition that have not expired, if the workspace allows any.
func (l Links) unexpired(ctx context.Context, in tenant.ID, condition string, values ...any) ([]Link, error) {
	return postgres.Get(ctx, l.DB, in, func(tx *gorm.DB) (all []Link, err error) {
		err = tx.Where(condition, values...).Where(notExpired, l.DB.Now()).Find(&all).Error
		if err != nil || len(all) == 0 {
			return nil, err
		}
		if policy, err := workspace.ReadPolicy(tx); err != nil || policy.PublicLinksForbidden {
			return nil, err
		}
		return all, nil
	})
}

// Revoke deletes a link.
func (l Links) Revoke(ctx context.Context, by person.Actor, note NoteID, id ID) error {
	if err := l.RequireSharer(ctx, by, note); err != nil {
		return err
	}
	return change.Do(ctx, l.DB, by.Workspace, func(tx *gorm.DB) ([]change.Event, error) {
		revoked, err := change.RevokeLinks(tx.Where("note_id = ? and id = ?", note, id), by.ID)
		if err == nil && revoked == nil {
			err = ErrNotFound
		}
		return revoked, err
	})
}

// Key is what a reader presents. Password and Pass are needed only if the link has a password. Note is
// empty for the link's own.
type Key struct {
	Secret, Password, Pass, Note string
	Rendering
}

// Rendering asks for the text as a site has it, too. Segment is the argument of site.IsMoved.
type Rendering struct{ Format, Segment string }

// check returns an error for a password or a pass that no link has, also if this one needs none.
func (k Key) check() error {
	const maxPassword, maxPass = 1024, 100 // characters
	switch {
	case utf8.RuneCountInString(k.Password) > maxPassword:
		return errs.Invalid("invalid-key", "The password has more than %d characters.", maxPassword).WithField("password")
	case utf8.RuneCountInString(k.Pass) > maxPass:
		return errs.Invalid("invalid-key", "The pass has more than %d characters.", maxPass).WithField("pass")
	case k.Format != "" && k.Format != "html" && k.Format != "markdown":
		return errs.Invalid("invalid-render", "The format is html or markdown.").WithField("render")
	}
	return nil
}

// Open returns the note of a link and what one may do there, and counts the visit. After a password, it
// also returns a pass, with which the reader can return for some hours.
func (l Links) Open(ctx context.Context, in tenant.ID, k Key) (read Note, as Role, pass string, err error) {
	if err := k.check(); err != nil {
		return Note{}, "", "", err
	}
	opened, read, err := l.read(ctx, in, k)
	if err != nil {
		return Note{}, "", "", err
	}
	now := l.DB.Now()
	if opened.Password != "" && !opened.accepts(k.Pass, now) {
		if err := l.verify(ctx, opened, k.Password); err != nil {
			return Note{}, "", "", err
		}
		pass = opened.pass(now.Add(passLife))
	}
	isEntry := opened.Page == opened.Note || opened.Site != "" // search engines lead to any page of a site
	if isEntry && !site.IsMoved(k.Segment, read.Title, read.ID) {
		l.Visits.add(in, opened.ID, now)
	}
	return read, opened.Role, pass, nil
}

func (l Links) verify(ctx context.Context, opened Link, password string) error {
	if password == "" {
		return ErrPasswordNeeded
	}
	ok, _, err := l.Hasher.Verify(ctx, opened.Password, password)
	if err == nil && !ok {
		return ErrWrongPassword
	}
	return err
}

// Preview returns the title and the first words of a link's page, if its creator wants them to be
// shown. ErrNotFound otherwise.
func (l Links) Preview(ctx context.Context, in tenant.ID, k Key) (title, excerpt string, err error) {
	found, read, err := l.read(ctx, in, k)
	if err == nil && (!found.Preview || found.Password != "") {
		err = ErrNotFound
	}
	if err != nil {
		return "", "", err
	}
	return read.Title, markdown.Excerpt(read.Body), nil
}

// read returns a link that works, with its note.
func (l Links) read(ctx context.Context, in tenant.ID, k Key) (Link, Note, error) {
	found, err := l.find(ctx, in, k)
	if err != nil {
		return Link{}, Note{}, err
	}
	read, err := l.Notes.Read(ctx, found, k.Rendering)
	return found, read, hidden(err)
}

// find returns a link that has not ended.
func (l Links) find(ctx context.Context, in tenant.ID, k Key) (Link, error) {
	if l.Notes == nil {
		return Link{}, ErrNotFound
	}
	all, err := l.working(ctx, in, "hash = ?", onetime.Hash(k.Secret))
	if len(all) == 0 {
		return Link{}, cmp.Or[error](err, ErrNotFound)
	}
	found := all[0]
	if found.Page = cmp.Or(NoteID(k.Note), found.Note); found.Page != found.Note && !found.Below {
		return Link{}, ErrNotFound
	}
	return found, nil
}

// findFor returns a link that has not ended to a reader who has opened it.
func (l Links) findFor(ctx context.Context, in tenant.ID, k Key) (Link, error) {
	if err := k.check(); err != nil {
		return Link{}, err
	}
	found, err := l.find(ctx, in, k)
	if err == nil && found.Password != "" && !found.accepts(k.Pass, l.DB.Now()) {
		err = ErrPasswordNeeded
	}
	return found, err
}

// hidden does not tell readers why a link's creator may not share its note.
func hidden(err error) error {
	if code := errs.CodeOf(err); code == errs.CodeOf(ErrNoNote) || code == errs.CodeOf(errRole) {
		return ErrNotFound.WithCause(err)
	}
	return err
}
