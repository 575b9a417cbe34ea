package typing

import (
	"time"

	"noteworks.dev/services/note/internal/note"
)

const (
	// After a transaction of at least busyWrites, the next one begins writeDelay later, so that it
	// has more to share.
	busyWrites, writeDelay = 12, 2 * time.Millisecond
	// From busyRate keystrokes a second, transactions begin typingDelay apart. A transaction costs as much
	// as several edits in it, and people have their own keystrokes on their screens already.
	busyRate, typingDelay = 300, 10 * time.Millisecond
	// busyTypists exempts a script or a pair, however fast: each waits for its last edit, so a delay
	// would only slow them down.
	busyTypists = 3
	// ratePeriod is the time over which the rate is measured.
	ratePeriod = 500 * time.Millisecond
)

// pacer spaces the transactions of one queue. Only that queue's goroutine uses it.
type pacer struct {
	busy bool // in the last period

	began      time.Time
	keystrokes int
	typists    map[note.PersonID]bool
}

func newPacer() *pacer { return &pacer{typists: map[note.PersonID]bool{}} }

// pause returns the least time between the start of this transaction and that of the next.
func (p *pacer) pause(group []*entry) time.Duration {
	if elapsed := time.Since(p.began); elapsed >= ratePeriod {
		p.busy = float64(p.keystrokes) >= busyRate*elapsed.Seconds() && len(p.typists) >= busyTypists
		p.began = time.Now()
		p.keystrokes = 0
		clear(p.typists)
	}
	for _, one := range group {
		if one.Value.types() {
			p.keystrokes++
			p.typists[one.Value.actor.Person] = true
		}
	}
	switch {
	case p.busy:
		return typingDelay
	case len(group) >= busyWrites:
		return writeDelay
	}
	return 0
}
