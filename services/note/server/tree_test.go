package server_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/testing/servicetest"
)

func (p *person) writesBelow(parent noterest.Note, title, body string) noterest.Note {
	p.t.Helper()
	return read[noterest.Note](p.do("POST", notes, map[string]any{"title": title, "body": body, "parentId": parent.Id}).Want(http.StatusCreated))
}

func (p *person) moves(n noterest.Note, to map[string]any) answer {
	p.t.Helper()
	return p.do("POST", notes+"/"+n.Id+"/move", to)
}

func (p *person) restricts(n noterest.Note) {
	p.t.Helper()
	p.do("PUT", notes+"/"+n.Id+"/restricted", nil).Want(http.StatusNoContent)
}

func TestATreeHasAtMost32Levels(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	chain := []noterest.Note{ann.writes("1", "")}
	for len(chain) < 32 {
		chain = append(chain, ann.writesBelow(chain[len(chain)-1], "", ""))
	}
	ann.do("POST", notes, map[string]any{"parentId": chain[31].Id}).Problem(http.StatusConflict, "too-deep")

	two := ann.writes("Two levels", "")
	ann.do("DELETE", notes+"/"+ann.writesBelow(two, "It may come back", "").Id, nil).Want(http.StatusNoContent)
	ann.moves(two, map[string]any{"parentId": chain[30].Id}).Problem(http.StatusConflict, "too-deep")
	ann.moves(two, map[string]any{"parentId": chain[29].Id}).Want(http.StatusOK)
	if got := read[noterest.Path](ann.do("GET", notes+"/"+chain[31].Id+"/path", nil).Want(http.StatusOK)).Items; len(got) != 31 || got[0].Title != "1" {
		t.Fatalf("the longest path is %v", got)
	}
}

func TestSiblingsKeepTheirOrderHoweverOftenOneSpotIsChosen(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	book := ann.writes("Book", "")
	for parent, list := range map[any]string{book.Id: book.Id, nil: "none"} {
		first, want := ann.writes("first", ""), []string{"last"}
		ann.moves(first, map[string]any{"parentId": parent, "after": nil}).Want(http.StatusOK)
		ann.moves(ann.writes("last", ""), map[string]any{"parentId": parent}).Want(http.StatusOK)
		for i := range 25 {
			want = slices.Insert(want, 0, fmt.Sprint(i))
			ann.moves(ann.writes(want[0], ""), map[string]any{"parentId": parent, "after": first.Id}).Want(http.StatusOK)
		}
		got := slices.DeleteFunc(titles(ann.lists("?parent="+list)), func(title string) bool { return title == "Book" })
		if !slices.Equal(got, slices.Insert(want, 0, "first")) {
			t.Errorf("below %v: %v", parent, got)
		}
	}
	other := ann.writes("Other", "")
	ann.moves(other, map[string]any{"parentId": book.Id, "after": book.Id}).Problem(http.StatusConflict, "not-a-sibling")
	ann.moves(other, map[string]any{"after": nil}).Problem(http.StatusBadRequest, "invalid-json")
}

func TestTwoOppositeMovesAtOnceMakeNoCycle(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	top := ann.writes("Top", "")
	for round := range 20 {
		pair := []noterest.Note{ann.writes("A", ""), ann.writes("B", "")}
		if round%2 == 0 {
			pair = []noterest.Note{ann.writesBelow(top, "A", ""), ann.writesBelow(top, "B", "")}
		}
		var (
			both    sync.WaitGroup
			answers [2]answer
		)
		for i := range pair {
			both.Go(func() { answers[i] = ann.moves(pair[i], map[string]any{"parentId": pair[1-i].Id}) })
		}
		both.Wait()
		slices.SortFunc(answers[:], func(a, b answer) int { return a.Status - b.Status })
		answers[0].Want(http.StatusOK)
		answers[1].Problem(http.StatusConflict, "cycle")
	}
}

func TestTypingGoesOnWhileTheNoteIsMoved(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	homes := []noterest.Note{ann.writes("Ann's", ""), bob.writes("Bob's", "")}
	ann.shares(homes[0].Id, bob, "editor")
	bob.shares(homes[1].Id, ann, "editor")
	chapter := ann.writesBelow(homes[0], "Chapter", "")
	page := ann.writesBelow(chapter, "Page", "")

	const letters = 150
	typed := make(chan struct{})
	go func() {
		defer close(typed)
		for i := range letters {
			change := []any{i, []any{0, "x"}}
			if i == 0 {
				change = change[1:]
			}
			servicetest.Eventually(t, "a letter", func() bool { // as the app does after a 503
				return bob.do("POST", notes+"/"+page.Id+"/changes", map[string]any{"version": 1 + i, "change": change, "key": fmt.Sprint(i)}).Status == http.StatusOK
			})
		}
	}()
	for moves, done := 0, false; !done; moves++ {
		servicetest.Eventually(t, "a move", func() bool {
			return []*person{ann, bob}[moves%2].moves(chapter, map[string]any{"parentId": homes[1-moves%2].Id}).Status == http.StatusOK
		})
		select {
		case <-typed:
			done = true
		default:
		}
	}
	if got := ann.reads(page.Id).Body; got != strings.Repeat("x", letters) {
		t.Fatalf("the text is %q", got)
	}
	for _, e := range allAbout[*notev1.NoteChanged](w.heard, page.Id, letters) {
		if !same(e.Audience, ids(ann, bob)) {
			t.Fatalf("a letter went to %v", e.Audience)
		}
	}
}

func TestANoteThatIsCreatedWhileItsParentIsRestrictedIsRestrictedWithIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	top := ann.writes("Top", "")
	ann.shares(top.Id, bob, "viewer")
	for range 15 {
		parent := ann.writesBelow(top, "Parent", "")
		var both sync.WaitGroup
		both.Go(func() { ann.restricts(parent) })
		both.Go(func() { ann.writesBelow(parent, "Secret", "") })
		both.Wait()
	}
	if got := titles(bob.lists("")); !slices.Equal(got, []string{"Top"}) {
		t.Fatalf("Bob sees %v", got)
	}
}

func TestSharesSayWhatSomebodyCanDoAndWhy(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, eve := w.person("Ann"), w.person("Bob"), w.person("Eve")
	design := newID()
	w.user.groups[w.workspace+design] = &userv1.Group{GroupId: design, Name: "Design", Version: 1, MemberIds: ids(bob)}
	book := ann.writes("Handbook", "")
	page := ann.writesBelow(book, "Page", "")
	ann.do("PUT", notes+"/"+book.Id+"/groups/"+design, map[string]any{"role": "editor"}).Want(http.StatusOK)
	ann.shares(page.Id, eve, "viewer")

	got := ann.shares(page.Id, bob, "viewer")
	if why := got.Reason; got.Role != "editor" || *got.OwnRole != "viewer" || *why.GroupName != "Design" || !why.Above || why.Note.Title != "Handbook" {
		t.Fatalf("Bob's share: %+v, because of %+v", got, why)
	}
	for _, list := range []string{"/shares", "/groups"} {
		if text := string(eve.do("GET", notes+"/"+page.Id+list, nil).Want(http.StatusOK).Body); !strings.Contains(text, "Design") || strings.Contains(text, book.Id) || strings.Contains(text, "Handbook") {
			t.Errorf("Eve, who does not see the parent, reads %s", text)
		}
	}
	ann.do("DELETE", notes+"/"+page.Id+"/groups/"+design, nil).Problem(http.StatusConflict, "shared-above")
}

func TestABrowserKeepsNoOldPlaceOfANote(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	book := ann.writes("Book", "")
	flat := ann.do("GET", notes+"/"+book.Id, nil).Want(http.StatusOK)
	ann.writesBelow(book, "Page", "")
	got := ann.do("GET", notes+"/"+book.Id, nil, header{"If-None-Match", flat.Header.Get("ETag")}, header{"If-Modified-Since", flat.Header.Get("Last-Modified")})
	if !read[noterest.Note](got.Want(http.StatusOK)).HasChildren || got.Header.Get("Cache-Control") != "no-store" {
		t.Fatalf("%v %s", got.Header, got.Body)
	}
}

func TestTheTrashShowsWhereANoteWasAndWhatWentWithIt(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben := w.person("Ann"), w.person("Ben")
	party := ann.writes("Summer party", "")
	ann.shares(party.Id, ben, "editor")
	guests := ann.writesBelow(party, "Guests", "")
	ann.writesBelow(party, "Menu", "Asparagus")
	ben.do("DELETE", notes+"/"+guests.Id, nil).Want(http.StatusNoContent)
	ann.do("DELETE", notes+"/"+party.Id, nil).Want(http.StatusNoContent)

	trash := ann.lists("?view=trash")
	if got := titles(trash); !slices.Equal(got, []string{"Summer party", "Guests"}) || trash.Items[1].Path == nil || (*trash.Items[1].Path)[0].Title != "Summer party" {
		t.Errorf("the trash has %+v", trash.Items)
	}
	if got := titles(ann.lists("?view=trash&parent=" + party.Id)); !slices.Equal(got, []string{"Guests", "Menu"}) {
		t.Errorf("below it are %q", got)
	}
	servicetest.Eventually(t, "the search of the trash finds a note that went along", func() bool {
		return slices.Equal(titles(ann.lists("?view=trash&q=asparagus")), []string{"Menu"})
	})

	if own := ben.lists("?view=trash").Items; len(own) != 1 || own[0].Path != nil || len(ben.lists("?view=trash&q=asparagus").Items) > 0 {
		t.Errorf("ben sees more than he has put there: %+v", own)
	}
	ben.do("GET", notes+"?view=trash&parent="+party.Id, nil).Problem(http.StatusNotFound, "not-found")
}

func TestOnlyTheOwnerTrashesABranchWithANoteThatAnEditorCannotSee(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, ben, cara := w.person("Ann"), w.person("Ben"), w.person("Cara")
	below := func(p *person, parent string) string {
		created := p.do("POST", notes, map[string]any{"parentId": parent, "title": "Salaries"})
		return read[struct{ ID string }](created.Want(http.StatusCreated)).ID
	}
	top := ann.writes("Team", "").Id
	ann.shares(top, ben, "editor")
	ann.shares(top, cara, "editor")
	page := below(ann, top)
	hidden := below(ben, below(ben, page))
	ben.do("PUT", notes+"/"+hidden+"/restricted", nil).Want(http.StatusNoContent)

	refusal := cara.do("DELETE", notes+"/"+page, nil)
	refusal.Problem(http.StatusForbidden, "hidden-notes-below")
	said := fmt.Sprint(read[map[string]any](refusal))
	if !strings.Contains(said, "Ask Ann") || strings.Contains(said, "Salaries") || strings.Contains(said, hidden) {
		t.Errorf("the refusal is %s", said)
	}
	for _, seesAll := range []*person{ann, ben} {
		seesAll.do("DELETE", notes+"/"+page, nil).Want(http.StatusNoContent)
		seesAll.do("POST", notes+"/"+page+"/restore", nil).Want(http.StatusOK)
	}
	ben.do("DELETE", notes+"/"+hidden, nil).Want(http.StatusNoContent)
	cara.do("DELETE", notes+"/"+page, nil).Want(http.StatusNoContent) // it takes nothing hidden along
}

func TestADeletedPersonsTreesGoToTheirSuccessor(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	book := bob.writes("Book", "")
	secret := bob.writesBelow(bob.writesBelow(book, "Chapter", ""), "Secret", "")
	bob.restricts(secret)
	bob.shares(secret.Id, ann, "viewer")
	w.userEvents().say(bob.id, &userv1.UserDeleted{UserId: bob.id, Version: 2, SuccessorId: ann.id})
	about[*notev1.NoteOwnerChanged](w.heard, book.Id)
	w.noOwnJobs()
	if got := ann.reads(secret.Id); got.Role != "owner" || got.CreatedBy.Id != bob.id || w.rows("grants") != 0 {
		t.Fatalf("Ann has %+v", got)
	}
}

func TestADuplicateHasFilesAndLinksOfItsOwnAndShowsNothingNew(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, eve := w.person("Ann"), w.person("Bob"), w.person("Eve")
	book := ann.writes("Book", "")
	ann.shares(book.Id, bob, "editor")
	ann.shares(book.Id, eve, "viewer")
	chapter := ann.writesBelow(book, "Chapter", "")
	ann.writesBelow(book, "End", "")
	page := ann.writesBelow(chapter, "Page", "")
	ann.restricts(ann.writesBelow(chapter, "Ann's", ""))
	bob.restricts(bob.writesBelow(chapter, "Bob's", ""))
	picture := ann.attaches(page, "a.txt", []byte("picture"))
	ann.changes(page, map[string]any{"body": "[up](/n/" + chapter.Id + ") ![](/files/" + picture.Id + ")"})

	how := map[string]any{"title": "Copy", "below": true, "id": newID()}
	copied := read[noterest.Note](bob.do("POST", notes+"/"+chapter.Id+"/duplicate", how).Want(http.StatusCreated))
	bob.do("POST", notes+"/"+chapter.Id+"/duplicate", how).Want(http.StatusCreated) // the answer was lost
	for who, want := range map[*person][]string{ann: {"Page", "Bob's"}, bob: {"Page", "Bob's"}, eve: {"Page"}} {
		if got := titles(who.lists("?parent=" + copied.Id)); !slices.Equal(got, want) {
			t.Errorf("%s sees %v in the copy", who.name, got)
		}
	}
	if got := titles(ann.lists("?parent=" + book.Id)); !slices.Equal(got, []string{"Chapter", "Copy", "End"}) {
		t.Errorf("the book has %v", got)
	}
	own := read[noterest.Note](eve.do("POST", notes+"/"+chapter.Id+"/duplicate", map[string]any{"below": true}).Want(http.StatusCreated))
	if own.Role != "owner" || own.ParentId != nil {
		t.Errorf("a viewer's copy is %+v", own)
	}

	ann.do("DELETE", notes+"/"+book.Id, nil).Want(http.StatusNoContent)
	ann.do("DELETE", notes+"/"+book.Id+"?permanently=true", nil).Want(http.StatusNoContent)
	if got := eve.reads(eve.lists("?parent=" + own.Id).Items[0].Id).Body; !strings.Contains(got, own.Id) {
		t.Errorf("the copy of the page links elsewhere: %s", got)
	}
	eve.do("GET", files+picture.Id, nil).Want(http.StatusOK)
}

func TestAnExportHasAFolderForTheChildrenOfEachNote(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	book := ann.writes("Files", "")
	last := ann.writesBelow(book, "A", "")
	first := ann.writesBelow(book, "A", "[next](/n/"+last.Id+")")
	ann.moves(first, map[string]any{"parentId": book.Id, "after": nil}).Want(http.StatusOK)
	ann.writes("Elsewhere", "")

	content := ann.do("GET", "/api/v1/export?note="+book.Id, nil).Want(http.StatusOK).Body
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		t.Fatal(err)
	}
	want := [][2]string{{"Files 2.md", "Files"}, {"Files 2/A.md", "(../Files%202/A%202.md)"}, {"Files 2/A 2.md", "position: 2"}}
	for i, f := range z.File {
		r, _ := f.Open()
		if text, _ := io.ReadAll(r); len(z.File) != len(want) || f.Name != want[i][0] || !strings.Contains(string(text), want[i][1]) {
			t.Fatalf("%s, one of %d: %s", f.Name, len(z.File), text)
		}
	}
}

// grows adds so many notes below one, in levels of this width.
func (w *world) grows(below noterest.Note, count, width int) {
	w.t.Helper()
	ids := []string{below.Id}
	for range count {
		ids = append(ids, uuid.Must(uuid.NewV7()).String())
	}
	w.db.Exec(w.t, `
with new as materialized (select id, i - 1 as i from unnest($3::uuid[]) with ordinality u (id, i)),
n as (insert into notes (workspace_id, id, owner_id, title, body, tags, version, created_at, updated_at, updated_by)
	select $1, id, $5, 'Page ' || i, repeat('Some words. ', 100), '[]', 1, now(), now(), $5 from new where i > 0)
insert into places (workspace_id, note_id, scope_id, parent_id, position)
select $1, new.id, (select scope_id from places where note_id = $2), parent.id, new.i from new join new parent on parent.i = (new.i - 1) / $4 where new.i > 0`,
		w.workspace, below.Id, ids, width, below.Owner.Id)
}

// What people do with a branch of 10,000 notes, and with a note that has 5,000 children, among 100,000 others.
func BenchmarkTrees(b *testing.B) {
	w := startWorld(b)
	ann, bob := w.person("Ann"), w.person("Bob")
	homes := []noterest.Note{ann.writes("Ann's", ""), bob.writes("Bob's", "")}
	ann.shares(homes[0].Id, bob, "editor")
	bob.shares(homes[1].Id, ann, "editor")
	branch, wide, eve := ann.writesBelow(homes[0], "Branch", ""), ann.writesBelow(homes[0], "Wide", ""), w.person("Eve")
	w.grows(branch, 9_999, 10)
	w.grows(wide, 5_000, 5_000)
	w.manyNotes(100_000, w.person("Cleo"), w.person("Dora"))
	at := notes + "/" + branch.Id
	type step struct {
		by           *person
		method, path string
		body         any
	}
	for _, c := range []struct {
		name  string
		steps []step // they end where they began
	}{
		{"move to another owner", []step{{ann, "POST", at + "/move", map[string]any{"parentId": homes[1].Id}}, {bob, "POST", at + "/move", map[string]any{"parentId": homes[0].Id}}}},
		{"share and unshare", []step{{ann, "PUT", at + "/shares/" + eve.id, map[string]any{"role": "viewer"}}, {ann, "DELETE", at + "/shares/" + eve.id, nil}}},
		{"restrict and undo it", []step{{ann, "PUT", at + "/restricted", nil}, {ann, "DELETE", at + "/restricted", nil}}},
		{"trash and restore", []step{{ann, "DELETE", at, nil}, {ann, "POST", at + "/restore", nil}}},
		{"open 5,000 children", []step{{bob, "GET", notes + "/" + wide.Id, nil}, {bob, "GET", notes + "?parent=" + wide.Id, nil}}},
	} {
		b.Run(c.name, func(b *testing.B) {
			var took []time.Duration
			for b.Loop() {
				for _, s := range c.steps {
					began := time.Now()
					if got := s.by.in(b).do(s.method, s.path, s.body); got.Status >= http.StatusMultipleChoices {
						b.Fatalf("%s: %s", got.What, got.Body)
					}
					took = append(took, time.Since(began))
				}
			}
			spread(b, took)
		})
	}
}
