package keyring

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
)

// Secrets encrypt the private keys for the database. The first secret encrypts, and each of them
// decrypts, so that a secret can be replaced. Without secrets, keys are stored as they are. Unlike
// secret.Keys, a stored key has no marker, and its encryption key is derived for this purpose.
type Secrets []string

// ErrSealed means that a stored key was encrypted with a secret that is not known.
var ErrSealed = errors.New("encrypted with another secret")

// Seal returns what to store of the key with this id.
func (s Secrets) Seal(id string, key ed25519.PrivateKey) ([]byte, error) {
	if len(s) == 0 {
		return key.Seed(), nil
	}
	box, err := boxOf(s[0])
	if err != nil {
		return nil, err
	}
	return box.Seal(nil, nil, key.Seed(), []byte(id)), nil
}

// Open returns the stored key with this id. current is false if Seal would store it in another way.
func (s Secrets) Open(id string, stored []byte) (key ed25519.PrivateKey, current bool, err error) {
	if len(stored) == ed25519.SeedSize {
		return ed25519.NewKeyFromSeed(stored), len(s) == 0, nil
	}
	for i, secret := range s {
		box, err := boxOf(secret)
		if err != nil {
			return nil, false, err
		}
		if seed, err := box.Open(nil, nil, stored, []byte(id)); err == nil && len(seed) == ed25519.SeedSize {
			return ed25519.NewKeyFromSeed(seed), i == 0, nil
		}
	}
	return nil, false, ErrSealed
}

// boxOf returns AES-256-GCM with a random nonce before each key.
func boxOf(secret string) (cipher.AEAD, error) {
	key, err := hkdf.Key(sha256.New, []byte(secret), nil, "noteworks signing keys", sha256.Size)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}
