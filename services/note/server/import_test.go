package server_test

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
)

func TestManyNotesAreWrittenWithOneRequest(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	sends := func(items ...any) answer { return ann.do("POST", "/api/v1/import", map[string]any{"items": items}) }
	old, late := newID(), newID()
	first, second := map[string]any{"id": old, "title": "Old", "createdAt": "2019-05-01T10:00:00Z"}, map[string]any{"id": late, "tags": []string{"a"}}
	refused := map[string]any{"title": strings.Repeat("long ", 100)}

	for _, trashed := range []bool{false, false, true} { // a repeated request writes none twice
		if trashed {
			ann.do("DELETE", notes+"/"+old, nil).Want(http.StatusNoContent)
		}
		there := map[string]noterest.ImportedNote{}
		for _, n := range read[noterest.ImportedNotes](sends(first, refused, second).Want(http.StatusOK)).Items {
			there[n.Id] = n
		}
		if len(there) != 2 || there[late].Id != late || (there[old].TrashedAt != nil) != trashed {
			t.Errorf("there are now: %+v", there)
		}
		if !trashed && (len(ann.lists("").Items) != 2 || ann.reads(old).CreatedAt.Year() != 2019) {
			t.Errorf("the list has %+v", ann.lists("").Items)
		}
	}
	sends(refused).Problem(http.StatusBadRequest, "title-too-long")
	sends([]any{}...).Problem(http.StatusBadRequest, "invalid-items")
}

func TestCommentsAndMarksArriveWithTheirNoteAndOnlyOnce(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	type fields = map[string]any
	sends := func(item fields) answer { return ann.do("POST", "/api/v1/import", fields{"items": []any{item}}) }
	threadsOf := func(id string) []noterest.Thread {
		return read[noterest.ThreadList](ann.do("GET", notes+"/"+id+"/threads", nil).Want(http.StatusOK)).Items
	}
	extras := fields{"pinned": true, "archived": true, "threads": []fields{
		{"quote": "herons", "comments": []string{"Which?", "Grey ones."}, "resolved": true},
		{"quote": "storks", "comments": []string{"Gone"}},
	}}
	top, child := newID(), newID()
	for _, item := range []fields{{"id": top}, {"id": child, "parentId": top}} {
		id := item["id"].(string)
		item["body"] = "🙂 herons"
		item["extras"] = fields{"threads": []fields{{"comments": []string{" "}}}}
		sends(item).Problem(http.StatusBadRequest, "empty-comment")
		ann.do("GET", notes+"/"+id, nil).Want(http.StatusNotFound)

		item["extras"] = extras
		sends(item).Want(http.StatusOK)
		n, threads := ann.reads(id), threadsOf(id)
		if !n.Pinned || !n.Archived || len(threads) != 2 {
			t.Fatalf("the note is %+v, with %+v", n, threads)
		}
		first, at := threads[0], threads[0].Anchor
		if len(first.Comments) != 2 || first.ResolvedAt == nil || at.From != 3 || at.To != 9 {
			t.Errorf("the first thread is %+v, at %+v", first, at)
		}
		if threads[1].Anchor != nil {
			t.Errorf("a thread whose words are missing is at %+v", threads[1].Anchor)
		}

		ann.do("DELETE", notes+"/"+id+"/threads/"+first.Id, nil).Want(http.StatusNoContent)
		ann.do("DELETE", notes+"/"+id+"/pin", nil).Want(http.StatusNoContent)
		sends(item).Want(http.StatusOK)
		if ann.reads(id).Pinned || len(threadsOf(id)) != 1 {
			t.Error("a repeat has brought back what was removed")
		}
	}
}

func TestImportedNotesAtTheTopKeepTheirOrder(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	var items []any
	var want, got []string
	for i := range 40 {
		want = append(want, strconv.Itoa(i))
		items = append(items, map[string]any{"id": newID(), "title": want[i]})
	}
	ann.do("POST", "/api/v1/import", map[string]any{"items": items}).Want(http.StatusOK)

	for _, n := range ann.lists("?parent=none&limit=100").Items {
		got = append(got, n.Title)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the order is %v", got)
	}
}

func TestAnImporterLearnsWhichOfItsNotesAreBelowOneInTheTrash(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	top, id := ann.writes("Top", ""), "0190aaaa-0000-8000-a000-000000000001"
	ann.writesBelow(top, "Written", "")
	ann.do("POST", notes, map[string]any{"id": id, "parentId": top.Id}).Want(http.StatusCreated)
	ann.trashes(top.Id)
	for p, want := range map[*person][]noterest.TrashedChild{ann: {{Id: id, ParentId: top.Id}}, bob: nil} {
		got := read[noterest.DeletedImports](p.do("GET", "/api/v1/import/deleted", nil).Want(http.StatusOK))
		if !slices.Equal(*got.BelowTrashed, want) {
			t.Errorf("%s gets %v, want %v", p.name, *got.BelowTrashed, want)
		}
	}
}

func TestAnImporterLearnsWhichOfItsNotesExistOrAreInTheTrash(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	id := "0190aaaa-0000-8000-a000-000000000001"
	for _, want := range []bool{false, true} {
		response := ann.do("POST", "/api/v1/import", map[string]any{"items": []any{map[string]any{"id": id}}})
		if got := *read[noterest.ImportedNotes](response.Want(http.StatusOK)).Items[0].Existed; got != want {
			t.Errorf("existed is %v, want %v", got, want)
		}
	}
	ann.trashes(id)
	ann.trashes(ann.writes("Written", "").Id)
	for p, want := range map[*person][]string{ann: {id}, bob: nil} {
		got := read[noterest.DeletedImports](p.do("GET", "/api/v1/import/deleted", nil).Want(http.StatusOK))
		if !slices.Equal(*got.Trashed, want) {
			t.Errorf("%s gets %v, want %v", p.name, *got.Trashed, want)
		}
	}
}

func TestAnImporterLearnsWhichLinkedFilesHaveNotArrived(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.person("Ann"), w.person("Bob")
	whole, begun, absent := newID(), newID(), newID()
	body := "[a](/files/" + whole + ") [b](/files/" + begun + ") [c](/files/" + absent + ")"
	n, trashed := ann.writes("Plan", body), ann.writes("Old", "[c](/files/"+absent+")")
	ann.trashes(trashed.Id)
	ann.do("POST", notes+"/"+n.Id+"/files?name=a&size=0&id="+whole, nil).Want(http.StatusCreated)
	ann.do("POST", notes+"/"+n.Id+"/files?name=b&size=9&id="+begun, nil).Want(http.StatusCreated)

	path := "/api/v1/import/missing-files?ids=" + strings.Join([]string{n.Id, trashed.Id, newID()}, ",")
	for p, want := range map[*person][]string{ann: slices.Sorted(slices.Values([]string{begun, absent})), bob: nil} {
		var got []string
		for _, file := range read[noterest.MissingFiles](p.do("GET", path, nil).Want(http.StatusOK)).Items {
			got = append(got, file.Id)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s gets %v, want %v", p.name, got, want)
		}
	}
	ann.do("GET", path+",x", nil).Problem(http.StatusBadRequest, "invalid-ids")
}
