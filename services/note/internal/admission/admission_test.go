package admission_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
)

func TestAHeavyFlowIsThrottledOnlyWhileOthersType(t *testing.T) {
	t.Parallel()
	down := errs.Unavailable("database-unavailable", "")
	for name, c := range map[string]struct {
		kind      admission.Kind
		typist    note.PersonID
		pause     time.Duration
		failure   error
		throttled bool
	}{
		"a colleague types":              {kind: admission.Ordinary, typist: "ann", throttled: true},
		"its own person types":           {kind: admission.Large, typist: "script", throttled: true},
		"it types, and a colleague too":  {kind: admission.Typing, typist: "ann", throttled: true},
		"it is the only typist":          {kind: admission.Typing, typist: "script"},
		"the colleague has stopped":      {kind: admission.Ordinary, typist: "ann", pause: time.Minute},
		"it waits for its client's line": {kind: admission.Export, typist: "ann"},
		"it has waited for the database": {kind: admission.Ordinary, typist: "ann", failure: down},
	} {
		synctest.Test(t, func(t *testing.T) {
			controller := admission.New(nil)
			admit := func(person note.PersonID, kind admission.Kind) (context.Context, error) {
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				ctx, _, err := controller.Admit(ctx, note.Actor{Workspace: "acme", Person: person}, kind, 0)
				return ctx, err
			}
			script, _ := admit("script", c.kind)
			<-time.After(time.Minute)
			typist, _ := admit(c.typist, admission.Typing)
			controller.RecordKeystroke(typist)
			controller.RecordFailure(script, c.failure)
			<-time.After(c.pause)

			if _, err := admit("script", c.kind); (err != nil) != c.throttled {
				t.Errorf("%s: its second request gets %v", name, err)
			}
		})
	}
}
