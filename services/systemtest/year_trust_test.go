package systemtest

import (
	"net/http"
	"time"

	"noteworks.dev/test/client"
)

type review struct {
	by  string
	due time.Time
}

func (p *node) isRetired() bool {
	return p.retired || p.parent != nil && !p.restricted && p.parent.isRetired()
}

// maintain lets an editor verify or retire the note of an action, at a fixed pace, before they do that action.
func (y *year) maintain(by *client.Client, p *node) {
	if y.refusal(by.User().ID, p, editor) != "" {
		return
	}
	switch y.done["a note is looked at"]++; y.done["a note is looked at"] % 100 {
	case 20, 40, 60, 80:
		y.record(by.User().Name + ": verify, " + p.name)
		y.verify(by, p)
	case 0:
		y.record(by.User().Name + ": retire or reinstate, " + p.name)
		y.retireOrReinstate(by, p)
	}
}

func (y *year) verify(by *client.Client, p *node) {
	want, due := "", y.clock.Now().AddDate(0, 0, 10).Truncate(24*time.Hour)
	if p.isRetired() {
		want = "note-retired"
	}
	if y.tries(by, want, http.MethodPut, noteAt(p.id, "/verification"), fields{"months": 1, "dueAt": due}, nil) {
		p.review = &review{by.User().ID, due}
		y.done["verify"]++
	}
}

func (y *year) retireOrReinstate(by *client.Client, p *node) {
	if p.retired = !p.retired; p.retired {
		y.tell(by, http.MethodPut, noteAt(p.id, "/retirement"), fields{})
		y.done["retire"]++
	} else {
		y.tell(by, http.MethodDelete, noteAt(p.id, "/retirement"), nil)
	}
}

func (y *year) checkReviews(c *client.Client) {
	var got, want []string
	for _, n := range items[struct{ ID string }](y, c, "/api/v1/reviews") {
		got = append(got, n.ID)
	}
	for _, p := range y.where(func(p *node) bool { return p.review != nil && p.trashed == nil && !p.isRetired() }) {
		reviewer := p.review.by
		if y.role(reviewer, p) < editor {
			reviewer = p.top().owner
		}
		if reviewer == c.User().ID && p.review.due.Before(y.clock.Now()) {
			want = append(want, p.id)
		}
	}
	y.same("the reviews of "+c.User().Name, sorted(got), sorted(want))
}
