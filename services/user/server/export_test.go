package server

import "crypto/tls"

// TrustForDocuments makes the service trust the certificate of a test's server.
func TrustForDocuments(c *Config, trust *tls.Config) { c.documentsTLS = trust }

// PasswordsAtOnce is passwordsAtOnce, for the tests.
func PasswordsAtOnce(cores int, memory int64) int { return passwordsAtOnce(cores, memory) }
