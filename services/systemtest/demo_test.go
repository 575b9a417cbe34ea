package systemtest

import (
	"errors"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/demo"
	"noteworks.dev/test/client"
)

func TestTheDemoFillsOnlyANewWorkspace(t *testing.T) {
	t.Parallel()
	w := startWorld(t, nil)
	var owner demo.Account
	owner.Email, owner.Password = w.stack.Owner("default")
	sample, err := demo.Fill(w.ctx(), w.url(), owner)
	w.must(err)

	sam := client.New(w.url(), nil)
	w.must(sam.Login(w.ctx(), sample.Email, sample.Password))
	notes, err := sam.List(w.ctx(), "")
	w.must(err)
	ids := map[string]string{}
	for _, n := range notes {
		ids[n.Title] = n.ID
	}
	requireSaid(w, w.shown(sam, noteAt(ids["Weekly meeting"], "/threads")), `"quote":"Thursday at 9:00"`, "tablet")
	servicetest.Eventually(t, "the board and the tasks", func() bool {
		board := w.shown(sam, noteAt(ids["Roadmap"], "/rows?groupBy=Status"))
		return strings.Contains(board, `"value":"Done"`) && strings.Contains(w.shown(sam, "/api/v1/tasks"), "Translate")
	})

	if _, err := demo.Fill(w.ctx(), w.url(), owner); !errors.Is(err, demo.ErrNotNew) {
		t.Errorf("a second time: %v", err)
	}
}
