package server_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/gen/rest/noterest"
)

// rests waits until there are so many deliveries, and no webhook has anything to do within a time.
func (w *world) rests(deliveries int, within time.Duration) {
	w.t.Helper()
	w.db.Await(w.t, "select count(*) from webhook_deliveries", deliveries)
	w.db.Await(w.t, "select count(*) from webhooks where wake_at < '"+w.clock.Now().Add(within).Format(time.RFC3339Nano)+"'", 0)
}

func TestABusyReceiverPausesItsWebhookAndMissesNothing(t *testing.T) {
	t.Parallel()
	for status, after := range map[int32]string{
		http.StatusTooManyRequests:    "1800",
		http.StatusServiceUnavailable: time.Now().Add(50 * time.Minute).UTC().Format(http.TimeFormat),
	} {
		t.Run(fmt.Sprint(status), func(t *testing.T) {
			t.Parallel()
			w := startWorld(t, reachingLoopback)
			ann := w.person("Ann")
			r := ann.subscribes(nil)
			r.status.Store(status)
			r.after.Store(after)
			for i := range 20 {
				ann.writes(fmt.Sprint(i), "")
			}
			w.rests(20, time.Minute)
			if d := r.logged(0); len(r.awaits(1)) != 1 || d.NextAttemptAt.Sub(w.clock.Now()) < time.Minute {
				t.Errorf("%d requests, and the log says %+v", len(r.awaits(1)), d)
			}
			r.status.Store(http.StatusOK)
			r.after.Store("")
			w.later(time.Hour)
			for i, one := range r.awaits(21)[1:] {
				if one.Data.Title != fmt.Sprint(i) {
					t.Errorf("request %d is about %s", i, one.Data.Title)
				}
			}
			w.db.Await(t, "select count(*) from webhook_deliveries where attempts = 1 and failure = ''", 20)
		})
	}
}

func TestAReceiverThatStaysBusyIsGivenUpAfterADay(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	r := ann.subscribes(nil)
	r.status.Store(http.StatusServiceUnavailable)
	ann.writes("Plan", "")
	r.awaits(1)
	w.later(23 * time.Hour)
	r.awaits(2)
	w.rests(1, 50*time.Minute)
	w.later(2 * time.Hour)
	if ann.renews(); r.logged(1).NextAttemptAt != nil {
		t.Error("it is tried again")
	}
}

func TestAReceiverThatIsGoneSwitchesItsWebhookOff(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	r := ann.subscribes(nil)
	switchedOff := func() bool {
		return read[noterest.WebhookList](ann.do(http.MethodGet, webhooksAt, nil)).Items[0].SwitchedOff
	}
	r.status.Store(http.StatusGone)
	r.hold.Lock()
	for _, title := range []string{"First", "Second", "Third"} {
		ann.writes(title, "")
	}
	w.db.Await(t, "select count(*) from webhook_deliveries", 3)
	r.hold.Unlock()
	d, other := r.logged(1), ann.subscribes(nil)
	ann.writes("Meanwhile", "")
	if other.awaits(1); !switchedOff() || d.NextAttemptAt != nil {
		t.Errorf("it is on, or %+v is tried again", d)
	}

	r.status.Store(http.StatusOK)
	ann.do(http.MethodPost, webhooksAt+"/"+r.Id+"/deliveries/"+d.Id+"/send", nil).Want(http.StatusAccepted)
	ann.writes("Later", "")
	if r.requireHeard("note.created First", "note.created First", "note.created Later"); switchedOff() {
		t.Error("it is still off")
	}
}

func TestAChatGetsOneSummaryForABurstAndAMessageASecond(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann, bob := w.person("Ann"), w.person("Bob")
	his := bob.writes("His", "")
	bob.shares(his.Id, ann, "viewer")
	chat := ann.hasOldChat("slack")
	w.db.Exec(t, "update webhooks set paused_until = $1", w.clock.Now().Add(time.Hour)) // however slow this machine is
	top := ann.writes("Handbook", "")
	for range 59 {
		ann.writesBelow(top, "Page", "")
	}
	ann.changes(top, map[string]any{"body": "Its pictures have arrived."})
	ann.discusses(ann.writesBelow(top, "Last", "words"), "words", "a comment")
	bob.writesBelow(his, "One", "")
	bob.writesBelow(his, "Two", "")
	w.rests(65, time.Minute)
	w.later(time.Hour)

	got := chat.awaits(3)
	for i, want := range []string{"Ann created 61 notes and commented on 1 note, starting with Handbook", "Bob created One", "Bob created Two"} {
		if !strings.Contains(string(got[i].body), `"text":"`+want+`"`) || i > 0 && got[i].at.Sub(got[i-1].at) < time.Second {
			t.Errorf("message %d is %s, at %v", i, got[i].body, got[i].at)
		}
	}
	w.db.Await(t, "select count(*) from webhook_deliveries where attempts = 1 and due_at is null", 65)
}

func TestASummaryCountsOnlyWhatThePersonSees(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann, bob := w.person("Ann"), w.person("Bob")
	secret, open := ann.writes("Secret", ""), ann.writes("Open", "")
	ann.shares(secret.Id, bob, "viewer")
	ann.shares(open.Id, bob, "viewer")
	chat := bob.hasOldChat("slack")
	w.db.Exec(t, "update webhooks set paused_until = $1", w.clock.Now().Add(time.Hour))
	ann.writesBelow(secret, "Layoffs", "")
	for range 5 {
		ann.writesBelow(open, "Page", "")
	}
	w.rests(6, time.Minute)
	ann.unshares(secret.Id, bob)
	w.later(time.Hour)
	if got := chat.awaits(1)[0]; !strings.Contains(string(got.body), "Ann created 5 notes, starting with Page") {
		t.Errorf("the chat gets %s", got.body)
	}
}

func TestASummaryWaitsForTheEndOfItsBurst(t *testing.T) {
	t.Parallel()
	w := startWorld(t, reachingLoopback)
	ann := w.person("Ann")
	chat := ann.hasOldChat("mattermost")
	w.db.Exec(t, "update webhooks set paused_until = $1", w.clock.Now().Add(2*time.Minute))
	for range 6 {
		ann.writes("Page", "")
	}
	w.rests(6, time.Minute)
	w.db.Exec(t, "update webhook_deliveries set at = $1 where at = (select max(at) from webhook_deliveries)", w.clock.Now().Add(4*time.Minute)) // it goes on
	w.later(3 * time.Minute)
	w.rests(6, 30*time.Second)
	chat.requireHeard()
	w.later(2 * time.Minute)
	if got := chat.awaits(1)[0]; !strings.Contains(string(got.body), "Ann created 6 notes") {
		t.Errorf("the chat gets %s", got.body)
	}
}
