package live

import (
	"slices"
	"time"

	"noteworks.dev/services/api/audience"
)

// keepGroups is how long the groups of a person without a socket are kept, so that a reconnect or the
// next poll needs no request to the note service.
const keepGroups = 10 * time.Minute

// room holds the people of one workspace who have a socket, or had one recently.
type room struct {
	people map[string]*member
	groups map[string]map[*member]struct{}
}

// member is a person in a room, with their principals.
type member struct {
	workspace, person string
	clients           []*Client
	groups            map[string]audience.Membership
	guest             bool   // not one of everybody
	loaded            bool   // groups is complete
	changes           int    // counts the events that changed groups
	round             uint64 // the last call of eachRecipient that has met them
}

// MembersChange is the difference between a revision of a group's members and the one before.
type MembersChange struct {
	Group        string
	Revision     int32
	Joined, Left []string
}

// LoadGroups makes sure that the hub knows the groups of a person. Call it before Join. It calls load
// without a lock, unless they are known, and returns its error.
func (h *Hub) LoadGroups(who Identity, load func() ([]audience.Membership, error)) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	for m := h.member(who); !m.loaded; {
		changes := m.changes
		h.mu.Unlock()
		all, err := load()
		h.mu.Lock()
		if err != nil {
			return err
		}
		if m.changes == changes && !m.loaded { // otherwise the answer may be older than an event
			h.rooms[m.workspace].setGroups(m, all)
			m.loaded = true
		}
	}
	return nil
}

// member returns a person, and keeps them for keepGroups at least.
func (h *Hub) member(who Identity) *member {
	r := h.rooms[who.Workspace]
	if r == nil {
		r = &room{people: map[string]*member{}, groups: map[string]map[*member]struct{}{}}
		h.rooms[who.Workspace] = r
	}
	m := r.people[who.Person]
	if m == nil {
		m = &member{workspace: who.Workspace, person: who.Person, guest: who.Guest}
		r.people[who.Person] = m
	}
	if len(m.clients) == 0 {
		h.absent[m] = h.now()
	}
	return m
}

func (h *Hub) enter(c *Client) {
	c.member = h.member(c.who)
	c.member.clients = append(c.member.clients, c)
	delete(h.absent, c.member)
}

func (h *Hub) exit(c *Client) {
	m := c.member
	if m.clients = slices.DeleteFunc(m.clients, func(other *Client) bool { return other == c }); len(m.clients) == 0 {
		h.absent[m] = h.now()
	}
}

// forgetAbsent removes the people who have had no socket for keepGroups.
func (h *Hub) forgetAbsent(now time.Time) {
	for m, since := range h.absent {
		if now.Sub(since) < keepGroups {
			continue
		}
		r := h.rooms[m.workspace]
		r.setGroups(m, nil)
		delete(h.absent, m)
		if delete(r.people, m.person); len(r.people) == 0 {
			delete(h.rooms, m.workspace)
		}
	}
}

func (r *room) setGroups(m *member, all []audience.Membership) {
	for group := range m.groups {
		r.leave(m, group)
	}
	for _, one := range all {
		r.join(m, one)
	}
}

func (r *room) join(m *member, in audience.Membership) {
	in.Group = kept(in.Group)
	if m.groups == nil {
		m.groups = map[string]audience.Membership{}
	}
	if r.groups[in.Group] == nil {
		r.groups[in.Group] = map[*member]struct{}{}
	}
	m.groups[in.Group], r.groups[in.Group][m] = in, struct{}{}
}

func (r *room) leave(m *member, group string) {
	delete(m.groups, group)
	if delete(r.groups[group], m); len(r.groups[group]) == 0 {
		delete(r.groups, group)
	}
}

// changeMembers applies a difference. It comes once in each lane, and does not change what is newer.
func (h *Hub) changeMembers(workspace string, c *MembersChange) {
	r := h.rooms[workspace]
	if r == nil {
		return
	}
	r.eachOlder(c, c.Left, func(m *member) { r.leave(m, c.Group) })
	r.eachOlder(c, c.Joined, func(m *member) { r.join(m, audience.Membership{Group: c.Group, Since: c.Revision, Until: c.Revision}) })
	for m := range r.groups[c.Group] {
		if in := m.groups[c.Group]; in.Until == c.Revision-1 {
			in.Until = c.Revision
			m.groups[c.Group] = in
		}
	}
}

// eachOlder calls do for those of people whose membership is older than c.
func (r *room) eachOlder(c *MembersChange, people []string, do func(*member)) {
	for _, person := range people {
		if m := r.people[person]; m != nil && m.groups[c.Group].Until < c.Revision {
			m.changes++
			do(m)
		}
	}
}

// reloadGroups makes LoadGroups ask again for everybody, because events are missing.
func (h *Hub) reloadGroups() {
	for _, r := range h.rooms {
		for _, m := range r.people {
			m.loaded = false
			m.changes++
		}
	}
}

// sees reports whether e is for m. If e names a revision of one of m's groups that the hub has not
// heard of, m may have left. Then m's sockets are closed: they reconnect, the groups are loaded again,
// and the replay decides.
func (h *Hub) sees(m *member, e *entry) bool {
	if e.workspace != m.workspace {
		return false
	}
	a := &e.audience
	if m.outdated(a.To) || m.outdated(a.Within) || m.outdated(a.Except) {
		m.loaded = false
		for _, c := range m.clients {
			c.Close(CodeRestart)
		}
		return false
	}
	return m.in(a.To) && (a.Within.Empty() || m.in(a.Within)) && !m.in(a.Except)
}

func (m *member) outdated(s audience.Set) bool {
	return slices.ContainsFunc(s.Groups, func(g audience.Group) bool {
		in, is := m.groups[g.ID]
		return is && in.Until < g.Revision
	})
}

// in runs for each returning socket and each event that it may have missed.
func (m *member) in(s audience.Set) bool {
	_, named := slices.BinarySearch(s.People, m.person)
	return named || s.Everybody && !m.guest || slices.ContainsFunc(s.Groups, func(g audience.Group) bool {
		in, is := m.groups[g.ID]
		return is && in.Since <= g.Revision
	})
}

// eachRecipient calls do once for each person with a socket who sees e.
func (h *Hub) eachRecipient(e *entry, do func(*member)) {
	r := h.rooms[e.workspace]
	if r == nil {
		return
	}
	h.round++
	meet := func(m *member) {
		if m == nil || m.round == h.round || len(m.clients) == 0 {
			return
		}
		if m.round = h.round; h.sees(m, e) {
			do(m)
		}
	}
	if e.audience.To.Everybody {
		for _, m := range r.people {
			meet(m)
		}
		return
	}
	for _, person := range e.audience.To.People {
		meet(r.people[person])
	}
	for _, g := range e.audience.To.Groups {
		for m := range r.groups[g.ID] {
			meet(m)
		}
	}
}
