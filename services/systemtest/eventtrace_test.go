package systemtest

import (
	"context"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect"
	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/api/gen/workspace/v1/workspacev1connect"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/client"
	"noteworks.dev/test/trace"
)

// The spans of an event's consumers.
const byNote, byUser, byGateway = "note: process", "user: process", "gateway: push"

// eventTypes returns the messages of all files events.proto that are not a part of another one.
func eventTypes() (all []string) {
	parts := map[string]bool{}
	for file := range protoregistry.GlobalFiles.RangeFiles {
		if !strings.HasSuffix(file.Path(), "/events.proto") {
			continue
		}
		for i := range file.Messages().Len() {
			m := file.Messages().Get(i)
			all = append(all, string(m.FullName()))
			for j := range m.Fields().Len() {
				if field := m.Fields().Get(j); field.Kind() == protoreflect.MessageKind {
					parts[string(field.Message().FullName())] = true
				}
			}
		}
	}
	return slices.DeleteFunc(all, func(name string) bool { return parts[name] })
}

// eventStory is a stack on which Ann and Bob cause events.
type eventStory struct {
	*world
	ann, bob  *client.Client
	workspace string
	noteURL   string
	db        *pgx.Conn             // of the note service
	paths     map[string][][]string // expected, by trace
	covered   map[string]bool       // event types
}

func startEventStory(t *testing.T) *eventStory {
	t.Helper()
	var note map[string]string
	w := startWorld(t, func(w *world) launcher {
		return func(ctx context.Context, service string, set map[string]string) (func(context.Context) error, error) {
			if service == "note" {
				set["OUTBOUND_PRIVATE_NETWORKS"] = "127.0.0.1/32"
				note = maps.Clone(set)
			}
			return w.stack.LaunchInProcess(ctx, service, set)
		}
	})
	db, err := pgx.Connect(w.ctx(), note["DATABASE_URL"])
	w.must(err)
	t.Cleanup(func() { db.Close(context.Background()) })
	s := &eventStory{
		world: w, ann: w.owner(), bob: w.signUp("bob"), noteURL: "http://" + note["HTTP_ADDR"], db: db,
		paths: map[string][][]string{}, covered: map[string]bool{},
	}
	s.workspace = w.claims(s.ann.Token()).WorkspaceID
	s.exec("select set_config('noteworks.workspace_id', $1, false)", s.workspace)
	w.stayConnected(s.ann)
	w.stayConnected(s.bob)
	return s
}

// exec repeats a statement until it finds a row.
func (s *eventStory) exec(statement string, args ...any) {
	s.t.Helper()
	servicetest.Eventually(s.t, statement, func() bool {
		result, err := s.db.Exec(s.ctx(), statement, args...)
		s.must(err)
		return result.RowsAffected() > 0
	})
}

func (s *eventStory) sends(method, path string, body any) click {
	s.t.Helper()
	return s.click(s.ann, method, path, body, nil)
}

func (s *eventStory) creates(path string, body fields) (string, click) {
	s.t.Helper()
	var made struct{ ID string }
	c := s.click(s.ann, http.MethodPost, path, body, &made)
	return made.ID, c
}

// expect says that the trace of c publishes an event, and which consumers continue it.
func (s *eventStory) expect(c click, eventType string, consumers ...string) {
	publish := "user: publish " + eventType
	if strings.HasPrefix(eventType, "note.") {
		publish = "note: publish " + eventType
	}
	s.covered[eventType] = true
	s.paths[c.trace] = append(s.paths[c.trace], []string{publish})
	for _, consumer := range consumers {
		s.paths[c.trace] = append(s.paths[c.trace], []string{publish, consumer + " " + eventType})
	}
}

// await waits for all that is expected so far.
func (s *eventStory) await() {
	s.t.Helper()
	for id, paths := range s.paths {
		s.collector.requirePaths(s.t, id, paths...)
	}
}

// linkedTo waits for a trace that notifies somebody and links to that of c.
func (s *eventStory) linkedTo(c click) (found click) {
	s.t.Helper()
	links := func(one trace.Span) bool { return one.Name == "notify person" && slices.Contains(one.Links, c.trace) }
	servicetest.Eventually(s.t, "a trace with a link to the change", func() bool {
		for id, spans := range s.collector.all() {
			if slices.ContainsFunc(spans, links) {
				found.trace = id
			}
		}
		return found.trace != ""
	})
	return found
}

func TestEveryEventContinuesTheTraceOfItsCause(t *testing.T) {
	t.Parallel()
	s := startEventStory(t)
	s.indexesNotesTogether()
	s.notifiesLater()
	s.changesANote()
	s.changesGroups()
	s.changesPeople()
	s.changesAWorkspace()
	s.await()

	s.covered["user.v1.GroupChanged"] = true // only earlier releases publish it
	got, want := slices.Sorted(maps.Keys(s.covered)), slices.Sorted(slices.Values(eventTypes()))
	if !slices.Equal(got, want) {
		t.Errorf("the story causes the events\n%v, but there are\n%v", got, want)
	}
	for id := range s.paths {
		for _, span := range s.collector.all()[id] {
			if span.Tags["messaging.system"] != "" && span.Tags["messaging.operation.name"] == "" {
				t.Errorf("%s lacks messaging.operation.name", span)
			}
		}
	}
}

func (s *eventStory) indexesNotesTogether() {
	s.exec("select pg_advisory_lock(hashtextextended('index:' || $1, 0))", s.workspace)
	var last string
	for range 4 {
		id, c := s.creates("/api/v1/notes", fields{"body": "---\nstatus: open\n---\n- [ ] Call\n"})
		s.expect(c, "note.v1.NoteCreated", byNote, byGateway)
		s.expect(c, "note.v1.PropertiesChanged", byGateway)
		s.expect(c, "note.v1.TasksChanged", byGateway)
		last = id
	}
	s.exec("select from note_search_queue where note_id = $1", last)
	s.exec("select pg_advisory_unlock_all()")
}

// appending is the first edit of a note whose text has one letter.
func appending(text string) fields {
	return fields{"version": 1, "change": []any{1, []any{0, text}}, "key": "k"}
}

func (s *eventStory) sharesANote() (string, click) {
	id, _ := s.creates("/api/v1/notes", fields{"body": "a"})
	return id, s.sends(http.MethodPut, noteAt(id, "/shares/", s.bob.User().ID), fields{"role": "editor"})
}

func (s *eventStory) notifiesLater() {
	id, share := s.sharesANote()
	s.expect(share, "note.v1.NoteShared", byGateway)
	s.expect(share, "note.v1.NoteAudited", byUser)
	s.tell(s.bob, http.MethodPut, noteAt(id, "/notifications"), fields{"level": "usual", "changes": true})
	key := s.sends(http.MethodPost, noteAt(id, "/changes"), appending("!"))
	s.expect(key, "note.v1.NoteChanged", byNote, byGateway)

	s.exec("update followed_changes set first_at = first_at - interval '2 hours'")
	s.exec("update notifications set created_at = created_at - interval '1 hour'")
	s.exec(`insert into river_job (kind, args, metadata) select kind, '{}', jsonb_build_object('workspace', $1::text)
		from unnest(array['notify-followers', 'remind']) kind`, s.workspace)
	followers := s.linkedTo(key)
	for _, c := range []click{share, followers} {
		s.expect(c, "note.v1.NotificationsChanged", byGateway)
		s.expect(c, "note.v1.NotificationsAdded", byUser)
	}
	s.expect(followers, "note.v1.NotificationsMissed", byUser)
	s.expect(s.linkedTo(share), "note.v1.NotificationsMissed", byUser)
}

func (s *eventStory) changesANote() {
	top, _ := s.creates("/api/v1/notes", fields{"title": "Top"})
	id, _ := s.sharesANote()
	bob := s.bob.User().ID
	s.expect(s.sends(http.MethodPut, noteAt(id, "/pin"), nil), "note.v1.NotePinned", byGateway)
	s.expect(s.sends(http.MethodPut, noteAt(id, "/archive"), nil), "note.v1.NoteArchived", byGateway)
	thread, c := s.creates(noteAt(id, "/threads"), fields{"body": "Why?"})
	s.expect(c, "note.v1.ThreadChanged", byNote, byGateway)
	c = s.sends(http.MethodDelete, noteAt(id, "/threads/", thread), nil)
	s.expect(c, "note.v1.ThreadDeleted", byNote, byGateway)
	s.expect(s.sends(http.MethodDelete, noteAt(id, "/shares/", bob), nil), "note.v1.NoteUnshared", byGateway)
	c = s.click(s.bob, http.MethodPost, noteAt(id, "/access-requests"), nil, nil)
	s.expect(c, "note.v1.AccessRequested", byGateway)
	c = s.sends(http.MethodPost, noteAt(id, "/move"), fields{"parentId": top})
	s.expect(c, "note.v1.NoteMoved", byNote, byGateway)
	s.expect(s.sends(http.MethodPut, noteAt(id, "/restricted"), nil), "note.v1.NoteRestricted", byGateway)
	s.expect(s.sends(http.MethodPut, noteAt(id, "/lock"), nil), "note.v1.NoteStatusChanged", byGateway)
	s.expect(s.sends(http.MethodDelete, noteAt(id), nil), "note.v1.NoteTrashed", byNote, byGateway)
	s.expect(s.sends(http.MethodPost, noteAt(id, "/restore"), nil), "note.v1.NoteRestored", byGateway)
	s.sends(http.MethodDelete, noteAt(id), nil)
	s.expect(s.sends(http.MethodDelete, noteAt(id, "?permanently=true"), nil), "note.v1.NoteDeleted", byNote, byGateway)
	c = s.sends(http.MethodPut, noteAt(top, "/owner"), fields{"userId": bob})
	s.expect(c, "note.v1.NoteOwnerChanged", byGateway)
}

func (s *eventStory) changesGroups() {
	id, _ := s.creates("/api/v1/notes", fields{"title": "Plan"})
	bob := []string{s.bob.User().ID}
	group, c := s.creates("/api/v1/groups", fields{"name": "Design", "members": bob})
	s.expect(c, "user.v1.GroupUpdated", byNote)
	s.exec("select from groups where id = $1", group)
	c = s.sends(http.MethodPut, noteAt(id, "/groups/", group), fields{"role": "viewer"})
	s.expect(c, "note.v1.NoteGroupsChanged", byGateway)
	c = s.sends(http.MethodPatch, "/api/v1/groups/"+group, fields{"remove": bob})
	s.expect(c, "note.v1.MembersChanged")
	s.expect(c, "note.v1.AccessChanged")
	s.await()
	s.expect(s.sends(http.MethodDelete, "/api/v1/groups/"+group, nil), "user.v1.GroupDeleted", byNote)
}

func (s *eventStory) changesPeople() {
	s.expect(s.sends(http.MethodPatch, "/api/v1/me", fields{"name": "Anna"}), "user.v1.UserRenamed", byNote, byGateway)
	c := s.sends(http.MethodPost, userAt(s.bob, "/deactivate"), nil)
	s.expect(c, "user.v1.UserDeactivated", byNote)
	s.expect(c, "user.v1.SessionsRevoked", byNote)
	s.expect(s.sends(http.MethodPost, userAt(s.bob, "/reactivate"), nil), "user.v1.UserReactivated", byNote)
	c = s.sends(http.MethodDelete, userAt(s.bob, "?successor=", s.ann.User().ID), nil)
	s.expect(c, "user.v1.UserDeparted", byNote)
	s.expect(s.sends(http.MethodDelete, userAt(s.signUp("cleo")), nil), "user.v1.UserDeleted", byNote)
}

func (s *eventStory) changesAWorkspace() {
	const id = "0190a5b4-0000-7000-8000-000000000001"
	c := newClick()
	s.apply(c, &workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: id, Slug: "acme", Title: "Acme",
		Owner: &workspacev1.Owner{Email: "dora@example.com", Name: "Dora", InitialPassword: "a long first password"},
	})
	s.expect(c, "workspace.v1.WorkspaceApplied", byNote)
	s.expect(c, "user.v1.UserRegistered", byNote)
	s.expect(c, "note.v1.NoteCreated", byNote)
	s.await()

	c = newClick()
	url, token := s.stack.UserRPC()
	call := connect.NewRequest(&workspacev1.DeleteWorkspaceRequest{WorkspaceId: id})
	maps.Copy(call.Header(), c.header())
	call.Header().Set("Authorization", "Bearer "+token)
	_, err := workspacev1connect.NewWorkspaceServiceClient(http.DefaultClient, url).DeleteWorkspace(s.ctx(), call)
	s.must(err)
	s.expect(c, "workspace.v1.WorkspaceDeleted", byNote)
	s.expect(c, "note.v1.WorkspaceCleared", byNote)
}

// typesRoutinely sends an edit as the gateway forwards it over its limit.
func (s *eventStory) typesRoutinely(id, text string) click {
	c := newClick()
	header := http.Header{"Traceparent": {"00-" + c.trace + "-" + c.span + "-00"}}
	header.Set("Tracestate", telemetry.RoutineState)
	direct := client.New(s.noteURL, nil).WithToken(s.ann.Token())
	_, err := direct.Do(s.ctx(), http.MethodPost, noteAt(id, "/changes"), header, appending(text), nil)
	s.must(err)
	return c
}

func TestRoutineTypingIsRecordedFromANotificationOrAWebhookOn(t *testing.T) {
	t.Parallel()
	s := startEventStory(t)
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)
	s.creates("/api/v1/webhooks", fields{"url": receiver.URL, "format": "json", "events": []string{"note.changed"}})
	plain, _ := s.sharesANote()
	mentioning, _ := s.sharesANote()

	key := s.typesRoutinely(plain, "!")
	s.exec("update webhook_deliveries set due_at = at")
	s.exec("update river_job set scheduled_at = now() where kind = 'send-webhook'")
	mention := s.typesRoutinely(mentioning, " [@Bob](/people/"+s.bob.User().ID+")")
	s.expect(mention, "note.v1.NotificationsChanged", byGateway)
	s.expect(mention, "note.v1.NotificationsAdded", byUser)
	s.await()
	s.collector.requirePaths(t, key.trace, []string{"note: POST webhook"})

	isWebhook := func(span trace.Span) bool { return span.Name == "POST webhook" }
	rest := slices.DeleteFunc(slices.Clone(s.collector.all()[key.trace]), isWebhook)
	if len(rest) > 0 && !onlySlow(rest) {
		t.Errorf("a routine keystroke has recorded\n%s", rest)
	}
	for id, want := range map[string]string{plain: "", mentioning: mention.trace} {
		var version struct{ TraceID string }
		if s.click(s.ann, http.MethodGet, noteAt(id, "/revisions/2"), nil, &version); version.TraceID != want {
			t.Errorf("the version names the trace %q, want %q", version.TraceID, want)
		}
	}
}
