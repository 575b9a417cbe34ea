package call

import (
	"github.com/google/uuid"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/version"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/person"
)

// IsID reports whether text is a UUID in canonical form.
func IsID(text string) bool {
	parsed, err := uuid.Parse(text)
	return err == nil && parsed.String() == text
}

// UserOf returns what all members see of a person.
func UserOf(p person.Person) userrest.User {
	return userrest.User{
		Id: string(p.ID), Email: string(p.Email), Name: string(p.Name), Role: userrest.UserRole(p.Role), Active: p.Active, CreatedAt: p.CreatedAt.UTC(),
		Admin: &p.Admin, Guest: &p.Guest,
	}
}

// SelfOf is UserOf for an answer to that person.
func (s *Site) SelfOf(p person.Actor) userrest.User {
	u := UserOf(p.Person)
	u.HasPassword, u.NotificationMail = new(p.Password != ""), new(!p.MailMuted)
	if p.Language != "" {
		u.Language = new(string(p.Language))
	}
	can := []string{}
	for _, c := range p.Capabilities() {
		can = append(can, string(c))
	}
	u.Can, u.GuestUntil = &can, UnlessZero(p.GuestUntil.UTC())
	if p.Can(person.ManageSettings) {
		u.Version = new(version.Of())
	}
	if p.Can(person.SeeTraces) && s.JaegerURL != "" {
		u.JaegerUrl = new(s.JaegerURL)
	}
	return u
}

// UnlessZero returns nil for the zero value.
func UnlessZero[T comparable](value T) *T {
	if value == *new(T) {
		return nil
	}
	return &value
}

// OrEmpty returns "" for nil.
func OrEmpty(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// About returns the attributes of a person for the log.
func About(p person.Person) []any {
	return []any{telemetry.PersonID(p.ID), telemetry.WorkspaceID(p.Workspace), telemetry.Role(p.Role)}
}
