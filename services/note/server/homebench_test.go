package server_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"
)

// BenchmarkHome sends each request of the page Home among 100,000 notes, of which 10,000 are verified and half of
// those overdue. The target is 100 ms (p95). Then it searches before and after 10,000 notes are retired.
func BenchmarkHome(b *testing.B) {
	w := startWorld(b)
	people := make([]*person, 100)
	for i := range people {
		people[i] = w.person("Member")
	}
	w.manyTasks(people)
	ann := people[0]
	w.db.Exec(b, `insert into verifications
		select workspace_id, id, 1, owner_id, now(), 6, now() + (random() - 0.5) * interval '1 year', owner_id, true
		from notes where title like '%1'`)
	w.db.Exec(b, `insert into note_search (workspace_id, note_id, version, title, doc)
		select workspace_id, id, 1, lower(title), to_tsvector('simple', title || ' word' || get_byte(uuid_send(id), 0))
		from notes on conflict do nothing`)
	var opened []string
	for _, tree := range ann.lists("?parent=none&forGroup=true&limit=12").Items {
		opened = append(opened, tree.Id)
		ann.do("PUT", notes+"/"+tree.Id+"/pin", nil).Want(http.StatusNoContent)
	}
	w.db.Exec(b, `vacuum analyze`)

	measure := func(name, path string) {
		b.Run(name, func(b *testing.B) {
			var took []time.Duration
			for p := ann.in(b); b.Loop(); {
				began := time.Now()
				p.do("GET", path, nil).Want(http.StatusOK)
				took = append(took, time.Since(began))
			}
			slices.Sort(took)
			b.ReportMetric(took[len(took)/2].Seconds()*1000, "p50-ms")
			b.ReportMetric(took[len(took)*95/100].Seconds()*1000, "p95-ms")
			w.spans.Reset()
		})
	}
	const search = notes + "?match=best&limit=20&q=word7"
	measure("search without retired notes", search)
	w.db.Exec(b, `update places set retired_at = now(), retired_by = $1
		where parent_id is null and get_byte(uuid_send(note_id), 1) < 26`, ann.id)
	w.db.Exec(b, `vacuum analyze places`)
	measure("search with retired notes", search)
	measure("due tasks", tasks+"?limit=6&count=true&dueTo="+time.Now().Format(time.DateOnly))
	measure("reviews", "/api/v1/reviews")
	measure("pinned", notes+"?view=pinned&limit=12&withPath=true")
	measure("opened", notes+"?includeArchived=true&withPath=true&ids="+strings.Join(opened, ","))
	measure("changed", notes+"?limit=6&withPath=true")
	measure("the list for the device", "/api/v1/pinned")
}
