package server_test

import (
	"fmt"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http"
	netmail "net/mail"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/server"
)

// postOffice is a real SMTP server that keeps what it gets.
type postOffice struct {
	t       *testing.T
	address string
	letters chan letter
}

type letter struct {
	to, subject, text, greeting string
	header                      netmail.Header
}

func startPostOffice(t *testing.T, address string) *postOffice {
	t.Helper()
	l, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	o := &postOffice{t: t, address: l.Addr().String(), letters: make(chan letter, 100)}
	s := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) { return &delivery{office: o, greeting: c.Hostname()}, nil }))
	s.Domain, s.EnableSMTPUTF8 = "mail.test", true
	go func() { _ = s.Serve(l) }()
	t.Cleanup(func() { _ = s.Close() })
	return o
}

// settings make the service send its mail to o.
func (o *postOffice) settings(c *server.Config) {
	_, port, _ := net.SplitHostPort(o.address)
	c.Mail.Host, c.Mail.From, c.Mail.TLS = "127.0.0.1", "noteworks@example.org", "none"
	_, _ = fmt.Sscan(port, &c.Mail.Port)
}

func (o *postOffice) next() letter {
	o.t.Helper()
	select {
	case l := <-o.letters:
		return l
	case <-time.After(timeout):
		o.t.Fatal("no mail")
		return letter{}
	}
}

type delivery struct {
	office       *postOffice
	to, greeting string
}

func (d *delivery) Reset()                               {}
func (d *delivery) Logout() error                        { return nil }
func (d *delivery) Mail(string, *smtp.MailOptions) error { return nil }

func (d *delivery) Rcpt(to string, _ *smtp.RcptOptions) error {
	if strings.HasPrefix(to, "refused@") {
		return &smtp.SMTPError{Code: 550, Message: "no such person"}
	}
	if strings.HasSuffix(to, "@elsewhere.example") {
		return &smtp.SMTPError{Code: 554, EnhancedCode: smtp.EnhancedCode{5, 7, 1}, Message: "<" + to + ">: Relay access denied"}
	}
	d.to = to
	return nil
}

func (d *delivery) Data(r io.Reader) error {
	m, err := netmail.ReadMessage(r)
	if err != nil {
		return err
	}
	text, err := io.ReadAll(quotedprintable.NewReader(m.Body))
	if err != nil {
		return err
	}
	subject, err := (&mime.WordDecoder{}).DecodeHeader(m.Header.Get("Subject"))
	d.office.letters <- letter{d.to, subject, strings.ReplaceAll(string(text), "\r\n", "\n"), d.greeting, m.Header}
	return err
}

var link = regexp.MustCompile(`http://\S+`)

func TestAForgottenPasswordIsReplacedByALinkInAnEmail(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	ann := w.signUp("Ann")
	stranger := w.browser("default")
	for _, email := range []string{"nobody@example.org", " ANN@example.org"} {
		stranger.post("/api/v1/auth/send-password-reset", map[string]string{"email": email}).Want(http.StatusAccepted)
	}
	got := office.next()
	if got.to != "ann@example.org" || got.subject != "New password for The default" ||
		strings.Count(got.text, "\n") > 8 {
		t.Errorf("got %+v", got)
	}
	_, code, _ := strings.Cut(link.FindString(got.text), "http://localhost:8080/reset-password#reset=")
	stranger.post("/api/v1/auth/reset-password", map[string]string{"code": code, "password": "another owl of minerva"}).Want(http.StatusOK)
	ann.get("/api/v1/me").Problem(http.StatusUnauthorized, "session-ended")
	w.requireNoMail()
	if len(office.letters) > 0 {
		t.Errorf("more mail: %+v", office.next())
	}
	stranger.post("/api/v1/auth/send-password-reset", map[string]string{"email": "x"}).Problem(http.StatusBadRequest, "invalid-email")
}

func TestWhoDoesNotReadNotificationsGetsAnEmailUnlessTheyStopIt(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	ann, bob := w.signUp("Ann"), w.signUp("Bob")
	say := w.notes()
	say(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 2}, &notev1.NotificationsMissed{PersonId: newID(t), Count: 1})
	got := office.next()
	if got.to != "ann@example.org" || got.subject != "2 unread notifications in The default" ||
		!strings.Contains(got.text, "http://localhost:8080/inbox") {
		t.Errorf("got %+v", got)
	}
	var me struct{ NotificationMail bool }
	ann.do(http.MethodPatch, "/api/v1/me", map[string]any{"notificationMail": false, "name": ""}).Want(http.StatusBadRequest)
	if ann.get("/api/v1/me").Want(http.StatusOK).Decode(&me); !me.NotificationMail {
		t.Error("a refused change turned the e-mails off")
	}
	ann.do(http.MethodPatch, "/api/v1/me", map[string]bool{"notificationMail": false}).Want(http.StatusOK)
	if ann.get("/api/v1/me").Want(http.StatusOK).Decode(&me); me.NotificationMail {
		t.Error("it is not saved")
	}
	say(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 1}, &notev1.NotificationsMissed{PersonId: bob.user.ID, Count: 1})
	if got := office.next(); got.to != "bob@example.org" {
		t.Errorf("got %+v", got)
	}
	w.requireNoMail()
	if len(office.letters) > 0 {
		t.Errorf("more mail: %+v", office.next())
	}
}

// requireNoMail waits until no mail is in the database.
func (w *world) requireNoMail() {
	w.t.Helper()
	servicetest.Eventually(w.t, "all mail to be gone", func() bool { return w.waitingMail() == 0 })
}

func (w *world) waitingMail() (n int) {
	w.t.Helper()
	if err := w.db.Superuser.QueryRow(w.t.Context(), "select count(*) from mail").Scan(&n); err != nil {
		w.t.Fatal(err)
	}
	return n
}

func TestAnInvitationGoesOutInTheLanguageOfTheRequest(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	owner := w.owner("default")
	var made struct {
		Code string
		Sent bool
	}
	owner.do(http.MethodPost, "/api/v1/invitations", map[string]string{"email": "bob@example.org"}, func(r *http.Request) {
		r.Header.Set("Accept-Language", "de-AT,de;q=0.9,en;q=0.8")
	}).Want(http.StatusCreated).Decode(&made)
	got := office.next()
	if !made.Sent || got.to != "bob@example.org" || got.subject != "Einladung zu The default" ||
		!strings.Contains(got.text, "Olga default lädt dich ein") {
		t.Errorf("%+v, got %+v", made, got)
	}
	if want := "http://localhost:8080/sign-up#invitation=" + made.Code; link.FindString(got.text) != want {
		t.Errorf("the link is %s, want %s", link.FindString(got.text), want)
	}
}

func TestALinkForAForgottenPasswordGoesOutInTheLanguageOfTheRequest(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	w.signUp("Ann")
	stranger := w.browser("default")
	stranger.do(http.MethodPost, "/api/v1/auth/send-password-reset", map[string]string{"email": "ann@example.org"}, func(r *http.Request) {
		r.Header.Set("Accept-Language", "de-CH,en;q=0.8")
	}).Want(http.StatusAccepted)
	got := office.next()
	if got.subject != "Neues Passwort für The default" || !strings.Contains(got.text, "ein neues Passwort wählen") {
		t.Errorf("got %+v", got)
	}
	_, code, _ := strings.Cut(link.FindString(got.text), "/reset-password#reset=")
	stranger.post("/api/v1/auth/reset-password", map[string]string{"code": code, "password": "another owl of minerva"}).Want(http.StatusOK)
}

func TestMailWaitsEncryptedForItsServerAndIsDroppedAfterADay(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings, func(c *server.Config) {
		c.Mail.Port = 1 // nobody listens there
		c.SigningKeysSecret = "0123456789abcdef0123456789abcdef"
	})
	owner := w.owner("default")
	owner.post("/api/v1/invitations", map[string]string{"email": "bob@example.org"}).Want(http.StatusCreated)
	servicetest.Eventually(t, "an attempt", func() bool { return strings.Contains(w.logs.String(), "e-mail not sent yet") })
	var readable int
	if err := w.db.Superuser.QueryRow(t.Context(), "select count(*) from mail where position('bob'::bytea in body) > 0 or position('http'::bytea in body) > 0").Scan(&readable); err != nil || readable != 0 || w.waitingMail() != 1 {
		t.Errorf("%d readable of %d, %v", readable, w.waitingMail(), err)
	}
	w.clock.Move(25 * time.Hour)
	w.requireNoMail()
	if log := w.logs.String(); !strings.Contains(log, "e-mail dropped") || strings.Contains(log, "bob@example.org") {
		t.Errorf("the log is %s", log)
	}
}

func TestMailToARefusedAddressIsDroppedAtOnce(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	w.owner("default").post("/api/v1/invitations", map[string]string{"email": "refused@example.org"}).Want(http.StatusCreated)
	w.requireNoMail()
	if log := w.logs.String(); strings.Contains(log, "refused@example.org") {
		t.Errorf("the log names the address: %s", log)
	}
}

func TestWithoutAMailServerTheOwnersLinkIsTheWay(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	w.browser("default").post("/api/v1/auth/send-password-reset", map[string]string{"email": "ann@example.org"}).Problem(http.StatusConflict, "no-mail")
	owner := w.owner("default")
	owner.post("/api/v1/invitations", map[string]string{"email": "bob@example.org"}).Want(http.StatusCreated)
	owner.post("/api/v1/users/"+ann.user.ID+"/password-reset", nil).Want(http.StatusCreated)
	if n := w.waitingMail(); n != 0 {
		t.Errorf("%d messages wait for ever", n)
	}
}

func TestNobodyFillsAMailbox(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	w.signUp("Ann")
	for _, email := range []string{"ann@example.org", "nobody@example.org"} {
		for i := range 4 {
			a := w.browser("default").post("/api/v1/auth/send-password-reset", map[string]string{"email": email})
			if i < 3 {
				a.Want(http.StatusAccepted)
			} else {
				a.Problem(http.StatusTooManyRequests, "rate-limited")
			}
		}
	}
}

func TestEachWrongMailSettingIsNamed(t *testing.T) {
	t.Parallel()
	for wrong, value := range map[string]string{"SMTP_FROM": "nobody", "SMTP_PORT": "0", "SMTP_TLS": "maybe", "SMTP_USER": "noteworks", "SMTP_PASSWORD": "secret-of-the-mail"} {
		settings := enough()
		settings["SMTP_HOST"], settings["SMTP_FROM"] = "mail.example.org", "noteworks@example.org"
		settings[wrong] = value
		named := strings.Replace(wrong, "SMTP_USER", "SMTP_PASSWORD", 1)
		if err := server.Run(t.Context(), config.Map(settings), io.Discard); err == nil || !strings.Contains(err.Error(), named) || strings.Contains(err.Error(), "secret-of-the-mail") {
			t.Errorf("%s=%s: %v", wrong, value, err)
		}
	}
}

func TestMailThatTheServerDoesNotRelayIsKept(t *testing.T) {
	t.Parallel()
	w := startWorld(t, startPostOffice(t, "127.0.0.1:0").settings)
	w.owner("default").post("/api/v1/invitations", map[string]string{"email": "ann@elsewhere.example"}).Want(http.StatusCreated)
	servicetest.Eventually(t, "the reason in the log", func() bool { return strings.Contains(w.logs.String(), "5.7.1 <…>") })
	if log := w.logs.String(); strings.Contains(log, "ann@elsewhere") || strings.Contains(log, "e-mail dropped") || !strings.Contains(log, "Relay access denied") {
		t.Errorf("the log is %s", log)
	}
}

func TestTheOwnerSendsATestMail(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWorld(t, office.settings)
	w.signUp("Ann").post("/api/v1/checks/mail", nil).Problem(http.StatusForbidden, "owner-only")
	var got check
	if w.owner("default").post("/api/v1/checks/mail", nil).Want(http.StatusOK).Decode(&got); !got.Works {
		t.Fatalf("%+v", got)
	}
	l := office.next()
	if l.to != ownerEmail("default") || l.greeting != "example.org" || !strings.HasSuffix(l.header.Get("Message-ID"), "@example.org>") || l.header.Get("Auto-Submitted") == "" {
		t.Errorf("%+v", l)
	}

	w = startWorld(t, office.settings, func(c *server.Config) { c.Mail.TLS = "starttls" })
	if w.owner("default").post("/api/v1/checks/mail", nil).Want(http.StatusOK).Decode(&got); got.Works || !strings.Contains(got.Said, "STARTTLS") || !strings.Contains(got.Changes[0], "SMTP_TLS") {
		t.Errorf("%+v", got)
	}
}
