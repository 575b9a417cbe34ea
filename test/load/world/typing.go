package world

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/wire"
)

// Shared is a note into which several people type. Each has a connection and a live socket of their
// own. They share the confirmed text, because keeping it for each of them would cost more than the
// program that is measured.
type Shared struct {
	Note string
	// Screens are the times from a letter's intended time to another person's socket.
	Screens atomic.Pointer[measure.Latencies]

	addr      string
	reads     *wire.HTTP // of the reader of the text
	people    []*typist
	pressed   sync.Map // intended times of the letters of an edit, by its key
	letters   atomic.Int64
	delivered atomic.Int64 // letters that the first person's socket has received

	mu   sync.Mutex
	text *edit.Client
}

type typist struct {
	shared *Shared
	http   *wire.HTTP
	screen *wire.Socket
	random *rand.Rand
	err    error
	ended  chan struct{}
}

// listeners is how many people of a note decode what they receive. The others only receive it.
const listeners = 8

// Open opens a note for people who may edit it, at the gateway with this address. body is its text.
func Open(
	ctx context.Context, addr string, n Note, body string, people []Person, screens *measure.Latencies,
) (*Shared, error) {
	s := &Shared{Note: n.ID, addr: addr, text: edit.NewClient(body, n.Version, uuid.NewString)}
	s.Screens.Store(screens)
	s.reads = wire.NewHTTP(s.addr, people[0].Host, people[0].Token)
	for i, p := range people {
		t := &typist{shared: s, http: wire.NewHTTP(s.addr, p.Host, p.Token), random: rand.New(rand.NewPCG(1, uint64(i))), ended: make(chan struct{})} //nolint:gosec // it is to be repeated
		t.http.Header("Prefer", "return=minimal")                                                                                                     // the live socket brings the edits
		var err error
		if t.screen, _, err = Watch(ctx, s.addr, p, "", nil); err != nil {
			return s, err
		}
		s.people = append(s.people, t)
		if err := t.screen.Send([]byte(`{"type":"viewing","note":"` + n.ID + `"}`)); err != nil {
			return s, err
		}
		go t.read(i == 0, i < listeners)
	}
	return s, nil
}

type changed struct {
	Event string `json:"event"`
	Data  struct {
		NoteID string `json:"noteId"`
		edit.Version
	} `json:"data"`
}

// read follows the live socket. The first person keeps the text.
func (t *typist) read(keeps, decodes bool) {
	defer close(t.ended)
	for {
		text, err := t.screen.Next()
		if err != nil {
			t.err = err
			return
		}
		if !decodes {
			continue
		}
		var f changed
		if err := json.Unmarshal(text, &f); err != nil {
			t.err = fmt.Errorf("%w: %.200s", err, text)
			return
		}
		if f.Event != "note.v1.NoteChanged" || f.Data.NoteID != t.shared.Note {
			continue
		}
		letters := t.shared.seen(f.Data.Edits)
		if keeps {
			t.shared.delivered.Add(letters)
			if t.err = t.shared.receive(f.Data.Version); t.err != nil {
				return
			}
		}
	}
}

// seen records the times of the edits' letters, and returns their number.
func (s *Shared) seen(edits []edit.Edit) (letters int64) {
	now := time.Now()
	for _, e := range edits {
		if times, ok := s.pressed.Load(e.Key); ok {
			for _, at := range times.([]time.Time) { //nolint:forcetypeassert,errcheck // only such values are stored
				s.Screens.Load().Record(now.Sub(at))
				letters++
			}
		}
	}
	return letters
}

// receive adds a version to the text. It asks for missing ones.
func (s *Shared) receive(v edit.Version) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if ok, err := s.text.Receive(v); ok || err != nil {
		return err
	}
	return s.catchUp()
}

func (s *Shared) catchUp() error {
	a, err := s.reads.Do(http.MethodGet, fmt.Sprintf("/api/v1/notes/%s/changes?since=%d", s.Note, s.text.Version()), "", nil)
	if err != nil {
		return err
	}
	if a.Status != http.StatusOK {
		return fmt.Errorf("changes: %d %s", a.Status, a.Body)
	}
	var missed struct {
		Versions []edit.Version `json:"versions"`
	}
	if err := json.Unmarshal(a.Body, &missed); err != nil {
		return err
	}
	for _, v := range missed.Versions {
		if ok, err := s.text.Receive(v); !ok || err != nil {
			return fmt.Errorf("version %d after %d: %w", v.Version, s.text.Version(), err)
		}
	}
	return nil
}

// Type lets the people press these keys in turn, and returns when all are saved. As in the web
// app, the letters typed during a request make the next one.
func (s *Shared) Type(ctx context.Context, presses measure.Schedule) error {
	var (
		all  sync.WaitGroup
		errs = make([]error, len(s.people))
	)
	for i, t := range s.people {
		all.Go(func() { errs[i] = t.types(ctx, presses.Share(i, len(s.people))) })
	}
	all.Wait()
	return errors.Join(errs...)
}

func (t *typist) types(ctx context.Context, presses measure.Schedule) error {
	for next := 0; next < presses.Count; {
		first := presses.Start.Add(time.Duration(next) * presses.Gap)
		select {
		case <-time.After(time.Until(first)):
		case <-ctx.Done():
			return ctx.Err()
		}
		var times []time.Time
		for at := first; next < presses.Count && !at.After(time.Now()); at = at.Add(presses.Gap) {
			times = append(times, at)
			next++
		}
		if err := t.send(times); err != nil {
			return err
		}
	}
	return nil
}

// send inserts a letter for each time, at a random place of the text.
func (t *typist) send(times []time.Time) error {
	s := t.shared
	s.mu.Lock()
	version, length := s.text.Version(), s.text.Length()
	s.mu.Unlock()
	at, key := t.random.IntN(length+1), uuid.NewString()
	change, err := edit.Replace(length, at, at, strings.Repeat("x", len(times))).MarshalJSON()
	if err != nil {
		return err
	}
	s.pressed.Store(key, times)
	s.letters.Add(int64(len(times)))
	a, err := t.http.Do(http.MethodPost, "/api/v1/notes/"+s.Note+"/changes", "", fmt.Appendf(nil, `{"version":%d,"key":%q,"change":%s}`, version, key, change))
	if err == nil && a.Status != http.StatusOK {
		err = fmt.Errorf("type: %d %s", a.Status, a.Body)
		if a.Status == http.StatusServiceUnavailable {
			err = fmt.Errorf("%w: %w", ErrOverloaded, err)
		}
	}
	return err
}

// AwaitScreens waits until the live socket has delivered every keystroke, so that late ones count, too.
func (s *Shared) AwaitScreens(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for s.delivered.Load() < s.letters.Load() {
		select {
		case <-time.After(20 * time.Millisecond):
		case <-ctx.Done():
			return fmt.Errorf("%d of %d keystrokes were delivered: %w", s.delivered.Load(), s.letters.Load(), ctx.Err())
		}
	}
	return nil
}

// Letters returns the number of letters typed.
func (s *Shared) Letters() int64 { return s.letters.Load() }

// Check compares the text with the stored one, and counts the letters. before is the text's length
// before people typed.
func (s *Shared) Check(before int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.catchUp(); err != nil {
		return err
	}
	a, err := s.reads.Do(http.MethodGet, "/api/v1/notes/"+s.Note, "", nil)
	if err != nil {
		return err
	}
	var stored struct {
		Body string `json:"body"`
	}
	if err := json.Unmarshal(a.Body, &stored); err != nil {
		return err
	}
	if typed := int64(len(stored.Body) - before); stored.Body != s.text.Text() || typed != s.letters.Load() {
		return fmt.Errorf("%w: note %s has %d of %d letters, and is as people see it: %v", measure.ErrVoid, s.Note, typed, s.letters.Load(), stored.Body == s.text.Text())
	}
	return nil
}

// Close closes all connections, and returns why a socket had ended.
func (s *Shared) Close() error {
	var errs []error
	for _, t := range s.people {
		select {
		case <-t.ended:
			errs = append(errs, t.err)
		default:
		}
		t.screen.Close()
		t.http.Close()
	}
	s.reads.Close()
	return errors.Join(errs...)
}

// ErrOverloaded means that the service has refused a keystroke with 503.
var ErrOverloaded = errors.New("overloaded")
