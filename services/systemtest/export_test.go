package systemtest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

func TestExportsAreInTheAuditLog(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	own, err := bob.Create(w.ctx(), "Plan", "text")
	w.must(err)
	if _, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/export?note="+own.ID, nil, nil, nil); client.StatusOf(err) != http.StatusNotFound {
		t.Fatalf("another's note is exported: %v", err)
	}
	w.tell(bob, http.MethodGet, "/api/v1/export?note="+own.ID, nil)
	w.tell(bob, http.MethodGet, "/api/v1/export", nil)

	var got []string
	servicetest.Eventually(t, "both exports", func() bool {
		var log struct {
			Items []struct{ Action, ActorName, ObjectKind, ObjectID, Address string }
		}
		_, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/audit", nil, nil, &log)
		w.must(err)
		got = nil
		for _, e := range log.Items {
			if strings.HasSuffix(e.Action, ".exported") {
				got = append(got, fmt.Sprint(e))
			}
		}
		return len(got) >= 2
	})
	want := []string{
		"{notes.exported bob workspace " + w.claims(bob.Token()).WorkspaceID + " 127.0.0.1}", "{note.exported bob note " + own.ID + " 127.0.0.1}",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the log has %q, want %q", got, want)
	}
}
