package edit_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/testenv"
)

// service merges edits as the note service does: requests that arrive together become one version.
type service struct {
	t        *testing.T
	text     string
	versions []edit.Version
	queue    []delivery
}

type delivery struct {
	request edit.Request
	answer  func([]edit.Version)
}

// since returns the versions after this one. The first text is version 1.
func (s *service) since(version int) []edit.Version { return s.versions[version-1:] }

// commit makes a version of the requests that wait, and answers them. ok is false if they were all
// repeated ones.
func (s *service) commit() (made edit.Version, ok bool) {
	made.Version = len(s.versions) + 2
	waiting := s.queue
	s.queue = nil
	for _, w := range waiting {
		if e, ok := s.merge(w.request, made.Edits); ok {
			made.Edits = append(made.Edits, e)
		}
	}
	if len(made.Edits) > 0 {
		s.versions = append(s.versions, sent(s.t, made))
	}
	for _, w := range waiting {
		w.answer(s.since(w.request.Version))
	}
	return made, len(made.Edits) > 0
}

// merge applies a request after the edits that its client did not know. ok is false if its edit is
// one of them.
func (s *service) merge(r edit.Request, together []edit.Edit) (made edit.Edit, ok bool) {
	var missed []edit.Edit
	for _, v := range s.since(r.Version) {
		missed = append(missed, v.Edits...)
	}
	change := r.Change
	for _, e := range append(missed, together...) {
		if e.Key == r.Key {
			return edit.Edit{}, false
		}
		change = must(change.Map(e.Change, false))(s.t)
	}
	s.text = apply(s.t, change, s.text)
	return edit.Edit{Key: r.Key, ActorID: "someone", Change: change}, true
}

// sent returns a value as it is after the way through the network.
func sent[T any](t *testing.T, value T) (arrived T) {
	t.Helper()
	if err := json.Unmarshal(must(json.Marshal(value))(t), &arrived); err != nil {
		t.Fatal(err)
	}
	return arrived
}

// typist is a client with the versions that are on their way to it.
type typist struct {
	*edit.Client
	inbox []edit.Version
}

// world has people who type into one text over a network that delays, repeats and loses answers.
type world struct {
	random
	t       *testing.T
	service *service
	typists []*typist
}

func newWorld(t *testing.T, seed uint64) *world {
	r := seeded(seed)
	w := &world{random: r, t: t, service: &service{t: t, text: r.text(40)}}
	for i := range 2 + r.IntN(4) {
		sent := 0
		w.typists = append(w.typists, &typist{Client: edit.NewClient(w.service.text, 1, func() string {
			sent++
			return fmt.Sprintf("%d/%d", i, sent)
		})})
	}
	return w
}

// step lets one thing happen.
func (w *world) step(typing bool) {
	who := w.typists[w.IntN(len(w.typists))]
	actions := []func(*typist){w.send, w.receive, w.poll, w.commit, w.typeSomething}
	if !typing {
		actions = actions[:4]
	}
	actions[w.IntN(len(actions))](who)
}

func (w *world) send(who *typist) {
	if request, ok := who.Request(); ok {
		w.service.queue = append(w.service.queue, delivery{sent(w.t, request), func(versions []edit.Version) {
			if w.IntN(5) > 0 { // else the answer is lost
				who.inbox = append(who.inbox, versions...)
			}
		}})
	}
}

// receive delivers one of the next three versions.
func (w *world) receive(who *typist) {
	if len(who.inbox) == 0 {
		return
	}
	i := w.IntN(min(3, len(who.inbox)))
	v := who.inbox[i]
	copy(who.inbox[1:i+1], who.inbox[:i])
	who.inbox = who.inbox[1:]
	if !must(who.Receive(v))(w.t) {
		who.inbox = append(who.inbox, w.service.since(who.Version())...)
	}
}

func (w *world) poll(who *typist) {
	if w.IntN(5) == 0 {
		who.inbox = append(who.inbox, w.service.since(who.Version())...)
	}
}

// commit sends the new version to all, but some do not get it.
func (w *world) commit(*typist) {
	made, ok := w.service.commit()
	for _, who := range w.typists {
		if ok && w.IntN(10) > 0 {
			who.inbox = append(who.inbox, made)
		}
	}
}

func (w *world) typeSomething(who *typist) {
	s := w.spec(who.Text())
	if err := who.Type(s.From, s.To, s.Insert); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) settled() bool {
	for _, who := range w.typists {
		if !who.Saved() || who.Version() <= len(w.service.versions) {
			return false
		}
	}
	return true
}

func TestAllWhoTypeEndWithTheSameText(t *testing.T) {
	t.Parallel()
	for seed := range testenv.Size[uint64](t, 300, 2000) {
		w := newWorld(t, seed)
		for range 20 + w.IntN(200) {
			w.step(true)
		}
		for n := 0; !w.settled(); n++ {
			if n > 100_000 {
				t.Fatalf("seed %d does not settle", seed)
			}
			w.step(false)
		}
		for i, who := range w.typists {
			if have, want := plain(who.Text()), plain(w.service.text); have != want {
				t.Fatalf("seed %d: client %d has %q, the service %q", seed, i, have, want)
			}
		}
	}
}

func TestAVersionHasTheFormOfTheAPI(t *testing.T) {
	t.Parallel()
	const text = `{"version":13,"edits":[{"key":"k","actorId":"ann","change":[8,[0,"x"]]}]}`
	v := edit.Version{Version: 13, Edits: []edit.Edit{{Key: "k", ActorID: "ann", Change: edit.Replace(8, 8, 8, "x")}}}
	if have := string(must(json.Marshal(v))(t)); have != text {
		t.Errorf("have %s, want %s", have, text)
	}
}

func TestAnErrorLeavesTheClientAsItWas(t *testing.T) {
	t.Parallel()
	c := edit.NewClient("a😀", 1, func() string { return "key" })
	if err := c.Type(2, 3, ""); !errors.Is(err, edit.ErrSurrogate) {
		t.Errorf("half an emoji is deleted: %v", err)
	}
	if err := c.Type(2, 4, ""); !errors.Is(err, edit.ErrLength) {
		t.Errorf("more than the text is deleted: %v", err)
	}
	wrong := edit.Version{Version: 2, Edits: []edit.Edit{{Change: edit.Replace(3, 0, 1, "b")}, {Change: edit.Replace(9, 0, 0, "c")}}}
	if _, err := c.Receive(wrong); !errors.Is(err, edit.ErrLength) {
		t.Errorf("a version for another text arrives: %v", err)
	}
	if c.Text() != "a😀" || c.Version() != 1 || !c.Saved() {
		t.Errorf("have %q at version %d", c.Text(), c.Version())
	}
}
