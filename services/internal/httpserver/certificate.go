package httpserver

import (
	"crypto/tls"
	"fmt"
	"os"
	"sync"
	"time"

	"noteworks.dev/services/telemetry"
)

// checkFiles is how often a certificate's files are looked at.
const checkFiles = time.Second

// WithCertificate serves https with the certificate and the key in these files, in PEM format. When
// they change, new connections get the new certificate.
func WithCertificate(cert, key string) Option {
	return func(o *options) { o.certificate = &certificate{cert: cert, key: key} }
}

type certificate struct {
	cert, key string
	tel       *telemetry.Telemetry

	mu      sync.Mutex
	loaded  *tls.Certificate
	changed time.Time // when the loaded files were changed
	checked time.Time
}

// get implements tls.Config.GetCertificate. While new files cannot be used, it returns the last
// certificate.
func (c *certificate) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if c.loaded != nil && now.Sub(c.checked) < checkFiles {
		return c.loaded, nil
	}
	c.checked = now
	changed := latest(c.cert, c.key)
	if c.loaded != nil && changed.Equal(c.changed) {
		return c.loaded, nil
	}
	loaded, err := tls.LoadX509KeyPair(c.cert, c.key)
	if err == nil {
		c.loaded, c.changed = &loaded, changed
		return c.loaded, nil
	}
	err = fmt.Errorf("certificate %s: %w", c.cert, err)
	if c.loaded == nil {
		return nil, err
	}
	c.tel.Log.Warn("the new certificate cannot be used", telemetry.Err(err))
	return c.loaded, nil
}

// latest returns when the last of the files was changed; zero if they are away.
func latest(files ...string) (t time.Time) {
	for _, name := range files {
		if info, err := os.Stat(name); err == nil && info.ModTime().After(t) {
			t = info.ModTime()
		}
	}
	return t
}
