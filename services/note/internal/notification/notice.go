// Package notification is people's inbox. It writes, lists and announces their notifications: of shares, comments,
// requests and due tasks, and those that the packages mention and follow decide on.
//
// It guarantees:
//   - A notification is written in the transaction of its cause. For large groups, and for groups that
//     somebody mentions while typing, that transaction inserts a job.
//   - Only people who see the note are notified, and they see a notification only as long as its note.
//   - A cause notifies each person once. Notifications are written under the lock of their note, so each
//     transaction sees those of the one before.
package notification

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Kind says why a person is notified.
type Kind string

// The kinds of comments are in ascending order of importance.
const (
	KindComment Kind = "comment" // on their note
	KindReply   Kind = "reply"   // in a thread in which they have commented
	KindMention Kind = "mention" // with their name, or they are mentioned in a note
	KindShare   Kind = "share"   // a note was shared with them
	KindRequest Kind = "request" // somebody asks for a note that they can share
)

// Cause is what notifications to several people have in common.
type Cause struct {
	Note    note.ID       `json:"note"`
	Thread  string        `json:"thread,omitempty"` // empty if it is not about a comment
	Comment string        `json:"comment,omitempty"`
	By      note.PersonID `json:"by"`
	At      time.Time     `json:"at"`
	// Why is the kind for the members of Groups. With KindShare, only those are notified who see the note
	// in no other way.
	Why    Kind           `json:"kind"`
	Groups []note.GroupID `json:"groups"`
	// Version and Lines are set for mentions in the text. Lines are ids in note_mentions, and notify if they exist.
	Version int32    `json:"version,omitempty"`
	Lines   []string `json:"lines,omitempty"`
}

// Kind implements job.Job: a Cause is the job that notifies the members of its groups.
func (Cause) Kind() string { return "notify-groups" }

// Queue implements job.Job.
func (Cause) Queue() string { return job.Default }

// Notice says who is notified of a cause, besides the members of its groups.
type Notice struct {
	Cause
	Guest  string // the name, if By has no account
	People map[note.PersonID]Kind
	// Outcome is set for the author of a suggestion.
	Outcome Outcome
	// First inserts the Lines.
	First []postgres.Statement
}

// Outcome is what became of a suggestion or a verification.
type Outcome string

// The outcomes.
const (
	Accepted Outcome = "accepted"
	Rejected Outcome = "rejected"
	// ReviewDue means that a verification has ended.
	ReviewDue Outcome = "review"
)

// atOnce limits the people of one statement and one event. Groups with more members get a job, so that
// the note is not locked for long.
const atOnce = 1_000

// Send notifies people in tx. The caller appends the returned events.
func Send(tx *gorm.DB, in note.WorkspaceID, n Notice) ([]event.Event, error) {
	for _, first := range n.First {
		if _, err := postgres.Exec(tx, first.SQL, first.Args...); err != nil {
			return nil, fmt.Errorf("save the mentions of note %s: %w", n.Note, err)
		}
	}
	members, err := n.members(tx, in, atOnce+1)
	if err != nil {
		return nil, err
	}
	if len(members) > atOnce {
		if err := job.Add(tx, n.Cause); err != nil {
			return nil, err
		}
		members = nil
	}
	return n.with(members).send(tx, in)
}

// Plan is Send for a batch. All of n.People must see the note.
func Plan(ctx context.Context, in note.WorkspaceID, n Notice) (all []postgres.Statement, events []event.Event, err error) {
	all = slices.Clone(n.First)
	if len(n.Groups) > 0 {
		statement, args := job.Statement(ctx, n.Cause)
		all = append(all, postgres.NewStatement(statement, args...))
	}
	for people := range slices.Chunk(n.recipients(), atOnce) {
		insert, added, err := n.insert(ctx, in, people)
		if err != nil {
			return nil, nil, err
		}
		told, err := eventsOf(in, n.Note, added)
		if err != nil {
			return nil, nil, err
		}
		all, events = append(all, insert), append(events, told...)
	}
	return all, events, nil
}

// NotifyGroups runs the job of a cause.
func (s Notifications) NotifyGroups(ctx context.Context, in note.WorkspaceID, c Cause) error {
	members, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) ([]note.PersonID, error) { return c.members(tx, in, math.MaxInt32) })
	if err != nil {
		return err
	}
	for some := range slices.Chunk(members, atOnce) {
		err := s.DB.In(ctx, in, func(tx *gorm.DB) error {
			if _, err := postgres.Lock(tx.Model(&postgres.Note{}).Where("id = ?", c.Note)); err != nil {
				return fmt.Errorf("lock note %s: %w", c.Note, err)
			}
			events, err := Notice{Cause: c}.with(some).send(tx, in)
			if err != nil {
				return err
			}
			return s.DB.Outbox.Append(tx, events...)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

const (
	selectReaders = `select id from readers_of(:'note') limit :'limit'`
	selectMembers = `select one.id from unnest(:'groups'::uuid[]) g (id), people_of(g.id, true) one limit :'limit'`
)

// members returns up to limit members of the groups. Those who see the note stand for everybody.
func (c Cause) members(tx *gorm.DB, in note.WorkspaceID, limit int) ([]note.PersonID, error) {
	if len(c.Groups) == 0 {
		return nil, nil
	}
	query := selectMembers
	if slices.Contains(c.Groups, note.Everybody(in)) {
		query = selectReaders
	}
	args := postgres.Named{"note": c.Note, "groups": postgres.IDs(c.Groups), "limit": limit}
	all, err := postgres.Rows(tx, postgres.Value[note.PersonID], query, args)
	if err != nil {
		return nil, fmt.Errorf("read the members of groups: %w", err)
	}
	return all, nil
}

// with returns the notice with members among its people.
func (n Notice) with(members []note.PersonID) Notice {
	people := make(map[note.PersonID]Kind, len(n.People)+len(members))
	maps.Copy(people, n.People)
	for _, p := range members {
		people[p] = n.Why
	}
	n.People = people
	return n
}

// HasRecipients reports whether the notice may notify somebody.
func (n Notice) HasRecipients() bool { return len(n.Groups) > 0 || len(n.recipients()) > 0 }

// recipients returns the people, without the one who caused it.
func (n Notice) recipients() []note.PersonID {
	return slices.DeleteFunc(slices.Collect(maps.Keys(n.People)), func(p note.PersonID) bool { return p == n.By })
}

func (n Notice) send(tx *gorm.DB, in note.WorkspaceID) (events []event.Event, err error) {
	for people := range slices.Chunk(n.recipients(), atOnce) {
		insert, _, err := n.insert(tx.Statement.Context, in, people)
		if err != nil {
			return nil, err
		}
		added, err := postgres.Rows(tx, scanAdded, insert.SQL, insert.Args...)
		if err != nil {
			return nil, fmt.Errorf("notify %d people of note %s: %w", len(people), n.Note, err)
		}
		told, err := eventsOf(in, n.Note, added)
		if err != nil {
			return nil, err
		}
		events = append(events, told...)
	}
	return events, nil
}

func scanAdded(s postgres.Scanner) (*notev1.NotificationsAdded_Added, error) {
	one := &notev1.NotificationsAdded_Added{}
	return one, s.Scan(&one.PersonId, &one.NotificationId)
}

// eventsOf returns the events for the browsers and the devices of people with new notifications.
func eventsOf(in note.WorkspaceID, about note.ID, added []*notev1.NotificationsAdded_Added) ([]event.Event, error) {
	if len(added) == 0 {
		return nil, nil
	}
	people := make([]string, len(added))
	for i, one := range added {
		people[i] = one.GetPersonId()
	}
	toBrowsers, err := event.New(string(in), string(about), &notev1.NotificationsChanged{WorkspaceId: string(in)}, people...)
	if err != nil {
		return nil, err
	}
	toDevices, err := event.New(string(in), string(about), &notev1.NotificationsAdded{Added: added})
	return []event.Event{toBrowsers, toDevices}, err
}
