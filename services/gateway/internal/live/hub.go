package live

import (
	"sync"
	"sync/atomic"
	"time"

	"noteworks.dev/services/internal/errs"
)

// Limits limits the hub's memory. Zero fields mean their defaults.
type Limits struct {
	// RingCount, RingBytes and RingAge limit the events that are kept for replays.
	RingCount, RingBytes int
	RingAge              time.Duration
	// QueueFrames and QueueBytes limit the queue of one socket. A client that exceeds them is
	// disconnected.
	QueueFrames, QueueBytes int
	// ReadyWait is how long a client waits for ready while the hub holds.
	ReadyWait time.Duration
}

func (l Limits) withDefaults() Limits {
	or := func(v *int, d int) {
		if *v == 0 {
			*v = d
		}
	}
	or(&l.RingCount, 65_536)
	or(&l.RingBytes, 32<<20)
	or(&l.QueueFrames, 1_024)
	or(&l.QueueBytes, 2<<20)
	if l.RingAge == 0 {
		l.RingAge = 10 * time.Minute
	}
	if l.ReadyWait == 0 {
		l.ReadyWait = 10 * time.Second
	}
	return l
}

// Hub knows this process's sockets and recent events. Its methods are safe for concurrent use.
type Hub struct {
	limits      Limits
	now         func() time.Time
	revocations *Revocations
	stats       counters

	mu         sync.Mutex
	streams    [streams]stream
	catchingUp bool   // between Hold and Release
	at         Cursor // position up to which all events were read
	floor      Cursor // replays are complete from here on

	ring  ring
	rooms map[string]*room
	open  map[noteKey]*viewers // viewers of each open note
	// absent has since when people have had no socket.
	absent map[*member]time.Time
	round  uint64 // counts the calls of eachRecipient
	// postponed is what those who do not have a note open hear later.
	postponed map[topic]*postponed
	// moving are the open notes with selections to send.
	moving map[noteKey]*viewers
	// selectionsDue runs while there are any.
	selectionsDue *time.Timer
	waiting       map[*Client]struct{} // clients that wait for ready
	early         map[*Client]struct{} // clients ahead of this process
	// suspended contains recently suspended workspaces. New sockets are checked by their host; this
	// is for sockets that were already open.
	suspended expiring[string, string] // the code for sockets
}

type counters struct {
	queued, withdrawn, dropped, resyncs, cut, repeated, gaps atomic.Int64
}

// NewHub returns an empty hub, which holds until Release.
func NewHub(limits Limits, now func() time.Time) *Hub {
	l := limits.withDefaults()
	return &Hub{
		limits:        l,
		now:           now,
		streams:       [streams]stream{{newest: now()}, {newest: now()}},
		revocations:   NewRevocations(now),
		ring:          ring{maxCount: l.RingCount, maxBytes: l.RingBytes, maxAge: l.RingAge},
		rooms:         make(map[string]*room),
		open:          make(map[noteKey]*viewers),
		absent:        make(map[*member]time.Time),
		moving:        make(map[noteKey]*viewers),
		selectionsDue: time.NewTimer(SelectionsEvery),
		postponed:     make(map[topic]*postponed),
		waiting:       make(map[*Client]struct{}),
		early:         make(map[*Client]struct{}),
		catchingUp:    true,
	}
}

// suspensionTTL is how long a suspension is remembered: longer than a socket may stay open without
// signing in.
const suspensionTTL = time.Minute

// Revocations returns the hub's list of revoked sessions.
func (h *Hub) Revocations() *Revocations { return h.revocations }

// NewClient returns a client without an identity. wake is called each time its queue stops being
// idle, and ended once when the hub ends the client. The hub's lock is held during both calls, so
// they must not block.
func (h *Hub) NewClient(wake, ended func()) *Client {
	return &Client{queue: queue{maxFrames: h.limits.QueueFrames, maxBytes: h.limits.QueueBytes, wake: wake, dropped: &h.stats.dropped}, ended: ended}
}

// Join signs c in as who. Its queue receives ready, then the missed events after since that who may
// see (or resync if they are incomplete), then all new events. An empty since means that the client
// has just loaded all data through the API. Joining again as the same person renews the expiry, and
// is answered with ready only. With brief, c hears less often of what concerns others only.
//
// It returns errs.Unauthenticated "session-ended" or "other-person", or errs.Unavailable
// "workspace-suspended" if the workspace was suspended recently.
func (h *Hub) Join(c *Client, who Identity, since string, brief bool) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.revocations.Revoked(who) {
		return errs.Unauthenticated(CodeSessionEnded, "The session has ended.")
	}
	if code, suspended := h.suspended.get(who.Workspace, h.now()); suspended {
		return errs.Unavailable(code, "The workspace is suspended.")
	}
	if c.joined {
		return h.rejoin(c, who)
	}
	c.who, c.joined, c.since, c.brief = who, true, since, brief
	h.enter(c)
	if h.holding() || !h.knowsWhere(c) {
		c.waitingSince = h.now()
		h.waiting[c] = struct{}{}
		return nil
	}
	h.welcome(c)
	return nil
}

func (h *Hub) rejoin(c *Client, who Identity) error {
	if c.who.Person != who.Person || c.who.Workspace != who.Workspace {
		return errs.Unauthenticated(CodeOtherPerson, "A socket belongs to one person.")
	}
	c.who = who
	if c.readySent {
		h.ready(c, h.seenBy(c))
	}
	return nil
}

// seenBy returns the position up to which c has received everything.
func (h *Hub) seenBy(c *Client) Cursor {
	if h.holding() {
		return c.seen
	}
	return h.at.merge(c.ahead)
}

// SendCursor sends c the hub's current cursor if it has changed. Without this, a client that
// receives no events would reconnect with a cursor older than the ring, and load all data again
// needlessly.
func (h *Hub) SendCursor(c *Client) {
	h.mu.Lock()
	defer h.mu.Unlock()
	at := h.seenBy(c)
	if !c.readySent || c.at == at {
		return
	}
	c.at = at
	c.queue.pushAll(cursorFrame(at))
}

// Leave removes c, which may never have joined.
func (h *Hub) Leave(c *Client) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !c.joined {
		return
	}
	h.depart(c)
	c.joined = false
	delete(h.waiting, c)
	delete(h.early, c)
	h.exit(c)
}

// Publish handles the next event of its stream, and returns the number of sockets that it was
// queued for. It ignores an event that it has already handled, because a stream may be read or
// filled again.
func (h *Hub) Publish(e *Event) (sockets int) {
	if !e.valid() {
		return 0
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	s := &h.streams[e.Stream]
	isFirst := s.state == unlocated
	if !isFirst && e.Position <= h.at[e.Stream][e.Lane] {
		if !e.Time.After(s.newest) {
			h.stats.repeated.Add(1)
			return 0
		}
		h.rewind(e)
	}
	if e.Time.After(s.newest) {
		s.newest = e.Time
	}
	if e.Overtaken {
		s.overtakenAt = h.now()
		h.setState(e.Stream, overtaken)
	} else {
		defer h.setState(e.Stream, inOrder) // the replay that ends a hold has this event
	}
	h.sendPostponedBefore(e)
	h.advance(e, isFirst)
	if e.Revoked != nil {
		h.revocations.add(e.Workspace, e.Revoked, e.Time)
		h.endSockets(e.Workspace, e.Revoked.Person)
	}
	if e.Suspended != nil {
		h.suspend(e.Workspace, *e.Suspended, e.suspensionCode())
	}
	if e.APITokensForbidden {
		h.endTokens(e.Workspace)
	}
	if e.Members != nil {
		h.changeMembers(e.Workspace, e.Members)
	}
	if !e.forBrowsers() {
		return 0
	}
	return h.keepAndSend(e)
}

// keepAndSend adds e to the ring and, unless the hub holds, to the queues of its audience.
func (h *Hub) keepAndSend(e *Event) (sockets int) {
	one := entryOf(e, h.at, h.now())
	h.ring.add(one, h.evicted)
	if h.rooms[e.Workspace] == nil {
		return 0
	}
	if e.Reload {
		return h.reload(one)
	}
	postponed := h.postpone(e)
	h.eachRecipient(one, func(m *member) { sockets += h.send(m.clients, one, postponed, e.addWitness) })
	return sockets
}

// send queues e for the clients. If e is postponed, some hear of it later.
func (h *Hub) send(clients []*Client, e *entry, postponed bool, queued func(*Client)) (sent int) {
	for _, c := range clients {
		if e.withdrawn.hits(c.who.Person) {
			h.stats.withdrawn.Add(int64(c.queue.withdraw(func(note string) bool { return note == e.note })))
			if c.note == e.note {
				h.depart(c)
			}
		}
		if postponed && c.later(e) {
			continue
		}
		if h.push(c, e) {
			queued(c)
			sent++
		}
	}
	return sent
}

// push queues e for c, if c has not received it, and reports whether it did.
func (h *Hub) push(c *Client, e *entry) bool {
	switch {
	case h.holding() || !c.readySent || !c.wants(e):
	case c.queue.push(e.frame):
		c.at = e.after
		h.stats.queued.Add(1)
		return true
	case c.End(CodeTooSlow):
		h.stats.cut.Add(1)
	}
	return false
}

// evicted raises the floor: clients that have not received e can no longer get a complete replay.
func (h *Hub) evicted(e *entry) {
	h.floor[e.stream][e.lane] = max(h.floor[e.stream][e.lane], e.position)
}

// endSockets ends the sockets of a person, or of everyone in workspace, whose sessions have been
// revoked.
func (h *Hub) endSockets(workspace, person string) {
	r := h.rooms[workspace]
	if r == nil {
		return
	}
	if person != "" {
		if m := r.people[person]; m != nil {
			h.endOver(m.clients)
		}
		return
	}
	for _, m := range r.people {
		h.endOver(m.clients)
	}
}

// suspend disconnects everyone in workspace, or allows them to connect again.
func (h *Hub) suspend(workspace string, is bool, code string) {
	if !is {
		h.suspended.remove(workspace)
		return
	}
	h.suspended.put(workspace, code, h.now().Add(suspensionTTL))
	r := h.rooms[workspace]
	if r == nil {
		return
	}
	for _, m := range r.people {
		for _, c := range m.clients {
			c.End(code)
		}
	}
}

// endTokens ends the sockets of API tokens in workspace.
func (h *Hub) endTokens(workspace string) {
	r := h.rooms[workspace]
	if r == nil {
		return
	}
	for _, m := range r.people {
		for _, c := range m.clients {
			if c.who.Scope != "" {
				c.End(CodeTokensForbidden)
			}
		}
	}
}

func (h *Hub) endOver(clients []*Client) {
	for _, c := range clients {
		if h.revocations.Revoked(c.who) {
			c.End(CodeSessionEnded)
		}
	}
}

// Sweep removes expired entries and sends presence changes. It also ends waits that exceed their
// limit: for ready, and for this process to reach a client's cursor. Call it about once a second.
func (h *Hub) Sweep() {
	h.revocations.sweep()
	h.mu.Lock()
	defer h.mu.Unlock()
	now := h.now()
	h.suspended.expire(now)
	h.forgetAbsent(now)
	h.ring.expire(now, h.evicted)
	h.sendPresence(now)
	h.sendPostponed(now)
	h.expireOvertaken(now)
	for c := range h.waiting {
		if now.Sub(c.waitingSince) < h.limits.ReadyWait {
			continue
		}
		delete(h.waiting, c)
		c.seen = h.at
		from, _ := ParseCursor(c.since) // an empty since is the beginning
		h.sendResync(c, from)
	}
	for c := range h.early {
		switch {
		case h.at.covers(c.ahead):
			h.arrived(c)
		case now.Sub(c.early) >= h.limits.ReadyWait:
			h.arrived(c)
			h.resync(c, false)
		}
	}
}

// Stats contains the hub's counters since its start, and its current sizes.
type Stats struct {
	Queued, Withdrawn, Dropped, Resyncs, Cut, Repeated, Gaps int64
	RingEvents, RingBytes, Revocations                       int
	Holding                                                  bool
}

// Stats returns the current statistics.
func (h *Hub) Stats() Stats {
	s := Stats{
		Queued:      h.stats.queued.Load(),
		Withdrawn:   h.stats.withdrawn.Load(),
		Dropped:     h.stats.dropped.Load(),
		Resyncs:     h.stats.resyncs.Load(),
		Cut:         h.stats.cut.Load(),
		Repeated:    h.stats.repeated.Load(),
		Gaps:        h.stats.gaps.Load(),
		Revocations: h.revocations.Len(),
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	s.RingEvents, s.RingBytes, s.Holding = h.ring.len(), h.ring.bytes, h.holding()
	return s
}
