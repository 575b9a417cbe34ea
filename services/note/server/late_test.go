package server_test

import (
	"net/http"
	"strconv"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/servicetest"
)

func seenVersion(version int) header { return header{"Seen-Version", strconv.Itoa(version)} }

func (w *world) typedAgo(age time.Duration) header {
	return header{"Typed-At", strconv.FormatInt(w.clock.Now().Add(-age).UnixMilli(), 10)}
}

// startPricing starts a service whose clock stands at a whole millisecond.
func startPricing(t *testing.T) (w *world, ann, ben *person) {
	t.Helper()
	w = startWorld(t)
	ann, ben = w.person("Ann"), w.person("Ben")
	w.clock.Stop()
	w.clock.Move(time.Millisecond - time.Duration(w.clock.Now().Nanosecond())%time.Millisecond)
	return w, ann, ben
}

func (p *person) sharesPrice(with *person) noterest.Note {
	p.t.Helper()
	n := p.writes("Offer", "Price: 100 EUR")
	p.shares(n.Id, with, "editor")
	return n
}

// setsPrice edits the first version of the note.
func (p *person) setsPrice(n noterest.Note, price string, headers ...header) answer {
	typed := noterest.NewEdit{Version: 1, Change: edit.Replace(14, 7, 10, price), Key: price}
	return p.do("POST", changes(n), typed, headers...)
}

func TestAnEditIsLateIfItOrTheChangeThatItMissedIsOld(t *testing.T) {
	t.Parallel()
	w, ann, ben := startPricing(t)
	const limit, more = 3 * time.Second, 3001 * time.Millisecond
	for name, c := range map[string]struct {
		bensWay, pause, annsWay time.Duration
		late                    bool
	}{
		"both are at the limit":       {pause: limit, annsWay: limit},
		"the edit was held up":        {annsWay: more, late: true},
		"the other was saved earlier": {pause: more, late: true},
		"the other was held up":       {bensWay: more, late: true},
		"both have waited for 45 s":   {pause: 45 * time.Second, annsWay: 45 * time.Second, late: true},
		"the times are in the future": {bensWay: -time.Hour, pause: more, annsWay: -time.Hour, late: true},
	} {
		t.Log(name)
		n := ann.sharesPrice(ben)
		ben.setsPrice(n, "120", seenVersion(1), w.typedAgo(c.bensWay)).Want(http.StatusOK)
		w.clock.Move(c.pause)
		response := ann.setsPrice(n, "150", seenVersion(1), w.typedAgo(c.annsWay))
		if !c.late {
			response.Want(http.StatusOK)
			continue
		}
		response.Problem(http.StatusConflict, "edit-late")
		if got := ann.reads(n.Id); got.Body != "Price: 120 EUR" || got.Version != 2 {
			t.Errorf("%s: version %d has %q", name, got.Version, got.Body)
		}
	}
}

func TestAnEditIsLateAfterARestartEvenIfItsClientHasMappedIt(t *testing.T) {
	t.Parallel()
	w, ann, ben := startPricing(t)
	n := ann.sharesPrice(ben)
	ben.setsPrice(n, "120", w.typedAgo(2*time.Second)).Want(http.StatusOK)
	w.restart()
	w.clock.Move(2 * time.Second)

	mapped := noterest.NewEdit{Version: 2, Change: edit.Replace(14, 10, 10, "150"), Key: "mapped"}
	ann.do("POST", changes(n), mapped, seenVersion(1)).Problem(http.StatusConflict, "edit-late")
	late := lateChange(n, "Price: 150 EUR")
	late.Edits[0].Key = mapped.Key
	if got := ann.merges(n.Id, late).Conflicts; len(got) != 1 || got[0].Late != "150" {
		t.Errorf("the conflicts are %+v", got)
	}
	ann.do("POST", changes(n), mapped, seenVersion(1)).Want(http.StatusOK) // a copy that was still under way
	if got := ann.reads(n.Id).Body; got != "Price: 120 EUR" {
		t.Errorf("the note has %q", got)
	}
}

func TestAnEditBecomesLateWhileItWaitsForTheNotesLock(t *testing.T) {
	t.Parallel()
	w, ann, ben := startPricing(t)
	n := ann.sharesPrice(ben)
	ben.setsPrice(n, "120").Want(http.StatusOK)
	tx, err := w.db.Superuser.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(t.Context()) }()
	if _, err := tx.Exec(t.Context(), rowOf, n.Id); err != nil {
		t.Fatal(err)
	}

	done := make(chan answer, 1)
	go func() { done <- ann.setsPrice(n, "150", seenVersion(1)) }()
	servicetest.Eventually(t, "waiting for the row", func() bool { return w.waiting() > 0 })
	w.clock.Move(4 * time.Second)
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	(<-done).Problem(http.StatusConflict, "edit-late")
}

func TestAnEditThatMissedALateChangeIsRefusedOnlyWithSeenVersion(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.sharesPrice(ben)
	ben.do("POST", changes(n)+"/merge", lateChange(n, "Price: 120 EUR"), w.typedAgo(time.Hour)).Want(http.StatusOK)
	ann.setsPrice(n, "150", seenVersion(1)).Problem(http.StatusConflict, "edit-late")
	ann.setsPrice(n, "150").Want(http.StatusOK)
}

func TestAnOldEditThatMissedOnlyANewTitleIsSavedAndKeptLikeANewOne(t *testing.T) {
	t.Parallel()
	w, ann, ben := startPricing(t)
	n := ann.sharesPrice(ben)
	ben.changes(n, map[string]any{"title": "Bid"})
	response := ann.setsPrice(n, "150", seenVersion(1), header{"Typed-At", "0"}).Want(http.StatusOK)
	if got := response.Header.Get("Server-Time"); got != strconv.FormatInt(w.clock.Now().UnixMilli(), 10) {
		t.Errorf("Server-Time is %q at %v", got, w.clock.Now())
	}
	if w.db.Count(t, "select count(*) from note_edits where created_at < now() - interval '1 hour'") != 0 {
		t.Error("the edit would be deleted early")
	}
}

func TestAnImpossibleSeenVersionOrTimeIsRejected(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Offer", "Price: 100 EUR")
	for _, value := range []string{"0", "2", "x"} {
		ann.setsPrice(n, "150", header{"Seen-Version", value}).Problem(http.StatusBadRequest, "invalid-seen-version")
	}
	for _, value := range []string{"-1", "x"} {
		ann.setsPrice(n, "150", header{"Typed-At", value}).Problem(http.StatusBadRequest, "invalid-typed-at")
	}
}
