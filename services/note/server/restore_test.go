package server_test

import (
	"testing"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/note/server"
)

func TestARestoreReplacesAFirstNoteThatIsStillBeingWritten(t *testing.T) {
	t.Parallel()
	const adminToken = "the token of admin for note"
	w := startWorld(t, func(c *server.Config) { c.Callers.Tokens += ",admin=" + adminToken })
	events, founder := w.userEvents(), newID()
	release := w.locks("lock table note_usage in exclusive mode")
	events.say(founder, &userv1.UserRegistered{UserId: founder, Name: "Owner", Role: "owner", Version: 1})
	servicetest.Eventually(t, "the first note waits", func() bool { return w.waiting() == 1 })

	load := transfer.NewClient("http://"+w.srv.RPCAddr(), adminToken).Load(t.Context(), transfer.Target{Workspace: w.workspace, People: []string{founder}})
	defer load.Close()
	loaded := make(chan error, 1)
	go func() { loaded <- load.Complete() }()
	servicetest.Eventually(t, "the restore waits, too", func() bool { return w.waiting() == 2 })
	release()
	if err := <-loaded; err != nil {
		t.Fatal(err)
	}
	if err := load.Commit(); err != nil {
		t.Fatal(err)
	}
	for _, table := range []string{"notes", "scope_roles"} {
		if n := w.db.Count(t, "select count(*) from "+table); n != 0 {
			t.Errorf("after the restore of an empty archive, %s has %d rows", table, n)
		}
	}
}
