package workflow

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/registry"
)

// stalledAfter is how long a step may wait before it asks for a person. It goes on trying.
const stalledAfter = 10 * time.Minute

// Progress is the result of a step.
type Progress struct {
	// Advanced means that the record has a new step, or the work has ended.
	Advanced bool
	// Detail says what the step waits for.
	Detail string
	// Stalled means that it has waited too long.
	Stalled bool
}

// A step returns nil when it is done, and a failure to end the whole work. Any other error, such as a stack that is
// down, says what the step waits for.
type (
	failure string
	// working says that a Job runs, which is never stalled.
	working string
)

func (f failure) Error() string { return string(f) }
func (w working) Error() string { return string(w) }

// errRepeat means that a step has recorded an earlier one as the next.
var errRepeat = errors.New("an earlier step is repeated")

// failIfRefused makes a failure of each response that a second call would get again.
func failIfRefused(err error) error {
	f, is := errors.AsType[*registry.Failure](err)
	if is && f.Kind != registry.Unavailable && f.Kind != registry.Absent {
		return failure(f.Detail)
	}
	return err
}

// step is a step of a procedure, with its words for the status.
type step[Name ~string] struct {
	name    Name
	run     func(Workflow, context.Context) error
	message string
}

// procedure is a move or a recovery that runs. Its last step, and undo, end it in the record.
type procedure[Name ~string] struct {
	steps []step[Name]
	// undo is the step after a failure or a cancellation.
	undo step[Name]

	at      Name
	since   time.Time
	advance func(Name, time.Time)
	fail    func(why string)
}

// current returns the recorded step and its position, which is -1 for undo.
func (p procedure[Name]) current() (step[Name], int) {
	i := slices.IndexFunc(p.steps, func(s step[Name]) bool { return s.name == p.at })
	if i < 0 {
		return p.undo, i
	}
	return p.steps[i], i
}

// run runs the recorded step, and records the next one.
func (p procedure[Name]) run(ctx context.Context, w Workflow) Progress {
	current, i := p.current()
	err := current.run(w, ctx)
	why, failed := errors.AsType[failure](err)
	switch {
	case failed && i >= 0:
		p.fail(string(why))
		p.advance(p.undo.name, w.Now)
	case errors.Is(err, errRepeat):
	case err != nil:
		return p.waiting(err, w.Now)
	case i >= 0 && i+1 < len(p.steps):
		p.advance(p.steps[i+1].name, w.Now)
	}
	return Progress{Advanced: true}
}

func (p procedure[Name]) waiting(err error, now time.Time) Progress {
	_, isWorking := errors.AsType[working](err)
	return Progress{Detail: err.Error(), Stalled: !isWorking && now.Sub(p.since) > stalledAfter}
}

// describe returns the words for the recorded step.
func (p procedure[Name]) describe(failure string) string {
	current, i := p.current()
	if i < 0 {
		return joined(current.message, failure)
	}
	return fmt.Sprintf("step %d of %d: %s", i+1, len(p.steps), current.message)
}

// condition reports work in progress. stalled is the reason for a step that has waited too long, and giveUp says
// how to end it.
func (p Progress) condition(reason, message, stalled, giveUp string) metav1.Condition {
	if !p.Stalled {
		return condition.False(reason, joined(message, p.Detail))
	}
	return condition.False(stalled, fmt.Sprintf("%s; it has waited for over %.0f minutes: %s%s",
		message, stalledAfter.Minutes(), p.Detail, outage.BeforeToDo+"solve that, and it continues; or "+giveUp))
}

func joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + "; " + b
}
