package audit

import (
	"context"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// Everybody is the details' "group" for all people of the workspace.
const Everybody = "everybody"

// Query selects entries; the zero Query selects all.
type Query struct {
	// From is inclusive, To is not. Zero times are no limits.
	From, To time.Time
	Person   person.ID // who did it
	Action   Action
	After    Position
	Limit    int
}

// Position is the position after an entry in the log. The zero Position is the start.
type Position struct {
	At time.Time
	ID string
}

// Log has the use cases of those who read the log.
type Log struct{ DB *postgres.DB }

// Page is a part of the log. Next is the position to continue from; nil at the end.
type Page struct {
	Entries []Entry
	Next    *Position
}

// List returns a page of the log, newest first.
func (l Log) List(ctx context.Context, by person.Actor, q Query) (Page, error) {
	if err := by.Require(person.ReadAudit); err != nil {
		return Page{}, err
	}
	return l.page(ctx, by.Workspace, q)
}

func (l Log) page(ctx context.Context, in tenant.ID, q Query) (Page, error) {
	limit := q.Limit
	found, err := postgres.List[Entry](ctx, l.DB, in, func(tx *gorm.DB) *gorm.DB {
		return tx.Scopes(q.matching).Order("at desc, id desc").Limit(limit + 1)
	})
	if found = inUTC(found); err != nil || len(found) <= limit {
		return Page{Entries: found}, err
	}
	last := found[limit-1]
	return Page{Entries: found[:limit], Next: &Position{At: last.At, ID: last.ID}}, nil
}

func (q Query) matching(tx *gorm.DB) *gorm.DB {
	tx = tx.Where(&Entry{ActorID: q.Person, Action: q.Action}) // leaves out empty fields
	if !q.From.IsZero() {
		tx = tx.Where("at >= ?", q.From)
	}
	if !q.To.IsZero() {
		tx = tx.Where("at < ?", q.To)
	}
	if q.After.ID != "" {
		tx = tx.Where("(at, id) < (?, ?)", q.After.At, q.After.ID)
	}
	return tx
}

// downloadPage is how many entries a download holds in memory.
const downloadPage = 1000

// Download returns a function that returns the next entries each time, newest first, and none at
// the end. It records the download.
func (l Log) Download(ctx context.Context, by person.Actor, q Query, format string) (next func() ([]Entry, error), err error) {
	if err := by.Require(person.ReadAudit); err != nil {
		return nil, err
	}
	err = l.DB.In(ctx, by.Workspace, func(tx *gorm.DB) error {
		return Add(tx, l.DB, Entry{Action: AuditDownloaded, ObjectKind: Workspace, ObjectID: string(by.Workspace), Details: map[string]string{"format": format}})
	})
	if err != nil {
		return nil, err
	}
	q.Limit = downloadPage
	done := false
	return func() ([]Entry, error) {
		if done {
			return nil, nil
		}
		page, err := l.page(ctx, by.Workspace, q)
		if done = page.Next == nil; !done {
			q.After = *page.Next
		}
		return page.Entries, err
	}, nil
}
