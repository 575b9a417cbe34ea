package server_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/search"
)

func TestADocumentWaitsOnlyWhileSomebodyTypesInItsBody(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann, db, in := w.person("Ann"), w.database(), note.WorkspaceID(w.workspace)
	for name, c := range map[string]struct {
		change func(*index.Note)
		waits  bool
	}{
		"typing":           {func(*index.Note) {}, true},
		"one save":         {func(n *index.Note) { n.Version = 2 }, false},
		"a pause":          {func(n *index.Note) { n.At = n.At.Add(-3 * time.Second) }, false},
		"another title":    {func(n *index.Note) { n.Title = "Other" }, false},
		"a tag":            {func(n *index.Note) { n.Tags = []string{"new"} }, false},
		"a comment":        {func(n *index.Note) { n.Comments = []string{"Hm"} }, false},
		"a link":           {func(n *index.Note) { n.Body += " [Plan](/n/" + string(n.ID) + ")" }, false},
		"another language": {func(n *index.Note) { n.Languages = "fr" }, false},
		"an old document": {func(n *index.Note) {
			w.db.Exec(t, "update note_search set at = at - interval '31 s' where note_id = $1", string(n.ID))
		}, false},
	} {
		servicetest.Eventually(t, name, func() bool { // a slow machine is a pause
			stored := w.indexed(ann.writes("Plan", "first"))
			n := &index.Note{ID: note.ID(stored.Id), Version: 5, At: time.Now(), Title: "Plan", Body: "walrus"}
			n.IsEdited = true
			c.change(n)
			var waits bool
			err := db.In(t.Context(), in, func(tx *gorm.DB) error {
				if _, err := search.Extractor().Update(tx, in, []*index.Note{n}); err != nil {
					return err
				}
				const query = "select not doc @@ 'walrus' from note_search where note_id = ? and version = ?"
				return tx.Raw(query, stored.Id, n.Version).Row().Scan(&waits)
			})
			if err != nil || waits && !c.waits {
				t.Errorf("after %s, it waits: %t, %v", name, waits, err)
			}
			return waits || !c.waits
		})
	}
}

func TestAPostponedDocumentIsWrittenWithoutAnotherChange(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.person("Ann")
	n := w.indexed(ann.writes("Plan", ""))
	length := 0
	typeText := func(text string) {
		ann.types(n, n.Version, edit.Replace(length, length, length, text), newID()).Want(http.StatusOK)
		n.Version++
		length += len(text)
	}
	servicetest.Eventually(t, "a postponed document", func() bool {
		typeText("walrus ")
		return w.db.Count(t, "select count(*) from note_search_queue where due_at > now()") > 0
	})
	w.db.Exec(t, "update notes set body = 'narwhal'") // as the last keys, whose event has been handled
	w.db.Exec(t, "update note_search set version = $1", n.Version)
	servicetest.Eventually(t, "the last word", func() bool { return slices.Contains(ann.finds("narwhal"), "Plan") })
}

// BenchmarkWALOfTyping types five keys a second for a minute into a note of 6 kB.
func BenchmarkWALOfTyping(b *testing.B) {
	const seconds, perSecond = 60, 5
	w := startWorld(b)
	ann, text := w.person("Ann"), manualPages(b)[0]
	n := w.indexed(ann.writes("Plan", text))
	const position = "select (pg_current_wal_insert_lsn() - '0/0')::bigint"
	before := w.db.Count(b, position)
	keys := time.NewTicker(time.Second / perSecond)
	defer keys.Stop()
	for i := range seconds * perSecond {
		<-keys.C
		length, key := edit.Length(text)+i, string("some more words "[i%16])
		ann.types(n, n.Version, edit.Replace(length, length, length, key), newID()).Want(http.StatusOK)
		n.Version++
	}
	w.indexed(n)
	b.ReportMetric(float64(w.db.Count(b, position)-before)/seconds, "B-WAL/s")
}
