package person

import (
	"context"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/tenant"
)

// Store saves people. Every method is limited to one workspace and returns ErrNotFound for people
// outside it. The facts that change returns are saved with the person in one transaction: they
// become events, and SessionsEnded also ends sessions.
type Store interface {
	Person(ctx context.Context, in tenant.ID, id ID) (Person, error)
	PersonByEmail(ctx context.Context, in tenant.ID, email Email) (Person, error)
	Owner(ctx context.Context, in tenant.ID) (Person, error)
	// Overdue returns the active guests whose time is over, and the people whose notes have been sealed for theirs.
	Overdue(ctx context.Context, in tenant.ID, now time.Time) ([]ID, error)
	// List returns up to q.Limit people, sorted by name, starting after q.After.
	List(ctx context.Context, in tenant.ID, q Query) ([]Person, error)
	Update(ctx context.Context, in tenant.ID, id ID, change func(*Person) ([]Fact, error)) (Person, error)
	// UpdateBoth is Update for two different people. It saves the first one first.
	UpdateBoth(ctx context.Context, in tenant.ID, first, second ID, change func(first, second *Person) ([]Fact, error)) error
	// Reactivate is Update for a change that may add an active person. The limit stays locked until
	// the change is saved.
	Reactivate(ctx context.Context, in tenant.ID, id ID, change func(*Person, MemberLimit) ([]Fact, error)) (Person, error)
	Delete(ctx context.Context, in tenant.ID, id ID, change func(*Person) ([]Fact, error)) error
}

// Acquaintances returns the people with whom a guest shares a note.
type Acquaintances func(ctx context.Context, in tenant.ID, guest ID) ([]ID, error)

// Query selects people of a workspace; the zero Query selects all.
type Query struct {
	// Email is a complete address.
	Email Email
	// Text is a part of the name, or the beginning of the address.
	Text string
	// IDs selects some people, and Group the members of a group.
	IDs   []string
	Group string
	// Among hides all other people, unless it is nil.
	Among []ID
	After Position
	Limit int
}

// Position is the position after a person in a list. The zero Position is the start.
type Position struct {
	SortKey string
	ID      ID
}

// SortKey returns the key for sorting by name, which ignores case. People with the same key are
// sorted by id.
func SortKey(n Name) string { return strings.ToLower(string(n)) }

// Page is a part of a list. Next is the position to continue from; nil at the end.
type Page struct {
	People []Person
	Next   *Position
}

// People contains the use cases for people.
type People struct {
	store  Store
	hasher Hasher
	known  Acquaintances
	now    func() time.Time
}

// NewPeople returns the use cases with this store and hasher.
func NewPeople(store Store, hasher Hasher, known Acquaintances, now func() time.Time) *People {
	return &People{store: store, hasher: hasher, known: known, now: now}
}

// Find returns the active person with this address; ErrNotFound if there is none.
func (p *People) Find(ctx context.Context, in tenant.ID, address string) (Person, error) {
	email, err := ParseEmail(address)
	if err != nil {
		return Person{}, err
	}
	found, err := p.store.PersonByEmail(ctx, in, email)
	if err == nil && !found.Active {
		return Person{}, ErrNotFound
	}
	return found, err
}

// Get returns a person by id, also if they are deactivated.
func (p *People) Get(ctx context.Context, in tenant.ID, id ID) (Person, error) {
	return p.store.Person(ctx, in, id)
}

// List returns a page of people. A guest sees only themselves and their acquaintances.
func (p *People) List(ctx context.Context, by Actor, q Query) (Page, error) {
	if !by.Can(SeeEverybody) {
		known, err := p.known(ctx, by.Workspace, by.ID)
		if err != nil {
			return Page{}, err
		}
		q.Among = slices.Concat(known, []ID{by.ID})
	}
	limit := q.Limit
	q.Limit++
	found, err := p.store.List(ctx, by.Workspace, q)
	if err != nil || len(found) <= limit {
		return Page{People: found}, err
	}
	last := found[limit-1]
	return Page{People: found[:limit], Next: &Position{SortKey: SortKey(last.Name), ID: last.ID}}, nil
}

// Change contains the new values of a person's profile. nil keeps the current value.
type Change struct {
	Name                         *string
	CurrentPassword, NewPassword *string
	NotificationMail             *bool
}

// ChangeProfile changes the actor's profile. A new password requires the current one and ends all
// other sessions.
func (p *People) ChangeProfile(ctx context.Context, by Actor, c Change) (Person, error) {
	if err := by.RequireSession(); err != nil {
		return Person{}, err
	}
	name := by.Name
	if c.Name != nil {
		parsed, err := ParseName(*c.Name)
		if err != nil {
			return Person{}, err
		}
		name = parsed
	}
	switch {
	case c.NewPassword != nil:
		return p.changePassword(ctx, by, name, c)
	case c.Name != nil || c.NotificationMail != nil:
		return p.store.Update(ctx, by.Workspace, by.ID, func(me *Person) ([]Fact, error) {
			c.setMail(me)
			return me.Rename(nameOf(me, c, name)), nil
		})
	}
	return Person{}, errs.Invalid("nothing-to-change", "Enter a name, or a new password with the current one.")
}

// changePassword hashes the password before the transaction, because that is slow and would lock
// the row.
func (p *People) changePassword(ctx context.Context, by Actor, name Name, c Change) (Person, error) {
	if c.CurrentPassword == nil {
		return Person{}, errs.Invalid("current-password-missing", "Enter the current password to set a new one.").WithField("currentPassword")
	}
	if err := CheckPassword("newPassword", *c.NewPassword, by.Email, name); err != nil {
		return Person{}, err
	}
	ok, _, err := p.hasher.Verify(ctx, by.Password, *c.CurrentPassword)
	if err != nil {
		return Person{}, err
	}
	if !ok {
		return Person{}, ErrWrongPassword
	}
	next, err := p.hasher.Hash(ctx, *c.NewPassword)
	if err != nil {
		return Person{}, err
	}
	return p.store.Update(ctx, by.Workspace, by.ID, func(me *Person) ([]Fact, error) {
		ended, err := me.SetPassword(by.Password, next, by.Session)
		if err != nil {
			return nil, err
		}
		c.setMail(me)
		return append(me.Rename(nameOf(me, c, name)), ended...), nil
	})
}

func (c Change) setMail(me *Person) {
	if c.NotificationMail != nil {
		me.MailMuted = !*c.NotificationMail
	}
}

// nameOf returns the stored name if the change contains none, because it may have changed since the
// actor was read.
func nameOf(me *Person, c Change, given Name) Name {
	if c.Name == nil {
		return me.Name
	}
	return given
}

// Registration is the unchecked input of a person who wants to join.
type Registration struct {
	Email, Name, Password string
	// PasswordField is the name of the password's input field, for error messages.
	PasswordField string
}

// CheckedRegistration is a registration whose address, name and password are valid.
type CheckedRegistration struct {
	Email    Email
	Name     Name
	password string
}

// Check validates the input.
func (r Registration) Check() (CheckedRegistration, error) {
	email, err := ParseEmail(r.Email)
	if err != nil {
		return CheckedRegistration{}, err
	}
	name, err := ParseName(r.Name)
	if err != nil {
		return CheckedRegistration{}, err
	}
	field := r.PasswordField
	if field == "" {
		field = "password"
	}
	if err := CheckPassword(field, r.Password, email, name); err != nil {
		return CheckedRegistration{}, err
	}
	return CheckedRegistration{Email: email, Name: name, password: r.Password}, nil
}

// Person hashes the password and returns the new person. It saves nothing.
func (r CheckedRegistration) Person(ctx context.Context, in tenant.ID, as Role, hasher Hasher, now time.Time) (Person, error) {
	hash, err := hasher.Hash(ctx, r.password)
	p := New(in, r.Email, r.Name, now)
	p.Role, p.Password = as, hash
	return p, err
}
