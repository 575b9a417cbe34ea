package change

import (
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
)

// This file has the cells of the table that need more than a line.

func registered(e Joined) *userv1.UserRegistered {
	p := e.Person
	m := &userv1.UserRegistered{UserId: string(p.ID), Name: string(p.Name), Role: string(p.Role), Guest: p.Guest, Version: p.Version}
	for _, s := range e.Shares {
		m.Shares = append(m.Shares, &userv1.UserRegistered_PromisedShare{NoteId: s.Note, Role: s.Role, ById: string(s.By)})
	}
	return m
}

// joinEntry names the person as the actor, unless SCIM or the workspace's creation has added them.
func joinEntry(e Joined, from audit.Origin) audit.Entry {
	p := e.Person
	entry := audit.Entry{Action: audit.PersonJoined, ObjectKind: audit.Person, ObjectID: string(p.ID), Details: map[string]string{"role": string(p.Role)}}
	if p.Guest {
		entry.Details["kind"] = "guest"
	}
	if from.Via == "" && p.Role != person.Owner {
		entry.ActorID = p.ID
	}
	return entry
}

func leftEntry(e Left) audit.Entry {
	entry := audit.Entry{Action: audit.PersonLeft, ObjectKind: audit.Person, ObjectID: string(e.Person), Details: map[string]string{"person": string(e.Successor)}}
	switch e.PrivateNotes {
	case HandOver:
		entry.Action = audit.SealedHandedOver
	case Erase:
		entry.Action, entry.Details = audit.SealedDeleted, nil
	case KeepSealed:
	}
	return entry
}

func startEntry(e SessionStarted) audit.Entry {
	method := "password"
	if e.AtProvider {
		method = "identity-provider"
	}
	return audit.Entry{
		Action: audit.SessionStarted, ActorID: e.Person, SessionID: e.Session, ObjectKind: audit.Session, ObjectID: e.Session,
		Details: map[string]string{"method": method},
	}
}

func endOf(until time.Time) string {
	if until.IsZero() {
		return "never"
	}
	return until.Format(time.RFC3339)
}

// invitationDetails has only the domain of the address, because the log may leave the service.
func invitationDetails(email person.Email, guest bool) map[string]string {
	_, domain, _ := strings.Cut(string(email), "@")
	switch {
	case email == "":
		return map[string]string{"kind": "join-link"}
	case guest:
		return map[string]string{"domain": domain, "kind": "guest"}
	}
	return map[string]string{"domain": domain}
}

// groupUpdates returns at least one message, and more for a difference that is too large for an event.
func groupUpdates(e GroupSaved) (all []proto.Message) {
	const most = 10_000 // of each
	added, removed := postgres.Strings(e.Added), postgres.Strings(e.Removed)
	for len(all) == 0 || len(added)+len(removed) > 0 {
		a, r := min(len(added), most), min(len(removed), most)
		all = append(all, &userv1.GroupUpdated{GroupId: e.Group, Name: string(e.Name), Version: e.Version, AddedIds: added[:a], RemovedIds: removed[:r]})
		added, removed = added[a:], removed[r:]
	}
	return all
}

// groupEntries has an entry for each person who joins or leaves a group. For more than 1,000 at once,
// the entries and log lines would take seconds, so each entry then lists 100.
func groupEntries(e GroupSaved) (all []audit.Entry) {
	add := func(action audit.Action, details map[string]string) {
		all = append(all, audit.Entry{Action: action, ActorID: e.By, ObjectKind: audit.Group, ObjectID: e.Group, Details: details})
	}
	members := func(action audit.Action, ids []person.ID) {
		key, size := "person", 1
		if len(ids) > 1_000 {
			key, size = "people", 100
		}
		for some := range slices.Chunk(postgres.Strings(ids), size) {
			add(action, map[string]string{key: strings.Join(some, " ")})
		}
	}
	if e.Version == 1 {
		add(audit.GroupCreated, nil)
	} else if e.Redefined {
		add(audit.GroupChanged, nil)
	}
	members(audit.MemberAdded, e.Added)
	members(audit.MemberRemoved, e.Removed)
	return all
}
