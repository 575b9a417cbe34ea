package pg_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
)

func TestTimesAreUTC(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	var read thing
	err := w.DB.InWorkspace(t.Context(), here, func(tx *gorm.DB) error {
		if err := add(here, "now")(tx); err != nil {
			return err
		}
		return tx.Take(&read).Error
	})
	if err != nil {
		t.Fatal(err)
	}
	if read.MadeAt.Location() != time.UTC {
		t.Errorf("a time was read in zone %s", read.MadeAt.Location())
	}
	if away := time.Since(read.MadeAt).Abs(); away > time.Minute {
		t.Errorf("the time read is %s away from now", away)
	}
}

func TestManyUUIDsAreSentAndReadAsTexts(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	for name, ids := range map[string][]string{
		"none": {}, "one": {uuid.NewString()}, "many": {here, there, here, uuid.Max.String()},
	} {
		var back []string
		var n int
		err := w.DB.Pool().QueryRow(t.Context(), "select $1::uuid[]::text[], cardinality($1::uuid[])", ids).Scan(&back, &n)
		if err != nil || !slices.Equal(back, ids) || n != len(ids) {
			t.Errorf("%s: %d, %q, %v", name, n, back, err)
		}
	}
	var null bool
	if err := w.DB.Pool().QueryRow(t.Context(), "select $1::uuid[] is null", []string(nil)).Scan(&null); err != nil || !null {
		t.Errorf("no list at all is %v, %v", null, err)
	}
	err := w.DB.Pool().QueryRow(t.Context(), "select $1::uuid[]::text[]", []string{here, "nobody"}).Scan(&[]string{})
	if !pg.IsState(err, "22P02") || !strings.Contains(err.Error(), "nobody") {
		t.Errorf("what is no UUID: %v", err)
	}
}
