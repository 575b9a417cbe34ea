package admission_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
)

func TestAHeavyFlowIsThrottledOnlyWhilePeopleType(t *testing.T) {
	t.Parallel()
	down := errs.Unavailable("database-unavailable", "")
	for name, c := range map[string]struct {
		kind      admission.Kind
		pause     time.Duration
		failure   error
		throttled bool
	}{
		"somebody types":                 {kind: admission.Ordinary, throttled: true},
		"they have stopped":              {kind: admission.Ordinary, pause: time.Minute},
		"it types itself":                {kind: admission.Typing},
		"it waits for its client's line": {kind: admission.Export},
		"it has waited for the database": {kind: admission.Ordinary, failure: down},
	} {
		synctest.Test(t, func(t *testing.T) {
			controller := admission.New(nil)
			admit := func() (context.Context, error) {
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				ctx, _, err := controller.Admit(ctx, note.Actor{Workspace: "acme", Person: "ann"}, c.kind, 0)
				return ctx, err
			}
			script, _ := admit()
			<-time.After(time.Minute)
			controller.RecordKeystroke()
			controller.RecordFailure(script, c.failure)
			<-time.After(c.pause)

			if _, err := admit(); (err != nil) != c.throttled {
				t.Errorf("%s: its second request gets %v", name, err)
			}
		})
	}
}

func TestTheLinksOfALargeTextAreParsedOnce(t *testing.T) {
	t.Parallel()
	const file = "0198c0de-0000-7000-8000-000000000001"
	text := "![](/files/" + file + ")\n\n" + strings.Repeat("More. ", note.LargeBody)
	synctest.Test(t, func(t *testing.T) {
		controller := admission.New(nil)
		ctx, cancel := context.WithTimeout(fairqueue.WithFlow(t.Context(), fairqueue.Flow{Workspace: "acme"}),
			time.Minute)
		defer cancel()
		if _, err := controller.LinkedIDs(ctx, text, markdown.File); err != nil {
			t.Fatal(err)
		}
		if _, err := controller.Reserve(ctx, admission.Parsing, 1<<30); err != nil { // all memory
			t.Fatal(err)
		}

		if ids, err := controller.LinkedIDs(ctx, text, markdown.File); !slices.Equal(ids, []string{file}) {
			t.Errorf("the same text has the files %v, %v", ids, err)
		}
		if ids, err := controller.LinkedIDs(ctx, "    "+text, markdown.File); errs.CodeOf(err) != "busy" {
			t.Errorf("a changed text has the files %v without being parsed, %v", ids, err)
		}
	})
}
