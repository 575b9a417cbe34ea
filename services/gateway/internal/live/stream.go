package live

import "time"

// streamState says what the hub knows of a stream. The package's comment has the transitions.
type streamState uint8

const (
	unlocated streamState = iota // the hub has no position in it yet
	inOrder                      // its last event can be sent
	overtaken                    // a later event, which has not arrived yet, may revoke access to its last one
)

// stream is what the hub knows of one stream, besides its positions in Hub.at and Hub.floor.
type stream struct {
	state       streamState
	overtakenAt time.Time // when its last overtaken event arrived
	newest      time.Time // the latest time of an event, and at least that of the hub's start
	hasGap      bool      // events before the next one are missing
}

// holding reports whether the hub stores events without sending them.
func (h *Hub) holding() bool { return h.catchingUp || h.anyStreamIs(overtaken) }

func (h *Hub) anyStreamIs(state streamState) bool {
	return h.streams[UserStream].state == state || h.streams[NoteStream].state == state
}

// transition makes a change of state, and begins or ends a hold if that follows from it.
func (h *Hub) transition(change func()) {
	wasHolding := h.holding()
	change()
	switch isHolding := h.holding(); {
	case isHolding && !wasHolding:
		h.eachClient(func(c *Client) { c.seen = h.at })
	case wasHolding && !isHolding:
		h.replayAll()
		h.welcomeWaiting()
	}
}

func (h *Hub) setState(s Stream, state streamState) {
	h.transition(func() { h.streams[s].state = state })
}

// Hold stops sending until Release. The hub still stores events and revokes sessions.
func (h *Hub) Hold() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.transition(func() { h.catchingUp = true })
}

// Release ends a Hold. If no stream is overtaken, all clients receive the events that they missed.
// Clients that have not received ready get it first.
func (h *Hub) Release() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.transition(func() { h.catchingUp = false })
}

// Locate sets the position of a stream without an event: at the start, or when the stream is empty.
func (h *Hub) Locate(s Stream, outbox Position) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if int(s) < streams && h.streams[s].state == unlocated {
		h.at[s] = outbox
		h.begin(s, outbox)
	}
}

// begin makes replays of a stream possible from its first known position on.
func (h *Hub) begin(s Stream, first Position) {
	h.floor[s] = first
	if h.streams[s].state == unlocated {
		h.setState(s, inOrder)
	}
	h.welcomeWaiting()
}

// MarkGap records that events before the next one of a stream are missing.
func (h *Hub) MarkGap(s Stream) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.streams[s].hasGap = true
}

// expireOvertaken ends the wait for the rest of a backlog: it was deleted with its workspace, or the
// relay has stalled. The rest may revoke access, so clients resync instead of getting the held events.
func (h *Hub) expireOvertaken(now time.Time) {
	for s := range Stream(streams) {
		if h.streams[s].state == overtaken && now.Sub(h.streams[s].overtakenAt) >= h.limits.ReadyWait {
			h.floor[s] = h.floor[s].merge(h.at[s])
			h.setState(s, inOrder)
		}
	}
}

// rewind moves the hub's position back to just before e. A new event at a known position means that
// the database was recovered to an earlier time. The ring has events that are lost now, and all
// clients must resync.
func (h *Hub) rewind(e *Event) {
	for h.ring.len() > 0 {
		h.ring.drop(h.evicted)
	}
	h.at[e.Stream], h.floor[e.Stream] = e.prior(), e.prior()
	h.eachClient(func(c *Client) {
		h.arrived(c)
		c.seen = Cursor{} // below the floor, so that the end of a hold sends resync
	})
	h.reloadGroups()
	h.resyncAll()
}

// advance moves the hub's position past e. If events are missing, all clients must resync. That
// happens when a stream has lost messages, or was trimmed before this process had read it.
func (h *Hub) advance(e *Event, isFirst bool) {
	at := &h.at[e.Stream]
	prior := e.prior()
	missing := h.streams[e.Stream].hasGap || !isFirst && h.skipped(e)
	h.streams[e.Stream].hasGap = false
	if isFirst {
		h.begin(e.Stream, prior)
	}
	if missing {
		h.stats.gaps.Add(1)
		h.floor[e.Stream] = h.floor[e.Stream].merge(prior)
		h.reloadGroups()
		h.resyncAll()
	}
	*at = at.merge(e.Outbox)
	at[e.Lane] = max(at[e.Lane], e.Position)
}

func (h *Hub) skipped(e *Event) bool {
	for lane, position := range e.Outbox {
		if lane != e.Lane && position > h.at[e.Stream][lane] {
			return true
		}
	}
	return false
}
