package server_test

import (
	"net/http"
	"slices"
	"testing"
	"time"
)

// manyTasks creates 100,000 notes with two tasks each, as if they had been indexed. They are in 1,000 trees of three
// levels, which the people own in turns. Half of the trees are for everybody, and most of their tasks are assigned.
// A third of all tasks is done, and half have a date.
func (w *world) manyTasks(people []*person) {
	w.t.Helper()
	w.db.Exec(w.t, `create unlogged table filler as
		select i, md5(i::text)::uuid as id, md5((i / 100 * 100)::text)::uuid as top, i >= 50000 as shared,
			md5((case when i % 10 > 0 then i / 10 * 10 when i % 100 > 0 then i / 100 * 100 end)::text)::uuid as parent,
			($1::uuid[])[1 + i / 100 % cardinality($1)] as owner, ($1)[1 + i / 7 % cardinality($1)] as assignee
		from generate_series(0, 99999) i`, ids(people...))
	for _, sql := range []string{
		`insert into notes select $1::uuid, id, owner, 'Note ' || i, '', '[]', 1, now(), now(), owner from filler`,
		`insert into places (workspace_id, note_id, scope_id, parent_id) select $1::uuid, id, top, parent from filler`,
		`insert into scope_roles select $1::uuid, id, owner, false, 4 from filler where id = top
			union all select $1, id, $1, true, 3 from filler where id = top and shared`,
		`insert into note_tags select $1::uuid, id, 'template', 'template' from filler where i % 1010 = 10`,
		`insert into task_notes select $1::uuid, id, 1, '', false from filler`,
		`insert into tasks select $1::uuid, id, line, (i + line) % 3 = 0,
			case line when 1 then current_date + i % 365 - 100 else 'infinity' end, 'Send the offer ' || id, 'Next'
			from filler, generate_series(1, 2) line`,
		`insert into task_assignees select $1::uuid, id, line,
			case when shared and i % 5 > 0 then assignee else '00000000-0000-0000-0000-000000000000' end, done, due
			from tasks join filler on id = note_id`,
	} {
		w.db.Exec(w.t, sql, w.workspace)
	}
	w.db.Exec(w.t, `drop table filler`)
}

// BenchmarkTasks reads pages of 50 over HTTP. It follows each list, and begins again at its end.
// The target is 100 ms (p95).
func BenchmarkTasks(b *testing.B) {
	w := startWorld(b)
	people := make([]*person, 100)
	for i := range people {
		people[i] = w.person("Member")
	}
	w.manyTasks(people)
	ann, newcomer, collector, guest := people[0], w.person("Newcomer"), w.person("Collector"), w.stranger("Guest")
	w.seeds(collector, 5_000)
	w.db.Exec(b, `vacuum analyze`)
	tree := ann.lists("?parent=none&forGroup=true").Items[0].Id
	for _, c := range []struct {
		name  string
		who   *person
		query string
	}{
		{"mine", ann, ""},
		{"mine, done", ann, "done=true"},
		{"mine without a date, counted", ann, "undated=true&count=true"},
		{"a colleague's", ann, "person=" + people[1].id},
		{"anybody's", ann, "person=anybody"},
		{"mine in a tree", ann, "below=" + tree},
		{"anybody's in a tree", ann, "person=anybody&below=" + tree},
		{"a newcomer's", newcomer, ""},
		{"5,000 private notes without tasks", collector, ""},
		{"anybody's for a guest", guest, "person=anybody"},
	} {
		b.Run(c.name, func(b *testing.B) {
			p, cursor := c.who.in(b), ""
			var took []time.Duration
			for b.Loop() {
				began := time.Now()
				page := p.do("GET", tasks+"?"+c.query+cursor, nil).Want(http.StatusOK)
				took = append(took, time.Since(began))
				cursor = ""
				if next := read[struct{ NextCursor string }](page).NextCursor; next != "" {
					cursor = "&cursor=" + next
				}
			}
			slices.Sort(took)
			b.ReportMetric(took[len(took)/2].Seconds()*1000, "p50-ms")
			b.ReportMetric(took[len(took)*95/100].Seconds()*1000, "p95-ms")
			w.spans.Reset()
		})
	}
}
