// Package account has the use cases that change a person: their profile and address, their role, and
// how they leave. REST, SCIM and the commands all call these.
package account

import (
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// Accounts has the use cases.
type Accounts struct {
	DB     *postgres.DB
	Hasher person.Hasher
}
