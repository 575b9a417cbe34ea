package systemtest

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/letsencrypt/pebble/v2/ca"
	"github.com/letsencrypt/pebble/v2/db"
	"github.com/letsencrypt/pebble/v2/va"
	"github.com/letsencrypt/pebble/v2/wfe"
	"github.com/miekg/dns"
	"golang.org/x/crypto/acme"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/client"
)

// nameServer answers that every name is on this machine, and returns its address.
func nameServer(t *testing.T) string {
	t.Helper()
	ln, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &dns.Server{Listener: ln, Handler: dns.HandlerFunc(func(w dns.ResponseWriter, asked *dns.Msg) {
		answer := new(dns.Msg).SetReply(asked)
		if q := asked.Question[0]; q.Qtype == dns.TypeA {
			answer.Answer = []dns.RR{&dns.A{Hdr: dns.RR_Header{Name: q.Name, Rrtype: dns.TypeA, Class: dns.ClassINET}, A: net.IPv4(127, 0, 0, 1)}}
		}
		_ = w.WriteMsg(answer) // who does not hear it asks again
	})}
	go func() { _ = s.ActivateAndServe() }()
	t.Cleanup(func() { _ = s.Shutdown() })
	return ln.Addr().String()
}

// issuer starts an ACME service that visits the port of this machine. It returns the service, and the
// certificate that signs the others. With a binding, it serves only who has that.
func issuer(t *testing.T, port int, binding *acme.ExternalAccountBinding) (*httptest.Server, *x509.Certificate) {
	t.Helper()
	t.Setenv("PEBBLE_VA_NOSLEEP", "1")
	t.Setenv("PEBBLE_WFE_NONCEREJECT", "0")
	lines := slog.NewLogLogger(slog.NewTextHandler(t.Output(), nil), slog.LevelInfo)
	store := db.NewMemoryStore()
	authority := ca.New(lines, store, "", "ecdsa", 0, 1, map[string]ca.Profile{"default": {Description: "default"}})
	visitor := va.New(lines, port, port, true, nameServer(t), store)
	if binding != nil {
		if err := store.AddExternalAccountKeyByID(binding.KID, base64.RawURLEncoding.EncodeToString(binding.Key)); err != nil {
			t.Fatal(err)
		}
	}
	service := wfe.New(lines, store, visitor, authority, nil, true, binding != nil, 1, 1)
	srv := httptest.NewTLSServer(service.Handler())
	t.Cleanup(srv.Close)
	root, err := x509.ParseCertificate(authority.GetRootCert(0).DER)
	if err != nil {
		t.Fatal(err)
	}
	return srv, root
}

//nolint:paralleltest // it sets variables of the ACME service
func TestTheProgramGetsItsCertificateItself(t *testing.T) {
	for name, binding := range map[string]*acme.ExternalAccountBinding{
		"from a service for everybody":           nil,
		"from one that requires a company's key": {KID: "company", Key: []byte("thirty-two bytes of a secret key")},
	} {
		t.Run(name, func(t *testing.T) {
			port := servicetest.ReservePort(t)
			service, root := issuer(t, port, binding)
			public := fmt.Sprintf("https://notes.example.com:%d", port)
			w, _ := startServing(t, public, func(o *server.Options) {
				o.Port, o.ACME, o.ACMEClient = port, service.URL+wfe.DirectoryPath, service.Client()
				o.ACMEContact, o.ACMEBinding = "admin@example.com", binding
			})
			transport := client.Loopback()
			transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool()}
			transport.TLSClientConfig.RootCAs.AddCert(root)
			w.teamWorks(public, public, transport)
		})
	}
}

//nolint:paralleltest // it sets variables of the ACME service
func TestAnotherServiceIssuesItsOwnCertificateAndTheOwnerHearsOfItsEnd(t *testing.T) {
	port, data := servicetest.ReservePort(t), migratedDataDir(t)
	public := fmt.Sprintf("https://notes.example.com:%d", port)
	for _, name := range []string{"staging", "production"} {
		t.Run(name, func(t *testing.T) {
			service, root := issuer(t, port, nil)
			var ahead atomic.Int64
			w, _ := startServing(t, public, func(o *server.Options) {
				o.Data, o.Port, o.ACME, o.ACMEClient = data, port, service.URL+wfe.DirectoryPath, service.Client()
				o.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
			})
			var served atomic.Pointer[x509.Certificate]
			transport := client.Loopback()
			transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool()}
			transport.TLSClientConfig.RootCAs.AddCert(root)
			transport.TLSClientConfig.VerifyConnection = func(c tls.ConnectionState) error {
				served.Store(c.PeerCertificates[0])
				return nil
			}
			notice := func() (end *time.Time) {
				ann := client.New(public, transport)
				email, secret := w.stack.Owner("default")
				w.must(ann.Login(w.ctx(), email, secret))
				var workspace struct{ CertificateExpiresAt *time.Time }
				_, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/workspace", nil, nil, &workspace)
				w.must(err)
				return workspace.CertificateExpiresAt
			}
			if end := notice(); end != nil {
				t.Errorf("the owner is warned of a new certificate: %v", end)
			}
			leaf := served.Load()
			ahead.Store(int64(leaf.NotAfter.Sub(leaf.NotBefore) / 5 * 4))
			if end := notice(); end == nil || !end.Equal(leaf.NotAfter) {
				t.Errorf("with a fifth of its lifetime left, the owner hears %v, want %v", end, leaf.NotAfter)
			}
		})
	}
}
