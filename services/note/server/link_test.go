package server_test

import (
	"net/http"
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
