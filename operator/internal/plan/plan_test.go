package plan

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/timestamppb"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

const shared, dedicated = v1alpha1.IsolationShared, v1alpha1.IsolationDedicated

func data(id string) *workspacev1.DataState {
	return &workspacev1.DataState{Identity: &workspacev1.DataIdentity{Id: id}}
}

// healthy returns a shared workspace that has its data.
func healthy() Facts {
	return Facts{
		Workspace: &v1alpha1.NoteWorkspace{Spec: v1alpha1.NoteWorkspaceSpec{Isolation: shared}},
		Record:    &record.Record{Isolation: shared, WorkspaceID: "w", DataID: "d"},
		Reached:   true,
		Have: &workspacev1.Workspace{
			WorkspaceId: "w", OwnerId: "ann", UserData: data("d"), NoteData: data("d"),
			Usage: &workspacev1.Usage{AsOf: timestamppb.Now()}, Policy: &workspacev1.Policy{},
		},
	}
}

// changes are the words of the table below.
func changes() map[string]func(*Facts) {
	request := v1alpha1.Recover{RequestID: "r", Archive: "a.zip"}
	move := func(step v1alpha1.MoveStep) func(*Facts) {
		return func(f *Facts) {
			f.Record.Move = &record.Move{Move: v1alpha1.Move{To: dedicated, Step: step, PausedAt: &metav1.Time{}}}
		}
	}
	preparing := &record.Move{Move: v1alpha1.Move{To: dedicated, Step: v1alpha1.MovePreparing}}
	recovery := func(step record.RecoveryStep) func(*Facts) {
		return func(f *Facts) { f.Record.Recovery = &record.Recovery{Recover: request, Step: step} }
	}
	deleted := func(policy v1alpha1.DeletionPolicy) func(*Facts) {
		return func(f *Facts) {
			f.Workspace.DeletionTimestamp, f.Workspace.Spec.DeletionPolicy = &metav1.Time{}, policy
		}
	}
	return map[string]func(*Facts){
		"paused stack": func(f *Facts) {
			f.Workspace.Annotations = map[string]string{v1alpha1.PausedAnnotation: "true"}
			f.Record.Isolation = dedicated
		},
		"unprepared":      func(f *Facts) { f.Unprepared = true },
		"serving":         func(f *Facts) { f.Serving = true },
		"surveyed":        func(f *Facts) { f.MayHaveArchives = true },
		"archives":        func(f *Facts) { f.Archives = listing("new") },
		"unreadable":      func(f *Facts) { f.Archives = listing("unreadable") },
		"deleted":         func(f *Facts) { f.Archives = listing("deleted last") },
		"waited":          func(f *Facts) { f.Record.AwaitStorage() },
		"recovered":       func(f *Facts) { f.Record.AfterRecovery = "a.zip" },
		"no archives":     func(f *Facts) { f.Archives = listing("") },
		"preparing":       func(f *Facts) { f.Record.Move = preparing },
		"no record":       func(f *Facts) { f.Record = &record.Record{Isolation: shared} },
		"user down":       func(f *Facts) { f.Reached, f.Have = false, nil },
		"note down":       func(f *Facts) { f.Have.NoteData, f.Have.Usage.AsOf = nil, nil },
		"absent":          func(f *Facts) { f.Have = nil },
		"no people":       func(f *Facts) { f.Have.OwnerId, f.Have.UserData = "", data("") },
		"no notes":        func(f *Facts) { f.Have.NoteData = data("") },
		"no identity":     func(f *Facts) { f.Have.UserData, f.Have.NoteData = data(""), data("") },
		"other data":      func(f *Facts) { f.Have.UserData, f.Have.NoteData = data("x"), data("x") },
		"old services":    func(f *Facts) { f.Have.UserData, f.Have.NoteData = nil, nil },
		"unavailable":     func(f *Facts) { f.Have.Policy.Unavailable = true },
		"frozen":          func(f *Facts) { f.Have.NoteData.Frozen = true },
		"in use":          func(f *Facts) { f.Have.Usage.Members = 2 },
		"suspended":       func(f *Facts) { f.Workspace.Spec.Suspended = true },
		"restoreFrom":     func(f *Facts) { f.Workspace.Spec.RestoreFrom = &v1alpha1.RestoreFrom{} },
		"restored":        func(f *Facts) { f.Record.Restore = condition.ReasonRestored },
		"recover":         func(f *Facts) { f.Workspace.Spec.Recover = &request },
		"id in record":    func(f *Facts) { f.Record.Recoveries = []string{"r"} },
		"earlier id":      func(f *Facts) { f.Record.Recoveries = []string{"q"} },
		"id in data":      func(f *Facts) { f.Have.UserData.Identity.Recoveries = []string{"r", "s"} },
		"checking":        recovery(record.Checking),
		"loading":         recovery(record.Copying),
		"recovery failed": recovery(record.Failed),
		"Dedicated":       func(f *Facts) { f.Workspace.Spec.Isolation = dedicated },
		"ha":              func(f *Facts) { f.Workspace.Spec.Dedicated = &v1alpha1.Dedicated{Profile: "ha"} },
		"moving":          move(v1alpha1.MoveCopying),
		"move failed":     move(v1alpha1.MoveFailed),
		"switched":        func(f *Facts) { f.Record.Isolation = dedicated },
		"Retain":          deleted(""),
		"Delete":          deleted(v1alpha1.DeletionDelete),
		"BackUpAndDelete": deleted(v1alpha1.DeletionBackUpAndDelete),
		"backed up":       func(f *Facts) { f.Record.LastBackupDone = true },
	}
}

func TestWhatHappensNext(t *testing.T) {
	t.Parallel()
	type next struct {
		State    State
		Register Registration
		Thaw     bool
		Action   Action
	}
	for facts, want := range map[string]next{
		// a lost cluster
		"no record, absent, surveyed":                        {Unlisted, "", false, FindArchives},
		"no record, absent, surveyed, no archives":           {New, Create, false, ""},
		"no record, absent, surveyed, archives":              {Archived, MarkUnavailable, false, ""},
		"no record, absent, surveyed, archives, restoreFrom": {Archived, MarkUnavailable, false, ""},
		"no record, absent, surveyed, restoreFrom":           {Unlisted, "", false, FindArchives},
		"no record, absent, surveyed, deleted, restoreFrom":  {New, Create, false, ""},
		"no record, absent, surveyed, unreadable":            {Archived, MarkUnavailable, false, ""},
		"no record, absent, surveyed, waited, recover":       {NoPeople, MarkUnavailable, false, BeginRecovery},
		"no record, surveyed, unreadable":                    {Present, Open, false, ""},
		"no record, surveyed":                                {Present, Open, false, ""},

		// create
		"no record, absent":    {New, Create, false, ""},
		"no record, user down": {Unreachable, "", false, ""},

		// adopt
		"no record":              {Present, Open, false, ""},
		"no record, no identity": {Unidentified, Identify, false, ""},
		"old services":           {Present, Open, false, ""},
		"suspended":              {Present, Suspend, false, ""},
		"frozen":                 {Present, Open, true, ""},
		"unavailable":            {Present, Open, false, ""},

		// missing data
		"absent":                 {NoPeople, MarkUnavailable, false, ""},
		"no record, no people":   {NoPeople, MarkUnavailable, false, ""},
		"no record, no notes":    {NoNotes, MarkUnavailable, false, ""},
		"no notes, frozen":       {NoNotes, MarkUnavailable, false, ""},
		"no identity":            {OtherData, MarkUnavailable, false, ""},
		"other data":             {OtherData, MarkUnavailable, false, ""},
		"note down":              {Unconfirmed, Open, false, ""},
		"note down, unavailable": {Unconfirmed, MarkUnavailable, false, ""},

		// restore
		"restoreFrom":                   {Present, Suspend, false, Restore},
		"restoreFrom, in use":           {Present, Open, false, SkipRestore},
		"restoreFrom, restored":         {Present, Open, false, ""},
		"restoreFrom, restored, absent": {NoPeople, MarkUnavailable, false, ""},

		// recover
		"recover":                                {Present, Open, false, BeginRecovery},
		"recovered, frozen":                      {Present, Open, true, BackUpRecovered},
		"recovered, recover":                     {Present, Open, false, BeginRecovery},
		"recover, absent":                        {NoPeople, MarkUnavailable, false, BeginRecovery},
		"recover, note down":                     {Unconfirmed, Open, false, ""},
		"recover, checking":                      {Present, Open, false, ContinueRecovery},
		"recover, loading, frozen":               {Present, "", false, ContinueRecovery},
		"loading":                                {Present, "", false, CancelRecovery},
		"recover, recovery failed, frozen":       {Present, Open, true, ""},
		"recover, no record, id in data":         {Present, Open, false, ""},
		"recover, id in record, absent":          {NoPeople, MarkUnavailable, false, ""},
		"recover, no record, absent":             {Unrecorded, "", false, ""},
		"recover, no record, earlier id, absent": {Unrecorded, "", false, BeginRecovery},

		// move
		"Dedicated":                         {Present, Open, false, BeginMove},
		"paused stack":                      {Present, Open, false, ""},
		"Dedicated, suspended":              {Present, Suspend, false, ""},
		"Dedicated, no notes":               {NoNotes, MarkUnavailable, false, ""},
		"Dedicated, move failed, frozen":    {Present, Open, true, ""},
		"Dedicated, moving, frozen":         {Present, Open, false, ContinueMove},
		"moving":                            {Present, Open, false, CancelMove},
		"Dedicated, moving, ha":             {Present, Open, false, CancelMove},
		"Dedicated, moving, recover":        {Present, Open, false, CancelMove},
		"Dedicated, moving, absent":         {NoPeople, MarkUnavailable, false, CancelMove},
		"moving, switched":                  {Present, Open, false, ContinueMove},
		"moving, switched, absent":          {NoPeople, MarkUnavailable, false, ""},
		"moving, switched, absent, recover": {NoPeople, MarkUnavailable, false, BeginRecovery},

		// delete
		"Retain":                              {Present, "", false, Retain},
		"Retain, Dedicated, moving":           {Present, "", false, CancelMove},
		"Retain, moving, switched, user down": {Unreachable, "", false, Retain},
		"Retain, recover, loading":            {Present, "", false, CancelRecovery},
		"Delete, absent":                      {NoPeople, "", false, Delete},
		"BackUpAndDelete":                     {Present, Suspend, false, BackUpLast},
		"BackUpAndDelete, no notes":           {NoNotes, "", false, BackUpLast},
		"BackUpAndDelete, backed up":          {Present, "", false, Delete},
	} {
		p := decide(facts)
		if got := (next{p.State, p.Register, p.Thaw, p.Action}); got != want {
			t.Errorf("%s: got %+v, want %+v", facts, got, want)
		}
	}
}

func decide(facts string) Plan {
	f := healthy()
	for word := range strings.SplitSeq(facts, ", ") {
		changes()[word](&f)
	}
	return Decide(f)
}

func TestBackupsRunWheneverPeopleCanWrite(t *testing.T) {
	t.Parallel()
	for facts, want := range map[string]bool{
		"Dedicated, preparing": true, "recover, checking": true, "user down, serving": true,
		"Dedicated, moving": false, "recover, loading": false, "suspended": false, "no notes": false,
		"user down": false, "restoreFrom": false,
	} {
		if got := decide(facts).Backups; got != want {
			t.Errorf("%s: %t", facts, got)
		}
	}
}

func TestASuspendedStackRunsForWorkOnItsData(t *testing.T) {
	t.Parallel()
	for facts, want := range map[string]bool{
		"recover": true, "loading": true, "recovered": true, "moving": true, "BackUpAndDelete": true,
		"Dedicated": false, "recover, id in record": false, "BackUpAndDelete, backed up": false, "Delete": false,
	} {
		if p := decide("unprepared, switched, suspended, " + facts).Prepare; (p.ApplyStack && p.RunStack) != want {
			t.Errorf("%s: %+v", facts, p)
		}
	}
}

func TestWhereAWorkspaceWithoutARecordIs(t *testing.T) {
	t.Parallel()
	retained := &workspacev1.Workspace{ReleasedAt: timestamppb.Now()}
	moving := &workspacev1.Workspace{Policy: &workspacev1.Policy{Moving: true}}
	for name, c := range map[string]struct {
		wanted     v1alpha1.Isolation
		inPlatform *workspacev1.Workspace
		stack      bool
		want       v1alpha1.Isolation
	}{
		"new":                            {dedicated, nil, false, dedicated},
		"retained in the platform":       {dedicated, retained, false, shared},
		"a retained stack":               {shared, nil, true, dedicated},
		"retained in both":               {dedicated, retained, true, dedicated},
		"a move, open in the platform":   {dedicated, &workspacev1.Workspace{}, true, shared},
		"a move, closed in the platform": {shared, moving, true, dedicated},
	} {
		if got := Locate(c.wanted, c.inPlatform, c.stack); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
