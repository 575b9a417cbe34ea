package server

import (
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

	"noteworks.dev/services/internal/telemetry"
)

// letsEncrypt is the short name of a well-known ACME service.
const letsEncrypt = "letsencrypt"

// firstCertificate is how long the start waits for a certificate.
const firstCertificate = 30 * time.Second

// parseBinding returns nil without a key. Services hand keys out in either alphabet of base64, with or
// without padding.
func parseBinding(keyID, key string) (*acme.ExternalAccountBinding, error) {
	if keyID == "" && key == "" {
		return nil, nil
	}
	secret, err := base64.RawURLEncoding.DecodeString(strings.NewReplacer("+", "-", "/", "_", "=", "").Replace(strings.TrimSpace(key)))
	if keyID == "" || err != nil || len(secret) == 0 {
		return nil, errors.New("an external account binding needs --acme-key-id, and the HMAC key in NOTEWORKS_ACME_HMAC_KEY, in base64 as the service gave it")
	}
	return &acme.ExternalAccountBinding{KID: keyID, Key: secret}, nil
}

// certificates returns how to serve https with certificates that an ACME service issues and renews for
// the public URL's host; nil without one. The service checks that this program answers at port 443 of
// that name.
func (s *Server) certificates() *tls.Config {
	if s.options.ACME == "" {
		return nil
	}
	directory := s.options.ACME
	if directory == letsEncrypt {
		directory = acme.LetsEncryptURL
	}
	host := s.publicHost()
	issued := &autocert.Manager{
		Prompt: autocert.AcceptTOS, HostPolicy: autocert.HostWhitelist(host),
		Email: s.options.ACMEContact, ExternalAccountBinding: s.options.ACMEBinding,
		Cache: autocert.DirCache(filepath.Join(s.options.Data, "certificates")), Client: &acme.Client{DirectoryURL: directory, HTTPClient: s.options.ACMEClient},
	}
	settings := issued.TLSConfig()
	settings.MinVersion = tls.VersionTLS12
	settings.GetCertificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		found, err := issued.GetCertificate(hello)
		if err != nil && hello.ServerName == host { // others ask for names that are not ours
			s.log.Warn("there is no certificate for "+host, telemetry.Err(err))
		}
		return found, err
	}
	return settings
}

func (s *Server) publicHost() string {
	public, err := url.Parse(s.options.URL)
	if err != nil {
		return "" // parse has checked it
	}
	return public.Hostname()
}

// awaitCertificate asks for the first certificate, so that the first visitor does not wait for it. A
// failure does not end the start, because the name may lead here later.
func (s *Server) awaitCertificate(ctx context.Context) error {
	if s.tls == nil {
		return nil
	}
	say(s.progress, "asking for a certificate")
	issued := make(chan error, 1)
	go func() { // ends by itself after minutes at the latest
		_, err := s.tls.GetCertificate(&tls.ClientHelloInfo{ServerName: s.publicHost(), CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256}})
		issued <- err
	}()
	select {
	case err := <-issued:
		if err != nil {
			say(s.progress, fmt.Sprintf("There is no certificate yet: %v. Port 443 of %s has to lead to this program. It tries again when somebody visits it.", err, s.publicHost()))
		}
	case <-time.After(firstCertificate):
		say(s.progress, "The certificate is not issued yet. People can connect as soon as it is.")
	case <-ctx.Done():
		return ctx.Err()
	}
	return nil
}
