package secret

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"strings"
)

// Keys encrypt what a service stores. The first one encrypts and each of them decrypts, so that a key can
// be replaced. Without keys, everything is stored as it is.
type Keys []string

// MinKey is the length of the shortest key, in bytes.
const MinKey = 32

// ErrUnknownKey means that none of the keys decrypts a stored value.
var ErrUnknownKey = errors.New("encrypted with another key")

// The first byte of a stored value.
const (
	plain     byte = 0
	encrypted byte = 1
)

// ParseKeys splits a setting at its commas.
func ParseKeys(setting string) Keys {
	if setting == "" {
		return nil
	}
	return strings.Split(setting, ",")
}

// Encrypt returns what to store of the value that belongs to id.
func (k Keys) Encrypt(id string, value []byte) ([]byte, error) {
	if len(k) == 0 {
		return append([]byte{plain}, value...), nil
	}
	aead, err := aeadOf(k[0])
	if err != nil {
		return nil, err
	}
	return aead.Seal([]byte{encrypted}, nil, value, []byte(id)), nil
}

// Decrypt reverses Encrypt. current is false if Encrypt would store the value in another way.
func (k Keys) Decrypt(id string, stored []byte) (value []byte, current bool, err error) {
	if len(stored) > 0 && stored[0] == plain {
		return stored[1:], len(k) == 0, nil
	}
	for i, key := range k {
		aead, err := aeadOf(key)
		if err != nil {
			return nil, false, err
		}
		if value, err := aead.Open(nil, nil, stored[min(1, len(stored)):], []byte(id)); err == nil {
			return value, i == 0, nil
		}
	}
	return nil, false, ErrUnknownKey
}

// aeadOf returns AES-256-GCM with a random nonce before each value.
func aeadOf(key string) (cipher.AEAD, error) {
	derived, err := hkdf.Key(sha256.New, []byte(key), nil, "noteworks text", sha256.Size)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(derived)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}
