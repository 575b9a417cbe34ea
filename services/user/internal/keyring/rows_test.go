package keyring_test

import (
	"crypto/ed25519"
	"log/slog"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/internal/keyring"
	"noteworks.dev/services/user/internal/postgres"
)

// Each start uses the secrets that are configured at that time.
func TestSigningKeysAreEncryptedAndTheirSecretCanBeReplaced(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())
	first, second := strings.Repeat("a", 32), strings.Repeat("b", 32)
	log := &servicetest.Log{}
	var id string
	for _, start := range []struct {
		what    string
		secrets keyring.Secrets
		plain   bool
	}{
		{"without secrets", nil, true},
		{"with the first secret", keyring.Secrets{first}, false},
		{"with the second secret before it", keyring.Secrets{second, first}, false},
		{"with the second secret only", keyring.Secrets{second}, false},
	} {
		signer := signerWith(t, db, start.secrets, log)
		if id == "" {
			id = signer.ID
		}
		if signer.ID != id {
			t.Errorf("%s, there is another key", start.what)
		}
		if plain := db.Count(t, "select count(*) from signing_keys where seed = $1", signer.Private.Seed()); (plain == 1) != start.plain {
			t.Errorf("%s, %d keys are stored in plain text", start.what, plain)
		}
	}
	if log.String() != "" {
		t.Errorf("logged: %s", log)
	}
	if signerWith(t, db, keyring.Secrets{first}, log).ID == id {
		t.Error("a key is used that cannot be decrypted")
	}
	if !strings.Contains(log.String(), "SIGNING_KEYS_SECRET") {
		t.Error("the log does not say why there is a new key")
	}
}

// Replicas without the secret still run while the first one with it starts.
func TestARollingUpdateThatAddsTheSecretKeepsOneKeyForAllReplicas(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())
	log := &servicetest.Log{}
	before := signerWith(t, db, nil, log)
	secrets, policy := keyring.Secrets{strings.Repeat("a", 32)}, keyring.Policy{MaxAge: time.Hour}
	started := keyring.New(db.DB, secrets, policy, time.Now, slog.New(slog.DiscardHandler))
	if err := started.Maintain(t.Context()); err != nil {
		t.Fatal(err)
	}
	if signerWith(t, db, nil, log).ID != before.ID {
		t.Error("the earlier replica has lost its key")
	}
}

// signerWith returns the key of a replica that has run for a quarter of an hour.
func signerWith(t *testing.T, db *pgtest.World, secrets keyring.Secrets, log *servicetest.Log) keyring.Key {
	t.Helper()
	policy := keyring.Policy{MaxAge: time.Hour, Lead: time.Minute, Retention: time.Minute}
	now := time.Now().Add(-15 * time.Minute)
	clock := func() time.Time { return now }
	keys := keyring.New(db.DB, secrets, policy, clock, slog.New(slog.NewTextHandler(log, nil)))
	now = time.Now()
	signer, err := keys.Signer(t.Context())
	if err != nil || len(signer.Private) != ed25519.PrivateKeySize {
		t.Fatalf("signer: %v", err)
	}
	return signer
}
