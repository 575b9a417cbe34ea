package typing

import (
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
)

func TestTheEditsOfOneVersionCountTogetherAndCannotDeleteEachOthersText(t *testing.T) {
	t.Parallel()
	now, inserted := time.Now(), strings.Repeat("new ", 50)
	got := &locked{typingSince: now}
	got.Body, got.Version, got.UpdatedAt, got.before.at = strings.Repeat("old ", 250), 1, now, now
	m := merger{Note: &got.Access, Roles: map[note.PersonID]note.Role{"ann": note.RoleEditor}, Now: now}
	for key, one := range map[string]edit.Change{
		"insert":           edit.Replace(1000, 40, 40, inserted),
		"delete around it": edit.Replace(1000, 0, 100, ""),
		"delete more":      edit.Replace(1000, 500, 600, ""),
	} {
		e := typed{Edit: Edit{Change: one, Key: key, TypedAt: now}, By: "ann", At: now}
		e.Version = 1
		if err := m.Add(e); err != nil {
			t.Fatal(err)
		}
	}
	result, err := m.Finish()
	if err != nil {
		t.Fatal(err)
	}
	happened, _ := result.Event.(change.Changed)
	if isKept := got.edited(happened, "").step; !isKept || !strings.Contains(got.Body, inserted) {
		t.Errorf("the text before is kept: %t; the text is %q", isKept, got.Body)
	}
}
