package server_test

import (
	"net/http"
	"strconv"
	"strings"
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

func TestAFreshEditThatMissedALateChangeIsLate(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	n := ann.sharesPrice(ben)
	ben.do("POST", changes(n)+"/merge", lateChange(n, "Price: 120 EUR"), w.typedAgo(time.Hour)).Want(http.StatusOK)
	ann.setsPrice(n, "150", seenVersion(1)).Problem(http.StatusConflict, "edit-late")
	ann.setsPrice(n, "150").Problem(http.StatusConflict, "edit-late")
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

// offer is the text in which two people type during a stall.
const offer = "We hire Tom for 100 EUR. Notes: "

// editsOffer replaces the first occurrence of old in the first version. A | in it is the place of an insertion.
func (p *person) editsOffer(n noterest.Note, old, text string, headers ...header) answer {
	before, after, inserts := strings.Cut(old, "|")
	from := strings.Index(offer, before+after)
	to := from + len(old)
	if inserts {
		from, to = from+len(before), from+len(before)
	}
	typed := noterest.NewEdit{Version: 1, Change: edit.Replace(len(offer), from, to, text), Key: newID()}
	return p.do("POST", changes(n), typed, headers...)
}

func TestAShortStallIsNoConflictForAnInsertion(t *testing.T) {
	t.Parallel()
	w, ann, ben := startPricing(t)
	type typing struct {
		old, text string
		seconds   time.Duration
	}
	for name, c := range map[string]struct {
		first, second typing
		want          string // empty if the second is late
	}{
		"it took 4 s":  {typing{"We|", " now", 0}, typing{"Tom|", " Lee", 4}, "We now hire Tom Lee for"},
		"it took 29 s": {typing{"We", "They", 20}, typing{"Tom|", " Lee", 29}, "They hire Tom Lee for"},
		"it took 31 s": {typing{"We|", " now", 0}, typing{"Tom|", " Lee", 31}, ""},

		"a fresh deletion missed it": {typing{"Tom|", " Lee", 20}, typing{"We ", "", 0}, "hire Tom Lee for"},
		"a key missed an older one":  {typing{"Tom|", " Lee", 3600}, typing{"We|", " now", 0}, ""},
		"a replacement has stalled":  {typing{"We|", " now", 0}, typing{"Tom", "Max", 4}, ""},
		"its sentence was deleted":   {typing{"We hire Tom for 100 EUR.", "", 0}, typing{"Tom|", " Lee", 4}, ""},
		"both have typed a figure":   {typing{"Notes: |", "120", 0}, typing{"Notes: |", "150", 4}, ""},
		"both add words at a place":  {typing{"Tom|", " Lee", 0}, typing{"Tom|", " now", 4}, "We hire Tom Lee now"},
	} {
		t.Log(name)
		n := ann.writes("Offer", offer)
		ann.shares(n.Id, ben, "editor")
		ann.editsOffer(n, c.first.old, c.first.text, w.typedAgo(c.first.seconds*time.Second)).Want(http.StatusOK)
		typedAt := w.typedAgo(c.second.seconds * time.Second)
		response := ben.editsOffer(n, c.second.old, c.second.text, seenVersion(1), typedAt)
		if c.want == "" {
			response.Problem(http.StatusConflict, "edit-late")
		} else if got := ann.reads(n.Id).Body; !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: the note has %q", name, got)
		}
	}
}

func TestWhatWasTypedDuringAStallGoesOnWithTheStalledLetter(t *testing.T) {
	t.Parallel()
	w, ann, ben := startPricing(t)
	n := ann.writes("Offer", offer)
	ann.shares(n.Id, ben, "editor")
	ann.editsOffer(n, "We|", " now").Want(http.StatusOK)
	w.clock.Move(20 * time.Second)
	stalled := []header{seenVersion(1), w.typedAgo(20 * time.Second)}
	ben.editsOffer(n, "Tom|", "m", stalled...).Want(http.StatusOK)

	at := len("We now hire Tomm")
	rest := noterest.NewEdit{Version: 3, Change: edit.Replace(len(offer)+5, at, at, "y Lee"), Key: "continue-1"}
	ben.do("POST", changes(n), rest, stalled...).Want(http.StatusOK)
	if got := ann.reads(n.Id).Body; !strings.HasPrefix(got, "We now hire Tommy Lee for") {
		t.Errorf("the note has %q", got)
	}
}

func TestAFigureFromAnotherDeviceOfTheSamePersonIsMissedLikeAnyOther(t *testing.T) {
	t.Parallel()
	w, ann, _ := startPricing(t)
	n := ann.writes("Offer", offer)
	ann.editsOffer(n, "100", "120").Want(http.StatusOK)
	stalled := []header{seenVersion(1), w.typedAgo(4 * time.Second)}
	ann.editsOffer(n, "We|", " now", stalled...).Want(http.StatusOK)

	at := len("We now hire Tom for 120")
	mapped := noterest.NewEdit{Version: 3, Change: edit.Replace(len(offer)+4, at, at, "150"), Key: "mapped"}
	ann.do("POST", changes(n), mapped, stalled...).Problem(http.StatusConflict, "edit-late")
}

func TestWithoutSeenVersionALateEditIsRefusedOnlyIfItOverlapsAnother(t *testing.T) {
	t.Parallel()
	w, ann, _ := startPricing(t)
	for name, c := range map[string]struct {
		first, second [2]string
		isRefused     bool
	}{
		"both replace a figure":       {[2]string{"100", "120"}, [2]string{"100", "150"}, true},
		"both insert a figure":        {[2]string{"for |", "120"}, [2]string{"for |", "150"}, true},
		"each replaces a digit":       {[2]string{"1", "2"}, [2]string{"0", "5"}, true},
		"it is inside deleted words":  {[2]string{"hire Tom for", ""}, [2]string{"Tom|", " Lee"}, true},
		"it is beside replaced words": {[2]string{"We", "They"}, [2]string{"|We", "Hi\n"}, false},
		"they replace other words":    {[2]string{"100", "120"}, [2]string{"Tom", "Max"}, false},
		"both type letters":           {[2]string{"Tom|", "a"}, [2]string{"Tom|", "b"}, false},
		"both append":                 {[2]string{"Notes: |", "120"}, [2]string{"Notes: |", "150"}, false},
		"it appends to another text":  {[2]string{offer, "New"}, [2]string{"Notes: |", "\nMore"}, false},
	} {
		t.Log(name)
		n := ann.writes("Offer", offer)
		ann.editsOffer(n, c.first[0], c.first[1]).Want(http.StatusOK)
		w.clock.Move(5 * time.Second)
		if response := ann.editsOffer(n, c.second[0], c.second[1]); c.isRefused {
			response.Problem(http.StatusConflict, "edit-late")
		} else {
			response.Want(http.StatusOK)
		}
	}
}
