// Package desk checks that no change is lost, doubled or reordered while something happens to the
// program. A desk has one note, a person who changes it and a person who watches it. It compares
// what was acknowledged to the first with what was shown to the second.
//
// Imports the client only. The fault command and the end-to-end suite use it.
package desk

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"noteworks.dev/test/client"
)

// timeout is for everything that must happen after the program serves again.
const timeout = 30 * time.Second

// Desk may be used by one goroutine only, besides the reader that it starts itself.
type Desk struct {
	writer, watcher *client.Client
	note            string

	version    int      // acknowledged to the writer
	body       string   // acknowledged to the writer
	unanswered []string // sent later, without a response
	attempts   int
	writes     int // acknowledged since Open

	live    *client.Live
	reading sync.WaitGroup
	cursor  string       // of the watcher; only the reader may use it while the socket is open
	seen    atomic.Int64 // the last version the watcher received

	lost, doubled, unordered atomic.Int64
}

// Verdict counts errors.
type Verdict struct{ Lost, Doubled, Unordered int }

// Good reports whether there were no errors.
func (v Verdict) Good() bool { return v == Verdict{} }

func (v Verdict) String() string {
	return fmt.Sprintf("%d lost, %d doubled, %d out of order", v.Lost, v.Doubled, v.Unordered)
}

// Add returns the sum of both.
func (v Verdict) Add(o Verdict) Verdict {
	return Verdict{v.Lost + o.Lost, v.Doubled + o.Doubled, v.Unordered + o.Unordered}
}

// New signs up two people at the workspace at base, with names that begin with name, and shares a
// new note between them.
func New(ctx context.Context, base, name string) (*Desk, error) {
	const password = "correct horse battery staple"
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	d := &Desk{writer: client.New(base, nil), watcher: client.New(base, nil)}
	if err := d.writer.Register(ctx, "writer-"+name+"@example.com", "Writer "+name, password); err != nil {
		return nil, err
	}
	if err := d.watcher.Register(ctx, "watcher-"+name+"@example.com", "Watcher "+name, password); err != nil {
		return nil, err
	}
	n, err := d.writer.Create(ctx, "Desk "+name, "begin")
	if err != nil {
		return nil, err
	}
	live, err := d.watcher.Watch(ctx, "")
	if err != nil {
		return nil, err
	}
	defer live.Close()
	d.note, d.version, d.body = n.ID, n.Version, "begin"
	d.seen.Store(int64(n.Version))
	if err := d.writer.Share(ctx, n.ID, d.watcher.User().ID, "viewer"); err != nil {
		return nil, err
	}
	for { // waits for the share; after its cursor, no event may be missed
		f, err := live.Next(ctx)
		if err != nil {
			return nil, fmt.Errorf("wait for the share: %w", err)
		}
		if f.Event == "note.v1.NoteShared" {
			d.cursor = f.Cursor
			return d, nil
		}
	}
}

// Verdict returns the errors so far.
func (d *Desk) Verdict() Verdict {
	return Verdict{int(d.lost.Load()), int(d.doubled.Load()), int(d.unordered.Load())}
}

// Open renews both sessions and resumes the watcher's socket after its last cursor.
func (d *Desk) Open(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := d.refresh(ctx); err != nil {
		return err
	}
	live, err := d.watcher.Watch(ctx, d.cursor)
	if err != nil {
		return err
	}
	d.live, d.writes = live, 0
	d.reading.Go(func() { d.read(live) })
	return nil
}

// refresh renews both sessions.
func (d *Desk) refresh(ctx context.Context) error {
	if err := patiently(ctx, d.writer.Refresh); err != nil {
		return err
	}
	return patiently(ctx, d.watcher.Refresh)
}

// patiently repeats a request while the status is 503, as a browser does.
func patiently(ctx context.Context, do func(context.Context) error) error {
	for {
		err := do(ctx)
		if client.StatusOf(err) != http.StatusServiceUnavailable {
			return err
		}
		if pause(ctx, 200*time.Millisecond) != nil {
			return err
		}
	}
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

// read receives frames until the socket breaks.
func (d *Desk) read(live *client.Live) {
	for {
		f, err := live.Next(context.Background())
		if err != nil {
			return
		}
		if f.Type == "resync" {
			d.lost.Add(1) // the gateway could not resend the events of a few minutes
			continue
		}
		if f.Type != "event" {
			continue
		}
		d.cursor = f.Cursor
		if f.Event != "note.v1.NoteChanged" {
			continue
		}
		fact, err := f.Fact()
		if err != nil {
			d.lost.Add(1)
			continue
		}
		d.saw(int64(fact.Version))
	}
}

func (d *Desk) saw(version int64) {
	switch before := d.seen.Load(); {
	case version == before:
		d.doubled.Add(1)
	case version < before:
		d.unordered.Add(1)
	default:
		d.lost.Add(version - before - 1)
		d.seen.Store(version)
	}
}

// Write changes the note repeatedly until a change gets no response.
func (d *Desk) Write(ctx context.Context) {
	for d.change(ctx) == nil {
	}
}

func (d *Desk) change(ctx context.Context) error {
	d.attempts++
	attempt := fmt.Sprintf("attempt %d of %s", d.attempts, d.note)
	d.unanswered = append(d.unanswered, attempt)
	n, err := d.writer.Change(ctx, d.note, d.version, attempt)
	if err != nil {
		return err
	}
	d.acknowledged(n.Version, attempt)
	d.writes++
	return nil
}

func (d *Desk) acknowledged(version int, body string) {
	d.version, d.body, d.unanswered = version, body, nil
}

// Close closes the watcher's socket and returns how many changes were acknowledged since Open.
func (d *Desk) Close() int {
	d.live.Close()
	d.reading.Wait()
	return d.writes
}

// Check opens the desk again, compares the database with the acknowledged changes, and waits until
// the watcher and the search have the last one.
func (d *Desk) Check(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := d.Open(ctx); err != nil {
		return err
	}
	defer d.Close()
	if err := d.compare(ctx); err != nil {
		return err
	}
	return d.CaughtUp(ctx)
}

// compare reads the note. It must contain the last acknowledged change, or one that was sent later
// without a response. At most one of the latter can succeed, because all have the same version.
func (d *Desk) compare(ctx context.Context) error {
	n, err := d.writer.Note(ctx, d.note)
	if err != nil {
		return err
	}
	switch {
	case n.Version == d.version && n.Body == d.body:
		return nil // a request without a response may still be running
	case n.Version == d.version+1 && slices.Contains(d.unanswered, n.Body):
		d.acknowledged(n.Version, n.Body)
		return nil
	default:
		d.lost.Add(1)
		return &Lost{fmt.Errorf("note %s is at version %d %q; acknowledged was %d %q, unanswered %q", d.note, n.Version, n.Body, d.version, d.body, d.unanswered)}
	}
}

// Lost is the error when the database does not contain an acknowledged change.
type Lost struct{ error }

// CaughtUp waits until the watcher and the search have all acknowledged changes. It makes one more
// change to mark the end.
func (d *Desk) CaughtUp(ctx context.Context) error {
	last := fmt.Sprintf("marker%d of %s", d.version+1, d.note)
	var n client.Note
	err := patiently(ctx, func(ctx context.Context) (err error) { // a circuit breaker may still be open
		n, err = d.writer.Change(ctx, d.note, d.version, last)
		return err
	})
	if err != nil {
		return fmt.Errorf("change after the fault: %w", err)
	}
	d.acknowledged(n.Version, last)
	for {
		found, err := d.watcher.List(ctx, fmt.Sprintf("q=marker%d", d.version))
		if err != nil {
			return fmt.Errorf("search after the fault: %w", err)
		}
		hits := 0
		for _, f := range found {
			if f.ID == d.note {
				hits++
			}
		}
		if hits > 1 {
			d.doubled.Add(1)
		}
		if hits == 1 && d.seen.Load() == int64(d.version) {
			return nil
		}
		if pause(ctx, 20*time.Millisecond) != nil {
			d.lost.Add(1)
			return fmt.Errorf("note %s: at version %d, the watcher has seen %d and the search found it %d times", d.note, d.version, d.seen.Load(), hits)
		}
	}
}
