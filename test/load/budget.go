package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	mathrand "math/rand/v2"
	"net/http"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"noteworks.dev/test/client"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

// The budget: whatever else happens, 95 % of budgetRate edits a second arrive within budgetTime.
const (
	budgetRate = 200
	budgetTime = 100 * time.Millisecond
)

const (
	signingIn, uploading, sharedWith = 300, 100, 500 // people
	uploadSize                       = 10 << 20
	// longest limits one disturbance.
	longest = 30 * time.Minute
)

// errMissed means that a run is valid, and too slow.
var errMissed = errors.New("the budget is missed")

// disturbance is something that happens beside the edits.
type disturbance struct {
	label string
	do    func(context.Context) error
}

// budget measures edits beside each disturbance, from its start to its end.
func budget(ctx context.Context, s *suite) (*measure.Result, error) {
	w, people, err := s.startWithPeople(ctx, sharedWith+1)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	team, err := s.archived(ctx, w)
	if err != nil {
		return nil, err
	}
	pairs, err := s.pairs(ctx, w, s.sockets)
	if err != nil {
		return nil, err
	}
	defer world.Leave(pairs)
	author, people := people[0], people[1:]
	pages, err := w.OpenPages(ctx, people)
	if err != nil {
		return nil, err
	}
	defer pages.Close()
	r := budgetTable()
	for _, d := range []disturbance{
		{"nothing else happens", nil},
		{fmt.Sprintf("%d people sign in at once", signingIn), func(ctx context.Context) error { return signIn(ctx, w, people[:signingIn]) }},
		{fmt.Sprintf("a note is shared with %d people", sharedWith), func(context.Context) error { return share(w, author, people) }},
		{fmt.Sprintf("a backup of %s notes and %s MB of files runs", thousands(s.archivedNotes), thousands(s.archivedMB)), func(ctx context.Context) error { return s.backUp(ctx, w, team) }},
		{fmt.Sprintf("%d people upload %d MB each", uploading, uploadSize>>20), func(ctx context.Context) error { return upload(ctx, w, people[:uploading]) }},
	} {
		if err := s.beside(ctx, w, pairs, d, r); err != nil {
			return r, fmt.Errorf("%s: %w", d.label, err)
		}
	}
	return r, judge(r)
}

func budgetTable() *measure.Result {
	return &measure.Result{
		Title: fmt.Sprintf("Others' edits at %d a second (ms to the other person's screen)", budgetRate),
		Columns: []measure.Column{
			{Key: "p50", Title: "p50", Format: "%.1f"}, {Key: "p95", Title: "p95", Format: "%.1f"},
			{Key: "p99", Title: "p99", Format: "%.1f"}, {Key: "took", Title: "it takes (s)", Format: "%.0f"},
		},
	}
}

// beside adds the row of a disturbance to r.
func (s *suite) beside(ctx context.Context, w *world.World, pairs []*world.Pair, d disturbance, r *measure.Result) error {
	ctx, cancel := context.WithTimeout(ctx, longest)
	defer cancel()
	load, ended := s.load(budgetRate), make(chan error, 1)
	if d.do != nil {
		load = world.Load{PerSecond: budgetRate, During: longest, Until: func() { ended <- d.do(ctx) }}
	}
	t, err := world.Drive(ctx, pairs, w.Usage, load)
	if t == nil {
		return err
	}
	v := quantiles(t.Screens)
	if d.do != nil {
		v["took"], err = t.Took.Seconds(), errors.Join(err, <-ended)
	}
	r.Verdict = r.Verdict.Add(t.Verdict)
	put(r, d.label, v)
	fmt.Printf("  %s: p95 %.1f ms\n", d.label, v["p95"])
	return errors.Join(err, w.AwaitIdle(ctx))
}

// judge says in r whether the budget holds, and returns errMissed if not.
func judge(r *measure.Result) error {
	var missed []string
	for _, row := range r.Rows {
		if row.Values["p95"] > measure.Millis(budgetTime) {
			missed = append(missed, row.Label)
		}
	}
	if len(missed) > 0 {
		r.Text = "The budget is missed while " + strings.Join(missed, ", and while ") + "."
		return errMissed
	}
	r.Text = "The budget holds."
	return nil
}

// signIn signs each person in, all in the same moment. People who get 503 or 429 try again after two
// to six seconds, as the web app does.
func signIn(ctx context.Context, w *world.World, people []world.Person) error {
	const retryAfter = 2 * time.Second
	transport := client.Loopback()
	var all errgroup.Group
	for _, p := range people {
		all.Go(func() error {
			for {
				err := client.New(w.URL, transport).Login(ctx, p.Email, w.Password)
				if status := client.StatusOf(err); status != http.StatusServiceUnavailable && status != http.StatusTooManyRequests {
					return err
				}
				time.Sleep(retryAfter + mathrand.N(2*retryAfter))
			}
		})
	}
	return all.Wait()
}

// share shares a new note with one person after the other.
func share(w *world.World, by world.Person, with []world.Person) error {
	n, err := w.Write(by, "For everybody", "text", "all")
	for i := 0; i < len(with) && err == nil; i++ {
		err = w.Share(by, n.ID, with[i], "viewer")
	}
	return err
}

// upload lets each person upload a file, all at the same time.
func upload(ctx context.Context, w *world.World, people []world.Person) error {
	content := noise(uploadSize)
	var all errgroup.Group
	for _, p := range people {
		all.Go(func() error { return w.Attach(ctx, p, 1, content) })
	}
	return all.Wait()
}

// archived creates the workspace that is backed up.
func (s *suite) archived(ctx context.Context, w *world.World) (world.Team, error) {
	const fileMB = 2
	teams, err := w.Teams(ctx, 1)
	if err != nil {
		return world.Team{}, err
	}
	if err := w.Fill(ctx, world.Seed{Count: s.archivedNotes, Workspaces: teams, ReaderSees: readerSees}); err != nil {
		return world.Team{}, err
	}
	if err := w.Attach(ctx, teams[0].Owner, s.archivedMB/fileMB, noise(fileMB<<20)); err != nil {
		return world.Team{}, err
	}
	return teams[0], w.Tidy(ctx)
}

// backUp runs `noteworks backup`, which writes the archive and reads it again.
func (s *suite) backUp(ctx context.Context, w *world.World, team world.Team) error {
	slug, _, _ := strings.Cut(team.Host, ".")
	said, err := s.program.Command(ctx, "backup", filepath.Join(w.Data(), "backup.zip"), "--workspace", slug, "--data", w.Data()).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w\n%s", err, said)
	}
	return nil
}

// noise returns content that cannot be compressed.
func noise(size int) []byte {
	content := make([]byte, size)
	_, _ = rand.Read(content) // never fails
	return content
}
