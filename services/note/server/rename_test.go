package server_test

import (
	"net/http"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
)

func previous(title string, tags ...string) map[string]any {
	return map[string]any{"title": title, "tags": append([]string{}, tags...)}
}

func TestARenameDependsOnlyOnThePreviousTitleAndTags(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Plan", "one")
	path := notes + "/" + n.Id
	ann.retypes(n.Id, "one", "two")
	rename := map[string]any{"title": "Bid", "tags": []string{"a"}, "previous": previous("Plan")}

	ann.do("PATCH", path, rename, ifMatch(n.Version)).Problem(http.StatusPreconditionFailed, "stale")
	got := read[noterest.Note](ann.do("PATCH", path, rename).Want(http.StatusOK))
	if got.Title != "Bid" || len(got.Tags) != 1 || got.Body != "two" {
		t.Errorf("the note is %+v", got)
	}
	for _, old := range []map[string]any{previous("Plan", "a"), previous("Bid")} {
		response := ann.do("PATCH", path, map[string]any{"title": "Offer", "previous": old})
		stale := read[noterest.StaleProblem](response.Want(http.StatusPreconditionFailed))
		if stale.Current.Title != "Bid" {
			t.Errorf("after %v, the note is %+v", old, stale.Current)
		}
	}
}

func TestANewTextNeedsAVersionAlsoWithThePreviousTitle(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	path := notes + "/" + ann.writes("Plan", "one").Id
	ann.do("PATCH", path, map[string]any{"body": "two", "previous": previous("Plan")}).
		Problem(http.StatusPreconditionRequired, "if-match-required")
	ann.do("PATCH", path, map[string]any{"previous": previous("Plan")}).
		Problem(http.StatusBadRequest, "nothing-to-change")
}

func TestThePreviousTitleAndTagsAreGivenTogether(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	path := notes + "/" + ann.writes("", "one").Id
	for _, half := range []map[string]any{{}, {"title": ""}, {"tags": []string{}}} {
		rename := map[string]any{"title": "Bid", "previous": half}
		ann.do("PATCH", path, rename).Problem(http.StatusBadRequest, "invalid-json")
	}
}
