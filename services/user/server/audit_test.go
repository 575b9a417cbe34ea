package server_test

import (
	"encoding/csv"
	"encoding/json"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/server"
)

// audited returns the log's entries that match a query, newest first, in pages of seven.
func (b *browser) audited(query string) []audit.Entry {
	b.w.t.Helper()
	var all []audit.Entry
	for cursor := ""; ; {
		var page struct {
			Items      []audit.Entry
			NextCursor *string
		}
		b.get("/api/v1/audit?limit=7&" + query + cursor).Want(http.StatusOK).Decode(&page)
		all = append(all, page.Items...)
		if page.NextCursor == nil {
			return all
		}
		cursor = "&cursor=" + *page.NextCursor
	}
}

// story describes entries in the order of time: "Ann: session.ended; …".
func story(entries []audit.Entry) string {
	lines := make([]string, len(entries))
	for i, e := range entries {
		line := e.ActorName + ": " + string(e.Action)
		for _, name := range []string{e.ObjectName, e.Details["name"], e.Details["group"], e.Details["role"], e.Details["reason"], e.Details["settings"]} {
			if name != "" {
				line += " " + name
			}
		}
		lines[len(lines)-1-i] = line
	}
	return strings.Join(lines, "\n")
}

func requireStory(t *testing.T, entries []audit.Entry, want ...string) {
	t.Helper()
	if got := story(entries); got != strings.Join(want, "\n") {
		t.Errorf("the audit log says:\n%s\nwant:\n%s", got, strings.Join(want, "\n"))
	}
}

func TestTheAuditLogSaysWhoDidWhatAndFromWhere(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")} })
	owner, ann := w.owner("default"), w.signUp("Ann")
	from := func(r *http.Request) {
		r.Header.Set("X-Forwarded-For", "203.0.113.9")
		r.Header.Set("User-Agent", "Firefox")
	}
	ann.do(http.MethodPatch, "/api/v1/me", map[string]string{"name": "Anna"}, from).Want(http.StatusOK)
	ann.patch("/api/v1/me", map[string]string{"currentPassword": password, "newPassword": "another owl of minerva"}).Want(http.StatusOK)
	w.browser("default").login("ann@example.org", password).Want(http.StatusUnauthorized)
	w.browser("default").login("nobody@example.org", password).Want(http.StatusUnauthorized)
	ann.post("/api/v1/auth/logout", nil).Want(http.StatusNoContent)
	at := "/api/v1/users/" + ann.user.ID
	owner.post(at+"/password-reset", nil).Want(http.StatusCreated)
	owner.post(at+"/deactivate", nil).Want(http.StatusNoContent)
	owner.post(at+"/deactivate", nil).Want(http.StatusNoContent) // changes nothing
	owner.post(at+"/reactivate", nil).Want(http.StatusNoContent)
	owner.do(http.MethodDelete, at, nil).Want(http.StatusNoContent)

	all := owner.audited("")
	requireStory(t, all,
		": workspace.created", ": person.joined Olga default owner", "Olga default: session.started",
		"Ann: person.joined Ann member", "Ann: session.started", "Anna: person.renamed Anna", "Anna: password.changed Anna",
		"Anna: session.refused wrong-credentials", ": session.refused wrong-credentials", "Anna: session.ended signed-out",
		"Olga default: reset.allowed Anna", "Olga default: person.deactivated Anna", "Olga default: person.reactivated Anna", "Olga default: person.deleted Anna")
	for _, e := range all {
		if e.Action == audit.PersonRenamed && (e.Address != "203.0.113.9" || e.Agent != "Firefox" || string(e.ActorID) != e.ObjectID || e.SessionID == "") {
			t.Errorf("it does not say from where: %+v", e)
		}
		if len(e.TraceID) != 32 || time.Since(e.At) > time.Minute {
			t.Errorf("%s has the trace %q and the time %s", e.Action, e.TraceID, e.At)
		}
	}
	requireStory(t, owner.audited("person="+ann.user.ID+"&action=session.refused"), "Anna: session.refused wrong-credentials")
	w.logs.RequireNoErrors(t)
}

func TestTheAuditLogKnowsWhoseAccessChanged(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann := w.owner(w.slug), w.signUp("Ann")
	begin := url.QueryEscape(time.Now().Format(time.RFC3339Nano))
	invited := owner.invite("bob@example.org")
	owner.do(http.MethodDelete, "/api/v1/invitations/"+invited.ID, nil).Want(http.StatusNoContent)
	var group struct{ ID string }
	owner.post("/api/v1/groups", map[string]any{"name": "Sales", "members": []string{ann.user.ID}}).Want(http.StatusCreated).Decode(&group)
	at := "/api/v1/groups/" + group.ID
	owner.patch(at, map[string]any{"name": "Selling"}).Want(http.StatusOK)
	owner.patch(at, map[string]any{"name": "Selling"}).Want(http.StatusOK) // changes nothing
	owner.patch(at, map[string]any{"remove": []string{ann.user.ID}}).Want(http.StatusOK)
	owner.do(http.MethodDelete, at, nil).Want(http.StatusNoContent)
	var token struct{ ID, Token string }
	ann.post("/api/v1/me/tokens", map[string]any{"name": "Backup", "scope": "read", "expiresInDays": 1}).Want(http.StatusCreated).Decode(&token)
	ann.do(http.MethodDelete, "/api/v1/me/tokens/"+token.ID, nil).Want(http.StatusNoContent)
	settings := wanted(w.workspaceID(w.slug), w.slug)
	settings.Title = "Renamed"
	w.mustApply(settings)
	w.mustApply(settings) // changes nothing

	olga := "Olga " + w.slug
	requireStory(t, owner.audited("from="+begin),
		olga+": invitation.created", olga+": invitation.deleted",
		olga+": group.created Sales", olga+": member.added Sales Ann", olga+": group.changed Selling",
		olga+": member.removed Selling Ann", olga+": group.deleted Selling",
		"Ann: token.created", "Ann: token.ended", ": workspace.changed title")
	if text := string(owner.get("/api/v1/audit").Body); strings.Contains(text, "bob@") || strings.Contains(text, token.Token) {
		t.Errorf("it has an address or a token: %s", text)
	}
}

func TestTheAuditLogContainsPublicLinks(t *testing.T) {
	t.Parallel()
	w, _, ann := startWithNote(t)
	made := ann.createLink(nil)
	ann.endLink(made.ID).Want(http.StatusNoContent)
	found := w.owner("default").audited("person=" + ann.user.ID)
	requireStory(t, found, "Ann: person.joined Ann member", "Ann: session.started", "Ann: link.created", "Ann: link.ended")
	if e := found[0]; e.ObjectID != noteID || e.Details["link"] != made.ID {
		t.Errorf("the entry %+v", e)
	}
	if strings.Contains(w.logs.String(), made.secret()) {
		t.Error("the log has the link's secret")
	}
}

func TestTheAuditLogKnowsWhoCameFromTheIdentityProvider(t *testing.T) {
	t.Parallel()
	p := startProvider(t)
	w := startWorld(t, p.using())
	owner := w.owner("default")
	begin := url.QueryEscape(time.Now().Format(time.RFC3339Nano))
	w.browser("default").visit().mustSignIn(p)
	ann := w.browser("default").visit().mustSignIn(p) // the account is linked already
	owner.post("/api/v1/users/"+ann.user.ID+"/deactivate", nil).Want(http.StatusNoContent)
	w.browser("default").visit().refused(p, "person-deactivated")
	p.Set(func() { p.Account.Verified = false })
	w.browser("default").visit().refused(p, "email-not-verified")
	requireStory(t, owner.audited("from="+begin),
		"Ann: person.joined Ann member", "Ann: session.started", "Ann: account.linked Ann", "Ann: session.started",
		"Olga default: person.deactivated Ann", "Ann: session.refused person-deactivated", ": session.refused email-not-verified")
}

// notesTrace is the trace of everything that the outbox of notes publishes.
var notesTrace = trace.TraceID{7, 7, 7} //nolint:gochecknoglobals // a constant

// notes is the note service's outbox. It publishes to the stream NOTE.
func (w *world) notes() func(...proto.Message) {
	db := pgtest.New(w.t, outbox.Migrations)
	out := outbox.New(db.DB, w.nats.Bus(w.t, "note", telemetry.Discard()), outbox.Config{Stream: event.StreamNote, Source: "note"}, telemetry.Discard())
	servicetest.Start(w.t, out)
	in := w.workspaceID("default")
	ctx := trace.ContextWithSpanContext(w.t.Context(), trace.NewSpanContext(trace.SpanContextConfig{TraceID: notesTrace, SpanID: trace.SpanID{1}, TraceFlags: trace.FlagsSampled}))
	return func(messages ...proto.Message) {
		w.t.Helper()
		err := db.DB.InWorkspace(ctx, in, func(tx *gorm.DB) error {
			for _, m := range messages {
				e, err := event.New(in, in, m)
				if err != nil {
					return err
				}
				if err := out.Append(tx, e); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			w.t.Fatal(err)
		}
	}
}

func TestTheAuditLogContainsWhatPeopleDoWithNotes(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, ann, bob := w.owner("default"), w.signUp("Ann"), w.signUp("Bob")
	note, session, program := newID(t), sessionOf(t, ann), ann.createToken("write")
	w.mustExchange(ann.place().ID, program.Token)
	w.notes()(
		&notev1.NoteChanged{NoteId: note, ActorId: ann.user.ID},
		&notev1.NoteAudited{NoteId: note, Action: "note.shared", ActorId: ann.user.ID, SessionId: session, PersonId: bob.user.ID, Role: "editor"},
		&notev1.NoteAudited{NoteId: note, Action: "note.shared", ActorId: ann.user.ID, SessionId: session, GroupId: w.workspaceID("default"), Role: "viewer"},
		&notev1.NoteAudited{NoteId: note, Action: "note.unshared", ActorId: ann.user.ID, SessionId: newID(t), PersonId: newID(t)},
		&notev1.NoteAudited{NoteId: note, Action: "note.deleted"},
		&notev1.NoteAudited{NoteId: note, Action: "note.trashed", ActorId: ann.user.ID, SessionId: program.ID},
	)
	var found []audit.Entry
	servicetest.Eventually(t, "the last entry", func() bool {
		found = slices.DeleteFunc(owner.audited(""), func(e audit.Entry) bool { return e.ObjectKind != audit.Note })
		return len(found) == 5
	})
	requireStory(t, found, "Ann: note.shared Bob editor", "Ann: note.shared everybody viewer", "Ann: note.unshared", ": note.deleted", "Ann: note.trashed")
	if trashed := found[0]; trashed.Address != "203.0.113.9" {
		t.Errorf("by a program: %+v", trashed)
	}
	if shared := found[4]; shared.ObjectID != note || shared.Address != "127.0.0.1" || shared.Agent == "" || shared.SessionID != session || shared.TraceID != notesTrace.String() {
		t.Errorf("shared: %+v", shared)
	}
	if elsewhere := found[2]; elsewhere.Address != "" || elsewhere.SessionID == "" {
		t.Errorf("from an unknown session: %+v", elsewhere)
	}
	w.logs.RequireNoErrors(t)
}

func sessionOf(t *testing.T, b *browser) string {
	t.Helper()
	var open struct{ Items []struct{ ID string } }
	b.get("/api/v1/me/sessions").Want(http.StatusOK).Decode(&open)
	return open.Items[0].ID
}

func TestTheDownloadTheListAndTheLogSayTheSame(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner := w.owner(w.slug)
	for _, name := range []string{"=1+1", "@SUM(A1)", "Ann"} {
		b := w.browser(w.slug)
		b.post("/api/v1/auth/register", map[string]string{"email": newID(t) + "@example.org", "name": name, "password": password}).Want(http.StatusCreated)
	}
	listed := owner.audited("")

	file := owner.get("/api/v1/audit/download?format=jsonl").Want(http.StatusOK)
	lines := strings.Split(strings.TrimSpace(string(file.Body)), "\n")
	if len(lines) != len(listed)+1 || !strings.Contains(lines[0], `"audit.downloaded"`) {
		t.Fatalf("%d lines for %d entries, and one about the download: %s", len(lines), len(listed), lines[0])
	}
	for i, line := range lines[1:] {
		want, _ := json.Marshal(listed[i])
		if line != string(want) {
			t.Errorf("downloaded %s, listed %s", line, want)
		}
		if !strings.Contains(w.logs.String(), `"msg":"audit","service":"user","audit":`+line) {
			t.Errorf("not logged: %s", line)
		}
	}

	table := owner.get("/api/v1/audit/download?action=person.joined").Want(http.StatusOK)
	rows, err := csv.NewReader(strings.NewReader(string(table.Body))).ReadAll()
	if err != nil || len(rows) != 5 || rows[0][0] != "id" {
		t.Fatalf("%v in %s", err, table.Body)
	}
	for i, want := range []string{"Ann", "'@SUM(A1)", "'=1+1", "Olga " + w.slug} {
		if got := rows[i+1][8]; got != want {
			t.Errorf("the table has the name %q, want %q", got, want)
		}
	}
	if kind := table.Header.Get("Content-Disposition"); kind != `attachment; filename="audit.csv"` {
		t.Errorf("the browser would not save it: %s", kind)
	}
}

func TestOnlyTheOwnerReadsTheAuditLog(t *testing.T) {
	t.Parallel()
	w, acme := newWorkspace(t), newSlug()
	owner, ann := w.owner(w.slug), w.signUp("Ann")
	for _, path := range []string{"/api/v1/audit", "/api/v1/audit/download"} {
		ann.get(path).Problem(http.StatusForbidden, "owner-only")
		w.browser(w.slug).get(path).Problem(http.StatusUnauthorized, "unauthenticated")
		for query, code := range map[string]string{
			"from=yesterday": "invalid-from", "to=2026-13-01T00:00:00Z": "invalid-to", "person=ann": "invalid-person", "person=" + strings.ToUpper(newID(t)): "invalid-person",
			"action=note.read": "invalid-action", "action=": "invalid-action", "from=&from=": "repeated-parameter",
		} {
			owner.get(path+"?"+query).Problem(http.StatusBadRequest, code)
		}
	}
	owner.get("/api/v1/audit/download?format=xlsx").Problem(http.StatusBadRequest, "invalid-format")
	owner.get("/api/v1/audit?limit=0").Problem(http.StatusBadRequest, "invalid-limit")

	var page struct{ NextCursor string }
	owner.get("/api/v1/audit?limit=1").Want(http.StatusOK).Decode(&page)
	owner.get("/api/v1/audit?limit=2&cursor=" + page.NextCursor).Want(http.StatusOK)
	owner.get("/api/v1/audit?action=note.shared&cursor="+page.NextCursor).Problem(http.StatusBadRequest, "invalid-cursor")
	owner.get("/api/v1/users?cursor="+page.NextCursor).Problem(http.StatusBadRequest, "invalid-cursor")
	w.apply(acme)
	if got := story(w.owner(acme).audited("")); strings.Contains(got, "Ann") || !strings.Contains(got, "Olga "+acme) {
		t.Errorf("the other workspace's log says\n%s", got)
	}
}

func TestTheAuditLogStaysOutOfTheServicesLog(t *testing.T) {
	t.Parallel()
	w := startWorld(t, func(c *server.Config) { c.AuditLog = false })
	if w.owner("default").audited(""); w.logs.Line(`"audit":`) != "" {
		t.Errorf("although AUDIT_LOG is false, it says %s", w.logs.Line(`"audit":`))
	}
}
