package secret_test

import (
	"errors"
	"strings"
	"testing"

	"noteworks.dev/services/internal/secret"
)

func TestATextIsOnlyReadWithItsSecretAndID(t *testing.T) {
	t.Parallel()
	const text = "a secret link"
	old, next := secret.Keys{"the old secret"}, secret.Keys{"the next secret", "the old secret"}
	stored, err := old.Encrypt("1", []byte(text))
	if err != nil || strings.Contains(string(stored), text) {
		t.Fatalf("stored as %q, %v", stored, err)
	}
	open, err := secret.Keys{}.Encrypt("1", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		with    secret.Keys
		stored  []byte
		current bool
	}{
		"its secret":                          {old, stored, true},
		"a new secret beside it":              {next, stored, false},
		"a secret that there was none before": {next, open, false},
		"no secret, as it was stored":         {nil, open, true},
	} {
		if got, current, err := c.with.Decrypt("1", c.stored); string(got) != text || current != c.current || err != nil {
			t.Errorf("with %s: %q, current %v, %v", name, got, current, err)
		}
	}
	for name, read := range map[string]func() ([]byte, bool, error){
		"another id":     func() ([]byte, bool, error) { return old.Decrypt("2", stored) },
		"another secret": func() ([]byte, bool, error) { return next[:1].Decrypt("1", stored) },
		"no secret":      func() ([]byte, bool, error) { return secret.Keys{}.Decrypt("1", stored) },
		"nothing":        func() ([]byte, bool, error) { return old.Decrypt("1", nil) },
		"a part":         func() ([]byte, bool, error) { return old.Decrypt("1", stored[:len(stored)-1]) },
	} {
		if got, _, err := read(); !errors.Is(err, secret.ErrUnknownKey) || got != nil {
			t.Errorf("with %s: %q, %v", name, got, err)
		}
	}
}
