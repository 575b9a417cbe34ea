package smtp

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
	gomail "github.com/wneessen/go-mail"

	"noteworks.dev/services/user/internal/mail"
)

// boaster offers ways to sign in, of which only the last one works.
type boaster struct{ offers []string }

func (boaster) Reset()                               {}
func (boaster) Logout() error                        { return nil }
func (boaster) Mail(string, *smtp.MailOptions) error { return nil }
func (boaster) Rcpt(string, *smtp.RcptOptions) error { return nil }
func (boaster) Data(io.Reader) error                 { return nil }
func (b boaster) AuthMechanisms() []string           { return b.offers }

func (b boaster) Auth(way string) (sasl.Server, error) {
	if way != b.offers[len(b.offers)-1] {
		return nil, smtp.ErrAuthFailed
	}
	return &asking{login: way == sasl.Login}, nil
}

// asking accepts the password "secret", by PLAIN or LOGIN.
type asking struct {
	login bool
	asked int
}

func (a *asking) Next(answer []byte) (challenge []byte, done bool, err error) {
	if a.login && a.asked < 2 {
		a.asked++
		return []byte([]string{"Username:", "Password:"}[a.asked-1]), false, nil
	}
	if !strings.HasSuffix(string(answer), "secret") {
		return nil, true, smtp.ErrAuthFailed
	}
	return nil, true, nil
}

func TestThePasswordWorksAtServersThatOfferMoreThanTheyCanDo(t *testing.T) {
	t.Parallel()
	certified := httptest.NewTLSServer(nil)
	t.Cleanup(certified.Close)
	roots := x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	trusting := gomail.WithTLSConfig(&tls.Config{RootCAs: roots, ServerName: "127.0.0.1"})
	for _, offers := range [][]string{{"NTLM", "CRAM-MD5", "LOGIN", "PLAIN"}, {"NTLM", "LOGIN"}} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		s := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return boaster{offers}, nil }))
		s.TLSConfig = &tls.Config{Certificates: certified.TLS.Certificates}
		go func() { _ = s.Serve(l) }()
		t.Cleanup(func() { _ = s.Close() })

		c := Config{Host: "127.0.0.1", Port: l.Addr().(*net.TCPAddr).Port, User: "noteworks", Password: "secret", From: "Notes <n@example.org>", TLS: "starttls"}
		m := mail.Message{ID: "1", To: "ann@example.org"}
		if err := c.send(t.Context(), m, trusting); err != nil {
			t.Errorf("with %v: %v", offers, err)
		}
		if _, change := explain(c.send(t.Context(), m)); !strings.Contains(change, "SSL_CERT_DIR") {
			t.Errorf("with an unknown authority: %s", change)
		}
		c.Password = "wrong"
		if said, change := explain(c.send(t.Context(), m, trusting)); !strings.Contains(said, "535") || !strings.Contains(change, "SMTP_PASSWORD") {
			t.Errorf("with a wrong password: %s %s", said, change)
		}
		if c.TLS = "none"; c.Validate() == nil {
			t.Error("a password may be sent without TLS")
		}
	}
}
