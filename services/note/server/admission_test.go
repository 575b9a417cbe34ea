package server_test

import (
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"

	"noteworks.dev/services/api/edit"
	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/note/server"
)

func TestAScriptsRequestsWaitForEachOtherAndDelayNobodyElse(t *testing.T) {
	t.Parallel()
	const onCall = "the token of the person on call"
	w := startWorld(t, func(c *server.Config) {
		c.Database.MaxConns, c.Database.LockTimeout = 16, time.Minute
		c.Callers.Tokens += ",oncall=" + onCall
	})
	script, colleague, other := w.person("Script"), w.person("Bob"), w.personOf(newID(), "Cy")
	slow, typed := script.writes("Slow", ""), script.writes("Typed", "")
	release := w.locks(rowOf, slow.Id)
	var all sync.WaitGroup
	for range 40 {
		all.Go(func() { script.do("PUT", notes+"/"+slow.Id+"/pin", nil).Want(http.StatusNoContent) })
	}
	servicetest.Eventually(t, "the script has its share of the connections", func() bool { return w.waiting() >= 4 })

	colleague.lists("")
	other.lists("")
	script.reads(typed.Id)
	script.types(typed, 1, edit.Replace(0, 0, 0, "x"), "key").Want(http.StatusOK)
	if got := w.waiting(); got != 4 {
		t.Errorf("the script has %d of 16 connections", got)
	}
	req := connect.NewRequest(&adminv1.GetLoadRequest{})
	req.Header().Set("Authorization", "Bearer "+onCall)
	loads := adminv1connect.NewLoadServiceClient(http.DefaultClient, "http://"+w.srv.RPCAddr())
	if got, err := loads.GetLoad(t.Context(), req); err != nil {
		t.Error(err)
	} else if got.Msg.GetWorkspaces()[0].GetWorkspaceId() != w.workspace {
		t.Errorf("the busiest workspaces are %v", got.Msg)
	}

	release()
	all.Wait()
	w.spans.RequirePath(t, "PUT /api/v1/notes/{id}/pin", "wait for a database connection")
}

func TestClientsThatStopSendingHoldNothingThatOthersNeed(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	for range 12 { // together more than the memory for large texts
		slow := w.person("Slow")
		body, line := io.Pipe()
		t.Cleanup(func() { _ = line.Close() })
		req := slow.request(t.Context(), "POST", notes, "{}", header{"Expect", "100-continue"})
		req.Body, req.GetBody, req.ContentLength = body, nil, 1<<20
		go func() {
			if res, err := http.DefaultClient.Do(req); err == nil {
				_ = res.Body.Close()
			}
		}()
		if _, err := line.Write([]byte("{")); err != nil { // it returns when the service reads the body
			t.Fatal(err)
		}
		slow.lists("")
	}
	w.person("Ann").writes("Large", strings.Repeat("text ", 100_000))
}

func TestAKeystrokeDoesNotWaitForTheTransactionOfAWholeText(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.Database.LockTimeout = time.Minute })
	ann := w.person("Ann")
	typed := ann.writes("Typed", "")
	release := w.locks("lock table note_tags in share mode")
	var creating sync.WaitGroup
	creating.Go(func() { ann.writes("Bulk", "", "tagged") })
	servicetest.Eventually(t, "the new note waits", func() bool { return w.waiting() > 0 })

	ann.types(typed, 1, edit.Replace(0, 0, 0, "x"), "key").Want(http.StatusOK)

	release()
	creating.Wait()
}
