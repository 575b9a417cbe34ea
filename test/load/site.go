package main

import (
	"context"
	"math/rand/v2"
	"net/http"

	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"noteworks.dev/services/api/site"
	"noteworks.dev/test/client"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

// The site has siteNotes, and each but the lowest has siteChildren.
const siteNotes, siteChildren = 5_000, 17

// crawled measures the requests to a large site, and typing beside its crawler.
func crawled(ctx context.Context, s *suite) (*measure.Result, error) {
	w, err := s.start(ctx)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	teams, err := w.Teams(ctx, 2)
	if err != nil {
		return nil, err
	}
	owner, ids, err := publishSite(ctx, w, teams[0])
	if err != nil {
		return nil, err
	}
	visitor := owner.WithToken("")
	send := func(c *client.Client, method, path string, body any) error {
		_, err := c.Do(ctx, method, path, nil, body, nil)
		return err
	}
	anyID := func() string { return ids[rand.N(len(ids))] }
	page := func() error { return send(visitor, http.MethodGet, "/s/large/"+site.Page("Page", anyID()), nil) }
	search := func(words string) func() error {
		query := object{"secret": site.Secret("large"), "q": words}
		return func() error { return send(visitor, http.MethodPost, "/api/v1/links/pages", query) }
	}
	if err := search("the")(); err != nil { // the first search indexes the site
		return nil, err
	}
	r := &measure.Result{
		Title: "A site of " + thousands(siteNotes) + " notes (ms)",
		Text: "The crawler asks for 16 pages at a time, without a pause. The crowd is 200 visitors who stop " +
			"reading a long page, and three who search without a pause. A failed request ends the run.",
		Columns: []measure.Column{
			{Key: "p50", Title: "p50", Format: "%.1f"}, {Key: "p95", Title: "p95", Format: "%.1f"},
		},
	}
	for _, row := range []struct {
		label string
		run   func(*measure.Latencies) error
	}{
		{"a member reads a note", repeating(func() error {
			return send(owner, http.MethodGet, "/api/v1/notes/"+anyID(), nil)
		})},
		{"a page", repeating(page)},
		{"the sitemap", repeating(func() error { return send(visitor, http.MethodGet, "/s/large/sitemap.xml", nil) })},
		{"a search for a frequent word", repeating(search("the"))},
		{"a search without hits", repeating(search("pangolin"))},
		{"a keystroke is saved, alone", typingBeside(ctx, owner, 0, page)},
		{"a keystroke is saved, beside the crawler", typingBeside(ctx, owner, 16, page)},
		{"a long page of another workspace, beside the crowd", besideCrowd(ctx, w, teams, search("the"))},
	} {
		took := measure.NewLatencies()
		if err := row.run(took); err != nil {
			return r, err
		}
		put(r, row.label, map[string]float64{"p50": measure.Millis(took.At(50)), "p95": measure.Millis(took.At(95))})
	}
	return r, nil
}

func publishSite(ctx context.Context, w *world.World, team world.Team) (owner *client.Client, ids []string, _ error) {
	text, err := world.ReadText(ctx)
	if err != nil {
		return nil, nil, err
	}
	owner = clientOf(team.Owner)
	if err := owner.Login(ctx, team.Owner.Email, w.Password); err != nil {
		return nil, nil, err
	}
	for i := range siteNotes {
		ids = append(ids, uuid.NewString())
		note := object{"id": ids[i], "title": "Page", "body": text[i%len(text)] + "\n\n" + text[rand.N(len(text))]}
		if i > 0 {
			note["parentId"] = ids[(i-1)/siteChildren]
		}
		if _, err := owner.Do(ctx, http.MethodPost, "/api/v1/notes", nil, note, nil); err != nil {
			return nil, nil, err
		}
	}
	if _, err := owner.Publish(ctx, ids[0], object{"role": "viewer", "site": "large"}); err != nil {
		return nil, nil, err
	}
	if _, err := untilFound(ctx, owner, longest); err != nil {
		return nil, nil, err
	}
	return owner, ids, w.Tidy(ctx)
}

func typingBeside(ctx context.Context, c *client.Client, atOnce int, page func() error) func(*measure.Latencies) error {
	return func(saved *measure.Latencies) error {
		during, cancel := context.WithTimeout(ctx, scriptTime)
		defer cancel()
		var both errgroup.Group
		both.Go(func() error { return keepTyping(ctx, c, saved, during.Done()) })
		both.Go(func() error {
			crawler := script{atOnce: atOnce, step: func(context.Context) error { return page() }}
			_, err := crawler.repeat(ctx, scriptTime)
			return err
		})
		return both.Wait()
	}
}
