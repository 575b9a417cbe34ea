package pg_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/telemetry"
)

func TestAURLFromAFileKeepsItsClientCertificate(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	address, err := url.Parse(w.Config.URL.Reveal())
	if err != nil {
		t.Fatal(err)
	}
	pair := keyPairFile(t)
	address.Host = demandCertificate(t, pair, filepath.Join(address.Query().Get("host"), ".s.PGSQL.5432"))
	address.RawQuery = url.Values{
		"sslmode": {"require"}, "sslnegotiation": {"direct"}, "sslcert": {pair}, "sslkey": {pair},
	}.Encode()
	cfg := w.Config
	cfg.URL, cfg.URLFile = secret(address.String()), filepath.Join(t.TempDir(), "url")
	if err := os.WriteFile(cfg.URLFile, []byte(address.String()), 0o600); err != nil {
		t.Fatal(err)
	}

	db := w.Open(t, cfg, telemetry.Discard())
	pool, err := db.OpenPool(t.Context(), 1, map[string]string{"work_mem": "7MB"})
	if err != nil {
		t.Fatal(err)
	}
	defer pool.Close()
	var settings string
	const query = "select current_setting('work_mem') || ' ' || current_setting('timezone')"
	if err := pool.QueryRow(t.Context(), query).Scan(&settings); err != nil || settings != "7MB GMT" {
		t.Errorf("the session has %q: %v", settings, err)
	}
}

// keyPairFile writes a self-signed certificate and its key into one file.
func keyPairFile(t *testing.T) string {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	certificate, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{}, &x509.Certificate{}, public, private)
	if err != nil {
		t.Fatal(err)
	}
	key, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	text := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	text = append(text, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})...)
	file := filepath.Join(t.TempDir(), "pair.pem")
	if err := os.WriteFile(file, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// demandCertificate returns the address of a TLS proxy to socket, which refuses clients without a certificate.
func demandCertificate(t *testing.T, pair, socket string) string {
	t.Helper()
	certificate, err := tls.LoadX509KeyPair(pair, pair)
	if err != nil {
		t.Fatal(err)
	}
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{
		Certificates: []tls.Certificate{certificate},
		ClientAuth:   tls.RequireAnyClientCert,
		NextProtos:   []string{"postgresql"},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	forward := func(from, to net.Conn) {
		_, _ = io.Copy(to, from)
		_ = to.Close()
	}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			behind, err := new(net.Dialer).DialContext(t.Context(), "unix", socket)
			if err != nil {
				_ = client.Close()
				continue
			}
			go forward(client, behind)
			go forward(behind, client)
		}
	}()
	return listener.Addr().String()
}
