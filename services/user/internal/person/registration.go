package person

import (
	"context"
	"time"

	"noteworks.dev/services/user/internal/tenant"
)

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
