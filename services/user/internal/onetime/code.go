// Package onetime creates the secret codes that an owner hands over: with an invitation, or for a
// new password. Imports the standard library only.
package onetime

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"log/slog"
	"strings"
)

const codeSize = 24 // bytes of randomness: 192 bits, 32 characters

// Code is a secret, so it is hidden in logs.
type Code string

// None is an empty code.
const None Code = ""

// String hides the code.
func (Code) String() string { return "(hidden)" }

// LogValue hides the code from slog.
func (Code) LogValue() slog.Value { return slog.StringValue("(hidden)") }

// Parse trims a code that a person entered. Only the database knows whether it is valid.
func Parse(s string) Code { return Code(strings.TrimSpace(s)) }

// New returns a random code.
func New() Code {
	var chance [codeSize]byte
	_, _ = rand.Read(chance[:]) // it never fails
	return Code(base64.RawURLEncoding.EncodeToString(chance[:]))
}

// Hash returns the stored form.
func (c Code) Hash() []byte { return Hash(string(c)) }

// Hash returns the stored form of a random secret. A fast hash without salt is enough for it.
func Hash(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return sum[:]
}
