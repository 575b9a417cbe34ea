package server_test

import (
	"context"
	"net/http"
	"sync"
	"testing"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
)

// guest uses a public link that a person has created for a note, through the user service's calls.
type guest struct {
	of         *person
	note, link string
	calls      notev1connect.LinkServiceClient
}

func (p *person) guestOf(noteID string) guest {
	return guest{p, noteID, newID(), notev1connect.NewLinkServiceClient(http.DefaultClient, "http://"+p.w.srv.RPCAddr())}
}

func (g guest) threads() []*notev1.SharedThread {
	g.of.t.Helper()
	ask := connect.NewRequest(&notev1.GetSharedNoteRequest{WorkspaceId: g.of.workspace, PersonId: g.of.id, NoteId: g.note, WithThreads: true})
	ask.Header().Set("Authorization", "Bearer "+operatorToken)
	res, err := g.calls.GetSharedNote(g.of.t.Context(), ask)
	if err != nil {
		g.of.t.Fatal(err)
	}
	return res.Msg.GetThreads()
}

// comments replies in a thread, or starts one if thread is empty.
func (g guest) comments(thread, body string) *notev1.SharedThread {
	g.of.t.Helper()
	ask := connect.NewRequest(&notev1.AddGuestCommentRequest{
		WorkspaceId: g.of.workspace, PersonId: g.of.id, NoteId: g.note, LinkId: g.link, ThreadId: thread, CommentId: newID(), Name: "Lena", Body: body,
	})
	ask.Header().Set("Authorization", "Bearer "+operatorToken)
	res, err := g.calls.AddGuestComment(g.of.t.Context(), ask)
	if err != nil {
		g.of.t.Fatal(err)
	}
	return res.Msg
}

func TestAGuestSeesAQuoteOnlyWhileTheNoteHasItsWords(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Offer", "We pay 90,000 a year.")
	thread, lena := ann.discusses(n, "pay 90,000", "Too much?"), ann.guestOf(n.Id)
	for _, c := range []struct{ body, want string }{
		{"Yes: We pay 90,000 a year.", "pay 90,000"}, {"Yes: We pay a year.", ""}, {"Yes.", ""}, {"We pay 90,000.", "pay 90,000"},
	} {
		n = ann.changes(n, map[string]any{"body": c.body})
		if got := lena.threads()[0].GetQuote(); got != c.want {
			t.Errorf("beside %q, the link quotes %q", c.body, got)
		}
		if got := lena.comments(thread.Id, "Hm").GetQuote(); got != c.want {
			t.Errorf("beside %q, the answer to a reply quotes %q", c.body, got)
		}
	}
}

// The user service revokes a link whose note is present and has no reader who may share it.
func TestTheOwnerNeverSeemsToHaveLostANoteThatIsBeingRestored(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	n := ann.writes("Offer", "")
	asked := &notev1.ListReadersRequest{WorkspaceId: w.workspace, NoteId: n.Id, PersonIds: []string{ann.id}}
	calls := ann.guestOf(n.Id).calls
	ctx, stop := context.WithCancel(t.Context())
	var asking sync.WaitGroup
	defer asking.Wait()
	defer stop()
	for range 4 {
		asking.Go(func() {
			for ctx.Err() == nil {
				ask := connect.NewRequest(asked)
				ask.Header().Set("Authorization", "Bearer "+operatorToken)
				res, err := calls.ListReaders(t.Context(), ask)
				if err != nil || res.Msg.GetPresent() && len(res.Msg.GetReaders()) == 0 {
					t.Errorf("the note is present, and its owner does not see it: %v", err)
					return
				}
			}
		})
	}
	for range 15 {
		ann.trashes(n.Id)
		ann.restores(n.Id)
	}
}
