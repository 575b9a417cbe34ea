package server_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/testing/servicetest"
)

type terms = map[string]any

func (p *person) verifies(n noterest.Note, with terms) answer {
	p.t.Helper()
	return p.do("PUT", notes+"/"+n.Id+"/verification", with)
}

func (p *person) retires(n noterest.Note, with terms) answer {
	p.t.Helper()
	return p.do("PUT", notes+"/"+n.Id+"/retirement", with)
}

func (p *person) reviews() []string {
	p.t.Helper()
	return titles(read[noterest.NoteList](p.do("GET", "/api/v1/reviews", nil).Want(http.StatusOK)))
}

func (p *person) requireList(query string, want ...string) {
	p.t.Helper()
	if got := titles(p.lists(query)); !same(got, want) {
		p.t.Errorf("%s gets %q for %s, want %q", p.name, got, query, want)
	}
}

func TestAVerificationIsOfOneVersionOfOneNote(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.changes(ann.writes("Runbook", "Restart it."), terms{"body": "Restart it twice."})
	ann.verifies(n, terms{"months": 6}).Want(http.StatusNoContent)
	v := ann.reads(n.Id).Verification
	if v.By.Name != "Ann" || v.Reviewer.Id != ann.id || v.Changed || !v.DueAt.Equal(v.At.AddDate(0, 6, 0)) {
		t.Errorf("the verification is %+v", v)
	}
	if copied := ann.duplicates(n); ann.reads(copied.Id).Verification != nil {
		t.Error("a duplicate is verified")
	}
	ann.trashes(n.Id)
	ann.restores(n.Id).Want(http.StatusOK)
	if n = ann.reads(n.Id); n.Verification.Changed {
		t.Error("the trash counts as a change")
	}
	edited := ann.changes(n, terms{"body": "---\nverification: verified\n---\nDelete it."})
	if edited.Verification == nil || !edited.Verification.Changed {
		t.Errorf("after an edit, the verification is %+v", edited.Verification)
	}
	ann.verifies(n, terms{"version": n.Version}).Want(http.StatusNoContent)
	if v := ann.reads(n.Id).Verification; !v.Changed || v.DueAt != nil {
		t.Errorf("an edit that the person has not read is verified: %+v", v)
	}
	ann.do("DELETE", notes+"/"+n.Id+"/verification", nil).Want(http.StatusNoContent)
	if got := ann.changes(edited, terms{"title": "Old"}).Verification; got != nil {
		t.Errorf("the removed verification is %+v", got)
	}
}

func TestOnlyAnEditorInPersonVerifies(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := ann.writes("Runbook", "")
	ann.shares(n.Id, bob, "commenter")
	token := ann.narrowed(auth.Limits{})
	bob.verifies(n, terms{}).Problem(http.StatusForbidden, "role-too-low")
	token.verifies(n, terms{}).Problem(http.StatusForbidden, "session-required")
	ann.verifies(n, terms{"reviewerId": bob.id}).Problem(http.StatusBadRequest, "invalid-reviewer")
	for _, wrong := range []terms{{"months": 61}, {"months": -1}, {"version": 2}, {"dueAt": "9999-01-01T00:00:00Z"}} {
		ann.verifies(n, wrong).Problem(http.StatusBadRequest, "invalid-verification")
	}
	ann.verifies(n, terms{}).Want(http.StatusNoContent)
	token.do("DELETE", notes+"/"+n.Id+"/verification", nil).Problem(http.StatusForbidden, "session-required")
	if token.reads(n.Id).Verification == nil || bob.reads(n.Id).Verification == nil {
		t.Error("a reader lacks the verification")
	}
}

func TestListsSearchesAndViewsFilterByTheStateOfAVerification(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	top, past := ann.writes("Top", ""), terms{"dueAt": w.clock.Now().Add(-time.Hour)}
	for title, with := range map[string]terms{"verified": {}, "overdue": past, "changed": {}, "retired": past} {
		n := ann.writesBelow(top, title, "walrus")
		ann.verifies(n, with).Want(http.StatusNoContent)
		if title == "retired" {
			ann.retires(n, terms{}).Want(http.StatusNoContent)
		} else if title != "verified" {
			n = ann.changes(n, terms{"body": "a walrus"})
		}
		w.indexed(n)
	}
	w.indexed(ann.writesBelow(top, "plain", "walrus"))
	for _, state := range []string{"verified", "overdue", "changed"} {
		ann.requireList("?verification="+state, state)
		ann.requireList("?q=walrus&match=best&verification="+state, state)
		filter := `[{"property": "file.verification", "operator": "equals", "value": "` + state + `"}]`
		ann.requireRows(top.Id, state, "filter", filter)
	}
}

func TestADueReviewIsTheReviewersWithOneReminderOrElseTheOwners(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, bob, cem, dan := w.person("Ann"), w.person("Bob"), w.person("Cem"), w.person("Dan")
	all := map[string]noterest.Note{}
	for title, reviewer := range map[string]*person{"Bob's": bob, "retired": bob, "lost": cem, "left": dan} {
		all[title] = ann.writes(title, "")
		ann.shares(all[title].Id, reviewer, "editor")
		ann.verifies(all[title], terms{"months": 1, "reviewerId": reviewer.id}).Want(http.StatusNoContent)
	}
	ann.retires(all["retired"], terms{}).Want(http.StatusNoContent)
	ann.shares(all["lost"].Id, cem, "viewer")
	w.userEvents().say(dan.id, &userv1.UserDeactivated{UserId: dan.id, Version: 2})
	servicetest.Eventually(t, "the owner reviews", func() bool {
		return ann.reads(all["left"].Id).Verification.Reviewer.Id == ann.id
	})
	if got := bob.reviews(); len(got) > 0 {
		t.Errorf("%q is due early", got)
	}

	for _, days := range []int{32, 1} {
		w.remindsAt(w.clock.Now().AddDate(0, 0, days))
		w.db.Await(t, "select count(*) from verifications where not reminded", 0)
	}
	for p, want := range map[*person][]string{bob: {"Bob's"}, ann: {"lost", "left"}, cem: nil} {
		p.renews()
		var reminded []string
		for _, n := range p.notified() {
			if n.Outcome != nil && *n.Outcome == "review" {
				reminded = append(reminded, n.NoteTitle)
			}
		}
		if got := p.reviews(); !same(got, want) || !same(reminded, want) {
			t.Errorf("%s reviews %q and is reminded of %q, want %q", p.name, got, reminded, want)
		}
	}
	bob.verifies(all["Bob's"], terms{"months": 1}).Want(http.StatusNoContent)
	if got := bob.reviews(); len(got) > 0 {
		t.Errorf("%q is still due", got)
	}
}

func TestARetirementHoldsDownToARestrictedNote(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	const text = "walrus\n\n- [ ] "
	top := w.indexed(ann.writes("walrus", text+"top"))
	page := w.indexed(ann.writesBelow(top, "walrus page", text+"page"))
	closed := w.indexed(ann.writesBelow(page, "closed", text+"closed"))
	ann.restricts(closed)
	ann.retires(top, terms{"replacementId": page.Id}).Problem(http.StatusBadRequest, "invalid-replacement")
	ann.retires(top, terms{"replacementId": closed.Id}).Want(http.StatusNoContent)

	if r := ann.reads(page.Id).Retirement; !r.Inherited || r.Above.Id != top.Id || r.Replacement.Title != "closed" {
		t.Errorf("the retirement of the page is %+v", r)
	}
	ann.requireTasks("person=anybody", "closed")
	if got := ann.finds("walrus", "&match=best"); !slices.Equal(got, []string{"closed", "walrus", "walrus page"}) {
		t.Errorf("the hits are %q", got)
	}
	ann.verifies(page, terms{}).Problem(http.StatusConflict, "note-retired")
	ann.do("DELETE", notes+"/"+page.Id+"/retirement", nil).Problem(http.StatusConflict, "retired-above")
	if copied := ann.duplicates(top); ann.reads(copied.Id).Retirement != nil {
		t.Error("a duplicate is retired")
	}
	ann.do("DELETE", notes+"/"+top.Id+"/retirement", nil).Want(http.StatusNoContent)
	if r := ann.reads(page.Id).Retirement; r != nil {
		t.Errorf("the page is still retired: %+v", r)
	}
}

func TestTheCopyOfATreeBringsNoRetiredNoteBackIntoUse(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	top := ann.writes("Top", "")
	old, better := ann.writesBelow(top, "Old", ""), ann.writesBelow(top, "Better", "")
	ann.retires(old, terms{"replacementId": better.Id}).Want(http.StatusNoContent)
	ann.retires(better, terms{"replacementId": old.Id}).Problem(http.StatusBadRequest, "invalid-replacement")
	copied := read[noterest.Note](ann.do("POST", notes+"/"+top.Id+"/duplicate", terms{"below": true}))
	got := ann.lists("?parent=" + copied.Id).Items
	if r := got[0].Retirement; r == nil || r.Replacement.Id != got[1].Id || got[1].Retirement != nil {
		t.Errorf("the copies are %+v", got)
	}
}

func TestARetirementNamesOnlyNotesThatItsReaderCanOpen(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	top, secret := ann.writes("Top", ""), ann.writes("Secret", "")
	page := ann.writesBelow(top, "Page", "")
	ann.shares(page.Id, bob, "editor")
	bob.retires(page, terms{"replacementId": secret.Id}).Problem(http.StatusNotFound, "not-found")
	ann.retires(top, terms{"replacementId": secret.Id}).Want(http.StatusNoContent)
	for _, p := range []*person{bob, ann.narrowed(auth.Limits{Below: page.Id})} {
		for _, r := range []*noterest.Retirement{p.reads(page.Id).Retirement, p.lists("").Items[0].Retirement} {
			if r == nil || r.Above != nil || r.Replacement != nil {
				t.Errorf("%s gets %+v", p.name, r)
			}
		}
	}
	ann.shares(top.Id, bob, "editor")
	bob.retires(top, terms{}).Want(http.StatusNoContent)
	if ann.reads(top.Id).Retirement.Replacement == nil {
		t.Error("Bob has removed a replacement that he does not see")
	}
}

func TestALockRefusesNoEdit(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	n := w.indexed(ann.writes("Policy", "- [ ] Read"))
	ann.shares(n.Id, bob, "viewer")
	bob.do("PUT", notes+"/"+n.Id+"/lock", nil).Problem(http.StatusForbidden, "role-too-low")
	ann.do("PUT", notes+"/"+n.Id+"/lock", nil).Want(http.StatusNoContent)
	if ann.changes(n, terms{"title": "Rules"}).Locked == nil || bob.tasks("person=anybody").Items[0].Locked == nil {
		t.Error("the note or its task is not locked")
	}
}

func TestThePinnedNotesComeWithThoseBelowThemAsFarAsTheyFit(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	small, large := ann.writes("Small", ""), ann.writes("Large", "")
	page := ann.writesBelow(small, "Page", "")
	ann.writesBelow(ann.writesBelow(page, "Below", ""), "Deep", "")
	ann.restricts(ann.writesBelow(small, "Restricted", ""))
	ann.trashes(ann.writesBelow(small, "Trashed", "").Id)
	w.grows(large, 600, 100)
	pins := func(n noterest.Note) noterest.PinnedList {
		ann.shares(n.Id, bob, "viewer")
		bob.do("PUT", notes+"/"+n.Id+"/pin", nil).Want(http.StatusNoContent)
		return read[noterest.PinnedList](bob.do("GET", "/api/v1/pinned", nil).Want(http.StatusOK))
	}
	pins(small)
	if got := pins(page); len(got.Items) != 4 || len(got.Incomplete) > 0 {
		t.Errorf("the small tree gives %+v", got)
	}
	if got := pins(large); len(got.Items) != 500 || len(got.Incomplete) != 1 || got.Incomplete[0].Id != large.Id {
		t.Errorf("there are %d notes, and %v is incomplete", len(got.Items), got.Incomplete)
	}
	bob.requireList("?ids="+page.Id+","+ann.writes("Secret", "").Id, "Page")
}
