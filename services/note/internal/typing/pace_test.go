package typing

import (
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/note/internal/note"
)

// sendFor gives the pacer single writes of people in turn for two seconds, and returns its last pause.
func sendFor(p *pacer, people, perSecond int, decide func(*locked, *plan) error) (pause time.Duration) {
	for i := range 2 * perSecond {
		<-time.After(time.Second / time.Duration(perSecond))
		actor := note.Actor{Person: note.PersonID(strconv.Itoa(i % people))}
		pause = p.pause([]*entry{{Value: &write{actor: actor, decide: decide}}})
	}
	return pause
}

func TestTransactionsArePacedOnlyWhileATeamTypes(t *testing.T) {
	t.Parallel()
	replace := func(*locked, *plan) error { return nil }
	for name, c := range map[string]struct {
		people, perSecond int
		decide            func(*locked, *plan) error
		want              time.Duration
	}{
		"a hundred people type":    {people: 100, perSecond: 500, want: typingDelay},
		"twenty people type":       {people: 20, perSecond: 100},
		"a pair of scripts types":  {people: 2, perSecond: 500},
		"scripts save whole texts": {people: 20, perSecond: 500, decide: replace},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := newPacer()
			if got := sendFor(p, c.people, c.perSecond, c.decide); got != c.want {
				t.Errorf("%s: the pause is %v, want %v", name, got, c.want)
			}
			if got := sendFor(p, 2, 10, nil); got != 0 {
				t.Errorf("%s: a pair that stays waits for %v", name, got)
			}
		})
	}
}
