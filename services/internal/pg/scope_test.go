package pg_test

import (
	"errors"
	"slices"
	"testing"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
)

// namedThing is a thing with a key of two columns, as most models have.
type namedThing struct {
	WorkspaceID string `gorm:"primaryKey"`
	Name        string `gorm:"primaryKey"`
}

func (namedThing) TableName() string { return "things" }

// twins returns a database in which two workspaces have the things a and b, and the policy allows everything.
func twins(t *testing.T) *pgtest.World {
	t.Helper()
	w := pgtest.New(t, schema())
	w.Exec(t, `alter policy tenant on things using (true) with check (true)`)
	w.Exec(t, `insert into things (workspace_id, name) values ($1, 'a'), ($1, 'b'), ($2, 'a'), ($2, 'b')`, here, there)
	return w
}

type builderCall func(tx *gorm.DB) *gorm.DB

// rolledBack runs a statement in the workspace here, and undoes it.
func rolledBack(t *testing.T, w *pgtest.World, run builderCall) (result *gorm.DB) {
	t.Helper()
	undo := errors.New("undo")
	err := w.DB.InWorkspace(t.Context(), here, func(tx *gorm.DB) error {
		result = run(tx)
		return undo
	})
	if !errors.Is(err, undo) {
		t.Fatal(err)
	}
	return result
}

func TestWithoutPoliciesGormReachesOnlyTheRowsOfItsWorkspace(t *testing.T) {
	t.Parallel()
	w := twins(t)
	const either = "name = 'a'\nor\nname = 'b'"
	for name, run := range map[string]builderCall{
		"a model":   func(tx *gorm.DB) *gorm.DB { return tx.Find(&[]thing{}) },
		"a table":   func(tx *gorm.DB) *gorm.DB { return tx.Table("things").Pluck("name", &[]string{}) },
		"an alias":  func(tx *gorm.DB) *gorm.DB { return tx.Table("things t").Find(&[]thing{}) },
		"Scan":      func(tx *gorm.DB) *gorm.DB { return tx.Model(&thing{}).Scan(&[]thing{}) },
		"Unscoped":  func(tx *gorm.DB) *gorm.DB { return tx.Unscoped().Find(&[]thing{}) },
		"Or":        func(tx *gorm.DB) *gorm.DB { return tx.Where("name = 'a'").Or("name = 'b'").Find(&[]thing{}) },
		"only Or":   func(tx *gorm.DB) *gorm.DB { return tx.Or("name <> ''").Delete(&thing{}) },
		"or in SQL": func(tx *gorm.DB) *gorm.DB { return tx.Table("things").Where(either).Delete(nil) },
		"keys":      func(tx *gorm.DB) *gorm.DB { return tx.Delete(&[]thing{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}) },
		"a subquery": func(tx *gorm.DB) *gorm.DB {
			return tx.Table("(?) sub", tx.Model(&thing{})).Find(&[]thing{})
		},
		"a join": func(tx *gorm.DB) *gorm.DB {
			return tx.Joins("join things t on t.id = things.id").Find(&[]thing{})
		},
		"an update": func(tx *gorm.DB) *gorm.DB {
			return tx.Model(&thing{}).Where(either).Update("made_at", "epoch")
		},
		"a delete of all": func(tx *gorm.DB) *gorm.DB {
			return tx.Session(&gorm.Session{AllowGlobalUpdate: true}).Delete(&thing{})
		},
		"an upsert": func(tx *gorm.DB) *gorm.DB {
			upsert := clause.OnConflict{
				OnConstraint: "things_name", DoUpdates: clause.AssignmentColumns([]string{"made_at"}),
			}
			return tx.Clauses(upsert).Create([]namedThing{{here, "a"}, {here, "b"}, {there, "a"}})
		},
	} {
		if got := rolledBack(t, w, run); got.Error != nil || got.RowsAffected != 2 {
			t.Errorf("%s reached %d rows, not 2: %v", name, got.RowsAffected, got.Error)
		}
	}
}

func TestAWriteWithoutAKeyOrAConditionFails(t *testing.T) {
	t.Parallel()
	w := twins(t)
	for name, run := range map[string]builderCall{
		"a delete":           func(tx *gorm.DB) *gorm.DB { return tx.Delete(&thing{}) },
		"an empty list":      func(tx *gorm.DB) *gorm.DB { return tx.Delete(&[]thing{}) },
		"a table":            func(tx *gorm.DB) *gorm.DB { return tx.Table("things").Delete(nil) },
		"an empty condition": func(tx *gorm.DB) *gorm.DB { return tx.Where(&thing{}).Delete(&thing{}) },
		"an update":          func(tx *gorm.DB) *gorm.DB { return tx.Model(&thing{}).Update("made_at", "epoch") },
		"after a query":      func(tx *gorm.DB) *gorm.DB { return tx.Table("things").Count(new(int64)).Delete(nil) },
		"across workspaces":  func(tx *gorm.DB) *gorm.DB { return pg.AcrossWorkspaces(tx).Delete(&thing{}) },
		"half a key":         func(tx *gorm.DB) *gorm.DB { return tx.Delete(&namedThing{WorkspaceID: here}) },
		"an update by half a key": func(tx *gorm.DB) *gorm.DB {
			return tx.Model(&namedThing{WorkspaceID: here}).Update("made_at", "epoch")
		},
	} {
		if got := rolledBack(t, w, run); !errors.Is(got.Error, gorm.ErrMissingWhereClause) {
			t.Errorf("%s changed %d rows: %v", name, got.RowsAffected, got.Error)
		}
	}
}

func TestGormFollowsTheWorkspaceOfTheTransaction(t *testing.T) {
	t.Parallel()
	w := twins(t)
	var without, switched, across []string
	err := w.DB.Tx(t.Context(), func(tx *gorm.DB) error {
		return errors.Join(
			tx.Model(&thing{}).Pluck("workspace_id", &without).Error,
			pg.AcrossWorkspaces(tx).Model(&thing{}).Pluck("workspace_id", &across).Error,
			pg.SwitchWorkspace(tx, there),
			tx.Model(&thing{}).Pluck("workspace_id", &switched).Error,
		)
	})
	if err != nil || len(without) != 0 || len(across) != 4 || !slices.Equal(switched, []string{there, there}) {
		t.Errorf("without a workspace %v, across all %v, after a switch %v: %v", without, across, switched, err)
	}
}
