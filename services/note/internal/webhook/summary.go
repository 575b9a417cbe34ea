package webhook

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// chatDelay is how long a delivery to a chat waits, to see whether it begins a burst.
	chatDelay = 3 * time.Second
	// chatInterval is the time between two messages. Slack allows about one a second.
	chatInterval = time.Second
	// minBurst is the number of waiting deliveries by one person from which a chat gets a summary.
	minBurst = 5
	// maxBurstWait is how long a summary waits for the end of a burst.
	maxBurstWait = 10 * time.Minute
	// maxSummary is the number of deliveries in one summary.
	maxSummary = 20_000
)

// bySameActor selects the waiting deliveries with the webhook and the actor of d.
func bySameActor(tx *gorm.DB, d due) *gorm.DB {
	actor := postgres.NullID(d.Data.ActorID)
	return deliveries(tx, d.hook).Where("due_at is not null and actor_id is not distinct from ?", actor)
}

// gather returns the deliveries that go to a chat as one message with first. While a burst goes on, it
// postpones them and returns none.
func (s Sender) gather(tx *gorm.DB, first due) ([]due, error) {
	var (
		count                     int
		earliest, latest, lastDue time.Time
	)
	err := bySameActor(tx, first).
		Select("count(*), min(at), max(at), coalesce(max(due_at) filter (where attempted_at is null), min(due_at))").
		Row().Scan(&count, &earliest, &latest, &lastDue)
	if err != nil || count < minBurst {
		return []due{first}, err
	}
	end := slices.MaxFunc([]time.Time{latest.Add(pause), lastDue}, time.Time.Compare)
	if end = slices.MinFunc([]time.Time{end, earliest.Add(maxBurstWait)}, time.Time.Compare); end.After(s.DB.Now()) {
		return nil, bySameActor(tx, first).Where("due_at < ?", end).Update("due_at", end).Error
	}
	return waiting(tx, bySameActor(tx, first).Limit(maxSummary))
}

// summaryOf says what somebody did in several deliveries: "created 60 notes and moved 1 note". Changes of a
// new note are part of creating it.
func summaryOf(all []due) string {
	notes := map[string]map[note.ID]bool{}
	for _, d := range all {
		if notes[d.Type] == nil {
			notes[d.Type] = map[note.ID]bool{}
		}
		notes[d.Type][d.Data.NoteID] = true
	}
	for id := range notes[Created] {
		delete(notes[Changed], id)
	}
	var parts []string
	for _, event := range events() {
		if n := len(notes[event]); n == 1 {
			parts = append(parts, verbFor(event)+" 1 note")
		} else if n > 1 {
			parts = append(parts, fmt.Sprintf("%s %d notes", verbFor(event), n))
		}
	}
	if last := len(parts) - 1; last > 0 {
		return strings.Join(parts[:last], ", ") + " and " + parts[last]
	}
	return parts[0]
}
