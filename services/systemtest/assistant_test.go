package systemtest

import (
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	textedit "noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// assistant is a client of /mcp that speaks the current revision.
type assistant struct {
	*world
	session *mcp.ClientSession
}

type args = map[string]any

// bearer adds a token to each request.
type bearer struct {
	token string
	next  http.RoundTripper
}

func (b bearer) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Authorization", "Bearer "+b.token)
	return b.next.RoundTrip(r)
}

func (w *world) assistant(token string) assistant {
	w.t.Helper()
	return w.assistantAt(w.url(), client.Loopback(), token)
}

func (w *world) assistantAt(base string, transport http.RoundTripper, token string, ending ...string) assistant {
	w.t.Helper()
	session, err := mcp.NewClient(&mcp.Implementation{Name: "test"}, nil).Connect(w.ctx(), &mcp.StreamableClientTransport{
		Endpoint: base + "/mcp" + strings.Join(ending, ""), HTTPClient: &http.Client{Transport: bearer{token, transport}},
	}, nil)
	w.must(err)
	w.t.Cleanup(func() { _ = session.Close() })
	return assistant{w, session}
}

// tries returns the answer of a tool as text, and whether it is an error.
func (a assistant) tries(tool string, with args) (text string, refused bool) {
	a.t.Helper()
	result, err := a.session.CallTool(a.ctx(), &mcp.CallToolParams{Name: tool, Arguments: with})
	a.must(err)
	if first, is := result.Content[0].(*mcp.TextContent); is {
		text = first.Text
	}
	if !result.IsError && result.StructuredContent == nil {
		a.t.Errorf("%s has no structured output", tool)
	}
	return text, result.IsError
}

type toolAnswer struct {
	ID, Body, Thread, text string
	Version                int
}

func (a assistant) calls(tool string, with args) (answer toolAnswer) {
	a.t.Helper()
	text, refused := a.tries(tool, with)
	if refused {
		a.t.Fatalf("%s %v: %s", tool, with, text)
	}
	a.must(json.Unmarshal([]byte(text), &answer))
	answer.text = text
	return answer
}

func (a assistant) isRefused(tool string, with args, parts ...string) {
	a.t.Helper()
	text, refused := a.tries(tool, with)
	if !refused {
		a.t.Errorf("%s %v was done: %s", tool, with, text)
	}
	requireSaid(a.world, text, parts...)
}

// tools returns the names of those that only read, and of the others.
func (a assistant) tools() (reading, writing []string) {
	a.t.Helper()
	list, err := a.session.ListTools(a.ctx(), nil)
	a.must(err)
	for _, tool := range list.Tools {
		if schema, _ := json.Marshal(tool.InputSchema); strings.Contains(string(schema), `"type":[`) {
			a.t.Errorf("an argument of %s has several types: %s", tool.Name, schema)
		}
		if tool.Annotations.ReadOnlyHint {
			reading = append(reading, tool.Name)
		} else {
			writing = append(writing, tool.Name)
		}
	}
	return reading, writing
}

func edits(id string, version int, oldAndNew ...string) args {
	all := []args{}
	for pair := range slices.Chunk(oldAndNew, 2) {
		all = append(all, args{"old": pair[0], "new": pair[1]})
	}
	return args{"id": id, "version": version, "edits": all}
}

// retype replaces words as typing does, and returns the note afterwards.
func (w *world) retype(c *client.Client, id, words, by string) client.Note {
	w.t.Helper()
	n := w.note(c, id)
	from, _ := textedit.Find(n.Body, words)
	change := textedit.Replace(textedit.Length(n.Body), from, from+textedit.Length(words), by)
	w.tell(c, http.MethodPost, noteAt(id, "/changes"), textedit.Request{Version: n.Version, Key: newClick().span, Change: change})
	return w.note(c, id)
}

func (w *world) note(c *client.Client, id string) client.Note {
	w.t.Helper()
	n, err := c.Note(w.ctx(), id)
	w.must(err)
	return n
}

// shown returns the body of a successful GET.
func (w *world) shown(c *client.Client, path string) string {
	w.t.Helper()
	var body json.RawMessage
	_, err := c.Do(w.ctx(), http.MethodGet, path, nil, nil, &body)
	w.must(err)
	return string(body)
}

func TestAnAssistantsEditsMergeWithWhatOthersTypeOrAreRefused(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	a := w.assistant(w.apiToken(ann, "write").Token)
	id := a.calls("create_note", args{"title": "Plan", "body": "We 🚀 launch on Monday.\r\nBring cake, cake and tea."}).ID
	a.calls("add_comment", args{"id": id, "quote": "launch", "text": "Sure?"})
	w.retype(ann, id, "We", "They")
	read := a.calls("read_note", args{"id": id}) // typing goes on, so this version is no revision
	w.retype(ann, id, "Bring", "On Monday, bring")

	for code, call := range map[string]args{
		"words-not-unique":  edits(id, read.Version, "tea", "milk", "cake", "pie"),
		"words-not-found":   edits(id, read.Version, "On Monday, bring", "Take"),
		"invalid-edits":     edits(id, read.Version, "on Monday", "x", "Monday.", "y"),
		"nothing-to-change": edits(id, read.Version, "tea", "tea"),
		"change-invalid":    edits(id, 99, "tea", "milk"),
		"invalid-text":      edits(id, read.Version, "tea", "\x00"),
		"not-found":         edits("../me", 1, "tea", "milk"),
		"missing":           {"id": id, "edits": []args{}},
	} {
		a.isRefused("edit_note", call, code)
	}
	for _, tool := range []string{"edit_note", "suggest_edit"} {
		a.isRefused(tool, edits(id, read.Version, "tea", "milk", "Bring cake", "Bake"), "words-changed", "On Monday, bring cake")
	}

	call := edits(id, read.Version, "tea", "milk", "launch on Monday.\n", "launch on Friday.\n")
	first, again := a.calls("edit_note", call), a.calls("edit_note", call)
	a.calls("append_to_note", args{"id": id, "text": "Bye."})
	n := w.note(ann, id)
	if want := "They 🚀 launch on Friday.\r\nOn Monday, bring cake, cake and milk.\n\nBye."; n.Body != want || first.Version != 4 || again.Version != 4 || n.Version != 5 {
		t.Errorf("versions %d, %d and %d have %q", first.Version, again.Version, n.Version, n.Body)
	}
	requireSaid(w, w.shown(ann, noteAt(id, "/threads")), `"from":8,"to":14`, `"assistant":true`)
	requireSaid(w, a.calls("read_note", args{"id": id, "version": 1}).Body, "We 🚀")
}

func TestPeopleSeeWhatAnAssistantDoes(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.signUp("Ann")
	a, live := w.assistant(w.apiToken(ann, "write").Token), w.watch(ann, "")
	id := a.calls("create_note", args{"title": "Plan", "body": "Zebras on Monday at nine."}).ID
	began := newClick()
	_, err := a.session.CallTool(w.ctx(), &mcp.CallToolParams{
		Name: "edit_note", Arguments: edits(id, 1, "Monday", "Friday"), Meta: mcp.Meta{"traceparent": began.header().Get("Traceparent")},
	})
	w.must(err)
	requireSaid(w, string(w.waitFor(live, "note.v1.NoteChanged", id).Data), `"assistant":true`)
	w.collector.requirePaths(t, began.trace, []string{"note: tools/call edit_note", "note: publish", "gateway: push"})
	requireSaid(w, w.shown(ann, noteAt(id)), `"assistant":true`)

	suggest := edits(id, 2, "nine", "ten", "Zebras", "Horses")
	suggest["comment"] = "Nicer."
	var made struct{ Threads []string }
	for range 2 {
		w.must(json.Unmarshal([]byte(a.calls("suggest_edit", suggest).text), &made))
	}
	w.tell(ann, http.MethodPost, noteAt(id, "/threads/", made.Threads[1], "/accept"), nil)
	a.calls("add_comment", args{"id": id, "thread": made.Threads[0], "text": "Or ponies."})
	if open := a.calls("list_comments", args{"id": id}).text; strings.Count(open, `"state"`) != 1 {
		t.Errorf("the open threads are %s", open)
	}
	requireSaid(w, a.calls("list_comments", args{"id": id, "resolved": true}).text, `"accepted"`, "Nicer.", "Or ponies.", `"by":"Ann's assistant"`)

	w.retype(ann, id, ".", "!")
	if typed := w.shown(ann, noteAt(id)); strings.Contains(typed, "assistant") {
		t.Errorf("what Ann typed is her assistant's: %s", typed)
	}
	var history struct{ Versions []struct{ By []string } }
	w.must(json.Unmarshal([]byte(a.calls("note_history", args{"id": id}).text), &history))
	var by []string
	for _, v := range history.Versions {
		by = append(by, strings.Join(v.By, "+"))
	}
	if got := strings.Join(by, ", "); got != "Ann, Ann+Ann's assistant, Ann's assistant, Ann's assistant" {
		t.Errorf("the history names %s", got)
	}
	servicetest.Eventually(t, "the search to find the note", func() bool { return strings.Contains(a.calls("search_notes", args{"query": "zebras"}).text, id) })

	a.calls("trash_note", args{"id": id})
	owner := w.owner()
	for _, action := range []string{"note.created", "note.edited", "note.commented", "note.trashed"} {
		servicetest.Eventually(t, action, func() bool {
			return strings.Contains(w.shown(owner, "/api/v1/audit?action="+action), `"assistant":"true"`)
		})
	}
}

func TestAnAssistantHasItsPersonsRightsAndGivesNobodyAccess(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	a, b := w.assistant(w.apiToken(ann, "write").Token), w.assistant(w.apiToken(bob, "write").Token)
	create := func(title string) string { return a.calls("create_note", args{"title": title, "body": "Text"}).ID }
	secret, shared, public, private := create("Secret"), create("Shared"), create("Public"), create("Private")
	w.must(ann.Share(w.ctx(), shared, bob.User().ID, "commenter"))
	w.tell(ann, http.MethodPost, noteAt(public, "/links"), args{"role": "viewer", "below": true})

	a.isRefused("move_note", args{"id": secret, "parent": shared}, "would-share")
	a.isRefused("move_note", args{"id": secret, "parent": public}, "would-share")
	a.calls("move_note", args{"id": secret, "parent": private})
	later := create("Published meanwhile")
	page := a.calls("create_note", args{"title": "Page", "parent": later}).ID
	a.calls("trash_note", args{"id": page})
	w.tell(ann, http.MethodPost, noteAt(later, "/links"), args{"role": "viewer", "below": true})
	w.refused(w.narrowed(ann, args{"noSharing": true}), "would-share", http.MethodPost, noteAt(page, "/restore"), nil)
	requireSaid(w, a.calls("list_notes", args{"parent": private}).text, secret)
	b.isRefused("read_note", args{"id": secret}, "not-found")
	b.isRefused("edit_note", edits(shared, 1, "Text", "Mine"), "role-too-low")
	b.calls("suggest_edit", edits(shared, 1, "Text", "Mine"))

	reader := w.assistant(w.apiToken(ann, "read").Token)
	reader.isRefused("add_comment", args{"id": secret, "text": "Hm"}, "insufficient-scope")
	reading, writing := a.tools()
	offered, others := reader.tools()
	if len(reading) != 7 || len(writing) != 8 || !slices.Equal(offered, reading) || others != nil {
		t.Errorf("the tools are %v and %v, and a reader's %v and %v", reading, writing, offered, others)
	}
}

func TestMCPSpeaksOlderRevisionsAndRefusesStrangers(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		token := w.apiToken(w.owner(), "read").Token
		post := func(body string, headers ...string) (int, string) {
			req, err := http.NewRequestWithContext(w.ctx(), http.MethodPost, w.url()+"/mcp", strings.NewReader(body))
			w.must(err)
			req.Header = http.Header{"Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"}}
			for pair := range slices.Chunk(headers, 2) {
				req.Header.Set(pair[0], pair[1])
			}
			res, err := loopback.RoundTrip(req)
			w.must(err)
			defer func() { _ = res.Body.Close() }()
			text, err := io.ReadAll(res.Body)
			w.must(err)
			return res.StatusCode, string(text)
		}
		const call = `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"list_notes","arguments":{}}}`
		for _, revision := range []string{"2024-11-05", "2025-03-26", "2025-06-18", "2025-11-25"} {
			_, agreed := post(`{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"`+revision+`","capabilities":{},"clientInfo":{"name":"x","version":"1"}}}`,
				"Authorization", "Bearer "+token)
			began := newClick()
			_, listed := post(call, "Authorization", "Bearer "+token, "Mcp-Protocol-Version", revision, "Traceparent", began.header().Get("Traceparent"))
			requireSaid(w, agreed+listed, revision, `"notes":[`)
			w.collector.requirePaths(w.t, began.trace, []string{"gateway: POST /mcp", "note: tools/call list_notes"})
		}
		slash := w.assistantAt(w.url(), client.Loopback(), token, "/")
		slash.calls("list_notes", args{"parent": nil, "tag": nil})
		plan := w.assistant(w.apiToken(w.owner(), "write").Token).calls("create_note", args{"title": "Plan"})
		slash.calls("read_note", args{"id": w.url() + "/n/" + plan.ID})
		slash.isRefused("read_note", args{"id": nil}, "id")
		for want, got := range map[int][]string{
			http.StatusUnauthorized: {call},
			http.StatusForbidden:    {call, "Authorization", "Bearer " + token, "Origin", "https://elsewhere.example"},
			http.StatusBadRequest:   {`{"jsonrpc":`, "Authorization", "Bearer " + token},
		} {
			if status, text := post(got[0], got[1:]...); status != want {
				w.t.Errorf("got %d %s, want %d", status, text, want)
			}
		}
	})
}

func TestAnAssistantListsAndSearchesBelowTheAddressOfANote(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	a := w.assistant(w.apiToken(w.signUp("Ann"), "write").Token)
	address := w.url() + "/n/" + a.calls("create_note", args{"title": "Zoo"}).ID
	child := a.calls("create_note", args{"title": "Zebra", "parent": address}).ID
	requireSaid(w, a.calls("list_notes", args{"parent": address}).text, child)
	servicetest.Eventually(t, "the search to find the note", func() bool {
		return strings.Contains(a.calls("search_notes", args{"query": "zebra", "below": address}).text, child)
	})
}

func TestAnAssistantListsAndSetsProperties(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	a := w.assistant(w.apiToken(w.signUp("Ann"), "write").Token)
	board := a.calls("create_note", args{"title": "Roadmap"}).ID
	card := a.calls("create_note", args{"title": "Search", "parent": board}).ID
	a.calls("create_note", args{"title": "Export", "parent": board})
	a.calls("set_property", args{"id": card, "name": "Status", "values": []string{"Doing"}})
	a.isRefused("set_property", args{"id": card, "name": "Status", "values": []string{"Done"}}, "property-changed")
	doing := []args{{"property": "Status", "operator": "equals", "value": "Doing"}}
	requireSaid(w, a.calls("list_properties", args{"parent": board, "filter": doing}).text, `"count":1`,
		`"Status":["Doing"]`)
}
