package server_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
)

func TestListsAndSearchesSelectSubtagsArchivedNotesAndParents(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	book := w.indexed(ann.writes("Book", "walrus", "work"))
	w.indexed(ann.writes("Plans", "walrus", "Work/plans", "work/plans/old"))
	w.indexed(ann.writes("Spaced", "walrus", "work / plans"))
	w.indexed(ann.writes("Shop", "walrus", "workshop"))
	w.indexed(ann.writesBelow(book, "Current", "walrus"))
	former := w.indexed(ann.writesBelow(book, "Former", "walrus"))
	ann.do("PUT", notes+"/"+former.Id+"/archive", nil).Want(http.StatusNoContent)
	for _, c := range []struct{ filter, want string }{
		{"tag=work", "Book"},
		{"tag=work&includeSubtags=true", "Book Plans Spaced"},
		{"tag=w_rk&includeSubtags=true", ""},
		{"parent=" + book.Id, "Current"},
		{"includeArchived=true&parent=" + book.Id, "Current Former"},
		{"hasChildren=true", "Book"},
		{"parent=none&hasChildren=true", "Book"},
		{"parent=none&hasChildren=false", "Plans Shop Spaced"},
	} {
		for _, query := range []string{"?limit=2&", "?limit=2&q=walrus&"} {
			got := ann.pagesThrough(query + c.filter)
			slices.Sort(got)
			if strings.Join(got, " ") != c.want {
				t.Errorf("%s has %q, want %s", query+c.filter, got, c.want)
			}
		}
	}
}
