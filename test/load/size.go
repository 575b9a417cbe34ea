package main

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/wire"
	"noteworks.dev/test/load/world"
)

// readerSees is the share of notes that the reader can see: one in so many.
const readerSees = 1000

// sizes sends the same requests to a small and a large workspace.
func sizes(ctx context.Context, s *suite) (*measure.Result, error) {
	counts := []int{1000, s.notes}
	w, teams, err := s.seeded(ctx, counts)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	if err := w.AwaitIdle(ctx); err != nil {
		return nil, err
	}
	text, err := world.ReadText(ctx)
	if err != nil {
		return nil, err
	}
	r := &measure.Result{
		Title: "Requests to one workspace, by its number of notes (ms)",
		Text: fmt.Sprintf("One request at a time, in pages of 50. The owner sees every note, the reader one in %s. "+
			"The rare word is in one note of 1,000, the usual one in one of 40, the frequent one is \"the\". A question has six words.", thousands(readerSees)),
	}
	for i, n := range counts {
		r.Columns = append(r.Columns,
			measure.Column{Key: fmt.Sprintf("p50 %d", n), Title: thousands(n) + ": p50", Format: "%.1f"}, measure.Column{Key: fmt.Sprintf("p95 %d", n), Title: "p95", Format: "%.1f"})
		if err := ask(r, w.Addr(), teams[i], n, text, s.only); err != nil {
			return r, err
		}
	}
	return r, r.Verdict.Err()
}

// questions is the number of requests of each kind. timeout can end them earlier.
const (
	questions = 200
	timeout   = 3 * time.Second
)

// ask measures all requests for one workspace.
func ask(r *measure.Result, addr string, t world.Team, notes int, text world.Text, only string) error {
	owner, reader := wire.NewHTTP(addr, t.Host, t.Owner.Token), wire.NewHTTP(addr, t.Host, t.Reader.Token)
	defer owner.Close()
	defer reader.Close()
	known, err := list(owner, "limit=50")
	if err != nil {
		return err
	}
	shared, err := list(reader, "limit=50")
	if err != nil {
		return err
	}
	if err := found(r, owner, known); err != nil {
		return err
	}
	random := rand.New(rand.NewPCG(1, uint64(notes))) // a fixed seed for the same requests in each run
	tagged := func(h *wire.HTTP, like []listed) func() error {
		return func() error {
			_, err := list(h, "limit=50&tag="+url.QueryEscape(like[random.IntN(len(like))].Tags[0]))
			return err
		}
	}
	search := func(h *wire.HTTP, words func() string) func() error {
		return func() error { _, err := list(h, "limit=50"+searching(words())); return err }
	}
	rare, usual := oneOf(random, text.WordsIn(1000)), oneOf(random, text.WordsIn(40))
	for _, q := range []struct {
		label string
		once  func() error
	}{
		{"read a note", func() error { return do(owner, "/api/v1/notes/"+known[random.IntN(len(known))].ID) }},
		{"list, owner", func() error { _, err := list(owner, "limit=50"); return err }},
		{"list, reader", func() error { _, err := list(reader, "limit=50"); return err }},
		{"list of a tag, owner", tagged(owner, known)},
		{"list of a tag, reader", tagged(reader, shared)},
		{"the sidebar's tags, owner", func() error { return do(owner, "/api/v1/tags?quick=true") }},
		{"the sidebar's tags, reader", func() error { return do(reader, "/api/v1/tags?quick=true") }},
		{"search, a rare word, owner", search(owner, rare)},
		{"search, a usual word, owner", search(owner, usual)},
		{"search, a rare and a usual word, owner", search(owner, func() string { return rare() + " " + usual() })},
		{"search, a question, owner", search(owner, func() string { return text.Beginning(random.IntN(1000), 6) })},
		{"search, a mistyped rare word, owner", search(owner, func() string { return rare() + "q" })},
		{"search, a rare phrase of frequent words, owner", search(owner, func() string { return `"the is"` })},
		{"search, a usual word, reader", search(reader, usual)},
		{"search, the frequent word, owner", search(owner, func() string { return "the" })},
		{"search, the frequent word, reader", search(reader, func() string { return "the" })},
	} {
		if !strings.Contains(q.label, only) {
			continue
		}
		took := measure.NewLatencies()
		if err := repeating(q.once)(took); err != nil {
			return fmt.Errorf("%s: %w", q.label, err)
		}
		put(r, q.label, map[string]float64{
			fmt.Sprintf("p50 %d", notes): measure.Millis(took.At(50)), fmt.Sprintf("p95 %d", notes): measure.Millis(took.At(95)),
		})
	}
	return nil
}

// repeating returns a function that measures a request, one at a time.
func repeating(request func() error) func(*measure.Latencies) error {
	return func(took *measure.Latencies) error {
		for began := time.Now(); took.Count() < questions && time.Since(began) < timeout; {
			from := time.Now()
			if err := request(); err != nil {
				return err
			}
			took.Record(time.Since(from))
		}
		return nil
	}
}

// searching returns the parameters with which the app searches.
func searching(words string) string { return "&match=best&q=" + url.QueryEscape(words) }

func oneOf(random *rand.Rand, words []string) func() string {
	return func() string { return words[random.IntN(len(words))] }
}

// put adds values to the row with this label.
func put(r *measure.Result, label string, values map[string]float64) {
	at := slices.IndexFunc(r.Rows, func(row measure.Row) bool { return row.Label == label })
	if at < 0 {
		at = len(r.Rows)
		r.Rows = append(r.Rows, measure.Row{Label: label, Values: map[string]float64{}})
	}
	for k, v := range values {
		r.Rows[at].Values[k] = v
	}
}

type listed struct {
	ID    string   `json:"id"`
	Title string   `json:"title"`
	Tags  []string `json:"tags"`
}

// found searches seeded notes by their titles, and the note that was created through the API. Each
// title must be on the first page.
func found(r *measure.Result, h *wire.HTTP, known []listed) error {
	for _, n := range known[:min(10, len(known))] {
		hits, err := list(h, "limit=50&q="+url.QueryEscape(n.Title))
		if err != nil {
			return err
		}
		r.Verdict.Written++
		if slices.ContainsFunc(hits, func(hit listed) bool { return hit.Title == n.Title }) {
			r.Verdict.Seen++
		} else {
			r.Verdict.Lost++
		}
	}
	return nil
}

func list(h *wire.HTTP, query string) ([]listed, error) {
	a, err := h.Do(http.MethodGet, "/api/v1/notes?"+query, "", nil)
	if err != nil {
		return nil, err
	}
	if a.Status != http.StatusOK {
		return nil, fmt.Errorf("list %s: %d %s", query, a.Status, a.Body)
	}
	var page struct {
		Items []listed `json:"items"`
	}
	return page.Items, json.Unmarshal(a.Body, &page)
}

func do(h *wire.HTTP, path string) error {
	a, err := h.Do(http.MethodGet, path, "", nil)
	if err == nil && a.Status != http.StatusOK {
		err = fmt.Errorf("read %s: %d %s", path, a.Status, a.Body)
	}
	return err
}
