package server

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"
	"golang.org/x/time/rate"

	"noteworks.dev/services/telemetry"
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
		Cache:  certificatesOf{autocert.DirCache(filepath.Join(s.options.Data, "certificates")), directory},
		Client: &acme.Client{DirectoryURL: directory, HTTPClient: s.options.ACMEClient},
	}
	settings := issued.TLSConfig()
	settings.MinVersion = tls.VersionTLS12
	daily := rate.Sometimes{Interval: 24 * time.Hour}
	settings.GetCertificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		found, err := issued.GetCertificate(hello)
		if err != nil && hello.ServerName == host { // others ask for names that are not ours
			s.log.Warn("there is no certificate for "+host, telemetry.Err(err))
		}
		if err != nil || slices.Contains(hello.SupportedProtos, acme.ALPNProto) { // that of a challenge
			return found, err
		}
		s.served.Store(found.Leaf)
		if end := s.certificateEnd(); end != nil {
			daily.Do(func() {
				s.log.Warn("the certificate has not been renewed: port 443 of "+host+" must lead to this program",
					"expires", *end)
			})
		}
		return found, nil
	}
	return settings
}

// certificateEnd returns when the served certificate expires, if under a quarter of its lifetime is left. autocert
// begins to renew it before that, and reports no failure.
func (s *Server) certificateEnd() *time.Time {
	now := time.Now
	if s.options.Now != nil {
		now = s.options.Now
	}
	leaf := s.served.Load()
	if leaf == nil || leaf.NotAfter.Sub(now()) > leaf.NotAfter.Sub(leaf.NotBefore)/4 {
		return nil
	}
	return &leaf.NotAfter
}

// certificatesOf keeps the certificates of each ACME service apart. They share the account's key, because an external
// account binding may work only once.
type certificatesOf struct {
	folder    autocert.DirCache
	directory string
}

func (c certificatesOf) name(key string) string {
	if strings.HasPrefix(key, "acme_account") {
		return key
	}
	return fmt.Sprintf("%s+%.4x", key, sha256.Sum256([]byte(c.directory)))
}

func (c certificatesOf) Get(ctx context.Context, key string) ([]byte, error) {
	return c.folder.Get(ctx, c.name(key))
}

func (c certificatesOf) Put(ctx context.Context, key string, data []byte) error {
	return c.folder.Put(ctx, c.name(key), data)
}

func (c certificatesOf) Delete(ctx context.Context, key string) error {
	return c.folder.Delete(ctx, c.name(key))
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
