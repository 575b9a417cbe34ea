package server_test

import (
	"crypto/rand"
	"encoding/hex"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
)

// manualPages returns the first 6 kB of the manual's pages, as examples of real text.
func manualPages(b *testing.B) (texts []string) {
	const size = 6_000
	paths, err := filepath.Glob("../../../docs/*/*.md")
	if err != nil {
		b.Fatal(err)
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			b.Fatal(err)
		}
		if len(text) >= size {
			texts = append(texts, strings.ToValidUTF8(string(text[:size]), ""))
		}
	}
	return texts
}

// bytesOf returns the size of the tables whose names match a regular expression, with their indexes.
func (w *world) bytesOf(tables string) float64 {
	w.t.Helper()
	return float64(w.db.Count(w.t, `select sum(pg_total_relation_size(oid))::bigint from pg_class
where relkind = 'r' and relnamespace = 'public'::regnamespace and relname ~ $1`, "^("+tables+")$"))
}

// grownBy returns how many bytes the tables of each unit have grown by during do. Dead rows do not count.
func (w *world) grownBy(units map[string]string, do func()) map[string]float64 {
	w.t.Helper()
	grown := map[string]float64{}
	w.db.Exec(w.t, "vacuum full")
	for unit, tables := range units {
		grown[unit] = -w.bytesOf(tables)
	}
	do()
	w.db.Exec(w.t, "vacuum full")
	for unit, tables := range units {
		grown[unit] += w.bytesOf(tables)
	}
	return grown
}

func reportBytes(b *testing.B, grown map[string]float64, count int) {
	b.ReportMetric(0, "ns/op")
	for unit, bytes := range grown {
		b.ReportMetric(bytes/float64(count), unit)
	}
}

// BenchmarkDiskOfAnEdit types into shared notes as the app does, and reports the bytes for each keystroke.
func BenchmarkDiskOfAnEdit(b *testing.B) {
	const noteCount, keystrokes = 5, history.KeepVersions
	w := startWorld(b)
	ann, bob := w.person("Ann"), w.person("Bob")
	tables := map[string]string{"B-edits": "note_edits", "B-outbox": "outbox.*"}
	grown := w.grownBy(tables, func() {
		for _, text := range manualPages(b)[:noteCount] {
			ann.renews()
			n := ann.writes("Plan", text)
			ann.shares(n.Id, bob, "editor")
			for i := range keystrokes {
				length, key := edit.Length(text)+i, make([]byte, 12)
				_, _ = rand.Read(key) // it never fails
				keystroke := edit.Replace(length, length, length, "x")
				ann.types(n, int32(i+1), keystroke, hex.EncodeToString(key)).Want(http.StatusOK)
			}
			w.indexed(ann.reads(n.Id))
			w.spans.Reset()
		}
	})
	stream, err := w.nats.Admin(b).Stream(b.Context(), event.StreamNote)
	if err != nil {
		b.Fatal(err)
	}
	grown["B-stream"] = float64(stream.CachedInfo().State.Bytes)
	grown["B-keys"] = w.grownBy(map[string]string{"keys": "note_edit_keys"}, func() {
		db := w.database()
		db.Clock = func() time.Time { return w.clock.Now().Add(2 * month) }
		if err := (history.History{DB: db}).ForgetEdits(b.Context(), note.WorkspaceID(w.workspace)); err != nil {
			b.Fatal(err)
		}
	})["keys"]
	reportBytes(b, grown, noteCount*keystrokes)
}

// BenchmarkDiskOfANote reports the bytes for each note of 6 kB, its search document, and one revision.
func BenchmarkDiskOfANote(b *testing.B) {
	const noteCount = 500
	w := startWorld(b)
	ann, texts := w.person("Ann"), manualPages(b)
	tables := map[string]string{
		"B-note":     "notes|places|grants|scope_roles|note_properties|note_mentions|task.*",
		"B-search":   "note_search",
		"B-revision": "note_revisions",
	}
	grown := w.grownBy(tables, func() {
		for i := range noteCount {
			ann.renews()
			n := ann.writes("Plan", texts[i%len(texts)])
			ann.saves(n, n.Body+".")
		}
		w.db.Await(b, "select count(*) from note_search where version = 2", noteCount)
	})
	reportBytes(b, grown, noteCount)
}

// BenchmarkDiskOfTyping types notes of 6 kB word by word without a pause, and deletes every tenth word again. It
// reports the revisions that this adds to each note, and their bytes.
func BenchmarkDiskOfTyping(b *testing.B) {
	const noteCount, correctedEvery = 10, 10
	w := startWorld(b)
	ann := w.person("Ann")
	grown := w.grownBy(map[string]string{"B-revisions": "note_revisions"}, func() {
		for _, text := range manualPages(b)[:noteCount] {
			ann.renews()
			n, length := ann.writes("Plan", ""), 0
			replaceEnd := func(deleted int, inserted string) {
				change := edit.Replace(length, length-deleted, length, inserted)
				ann.types(n, n.Version, change, newID()).Want(http.StatusOK)
				n.Version, length = n.Version+1, change.NewLen()
			}
			for i, word := range strings.SplitAfter(text, " ") {
				replaceEnd(0, word)
				if i%correctedEvery == correctedEvery-1 {
					replaceEnd(edit.Length(word), "")
					replaceEnd(0, word)
				}
			}
			w.spans.Reset()
		}
	})
	grown["revisions"] = float64(w.db.Count(b, "select count(*) from note_revisions where version > 1"))
	reportBytes(b, grown, noteCount)
}
