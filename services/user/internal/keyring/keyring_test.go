package keyring_test

import (
	"log/slog"
	"testing"
	"time"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/testing/lifecycletest"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/internal/keyring"
	"noteworks.dev/services/user/internal/postgres"
)

func newDB(t *testing.T) *pgtest.World {
	t.Helper()
	return pgtest.New(t, outbox.Migrations, job.Migrations, postgres.Migrations())
}

func stored(t *testing.T, db *pgtest.World) int {
	t.Helper()
	return db.Count(t, "select count(*) from signing_keys")
}

func policy() keyring.Policy {
	return keyring.Policy{MaxAge: 30 * 24 * time.Hour, Lead: time.Minute, Retention: 10 * time.Minute}
}

func newRing(db *pgtest.World, c *servicetest.Clock) *keyring.Keyring {
	return keyring.New(db.DB, nil, policy(), c.Now, slog.New(slog.DiscardHandler))
}

func signer(t *testing.T, k *keyring.Keyring) string {
	t.Helper()
	key, err := k.Signer(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return key.ID
}

func requireKnown(t *testing.T, k *keyring.Keyring, id string, want bool) {
	t.Helper()
	_, ok, err := k.Find(t.Context(), id)
	if err != nil || ok != want {
		t.Fatalf("Find(%s) = %v, %v; want %v", id, ok, err, want)
	}
}

func TestTheFirstKeySignsAtOnceAndReplicasAgree(t *testing.T) {
	t.Parallel()
	s, c := newDB(t), servicetest.StoppedClock()
	a, b := newRing(s, c), newRing(s, c)
	if signer(t, a) != signer(t, b) || stored(t, s) != 1 {
		t.Fatalf("two replicas created %d keys", stored(t, s))
	}
}

func TestANewKeyIsKnownEverywhereBeforeItSigns(t *testing.T) {
	t.Parallel()
	s, c := newDB(t), servicetest.StoppedClock()
	a, b := newRing(s, c), newRing(s, c)
	first := signer(t, a)
	signer(t, b)
	if err := a.Rotate(t.Context()); err != nil {
		t.Fatal(err)
	}
	ring, err := a.Ring(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	next := ring[1].ID
	if signer(t, a) != first {
		t.Fatal("the new key signs at once")
	}
	c.Move(policy().Lead - time.Second)
	signer(t, b) // loads the new key
	if signer(t, a) != first || signer(t, b) != first {
		t.Fatal("the new key signs early")
	}
	requireKnown(t, b, next, true)
	c.Move(time.Second)
	if signer(t, a) != next || signer(t, b) != next {
		t.Fatal("the new key does not sign after its lead")
	}
	requireKnown(t, a, first, true)
}

func TestTwoRotationsInAMinuteLoseNoKeyInUse(t *testing.T) {
	t.Parallel()
	s, c := newDB(t), servicetest.StoppedClock()
	k := newRing(s, c)
	used := map[string]bool{}
	for range 2 {
		used[signer(t, k)] = true
		if err := k.Rotate(t.Context()); err != nil {
			t.Fatal(err)
		}
		c.Move(30 * time.Second)
	}
	for range 20 { // for ten minutes, all keys that signed must stay known
		used[signer(t, k)] = true
		for id := range used {
			requireKnown(t, k, id, true)
		}
		c.Move(30 * time.Second)
		if err := k.Maintain(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	c.Move(10 * time.Minute)
	if err := k.Maintain(t.Context()); err != nil {
		t.Fatal(err)
	}
	if stored(t, s) != 1 {
		t.Fatalf("%d keys left, want the last one", stored(t, s))
	}
}

func TestKeysChangeByAge(t *testing.T) {
	t.Parallel()
	s, c := newDB(t), servicetest.StoppedClock()
	k := newRing(s, c)
	first := signer(t, k)
	c.Move(policy().MaxAge - time.Second)
	if err := k.Maintain(t.Context()); err != nil || stored(t, s) != 1 {
		t.Fatalf("too early: %d keys, %v", stored(t, s), err)
	}
	c.Move(time.Second)
	for range 3 { // repeating it creates no more keys
		if err := k.Maintain(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if stored(t, s) != 2 || signer(t, k) != first {
		t.Fatalf("%d keys, want the old one signing and a new one", stored(t, s))
	}
}

func TestAClockThatGoesBackStillSigns(t *testing.T) {
	t.Parallel()
	s, c := newDB(t), servicetest.StoppedClock()
	k := newRing(s, c)
	first := signer(t, k)
	c.Move(-time.Hour)
	if signer(t, k) != first {
		t.Fatal("another key signs")
	}
	if err := k.Maintain(t.Context()); err != nil || stored(t, s) != 1 {
		t.Fatalf("%d keys, %v", stored(t, s), err)
	}
}

func TestTheLastKnownKeysWorkWithoutTheDatabase(t *testing.T) {
	t.Parallel()
	s, c := newDB(t), servicetest.StoppedClock()
	k := newRing(s, c)
	first := signer(t, k)
	s.Exec(t, "alter table signing_keys rename to unavailable")
	c.Move(time.Hour)
	if signer(t, k) != first {
		t.Fatal("another key signs")
	}
	requireKnown(t, k, first, true)
	fresh := newRing(s, c)
	if _, err := fresh.Signer(t.Context()); err == nil {
		t.Fatal("a keyring without any key returns a signer")
	}
}

func TestALifecycle(t *testing.T) { //nolint:paralleltest // it compares goroutines
	db, c := newDB(t), servicetest.StoppedClock()
	lifecycletest.Stress(t, func() lifecycletest.Lifecycle { return newRing(db, c) })
}
