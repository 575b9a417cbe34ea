package change

import (
	"slices"
	"time"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
)

// maxNotified keeps the hundreds of trees of one person from flooding the successor's inbox and phone.
const maxNotified = 20

// Successor gets the trees of a person who is gone, and is notified of the first ones and of each with a site.
type Successor struct {
	ID note.PersonID
	// Sites has the top notes of sites.
	Sites []note.ID

	notified int
}

// Receive gives the successor a tree.
func (s *Successor) Receive(n *note.Access, b Locked, now time.Time) (Event, error) {
	happened := OwnerRemoved{To: s.ID}
	hasSite := slices.ContainsFunc(b.Places, func(p access.Place) bool { return slices.Contains(s.Sites, p.ID) })
	if !n.Trashed() && (hasSite || s.notified < maxNotified) {
		happened.NotifyAt = now
		s.notified++
	}
	return happened, b.Put(*b.First(), s.ID)
}
