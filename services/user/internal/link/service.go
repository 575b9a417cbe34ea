package link

import (
	"cmp"
	"context"
	"slices"
	"time"
	"unicode/utf8"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// Store saves links. Every method is limited to one workspace.
type Store interface {
	// AddLink saves l and deletes the note's expired links. It returns ErrTooMany if Max others are
	// left, and ErrForbidden if the workspace allows none.
	AddLink(ctx context.Context, by person.Actor, l Link) error
	// LinksOf returns a note's links, newest first.
	LinksOf(ctx context.Context, in tenant.ID, note NoteID) ([]Link, error)
	// EndLink deletes a link of the note. ErrNotFound if there is none.
	EndLink(ctx context.Context, in tenant.ID, note NoteID, id ID) error
	// FindLink returns the link with this hash. ErrNotFound if there is none, or if the workspace
	// allows none.
	FindLink(ctx context.Context, in tenant.ID, hash []byte) (Link, error)
	// LinksBelow returns the links of notes that also show those below; none if the workspace allows none.
	LinksBelow(ctx context.Context, in tenant.ID, notes []string) ([]Link, error)
	// AddVisits adds n visits to a link, if it still exists. The last one was at the time last.
	AddVisits(ctx context.Context, in tenant.ID, id ID, n int64, last time.Time) error
}

// Notes knows the notes. Its methods call the note service, so do not use them in a transaction.
type Notes interface {
	// MayShare returns which of people see the note, and whether each of them may share it.
	MayShare(ctx context.Context, in tenant.ID, note NoteID, people ...person.ID) (map[person.ID]bool, error)
	// Read returns the page of a link whose creator may share its note. Otherwise it returns ErrNoNote or
	// errs.Forbidden.
	Read(ctx context.Context, by Link) (Note, error)
	// File returns a file that the note of a link shows, on the same condition.
	File(ctx context.Context, by Link, id string) (File, error)
	// Comment adds a comment to the note of a link, on the same condition.
	Comment(ctx context.Context, by Link, c Comment) (Thread, error)
}

// Note is what readers of a link get.
type Note struct {
	Title, Body string
	UpdatedAt   time.Time
	Threads     []Thread // if the link allows to comment
	Ways        *Ways    // if it shows the notes below
}

// Ways lead to the other notes of a link: from its own down to the parent, to the children, and to those that the
// text links to.
type Ways struct{ Above, Children, Linked []Title }

// Title names a note.
type Title struct{ ID, Title string }

// Config contains the clock and the generators of ids and secrets.
type Config struct {
	Now       func() time.Time
	NewID     func() (string, error)
	NewSecret func() string
}

// Links contains the use cases for public links.
type Links struct {
	store  Store
	notes  Notes // nil: no public links
	hasher person.Hasher
	visits *Visits
	cfg    Config
}

// NewLinks returns the use cases. Without notes, no workspace has public links.
func NewLinks(store Store, notes Notes, hasher person.Hasher, visits *Visits, cfg Config) *Links {
	return &Links{store: store, notes: notes, hasher: hasher, visits: visits, cfg: cfg}
}

// Possible reports whether there can be public links at all.
func (l *Links) Possible() bool { return l.notes != nil }

// Create returns a new link and its secret, which is not stored.
func (l *Links) Create(ctx context.Context, by person.Actor, note NoteID, d Draft) (made Link, secret string, err error) {
	if err := d.check(); err != nil {
		return Link{}, "", err
	}
	if err := l.RequireSharer(ctx, by, note); err != nil {
		return Link{}, "", err
	}
	id, err := l.cfg.NewID()
	if err != nil {
		return Link{}, "", err
	}
	secret = l.cfg.NewSecret()
	made = Link{
		ID: ID(id), Workspace: by.Workspace, Note: note, Role: d.Role, By: by.ID, ByName: by.Name, Hash: hash(secret), Preview: d.Preview, Below: d.Below,
		CreatedAt: l.cfg.Now(),
	}
	if d.Days != nil {
		made.ExpiresAt = made.CreatedAt.Add(time.Duration(*d.Days) * day)
	}
	if d.Password != nil {
		if made.Password, err = l.hasher.Hash(ctx, *d.Password); err != nil {
			return Link{}, "", err
		}
	}
	return made, secret, l.store.AddLink(ctx, by, made)
}

// RequireSharer returns an error unless the actor may share the note.
func (l *Links) RequireSharer(ctx context.Context, by person.Actor, note NoteID) error {
	if l.notes == nil {
		return ErrForbidden
	}
	may, err := l.notes.MayShare(ctx, by.Workspace, note, by.ID)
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
func (l *Links) List(ctx context.Context, by person.Actor, note NoteID) ([]Link, error) {
	if l.notes == nil {
		return nil, nil
	}
	all, err := l.store.LinksOf(ctx, by.Workspace, note)
	if err != nil {
		return nil, err
	}
	people := []person.ID{by.ID}
	for _, one := range all {
		people = append(people, one.By)
	}
	may, err := l.notes.MayShare(ctx, by.Workspace, note, people...)
	if err != nil {
		return nil, err
	}
	if _, sees := may[by.ID]; !sees {
		return nil, ErrNoNote
	}
	for i := range all {
		all[i].Paused = !may[all[i].By]
	}
	return all, nil
}

// Below returns the links of notes that also show those below, and have not ended.
func (l *Links) Below(ctx context.Context, in tenant.ID, notes []string) ([]Link, error) {
	all, err := l.store.LinksBelow(ctx, in, notes)
	return slices.DeleteFunc(all, func(one Link) bool { return one.expired(l.cfg.Now()) }), err
}

// End ends a link.
func (l *Links) End(ctx context.Context, by person.Actor, note NoteID, id ID) error {
	if err := l.RequireSharer(ctx, by, note); err != nil {
		return err
	}
	return l.store.EndLink(ctx, by.Workspace, note, id)
}

// Key is what a reader presents. Password and Pass are needed only if the link has a password. Note is
// empty for the link's own.
type Key struct{ Secret, Password, Pass, Note string }

// check returns an error for a password or a pass that no link has, also if this one needs none.
func (k Key) check() error {
	const maxPassword, maxPass = 1024, 100 // characters
	switch {
	case utf8.RuneCountInString(k.Password) > maxPassword:
		return errs.Invalid("invalid-key", "The password has more than %d characters.", maxPassword).WithField("password")
	case utf8.RuneCountInString(k.Pass) > maxPass:
		return errs.Invalid("invalid-key", "The pass has more than %d characters.", maxPass).WithField("pass")
	}
	return nil
}

// Open returns the note of a link and what one may do there, and counts the visit. After a password, it
// also returns a pass, with which the reader can return for some hours.
func (l *Links) Open(ctx context.Context, in tenant.ID, k Key) (read Note, as Role, pass string, err error) {
	if err := k.check(); err != nil {
		return Note{}, "", "", err
	}
	opened, read, err := l.read(ctx, in, k)
	if err != nil {
		return Note{}, "", "", err
	}
	now := l.cfg.Now()
	if opened.Password != "" && !opened.accepts(k.Pass, now) {
		if err := l.verify(ctx, opened, k.Password); err != nil {
			return Note{}, "", "", err
		}
		pass = opened.pass(now.Add(passLife))
	}
	if opened.Page == opened.Note {
		l.visits.add(in, opened.ID, now)
	}
	return read, opened.Role, pass, nil
}

func (l *Links) verify(ctx context.Context, opened Link, password string) error {
	if password == "" {
		return ErrPasswordNeeded
	}
	ok, _, err := l.hasher.Verify(ctx, opened.Password, password)
	if err == nil && !ok {
		return ErrWrongPassword
	}
	return err
}

// Preview returns the title and the first words of a link's note, if its creator wants them to be
// shown. ErrNotFound otherwise.
func (l *Links) Preview(ctx context.Context, in tenant.ID, secret string) (title, excerpt string, err error) {
	found, read, err := l.read(ctx, in, Key{Secret: secret})
	if err == nil && (!found.Preview || found.Password != "") {
		err = ErrNotFound
	}
	if err != nil {
		return "", "", err
	}
	return read.Title, firstWords(read.Body), nil
}

// read returns a link that works, with its note.
func (l *Links) read(ctx context.Context, in tenant.ID, k Key) (Link, Note, error) {
	found, err := l.find(ctx, in, k)
	if err != nil {
		return Link{}, Note{}, err
	}
	read, err := l.notes.Read(ctx, found)
	return found, read, hidden(err)
}

// find returns a link that has not ended.
func (l *Links) find(ctx context.Context, in tenant.ID, k Key) (Link, error) {
	if l.notes == nil {
		return Link{}, ErrNotFound
	}
	found, err := l.store.FindLink(ctx, in, hash(k.Secret))
	found.Page = cmp.Or(NoteID(k.Note), found.Note)
	if err == nil && (found.expired(l.cfg.Now()) || found.Page != found.Note && !found.Below) {
		err = ErrNotFound
	}
	return found, err
}

// findFor returns a link that has not ended to a reader who has opened it.
func (l *Links) findFor(ctx context.Context, in tenant.ID, k Key) (Link, error) {
	if err := k.check(); err != nil {
		return Link{}, err
	}
	found, err := l.find(ctx, in, k)
	if err == nil && found.Password != "" && !found.accepts(k.Pass, l.cfg.Now()) {
		err = ErrPasswordNeeded
	}
	return found, err
}

// hidden does not tell strangers why a link's creator may not share its note.
func hidden(err error) error {
	if code := errs.CodeOf(err); code == errs.CodeOf(ErrNoNote) || code == errs.CodeOf(errRole) {
		return ErrNotFound.WithCause(err)
	}
	return err
}
