package server_test

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/proto"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/server"
)

const pushPath = "/api/v1/me/push"

// device is a browser that has subscribed at a push service. It decrypts what it gets as RFC 8291 says.
type device struct {
	t        testing.TB
	service  *httptest.Server
	private  *ecdh.PrivateKey
	auth     []byte
	messages chan pushed

	mu     sync.Mutex
	status int
}

type pushed struct {
	ID, Text string
	header   http.Header
	size     int
}

func startDevice(t testing.TB) *device {
	t.Helper()
	private, err := ecdh.P256().GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	d := &device{t: t, private: private, auth: make([]byte, 16), messages: make(chan pushed, 100), status: http.StatusCreated}
	_, _ = rand.Read(d.auth)
	d.service = httptest.NewServer(d)
	t.Cleanup(d.service.Close)
	return d
}

func (d *device) answer(status int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.status = status
}

func (d *device) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	d.mu.Lock()
	defer d.mu.Unlock()
	body, _ := io.ReadAll(r.Body)
	got := pushed{header: r.Header, size: len(body)}
	if err := json.Unmarshal(d.decrypt(body), &got); err != nil {
		d.t.Errorf("not a message: %v", err)
	}
	d.messages <- got
	w.WriteHeader(d.status)
	_, _ = io.WriteString(w, "BadJwtToken for "+r.URL.Path)
}

func (d *device) decrypt(body []byte) []byte {
	derive := func(secret, salt []byte, info string, length int) []byte {
		key, err := hkdf.Key(sha256.New, secret, salt, info, length)
		if err != nil {
			d.t.Error(err)
		}
		return key
	}
	salt, length := body[:16], int(body[20])
	sender, err := ecdh.P256().NewPublicKey(body[21 : 21+length])
	if err != nil {
		d.t.Error(err)
		return nil
	}
	shared, err := d.private.ECDH(sender)
	if err != nil {
		d.t.Error(err)
	}
	secret := derive(shared, d.auth, "WebPush: info\x00"+string(d.private.PublicKey().Bytes())+string(sender.Bytes()), 32)
	block, _ := aes.NewCipher(derive(secret, salt, "Content-Encoding: aes128gcm\x00", 16))
	box, _ := cipher.NewGCM(block)
	text, err := box.Open(nil, derive(secret, salt, "Content-Encoding: nonce\x00", 12), body[21+length:], nil)
	if err != nil {
		d.t.Errorf("decrypt: %v", err)
	}
	return []byte(strings.TrimRight(string(text), "\x00\x02"))
}

func (d *device) subscription() map[string]string {
	return map[string]string{
		"endpoint": d.service.URL + "/send/1", "p256dh": base64.RawURLEncoding.EncodeToString(d.private.PublicKey().Bytes()), "auth": base64.RawURLEncoding.EncodeToString(d.auth),
	}
}

func (d *device) next() pushed {
	d.t.Helper()
	select {
	case m := <-d.messages:
		return m
	case <-time.After(timeout):
		d.t.Fatal("no push")
		return pushed{}
	}
}

// unread simulates a note service in which some notifications are unread.
type unread struct {
	notev1connect.UnimplementedNotificationServiceHandler
	kinds sync.Map // id → kind
	quote string   // where the workspace allows it

	tasksDue bool
}

func (u *unread) GetUnreadNotification(_ context.Context, r *connect.Request[notev1.GetUnreadNotificationRequest]) (*connect.Response[notev1.Notification], error) {
	kind, found := u.kinds.Load(r.Msg.GetNotificationId())
	if !found {
		return nil, errs.NotFound("notification-not-found", "There is none.")
	}
	return connect.NewResponse(&notev1.Notification{
		Kind: kind.(string), ActorName: "Bob", Quote: u.quote, TasksDue: u.tasksDue,
	}), nil
}

// CountUnreadNotifications counts for everybody.
func (u *unread) CountUnreadNotifications(context.Context, *connect.Request[notev1.CountUnreadNotificationsRequest]) (*connect.Response[notev1.UnreadNotifications], error) {
	count := int32(0)
	u.kinds.Range(func(any, any) bool { count++; return true })
	res := &notev1.UnreadNotifications{Count: count}
	if u.quote != "" {
		res.Quotes = []string{u.quote, "Other"}
	}
	return connect.NewResponse(res), nil
}

// pushWorld has a note service that notifies people.
type pushWorld struct {
	*world
	unread *unread
	say    func(...proto.Message)
	// last is told after all others, so that a test knows when nothing more comes.
	last   *browser
	device *device
}

func startWithNotifications(t *testing.T, changes ...change) *pushWorld {
	t.Helper()
	w := &pushWorld{unread: &unread{}}
	w.world = startWorld(t, append(changes, func(c *server.Config) { c.PushServices = []string{"127.0.0.1"} }, noteService(t, func(s *rpc.Server) {
		s.Mount(notev1connect.NewNotificationServiceHandler(w.unread, s.Options()...))
		s.Allow("user", notev1connect.NotificationServiceGetUnreadNotificationProcedure, notev1connect.NotificationServiceCountUnreadNotificationsProcedure)
	}))...)
	w.owner("default").admit("open").Want(http.StatusOK) // also with a public URL
	w.say, w.last, w.device = w.notes(), w.signUp("Zoe"), startDevice(t)
	w.last.do(http.MethodPut, pushPath, w.device.subscription()).Want(http.StatusNoContent)
	return w
}

// tell notifies a person. Without a kind, the notification is read already.
func (w *pushWorld) tell(kind string, who *browser) (id string) {
	w.t.Helper()
	if id = newID(w.t); kind != "" {
		w.unread.kinds.Store(id, kind)
	}
	w.say(&notev1.NotificationsAdded{Added: []*notev1.NotificationsAdded_Added{{NotificationId: id, PersonId: who.user.ID}}})
	return id
}

// awaitPushes waits until everybody has been told.
func (w *pushWorld) awaitPushes() {
	w.t.Helper()
	w.tell("share", w.last)
	w.device.next()
	servicetest.Eventually(w.t, "no push", func() bool {
		return w.db.Count(w.t, "select count(*) from river_job where kind = 'push' and finalized_at is null") == 0
	})
}

// requireNoMore fails if d got more than the test has read.
func (w *pushWorld) requireNoMore(d *device) {
	w.t.Helper()
	w.awaitPushes()
	if len(d.messages) > 0 {
		w.t.Errorf("more: %+v", d.next())
	}
}

func TestABrowserThatWantsToIsToldOfNotifications(t *testing.T) {
	t.Parallel()
	w := startWithNotifications(t)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	phone := startDevice(t)
	var state struct {
		Key        string
		Subscribed bool
	}
	ann.get(pushPath).Want(http.StatusOK).Decode(&state)
	if key, err := base64.RawURLEncoding.DecodeString(state.Key); state.Subscribed || err != nil || len(key) != 65 {
		t.Errorf("at first: %+v", state)
	}
	w.tell("share", ann) // nobody to tell
	w.awaitPushes()      // before somebody subscribes
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	first := state.Key
	if ann.get(pushPath).Want(http.StatusOK).Decode(&state); !state.Subscribed || state.Key != first {
		t.Errorf("afterwards: %+v, and the key was %s", state, first)
	}

	w.tell("", ann) // read already, or no longer visible
	id := w.tell("mention", ann)
	got := phone.next()
	if got.ID != id || got.Text != "Bob mentioned you" || got.header.Get("Topic") != strings.ReplaceAll(id, "-", "") || !strings.HasSuffix(got.header.Get("Authorization"), "k="+state.Key) {
		t.Errorf("got %+v", got)
	}
	w.tell("mention", bob)
	w.requireNoMore(phone)

	ann.do(http.MethodDelete, pushPath, nil).Want(http.StatusNoContent)
	w.tell("reply", ann)
	w.awaitPushes()
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	w.tell("request", ann)
	if got := phone.next(); got.Text != "Bob asks to see a note of yours" {
		t.Errorf("after a pause: %+v", got)
	}
	ann.post("/api/v1/auth/logout", nil).Want(http.StatusNoContent)
	w.tell("share", ann)
	w.requireNoMore(phone)
}

func TestAPushServiceThatFailsIsAskedAgainAndOneThatRefusesIsNot(t *testing.T) {
	t.Parallel()
	w := startWithNotifications(t)
	ann := w.signUp("Ann")
	phone := startDevice(t)
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	phone.answer(http.StatusServiceUnavailable)
	id := w.tell("comment", ann)
	phone.next()
	failures := func(n int) {
		t.Helper()
		servicetest.Eventually(t, "a word in the log", func() bool { return strings.Count(w.logs.String(), "web push not sent yet") == n })
	}
	failures(1)
	phone.answer(http.StatusGone)
	w.clock.Move(2 * time.Minute)
	if got := phone.next(); got.ID != id {
		t.Errorf("again: %+v", got)
	}
	servicetest.Eventually(t, "the end of the subscription", func() bool {
		return w.db.Count(t, "select count(*) from push_subscriptions") == 1 // of w.last
	})
	if strings.Contains(w.logs.String(), "/send/1") {
		t.Error("the log has the secret address")
	}

	phone.answer(http.StatusServiceUnavailable)
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	w.tell("comment", ann)
	phone.next()
	failures(2)
	w.clock.Move(11 * time.Minute)
	phone.next()
	w.requireNoMore(phone) // given up: it is no news any more
}

func TestASubscriptionOutlivesARefusalThatMayBeOurFault(t *testing.T) {
	t.Parallel()
	w := startWithNotifications(t)
	ann := w.signUp("Ann")
	phone := startDevice(t)
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	for _, status := range []int{http.StatusBadRequest, http.StatusForbidden, http.StatusRequestEntityTooLarge, http.StatusNotFound} {
		phone.answer(status)
		w.tell("comment", ann)
		phone.next()
		w.awaitPushes()
	}
	if logs := w.logs.String(); strings.Count(logs, "BadJwtToken") != 3 || strings.Contains(logs, "/send/1") {
		t.Errorf("the log should have three reasons, and not the secret address:\n%s", logs)
	}
	if left := w.db.Count(t, "select count(*) from push_subscriptions"); left != 1 { // of w.last
		t.Errorf("%d subscriptions after 404", left)
	}
}

func TestEveryPushServiceAcceptsTheSizeAndTheContact(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWithNotifications(t, office.settings, func(c *server.Config) {
		c.Mail.From, c.PublicURL = "Noteworks <n@example.org>", "http://notes.example.org"
	})
	w.unread.quote = strings.Repeat("<", 1000) // six bytes each in JSON
	ann := w.signUp("Ann")
	phone := startDevice(t)
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	w.tell("mention", ann)
	got := phone.next()
	if base64.StdEncoding.EncodedLen(got.size) > 4096 || !strings.HasSuffix(got.Text, "<<…") {
		t.Errorf("%d bytes with %q", got.size, got.Text)
	}
	claims, _ := base64.RawURLEncoding.DecodeString(strings.Split(got.header.Get("Authorization"), ".")[1])
	if !strings.Contains(string(claims), `"mailto:n@example.org"`) {
		t.Errorf("claims: %s", claims)
	}
}

func TestASubscriptionIsCheckedBeforeAnythingIsSentThere(t *testing.T) {
	t.Parallel()
	w := startWithNotifications(t)
	ann := w.signUp("Ann")
	phone := startDevice(t)
	for field, values := range map[string][]string{
		"endpoint": {"", "x", "https://example.org/", "http://localhost/", "https://127.0.0.1.example.org/", "https://u@127.0.0.1/", "ftp://127.0.0.1/"},
		"p256dh":   {"", "x", strings.Repeat("A", 87)},
		"auth":     {"", "AAAA"},
	} {
		for _, value := range values {
			wrong := phone.subscription()
			wrong[field] = value
			ann.do(http.MethodPut, pushPath, wrong).Problem(http.StatusBadRequest, "invalid-subscription")
		}
	}
	off := newWorkspace(t)
	cyd := off.signUp("Cyd")
	cyd.do(http.MethodPut, pushPath, phone.subscription()).Problem(http.StatusConflict, "no-push")
}

func TestAReminderIsNotSentToWhoHasReadOrLostEverythingMeanwhile(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWithNotifications(t, office.settings)
	ann := w.signUp("Ann")
	w.say(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 1})
	servicetest.Eventually(t, "the reminder", func() bool { return strings.Contains(w.logs.String(), "reminder not needed any more") })
	w.requireNoMail()
	w.tell("share", ann)
	w.say(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 1})
	if got := office.next(); got.subject != "One unread notification in The default" || len(office.letters) > 0 {
		t.Errorf("got %+v and %d more", got, len(office.letters))
	}
}

func TestMessagesQuoteNotesWhereTheNoteServiceGivesTheText(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWithNotifications(t, office.settings)
	w.unread.quote = "Plan: Is that sure?"
	ann := w.signUp("Ann")
	phone := startDevice(t)
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	w.tell("mention", ann)
	if got := phone.next(); got.Text != "Bob mentioned you – Plan: Is that sure?" {
		t.Errorf("push: %+v", got)
	}
	w.say(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 1})
	if got := office.next(); !strings.HasPrefix(got.text, "- Plan: Is that sure?\n- Other\n\nSomebody mentioned you") {
		t.Errorf("mail: %+v", got)
	}
}

func TestAReminderOfTasksHasItsOwnWordsInPushAndMail(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWithNotifications(t, office.settings)
	w.unread.tasksDue = true
	ann := w.signUp("Ann")
	phone := startDevice(t)
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	w.tell("mention", ann)
	if got := phone.next(); got.Text != "Tasks in a note are due today" {
		t.Errorf("push: %+v", got)
	}
	w.say(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 2, TasksDue: true})
	got := office.next()
	if !strings.HasPrefix(got.text, "Your tasks in 2 notes are due today:\n\nhttp://localhost:8080/tasks\n") {
		t.Errorf("mail: %+v", got)
	}
}

func TestAFollowersEmailLeadsToTheChangesAlsoAfterSigningOut(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	ann, id := w.signUp("Ann"), newID(t)
	w.db.Exec(t, "delete from sessions")
	w.notes()(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 1, ChangesId: id})
	got := office.next()
	if got.subject != "Changes in The default" || !strings.Contains(got.text, "http://localhost:8080/inbox/"+id+"\n") {
		t.Errorf("mail: %+v", got)
	}
}

func TestASuspendedOrReleasedWorkspaceSendsNoMailAndNoPush(t *testing.T) {
	t.Parallel()
	for name, closed := range map[string]string{
		"suspended": `policy = '{"suspended": true}'`,
		"released":  "released_at = now()",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			office := startPostOffice(t, "127.0.0.1:0")
			w := startWithNotifications(t, office.settings)
			w.db.Exec(t, "update workspaces set "+closed)
			w.tell("mention", w.last)
			w.say(&notev1.NotificationsMissed{PersonId: w.last.user.ID, Count: 1})
			const done = "select count(*) from river_job where kind in ('push', 'send-mail') and state = 'completed'"
			w.db.Await(t, done, 2)
			if mails, pushes := len(office.letters)+w.waitingMail(), len(w.device.messages); mails+pushes > 0 {
				t.Errorf("%d e-mails, %d pushes", mails, pushes)
			}
		})
	}
}
