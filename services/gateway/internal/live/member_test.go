package live_test

import (
	"errors"
	"testing"
	"time"

	"noteworks.dev/services/api/audience"
	"noteworks.dev/services/gateway/internal/live"
)

// member connects a person for whom the note service returns these memberships.
func (w *world) member(person, since string, of ...audience.Membership) *browser {
	w.t.Helper()
	who := w.who(person, here)
	if err := w.hub.LoadGroups(who, func() ([]audience.Membership, error) { return of, nil }); err != nil {
		w.t.Fatal(err)
	}
	return w.browserAs(who, since)
}

func design(since, until int32) audience.Membership {
	return audience.Membership{Group: "design", Since: since, Until: until}
}

// changeDesign publishes a revision of the group, without the event that makes people reload.
func (w *world) changeDesign(revision int32, joined, left []string) {
	e := w.event("members", "")
	e.Members = &live.MembersChange{Group: "design", Revision: revision, Joined: joined, Left: left}
	w.hub.Publish(e)
}

func ready(all ...*browser) {
	for _, b := range all {
		b.mustRead("ready")
	}
}

func TestAnEventReachesEachOfItsPrincipalsOnce(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	ann, bob, cem := w.member("ann", "", design(1, 1)), w.member("bob", "", design(1, 1)), w.member("cem", "")
	stranger := w.browserAs(w.who("ann", there), "")
	ready(ann, bob, cem, stranger)

	w.happen("group", "n1", "ann", "group:design:1")
	w.happen("all", "n1", "everybody", "group:design:1")
	w.happen("except", "n1", "group:design:1", "-ann")
	w.happen("within", "n1", "ann", "cem", "+group:design:1")
	w.happen("outside", "n1", "everybody", "-group:design:1")
	ann.mustRead("group", "all", "within")
	bob.mustRead("group", "all", "except")
	cem.mustRead("all", "outside")
	stranger.mustRead()
}

func TestSocketsFollowTheDifferencesOfAGroup(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	ann, bob, cem := w.member("ann", "", design(1, 1)), w.member("bob", "", design(1, 1)), w.member("cem", "")
	ready(ann, bob, cem)
	for range live.Lanes {
		w.changeDesign(2, []string{"cem"}, []string{"bob"})
	}
	w.happen("late", "n1", "group:design:1") // its lane was slower
	w.happen("new", "n1", "group:design:2")
	ann.mustRead("late", "new")
	bob.mustRead()
	cem.mustRead("new")
}

func TestWhoJoinsAGroupGetsNoReplayFromBefore(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	ann := w.member("ann", "", design(1, 1))
	w.happen("first", "n1", "group:design:1")
	ann.mustRead("ready", "first")
	w.happen("before", "n1", "group:design:1")

	// The note service knows of the new member, and its event has not arrived.
	cem := w.member("cem", ann.cursor, design(2, 2))
	w.happen("still before", "n1", "group:design:1")
	w.changeDesign(2, []string{"cem"}, nil)
	w.happen("after", "n1", "group:design:2")
	cem.mustRead("ready", "after")
	w.member("ann", ann.cursor).mustRead("ready", "before", "still before", "after")
}

func TestWhoLeftAGroupWhileNATSWasAwayGetsNothingOfTheBacklog(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	ann, bob := w.member("ann", "", design(1, 1)), w.member("bob", "", design(1, 1))
	ready(ann, bob)
	overtaken := w.event("secret", "n1", "group:design:1")
	overtaken.Overtaken = true
	w.hub.Publish(overtaken)
	w.changeDesign(2, nil, []string{"bob"})
	ann.mustRead("secret")
	bob.mustRead()
}

func TestABacklogThatStallsIsNotSentBecauseItsRestMayRevokeAccess(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{ReadyWait: time.Second})
	bob := w.member("bob", "", design(1, 1))
	ready(bob)
	before := bob.cursor
	overtaken := w.event("secret", "n1", "group:design:1")
	overtaken.Overtaken = true
	w.hub.Publish(overtaken)
	w.pass(time.Second)
	w.hub.Sweep()
	bob.mustRead("resync", "cursor")
	w.member("bob", before, design(1, 1)).mustRead("ready", "resync", "cursor")
	w.happen("later", "n1", "group:design:1")
	bob.mustRead("later")
}

func TestAGatewayThatMissedADifferenceSendsNothingAndAsksAgain(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	ann, bob := w.member("ann", "", design(1, 1)), w.member("bob", "", design(1, 1))
	w.happen("first", "n1", "group:design:1")
	ann.mustRead("ready", "first")
	bob.mustRead("ready", "first")

	w.happen("secret", "n1", "group:design:2") // bob has left
	ann.mustRead("close")
	bob.mustRead("close")
	w.member("ann", ann.cursor, design(1, 2)).mustRead("ready", "secret")
	w.member("bob", bob.cursor).mustRead("ready")
}

func TestNothingPostponedReachesWhoLostTheNoteWhileNATSWasAway(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	bob := w.member("bob", "", design(1, 1))
	ready(bob)
	w.hub.Hold()
	for range 2 {
		typed := w.event("typed", "n1", "group:design:1")
		typed.Typed = true
		w.hub.Publish(typed)
	}
	lost := w.event("lost", "n1", "group:design:1")
	lost.Withdrawn.Audience = true
	w.hub.Publish(lost)
	w.hub.Release()
	w.pass(3 * time.Second)
	w.hub.Sweep()
	bob.mustRead("lost")
}

func TestGroupsAreLoadedOnceAndAgainIfTheyChangeMeanwhile(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	who, asked := w.who("bob", here), 0
	load := func() ([]audience.Membership, error) {
		if asked++; asked == 1 {
			w.changeDesign(2, []string{"bob"}, nil)
			return nil, nil
		}
		return []audience.Membership{design(2, 2)}, nil
	}
	away := errors.New("away")
	if err := w.hub.LoadGroups(who, func() ([]audience.Membership, error) { return nil, away }); !errors.Is(err, away) {
		t.Fatalf("without the note service: %v", err)
	}
	if err := errors.Join(w.hub.LoadGroups(who, load), w.hub.LoadGroups(who, load)); err != nil || asked != 2 {
		t.Fatalf("asked %d times: %v", asked, err)
	}
	bob := w.browserAs(who, "")
	w.happen("e1", "n1", "group:design:2")
	bob.mustRead("ready", "e1")

	w.hub.Leave(bob.client)
	w.pass(time.Hour)
	w.hub.Sweep()
	if err := w.hub.LoadGroups(who, load); err != nil || asked != 3 {
		t.Errorf("after an hour without a socket, asked %d times: %v", asked, err)
	}
}

// The cursors of one lane show no gap.
func TestAfterAGapClientsResyncAndGroupsAreLoadedAgain(t *testing.T) {
	t.Parallel()
	w := startWorld(t, live.Limits{})
	bob := w.member("bob", "", design(1, 1))
	ready(bob)
	w.happen("before", "n1", "bob")
	bob.mustRead("before")
	behind := w.next.String()
	w.event("trimmed", "n1", "bob")
	w.hub.MarkGap(live.NoteStream)
	w.happen("after", "n1", "bob")
	bob.mustRead("resync", "cursor", "after")
	w.browserAs(bob.who, behind).mustRead("ready", "resync", "cursor")

	loaded := false
	err := w.hub.LoadGroups(bob.who, func() ([]audience.Membership, error) {
		loaded = true
		return nil, nil
	})
	if err != nil || !loaded {
		t.Errorf("the groups are loaded again: %v, %v", loaded, err)
	}
}
