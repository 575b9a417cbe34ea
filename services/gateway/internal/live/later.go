package live

import "time"

// tellEvery is how often people who do not have a note open hear of what may happen to it many
// times a second.
const tellEvery = 2 * time.Second

// topic is the events of a note that replace each other when they are postponed.
type topic struct {
	note noteKey
	what burst
}

// burst is what may happen to a note many times a second: people type into it, or it is shared with
// one person after the other.
type burst uint8

const (
	noBurst burst = iota
	typing
	sharing
)

// postponed is what people who do not have the note open hear later.
type postponed struct {
	told   time.Time // when they last heard of it
	latest *Event    // what they have not heard of; nil for nothing
}

func (e *Event) burst() burst {
	switch {
	case e.Typed:
		return typing
	case e.SharedWith != "":
		return sharing
	}
	return noBurst
}

// later reports whether c hears of e later when e is postponed.
func (c *Client) later(e *entry) bool {
	switch {
	case c.note == e.note:
		return false
	case e.burst == sharing:
		return c.brief && c.who.Person != e.sharedWith
	}
	return e.burst == typing
}

// postpone reports whether those who may hear of e later do so. A later event of the same kind then
// replaces it, because the newest one says all that a list shows.
func (h *Hub) postpone(e *Event) bool {
	what := e.burst()
	if what == noBurst {
		return false
	}
	at := topic{noteKey{e.Workspace, e.Note}, what}
	p := h.postponed[at]
	if p == nil {
		p = &postponed{}
		h.postponed[at] = p
	}
	if now := h.now(); now.Sub(p.told) >= tellEvery {
		p.told, p.latest = now, nil
		return false
	}
	p.latest = e
	return true
}

// sendPostponed sends the postponed events that are due.
func (h *Hub) sendPostponed(now time.Time) {
	for at, p := range h.postponed {
		if now.Sub(p.told) < tellEvery {
			continue
		}
		if p.latest == nil {
			delete(h.postponed, at)
			continue
		}
		h.tell(p, now, nil)
	}
}

// sendPostponedBefore keeps a note's events in order: it sends what is postponed, except to those
// who lose the note by e. The hub's position must not cover e yet.
func (h *Hub) sendPostponedBefore(e *Event) {
	if e.Note == "" || e.burst() != noBurst || !e.forBrowsers() {
		return
	}
	for _, p := range h.postponedOf(noteKey{e.Workspace, e.Note}) {
		h.tell(p, h.now(), entryOf(e, h.at, h.now()))
	}
}

// postponedOf returns what somebody has yet to hear of a note.
func (h *Hub) postponedOf(note noteKey) (all []*postponed) {
	for _, what := range []burst{typing, sharing} {
		if p := h.postponed[topic{note, what}]; p != nil && p.latest != nil {
			all = append(all, p)
		}
	}
	return all
}

// tell sends what is postponed. next is the event that follows it, or nil: those who lose the note by
// that one get nothing.
func (h *Hub) tell(p *postponed, now time.Time, next *entry) {
	e := entryOf(p.latest, h.at, now)
	p.told, p.latest = now, nil
	if h.holding() {
		return // the replay after it has the event
	}
	h.eachRecipient(e, func(m *member) {
		if next != nil && next.withdrawn.hits(m.person) && h.sees(m, next) {
			return
		}
		for _, c := range m.clients {
			if c.later(e) {
				h.push(c, e)
			}
		}
	})
}

// sendPostponedTo sends c what is postponed of a note that c opens: from then on, c gets all events
// of the note at once, and so no longer the postponed ones.
func (h *Hub) sendPostponedTo(c *Client, note string) {
	for _, p := range h.postponedOf(noteKey{c.who.Workspace, note}) {
		if e := entryOf(p.latest, h.at, h.now()); c.later(e) && h.sees(c.member, e) {
			h.push(c, e)
		}
	}
}

// unheard selects the events before a client's cursor that may have been postponed for it when it
// disconnected: the last one of each kind and note.
type unheard struct {
	last time.Time // arrival of the newest event that the cursor covers
	seen map[topic]bool
}

// wants reports whether e, which the cursor covers, may have been postponed. done means that no
// older event was.
func (u *unheard) wants(h *Hub, c *Client, e *entry) (is, done bool) {
	if u.last.IsZero() {
		u.last = e.at
	}
	if u.last.Sub(e.at) > tellEvery+time.Second || h.reloads(c, e) { // Sweep runs once a second
		return false, true
	}
	last := u.isLast(e)
	return last && c.later(e), false
}

// isLast reports whether e is the first event of its kind and note that u sees. It sees the newest
// one first.
func (u *unheard) isLast(e *entry) bool {
	note := noteKey{e.workspace, e.note}
	was := u.seen[topic{note, e.burst}]
	u.seen[topic{note, e.burst}] = true
	if e.burst == noBurst { // nothing before it is still postponed
		u.seen[topic{note, typing}], u.seen[topic{note, sharing}] = true, true
	}
	return !was
}
