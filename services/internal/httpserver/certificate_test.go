package httpserver_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/testing/servicetest"
)

// issue writes a new certificate with this serial number, and its key.
func issue(t *testing.T, cert, key string, serial int64) {
	t.Helper()
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(serial), NotAfter: time.Now().Add(time.Hour)}
	public, err := x509.CreateCertificate(rand.Reader, template, template, &private.PublicKey, private)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	for name, block := range map[string]*pem.Block{key: {Type: "PRIVATE KEY", Bytes: secret}, cert: {Type: "CERTIFICATE", Bytes: public}} {
		if err := os.WriteFile(name, pem.EncodeToMemory(block), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestANewCertificateIsUsedWithoutARestart(t *testing.T) {
	t.Parallel()
	tel, logs := logged(t)
	dir := t.TempDir()
	cert, key := filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	ok := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	if err := httpserver.New("test", "127.0.0.1:0", ok, tel, httpserver.WithCertificate(cert, key)).Start(t.Context()); err == nil {
		t.Fatal("it starts without a certificate")
	}
	issue(t, cert, key, 1)
	s, _ := serve(t, ok, tel, httpserver.WithCertificate(cert, key))
	serial := func() int64 {
		t.Helper()
		transport := &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://"+s.Addr(), http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		res, err := transport.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		return res.TLS.PeerCertificates[0].SerialNumber.Int64()
	}
	if got := serial(); got != 1 {
		t.Errorf("certificate %d", got)
	}
	if err := os.WriteFile(cert, []byte("half a certificate"), 0o600); err != nil {
		t.Fatal(err)
	}
	servicetest.Eventually(t, "a warning", func() bool { serial(); return logs.Line("the new certificate cannot be used") != "" })
	if got := serial(); got != 1 {
		t.Errorf("certificate %d with broken files", got)
	}
	issue(t, cert, key, 2)
	servicetest.Eventually(t, "the new certificate", func() bool { return serial() == 2 })
}
