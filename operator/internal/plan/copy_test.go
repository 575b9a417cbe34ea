package plan_test

import (
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// copyAfter returns the facts of a second copy that has taken the record of a first with this outcome.
func copyAfter(outcome string, notes int32) plan.Facts {
	ws := &v1alpha1.NoteWorkspace{}
	metav1.SetMetaDataAnnotation(&ws.ObjectMeta, record.CopyAnnotation, "second")
	ws.Spec.Isolation, ws.Spec.RestoreFrom = v1alpha1.IsolationShared, &v1alpha1.RestoreFrom{Archive: "acme/a.zip"}
	rec := &record.Record{
		Isolation: v1alpha1.IsolationShared, WorkspaceID: "w", DataID: "d", CopyID: "first", Restore: outcome,
	}
	rec.Take(ws)
	data := &workspacev1.DataState{Identity: &workspacev1.DataIdentity{Id: "d"}}
	return plan.Facts{Workspace: ws, Record: rec, Reached: true, Have: &workspacev1.Workspace{
		WorkspaceId: "w", OwnerId: "o", UserData: data, NoteData: data,
		Usage: &workspacev1.Usage{Members: 1, Notes: notes, AsOf: timestamppb.Now()},
	}}
}

func TestACopyThatNeverBeganLeavesItsNameFree(t *testing.T) {
	t.Parallel()
	if p := plan.Decide(copyAfter("", 1)); p.Action != plan.Restore {
		t.Errorf("the plan is %+v", p)
	}
}

func TestACopyThatWasOpenedAfterAFailureIsClosedByTheNext(t *testing.T) {
	t.Parallel()
	if p := plan.Decide(copyAfter(condition.ReasonRestoreFailed, 500)); p.Register != plan.Suspend || p.Action != "" {
		t.Errorf("the plan is %+v", p)
	}
}

func TestARecoveryOpensARefusedCopy(t *testing.T) {
	t.Parallel()
	f := copyAfter(condition.ReasonRestored, 500)
	f.Record.BeginRecovery(&record.Recovery{DataID: "d", WorkspaceID: "w"}, time.Now())
	f.Record.FinishRecovery("")
	if p := plan.Decide(f); p.Register != plan.Open {
		t.Errorf("the plan is %+v", p)
	}
}

func TestAnUnreadableArchiveCountsAsEarlierIfItIsOlderThanTheObject(t *testing.T) {
	t.Parallel()
	now := time.Now()
	ws := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{UID: "new", CreationTimestamp: metav1.NewTime(now)}}
	list := &v1alpha1.Archives{Items: []v1alpha1.Archive{
		{Name: "own.zip", Error: "denied", Time: metav1.NewTime(now.Add(time.Hour))},
		{Name: "earlier.zip", Error: "denied", Time: metav1.NewTime(now.Add(-time.Hour))},
	}}
	if got := plan.EarlierArchive(ws, list, "new"); got == nil || got.Name != "earlier.zip" {
		t.Errorf("the earlier archive is %+v", got)
	}
}

func TestAnEarlierArchiveCountsForAReplacedObjectUntilARecovery(t *testing.T) {
	t.Parallel()
	ws := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{UID: "second"}}
	list := &v1alpha1.Archives{Items: []v1alpha1.Archive{
		{Name: "own.zip", DataID: "first"}, {Name: "earlier.zip", DataID: "lost"},
	}}
	if got := plan.EarlierArchive(ws, list, "first"); got == nil || got.Name != "earlier.zip" {
		t.Errorf("the earlier archive is %+v", got)
	}
	list.Items[0].Name = "20261224T030000Z-after-recovery.zip"
	if got := plan.EarlierArchive(ws, list, "first"); got != nil {
		t.Errorf("after a recovery, the earlier archive is %+v", got)
	}
}
