package main

import (
	"context"
	"math/rand/v2"
	"net/http"
	"strings"
	"time"

	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/client"
	"noteworks.dev/test/load/measure"
)

// maxUntilFound is when a bystander stops looking for a new note.
const maxUntilFound = time.Minute

// bystander is a person who types, and now and then looks for a note that they have just written.
type bystander struct {
	*client.Client
	saved *measure.Latencies
	found time.Duration // the longest
}

// work types and searches until done is closed, and then searches once more.
func (b *bystander) work(ctx context.Context, done <-chan struct{}) error {
	var both errgroup.Group
	both.Go(func() error { return keepTyping(ctx, b.Client, b.saved, done) })
	both.Go(func() error {
		for last := false; !last; {
			select {
			case <-done:
				last = true
			case <-time.After(4 * time.Second):
			}
			took, err := untilFound(ctx, b.Client, maxUntilFound)
			if err != nil {
				return err
			}
			b.found = max(b.found, took)
		}
		return nil
	})
	return both.Wait()
}

// keepTyping types into a new note until done is closed, and records how soon each keystroke is saved.
func keepTyping(ctx context.Context, c *client.Client, saved *measure.Latencies, done <-chan struct{}) error {
	const gap = time.Second / lettersPerSecond
	n, err := c.Create(ctx, "Typed", strings.Repeat("Some text. ", 200))
	if err != nil {
		return err
	}
	for length, due := len(n.Body), time.Now().Add(rand.N(gap)); ; n.Version++ {
		select {
		case <-done:
			return nil
		case <-time.After(time.Until(due)):
		}
		var pressed []time.Time // as in the web app, those during a request make the next one
		for ; !due.After(time.Now()); due = due.Add(gap/2 + rand.N(gap)) {
			pressed = append(pressed, due)
		}
		change := edit.Replace(length, length, length, strings.Repeat("x", len(pressed)))
		body := map[string]any{"version": n.Version, "key": uuid.NewString(), "change": change}
		if _, err := c.Do(ctx, http.MethodPost, "/api/v1/notes/"+n.ID+"/changes", nil, body, nil); err != nil {
			return err
		}
		length += len(pressed)
		for _, at := range pressed {
			saved.Record(time.Since(at))
		}
	}
}

// untilFound writes a note, and returns how long it takes until the search finds it, or the limit.
func untilFound(ctx context.Context, c *client.Client, limit time.Duration) (time.Duration, error) {
	word := "w" + strings.ReplaceAll(uuid.NewString(), "-", "")[:12]
	if _, err := c.Create(ctx, "New", word); err != nil {
		return 0, err
	}
	for began := time.Now(); time.Since(began) < limit; {
		time.Sleep(250 * time.Millisecond)
		if hits, err := c.List(ctx, "q="+word); err != nil || len(hits) > 0 {
			return time.Since(began), err
		}
	}
	return limit, nil
}
