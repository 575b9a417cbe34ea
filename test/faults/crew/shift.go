package crew

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"noteworks.dev/test/faults/history"
)

// Pace is the amount of work.
type Pace struct {
	// Notes is the number of notes. Each has two writers, who change it about once per Every.
	Notes int
	Every time.Duration
}

// timeout is for everything that must happen after the stack serves again.
const timeout = 30 * time.Second

// Shift is a period of work of a crew.
type Shift struct {
	History *history.History
	Notes   []string

	crew  *Crew
	pace  Pace
	began time.Time

	stopWriting, stopAll context.CancelFunc
	writing, all         sync.WaitGroup
	readers              []*reader
	typists              []*typist
	commenter            *commenter

	mu       sync.Mutex
	versions map[string]int // the newest known version of each note
	marked   map[string]int // the final version of each note
}

// Begin creates notes, shares them and starts the work. The seed determines the times of the
// changes. You must call End.
func (c *Crew) Begin(ctx context.Context, seed uint64, pace Pace) (*Shift, error) {
	s := &Shift{History: history.New(), crew: c, pace: pace, began: time.Now(), versions: map[string]int{}, marked: map[string]int{}}
	setup, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for _, p := range []*Person{c.Ann, c.Bob, c.Cat, c.Eve} {
		p.Renew(setup) // so that no token of an earlier shift expires while a fault uses it
	}
	for i := range pace.Notes {
		if err := s.makeNote(setup, i); err != nil {
			return nil, fmt.Errorf("set up: %w", err)
		}
	}
	if err := s.openTyped(setup, seed); err != nil {
		return nil, fmt.Errorf("set up the typists: %w", err)
	}
	ctx, s.stopAll = context.WithCancel(ctx)
	for name, p := range map[string]*Person{"cat": c.Cat, "bob": c.Bob} {
		r := &reader{shift: s, person: p, name: name, skip: map[string]int{}}
		if err := r.open(setup); err != nil {
			s.stopAll()
			return nil, fmt.Errorf("set up the reader %s: %w", name, err)
		}
		s.readers = append(s.readers, r)
		s.all.Go(func() { r.follow(ctx) })
	}
	s.work(ctx, seed)
	return s, nil
}

func (s *Shift) makeNote(ctx context.Context, i int) error {
	n, err := s.crew.Ann.Create(ctx, fmt.Sprintf("Note %d", i), "begin")
	if err != nil {
		return err
	}
	for p, role := range map[*Person]string{s.crew.Bob: "editor", s.crew.Cat: "viewer"} {
		if err := until(ctx, func() error { return s.crew.Ann.Share(ctx, n.ID, p.User().ID, role) }); err != nil {
			return err
		}
	}
	now, err := s.crew.Ann.Note(ctx, n.ID)
	if err != nil {
		return err
	}
	s.Notes = append(s.Notes, n.ID)
	s.versions[n.ID] = now.Version
	s.History.Began(n.ID, now.Version, now.Body)
	return nil
}

// work starts everybody's work.
func (s *Shift) work(ctx context.Context, seed uint64) {
	writing, stop := context.WithCancel(ctx)
	s.stopWriting = stop
	number := 0
	next := func() (int, *rand.Rand) {
		number++
		return number, rand.New(rand.NewPCG(seed, uint64(number))) //nolint:gosec // it is to be repeated
	}
	for _, note := range s.Notes {
		for _, p := range []*Person{s.crew.Ann, s.crew.Bob} {
			id, random := next()
			w := &writer{shift: s, person: p, note: note, id: id, random: random}
			s.writing.Go(func() { w.write(writing) })
		}
	}
	id, random := next()
	s.writing.Go(func() { s.lookAround(writing, id, random) })
	for _, t := range s.typists {
		s.writing.Go(func() { t.work(writing) })
		s.all.Go(func() { t.follow(ctx) })
	}
	s.commenter = &commenter{shift: s}
	s.writing.Go(func() { s.commenter.work(writing) })
	s.all.Go(func() { s.stranger(ctx) })
	s.all.Go(func() { s.overhear(ctx) })
}

// Now returns the time on the history's clock.
func (s *Shift) Now() time.Duration { return time.Since(s.began) }

func (s *Shift) told(note string, version int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.versions[note] = max(s.versions[note], version)
}

func (s *Shift) version(note string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.versions[note]
}

// Steady waits until each note has a change that began after since, was acknowledged and reached
// every reader. It returns the time of the last one.
func (s *Shift) Steady(ctx context.Context, since time.Duration) (time.Duration, error) {
	for {
		began := time.Now()
		at, missing := s.steady(since)
		if missing == "" {
			return at, nil
		}
		// After a long fault the history is large, and searching it needs the processors. So this
		// uses at most a tenth of the time.
		if err := pause(ctx, max(50*time.Millisecond, 9*time.Since(began))); err != nil {
			return s.Now(), fmt.Errorf("no steady state: %s", missing)
		}
	}
}

type seen struct {
	reader, note string
	version      int
}

func (s *Shift) steady(since time.Duration) (at time.Duration, missing string) {
	frames := map[seen]time.Duration{}
	for _, f := range s.History.Frames() {
		if f.At >= since {
			frames[seen{f.Reader, f.Note, f.Version}] = f.At
		}
	}
	first := map[string]time.Duration{} // by note, when a change had reached all readers
	written := map[string]bool{}
	for _, w := range s.History.Writes() {
		if w.Begin < since || w.Outcome != history.Acknowledged {
			continue
		}
		written[w.Note] = true
		if _, done := first[w.Note]; done {
			continue
		}
		if when, all := s.seenByAll(frames, w); all {
			first[w.Note] = when
		}
	}
	for _, note := range s.Notes {
		when, done := first[note]
		switch {
		case !written[note]:
			return 0, "no change of note " + note + " was acknowledged"
		case !done:
			return 0, "no change of note " + note + " was shown to every reader"
		}
		at = max(at, when)
	}
	return at, ""
}

func (s *Shift) seenByAll(frames map[seen]time.Duration, w history.Write) (time.Duration, bool) {
	latest := w.End
	for _, r := range s.readers {
		at, is := frames[seen{r.name, w.Note, w.Version}]
		if !is {
			return 0, false
		}
		latest = max(latest, at)
	}
	return latest, true
}

// End lets everybody finish, makes one last change to each note, and waits until readers and search
// have it. What is missing after 30 s is recorded in the history. An error means that a last change
// was impossible.
func (s *Shift) End(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 2*timeout)
	defer cancel()
	s.stopWriting()
	s.writing.Wait()
	defer func() {
		s.stopAll()
		s.all.Wait()
	}()
	for _, note := range s.Notes {
		if err := s.mark(ctx, note); err != nil {
			return fmt.Errorf("the last change of note %s: %w", note, err)
		}
	}
	if err := s.endTyped(ctx); err != nil {
		return err
	}
	if err := s.commenter.check(ctx); err != nil {
		return err
	}
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for _, r := range s.readers {
		r.await(waiting, s.marked) // the history reports missing versions
	}
	for _, note := range s.Notes {
		s.search(waiting, note)
	}
	return nil
}

// mark changes a note until a change is acknowledged, then reads it.
func (s *Shift) mark(ctx context.Context, note string) error {
	w := &writer{shift: s, person: s.crew.Ann, note: note}
	if err := until(ctx, func() error {
		version := s.version(note)
		done := w.change(ctx, version, s.marker(note, version+1))
		if done.Outcome == history.Acknowledged {
			s.marked[note] = done.Version
			return nil
		}
		_, err := w.look(ctx)
		if err == nil {
			err = fmt.Errorf("status %d", done.Status)
		}
		return err
	}); err != nil {
		return err
	}
	return until(ctx, func() error { _, err := w.look(ctx); return err })
}

func (s *Shift) marker(note string, version int) string {
	return fmt.Sprintf("marker%dof%s", version, note[len(note)-12:])
}

// search waits until the search finds the last change of a note exactly once.
func (s *Shift) search(ctx context.Context, note string) {
	word, hits := s.marker(note, s.marked[note]), 0
	err := until(ctx, func() error {
		found, err := s.crew.Cat.List(ctx, "q="+word)
		if err != nil {
			return err
		}
		if hits = len(found); hits == 0 {
			return fmt.Errorf("%s is not found", word)
		}
		return nil
	})
	if err != nil || hits != 1 {
		s.History.Missing(fmt.Sprintf("the search finds the last change of note %s %d times: %v", note, hits, err))
	}
}
