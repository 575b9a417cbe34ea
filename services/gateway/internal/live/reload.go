package live

import (
	"slices"

	"noteworks.dev/services/api/audience"
)

// fewPeople may load all data at the same time.
const fewPeople = 20

// reload asks the audience of e to load all data again, and takes back what they have not received
// yet: it may be about notes that they lost.
func (h *Hub) reload(e *entry) (sockets int) {
	h.forgetPostponed(e)
	var people []*member
	h.eachRecipient(e, func(m *member) { people = append(people, m) })
	for _, m := range people {
		for _, c := range m.clients {
			h.stats.withdrawn.Add(int64(c.queue.withdraw(func(string) bool { return true })))
			h.depart(c)
			if !h.holding() && c.readySent { // otherwise the replay asks
				h.resync(c, max(len(people), len(e.audience.To.People)) <= fewPeople)
				sockets++
			}
		}
	}
	return sockets
}

// reloaded reports whether c was asked to load all data again after from.
func (h *Hub) reloaded(c *Client, from Cursor) bool {
	for back := range h.ring.len() {
		e := h.ring.newest(back)
		if from.covers(e.after) {
			return false
		}
		if h.reloads(c, e) {
			return true
		}
	}
	return false
}

func (h *Hub) reloads(c *Client, e *entry) bool { return e.reload && h.sees(c.member, e) }

// forgetPostponed removes the audience of e from all postponed events.
func (h *Hub) forgetPostponed(e *entry) {
	for at, p := range h.postponed {
		if p.latest == nil || at.note.workspace != e.workspace {
			continue
		}
		latest := *p.latest
		latest.Audience = slices.Concat(latest.Audience, audience.Audience{Except: e.audience.To}.Words())
		p.latest = &latest
	}
}
