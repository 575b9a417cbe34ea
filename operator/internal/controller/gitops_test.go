package controller_test

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"cel.dev/cel-go/cel"
	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/stack"
)

// A judgement is what deployment tools make of a workspace.
type judgement struct {
	kstatus status.Status // Helm 4, and Flux as it comes
	flux    status.Status // with config/gitops/flux.yaml
	argoCD  string        // with config/gitops/argocd-cm.yaml
}

func judgements() (done, underWay, failed judgement) {
	return judgement{status.CurrentStatus, status.CurrentStatus, "Healthy"},
		judgement{status.InProgressStatus, status.InProgressStatus, "Progressing"},
		judgement{status.FailedStatus, status.FailedStatus, "Degraded"}
}

func TestDeploymentToolsWaitForANewOrChangedWorkspace(t *testing.T) {
	t.Parallel()
	done, underWay, _ := judgements()
	w := startWorld(t, "none")
	ws := w.apply("acme")
	w.judged(ws, "when it is new", underWay)
	w.reconcile(ws)
	w.judged(ws, "when it is ready", done)
	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = true })
	w.judged(ws, "when its spec has changed", underWay)
	w.reconcile(ws)
	// kstatus takes everything for under way whose Ready is false, whatever the other conditions say.
	w.judged(ws, "when it is suspended", judgement{status.InProgressStatus, status.CurrentStatus, "Suspended"})
}

// The table of reasons in docs/reference/conditions.md says which of them are Reconciling and Stalled.
func TestDeploymentToolsGiveUpOnlyForTheDocumentedReasons(t *testing.T) {
	t.Parallel()
	done, underWay, failed := judgements()
	w := startWorld(t, "none")
	text, err := os.ReadFile("../../../docs/reference/conditions.md")
	w.must(err)
	rows := regexp.MustCompile("(?m)^\\| `(\\w+)` \\| (Reconciling|Stalled) \\|").FindAllStringSubmatch(string(text), -1)
	if !slices.ContainsFunc(rows, func(row []string) bool { return row[1] == condition.ReasonSlugTaken }) {
		t.Fatalf("the table has %q", rows)
	}
	ws := w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Isolation = v1alpha1.IsolationDedicated })
	for _, row := range rows {
		w.stacks.set(stack.State{Reason: row[1], Message: "this is why"}) // Ready repeats the reason of any step
		w.reconcile(ws)
		w.notReady(ws, row[1])
		w.judged(ws, row[1], map[string]judgement{"Reconciling": underWay, "Stalled": failed}[row[2]])
	}

	t.Run("and not after the problem is solved", func(t *testing.T) {
		w := startWorld(t, "none")
		first, second := w.apply("first", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.DeletionPolicy = v1alpha1.DeletionDelete }), w.apply("second")
		w.reconcile(first)
		w.reconcile(second)
		w.judged(second, "while its slug is taken", failed)
		w.must(w.Client.Delete(t.Context(), first))
		w.reconcile(first)
		w.reconcile(second)
		w.judged(second, "when its slug is free", done)
	})
}

// judged requires this judgement of the workspace as the API server has it.
func (w *world) judged(ws *v1alpha1.NoteWorkspace, when string, want judgement) {
	w.Helper()
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("NoteWorkspace"))
	w.must(w.Client.Get(w.Context(), client.ObjectKeyFromObject(ws), o))
	result, err := status.Compute(o)
	w.must(err)
	if got := (judgement{result.Status, w.flux(o.Object), w.argoCD(o.Object)}); got != want {
		w.Errorf("%s: %+v, want %+v", when, got, want)
	}
}

func (w *world) readPatch(name string, into any) {
	w.Helper()
	text, err := os.ReadFile("../../../config/gitops/" + name)
	w.must(err)
	w.must(yaml.Unmarshal(text, into))
}

// flux evaluates the expressions in Flux's order; the first true one decides.
func (w *world) flux(object map[string]any) status.Status {
	w.Helper()
	var patch struct {
		Spec struct{ HealthCheckExprs []map[string]string }
	}
	w.readPatch("flux.yaml", &patch)
	env, err := cel.NewEnv(cel.Variable("metadata", cel.DynType), cel.Variable("status", cel.DynType))
	w.must(err)
	results := []status.Status{status.InProgressStatus, status.FailedStatus, status.CurrentStatus}
	for i, name := range []string{"inProgress", "failed", "current"} {
		tree, issues := env.Compile(patch.Spec.HealthCheckExprs[0][name])
		w.must(issues.Err())
		program, err := env.Program(tree)
		w.must(err)
		value, _, err := program.Eval(object)
		w.must(err)
		if value.Value() == true {
			return results[i]
		}
	}
	return status.InProgressStatus
}

// argoCD runs the script with Argo CD's interpreter, and like it without Lua's library for strings.
func (w *world) argoCD(object map[string]any) string {
	w.Helper()
	var patch struct{ Data map[string]string }
	w.readPatch("argocd-cm.yaml", &patch)
	l := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer l.Close()
	lua.OpenBase(l)
	l.SetGlobal("obj", luaValue(l, object))
	w.must(l.DoString(patch.Data["resource.customizations.health.noteworks.dev_NoteWorkspace"]))
	if l.GetField(l.Get(-1), "message").Type() != lua.LTString {
		w.Error("the health has no message")
	}
	return l.GetField(l.Get(-1), "status").String()
}

func luaValue(l *lua.LState, value any) lua.LValue {
	table := l.NewTable()
	switch value := value.(type) {
	case string:
		return lua.LString(value)
	case int64:
		return lua.LNumber(value)
	case bool:
		return lua.LBool(value)
	case []any:
		for _, item := range value {
			table.Append(luaValue(l, item))
		}
	case map[string]any:
		for key, item := range value {
			table.RawSetString(key, luaValue(l, item))
		}
	}
	return table
}
