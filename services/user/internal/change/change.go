// Package change runs the changes of the user service. A use case writes its rows and returns domain
// events. The table in table.go says what follows from each: published events, entries in the audit
// log, mail and revocations. All of that is one transaction.
package change

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// UseCase changes rows in tx, and returns what happened. It must make no network calls, and may run
// again after a deadlock.
type UseCase func(tx *gorm.DB) ([]Event, error)

// Do runs a use case and publishes its events, in one transaction of a workspace.
func Do(ctx context.Context, db *postgres.DB, in tenant.ID, do UseCase) error {
	return db.In(ctx, in, func(tx *gorm.DB) error {
		// An audit entry locks the workspace against deletion. Do takes that lock first, as the deletion
		// does, which avoids deadlocks.
		if err := tx.Exec("select from workspaces where own(id) for key share").Error; err != nil {
			return fmt.Errorf("lock the workspace: %w", err)
		}
		events, err := do(tx)
		if err != nil {
			return err
		}
		return Publish(tx, db, in, events...)
	})
}

// PersonUseCase changes the fields of a locked person, and returns what happened.
type PersonUseCase func(p *person.Person) ([]Event, error)

// DoPerson is Do for a use case that changes one person. It returns the changed person.
func DoPerson(ctx context.Context, db *postgres.DB, in tenant.ID, id person.ID, do PersonUseCase) (changed person.Person, err error) {
	err = Do(ctx, db, in, func(tx *gorm.DB) (events []Event, err error) {
		changed, events, err = Update(tx, id, do)
		return events, err
	})
	return changed, err
}

// Update is the part of DoPerson that locks, changes and saves the person, for a use case that does
// more.
func Update(tx *gorm.DB, id person.ID, do PersonUseCase) (person.Person, []Event, error) {
	was, err := person.Lock(tx, id)
	if err != nil {
		return was, nil, err
	}
	p := was
	events, err := do(&p)
	if err != nil {
		return was, nil, err
	}
	return p, events, person.Save(tx, was, p)
}

// Record is Do for an event that changes no row.
func Record(ctx context.Context, db *postgres.DB, in tenant.ID, e Event) error {
	return db.In(ctx, in, func(tx *gorm.DB) error { return Publish(tx, db, in, e) })
}

// Publish carries out what the table says about events. Call it last in tx.
func Publish(tx *gorm.DB, db *postgres.DB, in tenant.ID, events ...Event) error {
	var (
		entries  []audit.Entry
		messages []proto.Message
	)
	for len(events) > 0 {
		next, err := withSites(tx, events[0])
		if err != nil {
			return err
		}
		follows := effectsOf(next, in, audit.OriginOf(tx.Statement.Context))
		revoked, err := follows.revoke.apply(tx)
		if err != nil {
			return fmt.Errorf("revoke after %T: %w", events[0], err)
		}
		if follows.checksLinks {
			if err := AddCheckLinks(tx, groupDelay); err != nil {
				return err
			}
		}
		if follows.mail != nil {
			if err := mail.Add(tx, db, in, *follows.mail); err != nil {
				return err
			}
		}
		entries, messages = append(entries, follows.audit...), append(messages, follows.publish...)
		events = append(revoked, events[1:]...)
	}
	if err := audit.Add(tx, db, entries...); err != nil {
		return err
	}
	return appendToOutbox(tx, db, in, messages)
}

// appendToOutbox makes the workspace the key of each event, not the person. There are few events, and
// so none about a person precedes the workspace's creation or follows its deletion.
func appendToOutbox(tx *gorm.DB, db *postgres.DB, in tenant.ID, messages []proto.Message) (err error) {
	if len(messages) == 0 {
		return nil
	}
	events := make([]event.Event, len(messages))
	for i, m := range messages {
		if events[i], err = event.New(string(in), string(in), m); err != nil {
			return fmt.Errorf("event %T: %w", m, err)
		}
	}
	return db.Outbox.Append(tx, events...)
}
