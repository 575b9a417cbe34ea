// Package secret creates random secrets that people paste into programs. Each begins with a fixed
// prefix and ends with a checksum, so that secret scanners find it, and a server rejects a mistyped
// one without looking it up. Keys encrypt the secrets that a service has to read again. Imports
// the standard library.
package secret

import (
	"crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"hash/crc32"
	"strings"
)

// APIToken is the prefix of API tokens. Secret scanners know it, so it never changes.
const APIToken = "nwt_"

// AppToken is the prefix of the tokens that apps get by OAuth, which work only at /mcp.
const AppToken = "nwa_"

// SCIMToken is the prefix of the token with which an identity provider manages a workspace's people.
const SCIMToken = "nws_"

const (
	randomSize   = 26 // characters with 5 bits each; at most what rand.Text returns
	checksumSize = 7
)

// New returns prefix, 130 random bits and a checksum in capital letters and digits.
func New(prefix string) string {
	random := rand.Text()[:randomSize]
	return prefix + random + checksum(random)
}

// Valid reports whether text has the form of New's secrets with this prefix. Only the one who
// stored a secret knows whether it is genuine.
func Valid(prefix, text string) bool {
	rest, ok := strings.CutPrefix(text, prefix)
	return ok && len(rest) == randomSize+checksumSize && checksum(rest[:randomSize]) == rest[randomSize:]
}

func checksum(random string) string {
	sum := binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE([]byte(random)))
	return base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum)
}
