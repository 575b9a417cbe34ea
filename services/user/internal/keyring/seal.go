package keyring

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"
)

// Secrets encrypt private keys and other secrets for the database. The first secret encrypts, and each
// of them decrypts, so that a secret can be replaced. Without secrets, all is stored as it is.
type Secrets []string

// ErrSealed means that a stored key or text was encrypted with a secret that is not known.
var ErrSealed = errors.New("encrypted with another secret")

// What is encrypted. Each has its own key, derived from the same secret.
const (
	forKeys = "noteworks signing keys"
	forText = "noteworks text"
)

// The first byte of a stored text.
const (
	plain  byte = 0
	sealed byte = 1
)

// Seal returns what to store of the key with this id.
func (s Secrets) Seal(id string, key ed25519.PrivateKey) ([]byte, error) {
	if len(s) == 0 {
		return key.Seed(), nil
	}
	return s.seal(forKeys, id, nil, key.Seed())
}

// Open returns the stored key with this id. current is false if Seal would store it in another way.
func (s Secrets) Open(id string, stored []byte) (key ed25519.PrivateKey, current bool, err error) {
	if len(stored) == ed25519.SeedSize {
		return ed25519.NewKeyFromSeed(stored), len(s) == 0, nil
	}
	seed, current, err := s.open(forKeys, id, stored)
	if err == nil && len(seed) != ed25519.SeedSize {
		err = ErrSealed
	}
	if err != nil {
		return nil, false, err
	}
	return ed25519.NewKeyFromSeed(seed), current, nil
}

// SealText returns what to store of the text that belongs to id.
func (s Secrets) SealText(id, text string) ([]byte, error) {
	if len(s) == 0 {
		return append([]byte{plain}, text...), nil
	}
	return s.seal(forText, id, []byte{sealed}, []byte(text))
}

// OpenText reverses SealText. current is false if SealText would store the text in another way.
func (s Secrets) OpenText(id string, stored []byte) (text string, current bool, err error) {
	if len(stored) > 0 && stored[0] == plain {
		return string(stored[1:]), len(s) == 0, nil
	}
	opened, current, err := s.open(forText, id, stored[min(1, len(stored)):])
	return string(opened), current, err
}

// seal appends the encrypted content to start.
func (s Secrets) seal(purpose, id string, start, content []byte) ([]byte, error) {
	box, err := boxOf(s[0], purpose)
	if err != nil {
		return nil, err
	}
	return box.Seal(start, nil, content, []byte(id)), nil
}

// open tries each secret. current is true for the first.
func (s Secrets) open(purpose, id string, stored []byte) (content []byte, current bool, err error) {
	for i, secret := range s {
		box, err := boxOf(secret, purpose)
		if err != nil {
			return nil, false, err
		}
		if content, err := box.Open(nil, nil, stored, []byte(id)); err == nil {
			return content, i == 0, nil
		}
	}
	return nil, false, ErrSealed
}

// boxOf returns AES-256-GCM with a random nonce before each text.
func boxOf(secret, purpose string) (cipher.AEAD, error) {
	key, err := hkdf.Key(sha256.New, []byte(secret), nil, purpose, sha256.Size)
	if err != nil {
		return nil, fmt.Errorf("encrypt %s: %w", purpose, err)
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, fmt.Errorf("encrypt %s: %w", purpose, err)
	}
	return cipher.NewGCMWithRandomNonce(block)
}
