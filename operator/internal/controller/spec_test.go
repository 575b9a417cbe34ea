package controller_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

const (
	provider      = `{"issuer": "https://a.example", "clientID": "a", "clientSecretRef": {"name": "a"}}`
	missingSecret = `"signIn": {"oidc": ` + provider + `}`
)

func (w *world) patchSpec(ws *v1alpha1.NoteWorkspace, fields string) error {
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{`+fields+`}}`))
	return w.Client.Patch(w.Context(), w.get(ws), patch)
}

func onlyRow(p *platformtest.Platform) (row *workspacev1.Workspace) {
	p.Rows(func(rows map[string]*platformtest.Row) {
		for _, r := range rows {
			row = r.Workspace
		}
	})
	return row
}

func TestClosingWorksWhateverElseIsWrong(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		wrong, reason string
		dedicated     bool
	}{
		"a missing Secret":   {wrong: missingSecret, reason: condition.ReasonSecretMissing},
		"a refused field":    {wrong: `"title": "refused"`, reason: condition.ReasonInvalidSpec},
		"an invalid stack":   {wrong: `"title": "Other"`, reason: stack.Invalid, dedicated: true},
		"a host that is had": {wrong: `"host": "had.example.org"`, reason: condition.ReasonHostTaken, dedicated: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := startWorld(t, route.None)
			ws, user := (*v1alpha1.NoteWorkspace)(nil), w.platform
			if c.reason == condition.ReasonHostTaken {
				w.reconcile(w.apply("a-first", func(first *v1alpha1.NoteWorkspace) {
					first.Spec.Slug, first.Spec.Host = "first-"+w.slug(), "had.example.org"
				}))
			}
			if c.dedicated {
				ws, user = w.applyDedicated()
			} else {
				ws = w.apply("acme")
			}
			w.reconcile(ws)
			if c.reason == stack.Invalid {
				w.stacks.set(stack.State{Reason: stack.Invalid, Message: "it is wrong"})
			}
			for _, closing := range []string{`"publicLinks": "Forbidden"`, `"suspended": true`, `"suspended": false`} {
				w.must(w.patchSpec(ws, c.wrong+`, "limits": {"notes": 5}, `+closing))
				w.reconcile(ws)
				if why := w.notReady(ws, c.reason).Message; !strings.Contains(why, "in effect nevertheless") {
					t.Errorf("after %s it says: %s", closing, why)
				}
				policy := onlyRow(user).GetPolicy()
				suspended := strings.Contains(closing, "suspended")
				closed := policy.GetPublicLinksForbidden() && policy.GetSuspended() == suspended
				if !closed || policy.GetLimits().GetNotes() != 0 {
					t.Errorf("after %s its policy is %v", closing, policy)
				}
			}
		})
	}
}

func TestASuspendedStackStaysClosedWhenItStartsWithAWrongSpec(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws, user := w.applyDedicated()
	w.reconcile(ws)
	for _, fields := range []string{`"suspended": true`, missingSecret + `, "suspended": false`} {
		w.must(w.patchSpec(ws, fields))
		w.reconcile(ws)
	}
	why := w.notReady(ws, condition.ReasonSecretMissing).Message
	if !onlyRow(user).GetPolicy().GetSuspended() || !strings.Contains(why, "stays suspended") {
		t.Errorf("it is open, or does not say that it is not: %s", why)
	}
}

func TestClosingWorksWhileADeletionIsBlocked(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	w.must(w.patchSpec(ws, `"deletionPolicy": "BackUpAndDelete"`))
	w.reconcile(ws)
	w.must(w.patchSpec(ws, missingSecret))
	w.must(w.Client.Delete(t.Context(), ws))
	w.must(w.patchSpec(ws, `"suspended": true`))
	w.reconcile(ws)
	w.notReady(ws, condition.ReasonDeletionBlocked)
	if !onlyRow(w.platform).GetPolicy().GetSuspended() {
		t.Error("it is open")
	}
}

func TestClosingReachesTheSourceOfAMove(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, v1alpha1.IsolationShared)
	m.wants(v1alpha1.IsolationDedicated)
	m.until(condition.ReasonMoveSwitching)
	m.must(m.patchSpec(m.ws, missingSecret+`, "suspended": true`))
	_, _ = m.try(m.reconciler, m.ws)
	for isolation, user := range m.in {
		if !onlyRow(user).GetPolicy().GetSuspended() {
			t.Errorf("the %s copy is open", isolation)
		}
	}
}

// fieldsOf returns the paths of a spec's fields. It does not descend into optional objects.
func fieldsOf(spec reflect.Type, prefix string) (paths []string) {
	for field := range spec.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if field.Type.Kind() == reflect.Struct {
			paths = append(paths, fieldsOf(field.Type, prefix+name+".")...)
		} else {
			paths = append(paths, prefix+name)
		}
	}
	return paths
}

func TestAChangeOfEachFieldIsAppliedOrTheStatusSaysWhyNot(t *testing.T) {
	t.Parallel()
	const registered = "" // the user service gets a new version
	changes := map[string]struct{ value, shows string }{
		"slug":                     {`"other"`, "slug is immutable"},
		"title":                    {`"Other"`, registered},
		"owner.email":              {`"ben@example.org"`, "spec.owner.email is not applied"},
		"owner.name":               {`"Ben"`, "spec.owner.name is not applied"},
		"isolation":                {`"Dedicated"`, condition.ReasonMovePreparing},
		"host":                     {`"changed.example.org"`, registered},
		"access.signUp":            {`"Closed"`, registered},
		"access.emailDomains":      {`["example.org"]`, registered},
		"signIn.password":          {`"Disabled"`, registered},
		"signIn.oidc":              {provider, "no Secret a"},
		"signIn.secondFactor":      {`"Required"`, registered},
		"limits.members":           {`5`, registered},
		"limits.notes":             {`5`, registered},
		"limits.bytes":             {`"5Gi"`, registered},
		"limits.requestsPerMinute": {`5`, registered},
		"apiTokens":                {`"Forbidden"`, registered},
		"publicLinks":              {`"Forbidden"`, registered},
		"notificationText":         {`"Allowed"`, registered},
		"searchLanguages":          {`["fr"]`, registered},
		"retention.trashDays":      {`5`, registered},
		"retention.revisionDays":   {`5`, registered},
		"backup":                   {`{"schedule": "0 3 * * 7"}`, condition.ReasonBackupRunning},
		"restoreFrom":              {`{"archive": "a.zip"}`, "restoreFrom fills only a new workspace"},
		"recover":                  {`{"requestID": "a", "archive": "a.zip"}`, condition.ReasonRecovering},
		"deletionPolicy":           {`"Delete"`, "noteworks.dev/"},
		"suspended":                {`true`, registered},
		"dedicated":                {`{"profile": "dev"}`, "spec.dedicated has no effect"},
	}
	for _, path := range fieldsOf(reflect.TypeFor[v1alpha1.NoteWorkspaceSpec](), "") {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			change, isListed := changes[path]
			if !isListed {
				t.Fatal("the table lacks this field")
			}
			w := startWorld(t, route.None)
			ws := w.apply("acme")
			w.reconcile(ws)
			before, version := w.shown(ws), onlyRow(w.platform).GetVersion()
			ends := strings.Repeat("}", strings.Count(path, "."))
			err := w.patchSpec(ws, `"`+strings.ReplaceAll(path, ".", `": {"`)+`": `+change.value+ends)
			w.reconcile(ws)
			after := w.shown(ws)
			if err != nil {
				after = err.Error()
			}
			if change.shows == registered && onlyRow(w.platform).GetVersion() == version {
				t.Errorf("it is not registered: %s", after)
			}
			appears := !strings.Contains(before, change.shows) && strings.Contains(after, change.shows)
			if change.shows != registered && !appears {
				t.Errorf("want %q to appear in: %s", change.shows, after)
			}
			if got := w.get(ws).Status.OwnerEmail; got != owner {
				t.Errorf("the owner is %q", got)
			}
		})
	}
}

// shown returns the finalizers and conditions of a workspace.
func (w *world) shown(ws *v1alpha1.NoteWorkspace) string {
	have := w.get(ws)
	lines := slices.Clone(have.Finalizers)
	for _, c := range have.Status.Conditions {
		lines = append(lines, c.Reason+": "+c.Message)
	}
	return strings.Join(lines, "\n")
}

func TestACorrectedScheduleIsNoLongerCalledInvalid(t *testing.T) {
	t.Parallel()
	w := startWorld(t, route.None)
	ws := w.apply("acme")
	for _, schedule := range []string{"0 3 30 2 *", "0 3 * * MON-FRI"} {
		w.must(w.patchSpec(ws, missingSecret+`, "suspended": true, "backup": {"schedule": "`+schedule+`"}`))
		w.reconcile(ws)
		if shown := w.shown(ws); strings.Contains(shown, "InvalidSchedule") != strings.Contains(schedule, "30") {
			t.Errorf("with %s: %s", schedule, shown)
		}
	}
}
