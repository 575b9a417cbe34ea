package server

import (
	"crypto/tls"

	"noteworks.dev/services/user/internal/argon2id"
)

// TrustForDocuments makes the service trust the certificate of a test's server.
func TrustForDocuments(c *Config, trust *tls.Config) { c.documentsTLS = trust }

// HashCheaply saves the tests most of their time, above all with the race detector.
func HashCheaply(c *Config) { c.passwordCost = argon2id.Params{Time: 1, Memory: 64, Threads: 1} }

// HashAsUsual undoes HashCheaply.
func HashAsUsual(c *Config) { c.passwordCost = argon2id.Params{} }

// PasswordsAtOnce is passwordsAtOnce, for the tests.
func PasswordsAtOnce(cores int, memory int64) int { return passwordsAtOnce(cores, memory) }
