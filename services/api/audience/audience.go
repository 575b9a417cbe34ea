// Package audience is the contract between the note service, which says who may receive an event, and
// gateways, which know who is at each socket. An audience names principals: people, groups and
// everybody. A group is never expanded.
//
// A group is named with a revision of its members. So the order in which a gateway learns of events
// and of members cannot give an event to somebody who was no member when it happened.
//
// A change of members is published as a delta, in order with the events of notes. A gateway fetches a person's groups
// at sign-in, applies the deltas, and sends an event to those who were members at its revision and still are. If it
// misses a delta, it closes the socket and fetches the groups again.
//
// Imports the standard library.
package audience

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Group is a group's members at a revision.
type Group struct {
	ID       string
	Revision int32
}

// Set is a union of principals.
type Set struct {
	People []string
	Groups []Group
	// Everybody is all people of the workspace but its guests.
	Everybody bool
}

// Empty reports whether the set names nobody.
func (s Set) Empty() bool { return len(s.People)+len(s.Groups) == 0 && !s.Everybody }

// Audience is the people who are in To, also in Within unless that is empty, and not in Except.
type Audience struct {
	To, Within, Except Set
}

// The words of an event's header: a person's id, group:<id>:<revision> or everybody, after + for
// Within and - for Except.
const (
	everybody   = "everybody"
	groupPrefix = "group:"
	within      = "+"
	except      = "-"
)

// Words returns the audience as event.New takes it.
func (a Audience) Words() []string {
	return a.Except.words(a.Within.words(a.To.words(nil, ""), within), except)
}

func (s Set) words(all []string, sign string) []string {
	for _, p := range s.People {
		all = append(all, sign+p)
	}
	for _, g := range s.Groups {
		all = append(all, sign+groupPrefix+g.ID+":"+strconv.Itoa(int(g.Revision)))
	}
	if s.Everybody {
		all = append(all, sign+everybody)
	}
	return all
}

// Parse reads the result of Words. People are sorted and without duplicates. After an error, the
// audience is nobody.
func Parse(words []string) (Audience, error) {
	var a Audience
	for _, word := range words {
		into := &a.To
		if rest, is := strings.CutPrefix(word, within); is {
			into, word = &a.Within, rest
		} else if rest, is := strings.CutPrefix(word, except); is {
			into, word = &a.Except, rest
		}
		if err := into.add(word); err != nil {
			return Audience{}, err
		}
	}
	for _, s := range []*Set{&a.To, &a.Within, &a.Except} {
		slices.Sort(s.People)
		s.People = slices.Compact(s.People)
	}
	return a, nil
}

func (s *Set) add(word string) error {
	group, isGroup := strings.CutPrefix(word, groupPrefix)
	id, number, _ := strings.Cut(group, ":")
	switch {
	case word == everybody:
		s.Everybody = true
	case isGroup:
		revision, err := strconv.ParseInt(number, 10, 32)
		if err != nil {
			return fmt.Errorf("audience %q has no revision", word)
		}
		s.Groups = append(s.Groups, Group{ID: id, Revision: int32(revision)})
	case strings.Contains(word, ":"):
		return fmt.Errorf("audience %q is of an unknown kind", word)
	default:
		s.People = append(s.People, word)
	}
	return nil
}

// MembershipsPath is where a gateway gets a JSON list of a person's memberships from the note service,
// with that person's token. Gateways do not pass it on for others.
const MembershipsPath = "/memberships"

// Membership says that a person is a member of a group in all its revisions from Since to Until.
type Membership struct {
	Group string `json:"group"`
	Since int32  `json:"since"`
	Until int32  `json:"until"`
}
