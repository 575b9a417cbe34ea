package server_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/servicetest"
)

// dueSoon returns the beginning of a future day in UTC, and a task for that day.
func (w *world) dueSoon() (time.Time, string) {
	day := w.clock.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, 3)
	return day, "\n- [ ] Call 📅 " + day.Format(time.DateOnly) + " "
}

// remindsAt lets the periodic jobs run at a time. They do so when the service starts.
func (w *world) remindsAt(at time.Time) {
	w.t.Helper()
	w.noJobs()
	servicetest.Stop(w.t, w.srv)
	w.clock.Stop()
	w.clock.Move(at.Sub(w.clock.Now()))
	w.db.Exec(w.t, "delete from river_job")
	w.start()
	servicetest.Eventually(w.t, "the periodic job", func() bool {
		return w.db.Count(w.t, "select count(*) from river_job where kind = 'schedule-remind-of-tasks'") > 0
	})
	w.noJobs()
}

// requireReminders compares the titles of the notes of which the person is reminded.
func (p *person) requireReminders(want ...string) {
	p.t.Helper()
	p.renews()
	var got []string
	for _, n := range read[noterest.NotificationList](p.do("GET", notifications, nil).Want(http.StatusOK)).Items {
		if n.Due != nil && n.Kind == "mention" {
			got = append(got, n.NoteTitle)
		}
	}
	stored := p.w.db.Count(p.t, "select count(*) from notifications where person_id = $1 and due is not null", p.id)
	if !same(got, want) || stored != len(want) {
		p.t.Errorf("at %s, %s has %d reminders and sees %q, want %q", p.w.clock.Now(), p.name, stored, got, want)
	}
}

func (p *person) reportsZone(name string) answer {
	p.t.Helper()
	return p.do("PUT", notifications+"/time-zone", noterest.TimeZone{TimeZone: name})
}

func TestPeopleAreRemindedOnceForEachNoteFromEightInTheirTimeZone(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob, eve := w.person("Ann"), w.person("Bob"), w.person("Eve")
	bob.reportsZone("America/Lima").Want(http.StatusNoContent)
	bob.reportsZone("Pacific/Kiritimati").Want(http.StatusNoContent) // 14 hours ahead
	day, due := w.dueSoon()
	meeting := w.indexed(ann.writes("Meeting", due+due+mentioning(bob)+due+mentioning(bob)+mentioning(eve)))
	ann.shares(meeting.Id, bob, "viewer")
	w.indexed(ann.writes("Private", due))
	w.indexed(ann.writes("Own", due+mentioning(ann)))
	w.indexed(ann.writes("Done", strings.Replace(due, "[ ]", "[x]", 1)))
	w.indexed(ann.writes("Overdue", "- [ ] Call 📅 2020-01-01"))
	w.indexed(ann.writes("Template", due, "template"))
	w.indexed(ann.changes(w.indexed(ann.writes("Deleted", due)), map[string]any{"body": ""}))
	ann.do("DELETE", notes+"/"+w.indexed(ann.writes("Trashed", due)).Id, nil).Want(http.StatusNoContent)
	ann.do("PUT", notes+"/"+w.indexed(ann.writes("Archived", due)).Id+"/archive", nil).Want(http.StatusNoContent)

	w.remindsAt(day.Add(-6 * time.Hour))
	bob.requireReminders("Meeting")
	w.remindsAt(day.Add(8*time.Hour - time.Second))
	ann.requireReminders()
	w.remindsAt(day.Add(8 * time.Hour))
	ann.requireReminders("Private", "Own")
	bob.requireReminders("Meeting")
	eve.requireReminders()
	if due := *bob.notified()[0].Tasks; len(due) != 2 || due[0].Line != 3 || due[0].Text != "Call @Bob" {
		t.Errorf("Bob's reminder has the tasks %+v", due)
	}
	if mail, _ := about[*notev1.NotificationsMissed](w.heard, ann.id); !mail.GetTasksDue() || mail.GetCount() != 2 {
		t.Errorf("the event for Ann's e-mail is %v", mail)
	}
	if push, _ := about[*notev1.NotificationsAdded](w.heard, ann.id); len(push.GetAdded()) != 2 {
		t.Errorf("the event for Ann's devices is %v", push)
	}
}

func TestNotesThatArriveDuringTheDayCauseNoFloodOfReminders(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	day, due := w.dueSoon()
	tree := func(owner *person, body string) noterest.Note {
		top := owner.writes("Top", "")
		var all []noterest.Note
		for range 12 {
			all = append(all, owner.writesBelow(top, "Child", body))
		}
		for _, n := range all {
			w.indexed(n)
		}
		return top
	}
	busy, importer, restorer, member := w.person("Busy"), w.person("Importer"), w.person("Restorer"), w.person("Member")
	tree(busy, due)
	tree(importer, due)
	trashed, hidden, space := tree(restorer, due), tree(busy, due+mentioning(member)), busy.writes("Space", "")
	busy.shares(space.Id, member, "editor")
	restorer.do("DELETE", notes+"/"+trashed.Id, nil).Want(http.StatusNoContent)
	noon := day.Add(12 * time.Hour)
	// The indexer uses the database's clock.
	w.db.Exec(t, `update task_notes set listed_at = $1 where note_id in (select id from notes where owner_id = $2)`,
		noon, importer.id)

	w.remindsAt(noon)
	restorer.in(t).do("POST", notes+"/"+trashed.Id+"/restore", nil).Want(http.StatusOK)
	busy.in(t).moves(hidden, map[string]any{"parentId": space.Id}).Want(http.StatusOK)
	w.remindsAt(noon.Add(time.Minute))
	for p, count := range map[*person]int{busy: 12, importer: 10, restorer: 10, member: 10} {
		p.requireReminders(strings.Fields(strings.Repeat("Child ", count))...)
	}
}

func TestAnUnknownTimeZoneIsRefused(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	for _, name := range []string{"", "Local", "Mars/Olympus", "+01:00", "Europe", "Europe/../UTC"} {
		ann.reportsZone(name).Problem(http.StatusBadRequest, "invalid-time-zone")
	}
}
