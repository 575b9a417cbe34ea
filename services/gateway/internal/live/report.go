package live

import (
	"encoding/json/v2"
	"slices"
	"sync"
	"time"
)

// The types of client frames by which a page reports.
const (
	// TypeApplied answers a confirm frame about the event ID.
	TypeApplied = "applied"
	// TypeFault reports a Fault.
	TypeFault = "fault"
)

const (
	// maxWitnesses is how many pages confirm one event.
	maxWitnesses = 3
	// maxConfirmations a second keep a page's answers well below its limit of frames.
	maxConfirmations = 8
)

// Fault is a page's report, as it has sent it.
type Fault struct {
	Kind    string `json:"kind"`
	Version string `json:"version"`
	File    string `json:"file"`
	Line    uint32 `json:"line"`
	Column  uint32 `json:"column"`
}

// parseReport returns nothing of a malformed report, which is no reason to close a socket.
func parseReport(b []byte) (id string, fault Fault) {
	var f struct {
		ID    string `json:"id"`
		Fault Fault  `json:"fault"`
	}
	if err := json.Unmarshal(b, &f); err != nil {
		return "", Fault{}
	}
	return f.ID, f.Fault
}

// IdentityOf is zero until c has joined.
func (h *Hub) IdentityOf(c *Client) Identity {
	h.mu.Lock()
	defer h.mu.Unlock()
	return c.who
}

// Witness is a page that has got an event, and can confirm it.
type Witness struct {
	Who  Identity
	Page *Client
}

// addWitness needs the hub's lock. Of a share, only its recipient's pages count.
func (e *Event) addWitness(c *Client) {
	isWanted := e.Traced && len(e.Witnesses) < maxWitnesses && (e.SharedWith == "" || e.SharedWith == c.who.Person)
	if isWanted && c.confirms.Load() {
		e.Witnesses = append(e.Witnesses, Witness{c.who, c})
	}
}

// confirmations are the last ones that a page was asked for, the oldest first.
type confirmations struct {
	mu    sync.Mutex
	asked []confirmation
}

type confirmation struct {
	event string
	at    time.Time
	done  func() // nil once it is answered
}

// OfferConfirmations lets c become a witness.
func (c *Client) OfferConfirmations() { c.confirms.Store(true) }

// AskToConfirm has done called when the page has applied the event. That never happens if it is asked too often.
func (c *Client) AskToConfirm(event string, now time.Time, done func()) {
	all := &c.confirmations
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(all.asked) == maxConfirmations {
		oldest := all.asked[0]
		if age := now.Sub(oldest.at); age < time.Second || oldest.done != nil && age < time.Minute {
			return
		}
		all.asked = slices.Delete(all.asked, 0, 1)
	}
	all.asked = append(all.asked, confirmation{event, now, done})
	c.queue.push(newFrame("", []byte(`{"type":"confirm","id":`), quoted(event), []byte{'}'}))
}

// Confirm ignores an event that the page was not asked about.
func (c *Client) Confirm(event string) {
	all := &c.confirmations
	all.mu.Lock()
	defer all.mu.Unlock()
	for i, asked := range all.asked {
		if asked.event == event && asked.done != nil {
			all.asked[i].done = nil
			asked.done()
		}
	}
}
