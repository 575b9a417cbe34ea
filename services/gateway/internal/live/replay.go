package live

import "slices"

// replayAll sends each client the events that were held.
func (h *Hub) replayAll() {
	h.eachClient(func(c *Client) {
		if c.readySent {
			frames, complete := h.missed(c, c.seen)
			h.replay(c, c.seen, frames, complete)
		}
	})
}

// welcomeWaiting sends ready to waiting clients that no longer need to wait.
func (h *Hub) welcomeWaiting() {
	if h.holding() {
		return
	}
	for c := range h.waiting {
		switch {
		case h.revocations.Revoked(c.who):
			c.End(CodeSessionEnded)
		case h.knowsWhere(c):
			h.welcome(c)
		default:
			continue
		}
		delete(h.waiting, c)
	}
}

// StartCursor returns the cursor for a client that is about to load its data: with it, a socket that
// opens later receives every change since now. It is empty while the hub is catching up.
func (h *Hub) StartCursor() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.holding() || h.anyStreamIs(unlocated) {
		return ""
	}
	return h.at.String()
}

// knowsWhere reports whether c's cursor can be compared: each stream in it must have been read. A
// lost stream is read when it has been refilled.
func (h *Hub) knowsWhere(c *Client) bool {
	from, err := ParseCursor(c.since)
	if err != nil {
		return true // without a cursor there is nothing to compare
	}
	for s := range h.streams {
		if h.streams[s].state == unlocated && from[s] != (Position{}) {
			return false
		}
	}
	return true
}

func (h *Hub) eachClient(do func(*Client)) {
	for _, r := range h.rooms {
		for _, m := range r.people {
			for _, c := range m.clients {
				do(c)
			}
		}
	}
}

// welcome sends ready, then the events that c missed. If events follow, ready repeats c's own
// cursor, so that a client that disconnects in between misses nothing.
func (h *Hub) welcome(c *Client) {
	since := c.since
	c.since = ""
	if since == "" {
		c.loaded = h.now()
		h.ready(c, h.at)
		return
	}
	from, err := ParseCursor(since)
	if err != nil {
		h.sendResync(c, Cursor{})
		return
	}
	frames, complete := h.missed(c, from)
	if complete && len(frames) == 0 {
		h.ready(c, h.at.merge(from))
	} else {
		h.ready(c, from)
	}
	h.replay(c, from, frames, complete)
}

func (h *Hub) ready(c *Client, at Cursor) {
	c.readySent, c.at = true, at
	c.queue.pushAll(readyFrame(at))
}

// sendResync sends ready and resync to a client that has received everything up to seen and cannot
// get the rest.
func (h *Hub) sendResync(c *Client, seen Cursor) {
	h.ready(c, seen)
	h.resync(c, false)
}

// resync asks c to load all data again, and sends the cursor to continue from.
func (h *Hub) resync(c *Client, soon bool) {
	c.loaded, c.at = h.now(), h.seenBy(c)
	c.queue.pushAll(resyncFrame(soon), cursorFrame(c.at))
	h.stats.resyncs.Add(1)
}

// arrived records that c is no longer ahead of this process.
func (h *Hub) arrived(c *Client) {
	c.ahead = Cursor{}
	delete(h.early, c)
}

// resyncAll sends resync to every client because events are missing. For clients that wait for
// ready, the floor decides when they get it.
func (h *Hub) resyncAll() {
	if h.holding() {
		return
	}
	h.eachClient(func(c *Client) {
		if c.readySent {
			h.resync(c, false)
		}
	})
}

// replay queues the events that c missed after from, or resync if they are incomplete.
func (h *Hub) replay(c *Client, from Cursor, frames []*Frame, complete bool) {
	if !complete {
		h.resync(c, false)
		return
	}
	if !h.at.covers(from) {
		c.ahead, c.early = from, h.now()
		h.early[c] = struct{}{}
	}
	c.queue.pushAll(frames...)
	h.stats.queued.Add(int64(len(frames)))
}

// missed returns the events after from that c may see, in order. complete is false if from is older
// than the ring, or so old that loading all data is cheaper. A client may be ahead of this process
// if the process started after a stream was lost: refilled events that the client has already
// received are left out.
//
// The search runs backwards from the newest event. So its cost depends on the number of missed
// events, and it finds a withdrawal before the events that it hides.
func (h *Hub) missed(c *Client, from Cursor) (frames []*Frame, complete bool) {
	if !from.covers(h.floor) || h.reloaded(c, from) {
		return nil, false
	}
	gone := map[string]bool{}
	before := unheard{seen: map[topic]bool{}}
	bytes := 0
	for back := range h.ring.len() {
		e := h.ring.newest(back)
		covered := e.position <= from[e.stream][e.lane]
		if from.covers(e.after) { // and everything before it
			postponed, done := before.wants(h, c, e)
			if done {
				break
			}
			covered = !postponed
		} else {
			before.isLast(e)
		}
		if covered || !c.wants(e) || !h.sees(c.member, e) {
			continue
		}
		if e.frame.note != "" && gone[e.note] {
			continue
		}
		if e.withdrawn.hits(c.who.Person) {
			gone[e.note] = true
		}
		frames = append(frames, e.frame)
		bytes += len(e.frame.wire)
		if len(frames) > h.limits.QueueFrames || bytes > h.limits.QueueBytes {
			return nil, false
		}
	}
	slices.Reverse(frames)
	return frames, true
}
