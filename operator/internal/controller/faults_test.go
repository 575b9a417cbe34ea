package controller_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/test/testenv"
)

var errFault = errors.New("injected fault")

// A story is a sequence of events in a workspace's life, and the state that must follow.
type story struct {
	begin func(*world) *v1alpha1.NoteWorkspace // runs before the faults start
	end   func(*world, *v1alpha1.NoteWorkspace)
}

func stories() map[string]story {
	settled := func(w *world, change ...func(*v1alpha1.NoteWorkspace)) *v1alpha1.NoteWorkspace {
		ws := w.apply("acme", change...)
		w.reconcile(ws)
		return ws
	}
	return map[string]story{
		"create": {
			begin: func(w *world) *v1alpha1.NoteWorkspace { return w.apply("acme") },
			end:   func(w *world, ws *v1alpha1.NoteWorkspace) { w.isWhole(ws, string(ws.UID)) },
		},
		"change": {
			begin: func(w *world) *v1alpha1.NoteWorkspace {
				ws := settled(w)
				w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Title, ws.Spec.Host = "Acme", ws.Spec.Slug+".example.net" })
				return ws
			},
			end: func(w *world, ws *v1alpha1.NoteWorkspace) {
				w.isWhole(ws, string(ws.UID))
				w.platform.Rows(func(rows map[string]*platformtest.Row) {
					if r := rows[string(ws.UID)]; r.GetTitle() != "Acme" || r.GetHost() == "" {
						w.Errorf("registered: %v", r)
					}
				})
				if hosts := w.routes()[0].Spec.Hostnames; len(hosts) != 2 {
					w.Errorf("the route's hosts are %v", hosts)
				}
			},
		},
		"delete": {
			begin: func(w *world) *v1alpha1.NoteWorkspace {
				ws := settled(w, deleting)
				w.must(w.Client.Delete(w.Context(), ws))
				return ws
			},
			end: func(w *world, ws *v1alpha1.NoteWorkspace) {
				if !w.gone(ws) || w.secret("acme-owner") != nil || len(w.routes()) != 0 {
					w.Error("objects are left")
				}
				w.platform.Rows(func(rows map[string]*platformtest.Row) {
					if len(rows) != 0 {
						w.Errorf("rows are left in the platform: %v", rows)
					}
				})
			},
		},
		"retain": {
			begin: func(w *world) *v1alpha1.NoteWorkspace {
				ws := settled(w)
				w.must(w.Client.Delete(w.Context(), ws))
				return ws
			},
			end: func(w *world, ws *v1alpha1.NoteWorkspace) {
				if !w.gone(ws) || w.secret("acme-owner") == nil || len(w.routes()) != 0 {
					w.Error("the object still exists, or more than the object and its route was deleted")
				}
				w.platform.Rows(func(rows map[string]*platformtest.Row) {
					if r := rows[string(ws.UID)]; r == nil || r.GetReleasedAt() == nil {
						w.Errorf("state in the platform: %v", r)
					}
				})
			},
		},
		"adopt": {
			begin: func(w *world) *v1alpha1.NoteWorkspace {
				ws := settled(w)
				w.must(w.Client.Delete(w.Context(), ws))
				w.reconcile(ws)
				return w.apply("next")
			},
			end: func(w *world, ws *v1alpha1.NoteWorkspace) {
				if w.secret("next-owner") != nil {
					w.Error("there is still a Secret with an unused password")
				}
				w.isWhole(ws, "")
			},
		},
	}
}

// isWhole requires one registration, one route and one Secret that belong together, and that the
// next reconcile writes nothing.
func (w *world) isWhole(ws *v1alpha1.NoteWorkspace, id string) {
	w.Helper()
	have := w.get(ws)
	for _, c := range have.Status.Conditions {
		if c.Type == v1alpha1.ConditionRegistered && c.Status != "True" || c.ObservedGeneration != have.Generation {
			w.Errorf("%s is %s of generation %d: %s", c.Type, c.Status, c.ObservedGeneration, c.Message)
		}
	}
	if routes := w.routes(); len(routes) != 1 {
		w.Errorf("%d routes", len(routes))
	}
	w.platform.Rows(func(rows map[string]*platformtest.Row) {
		if len(rows) != 1 {
			w.Errorf("%d registrations", len(rows))
		}
		for _, r := range rows {
			if r.GetWorkspaceId() != have.Status.WorkspaceID || id != "" && r.GetWorkspaceId() != id || r.Password != string(w.secret("acme-owner").Data["password"]) {
				w.Errorf("registered is %s, the status has %s, or the Secret has the wrong password", r.GetWorkspaceId(), have.Status.WorkspaceID)
			}
		}
	})
	if made := w.platform.Owners(); made != 1 {
		w.Errorf("%d owners were created", made)
	}
	w.faults.written()
	w.reconcile(ws)
	if written := w.faults.written(); len(written) > 0 {
		w.Errorf("it writes although nothing changed: %v", written)
	}
}

// faultAt makes the nth call fail and records whether there was an nth call.
type faultAt struct {
	mu     sync.Mutex
	n      int
	done   bool // the call succeeds, but its response is lost
	killed bool // the process ends after the call
	hit    string
}

func (f *faultAt) around(call string, do func() error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.hit != "" {
		if f.killed {
			return errFault
		}
		return do()
	}
	if f.n--; f.n > 0 {
		return do()
	}
	f.hit = call
	if f.done {
		_ = do() // the response is lost
	}
	return errFault
}

func TestWhateverFailsAtWhateverCallTheEndIsTheSame(t *testing.T) {
	t.Parallel()
	faults := []struct {
		name         string
		done, killed bool
	}{
		{name: "fails"},
		{name: "succeeds unheard", done: true},
		{name: "is the last of the process", done: true, killed: true},
		{name: "is never made by the process", killed: true},
	}
	step := testenv.Size(t, len(faults), 1) // in a sample, each call still has one of the faults
	for name, s := range stories() {
		for i, fault := range faults {
			t.Run(name+", where a call "+fault.name, func(t *testing.T) {
				t.Parallel()
				for n := 1 + i%step; ; n += step {
					f := &faultAt{n: n, done: fault.done, killed: fault.killed}
					if !t.Run(fmt.Sprintf("the %d.", n), func(t *testing.T) { s.with(t, f) }) || f.hit == "" {
						return
					}
				}
			})
		}
	}
}

// with runs the story with a fault in its first reconcile, then reconciles as a new process until
// nothing is left to do.
func (s story) with(t *testing.T, f *faultAt) {
	w := startWorld(t, route.HTTP)
	ws := s.begin(w)
	w.reconciler = w.start(route.HTTP)
	w.faults.set(f.around)
	_, _ = w.try(w.reconciler, ws)
	w.faults.set(nil)
	w.reconciler = w.start(route.HTTP)
	w.settle(ws, 3)
	t.Logf("the fault hit %q", f.hit)
	s.end(w, ws)
}

// settle reconciles ws until there is no error, and once more if it is not ready yet.
func (w *world) settle(ws *v1alpha1.NoteWorkspace, looks int) {
	w.Helper()
	var err error
	for range looks {
		var result ctrl.Result
		result, err = w.try(w.reconciler, ws)
		gone := w.gone(ws)
		if err == nil && (gone && result.IsZero() || !gone && !w.unsettled(ws)) {
			return
		}
	}
	w.Errorf("reconciling still fails: %v", err)
}

func (w *world) unsettled(ws *v1alpha1.NoteWorkspace) bool {
	have := w.get(ws)
	if have.DeletionTimestamp != nil || have.Status.ObservedGeneration != have.Generation {
		return true
	}
	for _, c := range have.Status.Conditions {
		if c.Type == v1alpha1.ConditionRegistered {
			return c.Status != "True"
		}
	}
	return true
}

func TestOneInFiveCallsMayFailForAnyReason(t *testing.T) {
	t.Parallel()
	for name, s := range stories() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(5) {
				w := startWorld(t, route.HTTP)
				ws := s.begin(w)
				w.faults.set(flaky(seed))
				w.settle(ws, 60)
				w.faults.set(nil)
				s.end(w, ws)
			}
		})
	}
}

// flaky makes one call in five fail like a busy API server, sometimes after the call has had its
// effect.
func flaky(seed uint64) func(string, func() error) error {
	var mu sync.Mutex
	chance := rand.New(rand.NewPCG(seed, 1)) //nolint:gosec // repeatable, not secret
	of := schema.GroupResource{Group: "noteworks.dev", Resource: "noteworkspaces"}
	faults := []error{
		apierrors.NewTooManyRequests("busy", 1), apierrors.NewInternalError(errFault), apierrors.NewServerTimeout(of, "patch", 1),
		apierrors.NewConflict(of, "acme", errFault), context.DeadlineExceeded,
	}
	return func(call string, do func() error) error {
		mu.Lock()
		unlucky, late, fault := chance.IntN(5) == 0, chance.IntN(2) == 0, faults[chance.IntN(len(faults))]
		mu.Unlock()
		if !unlucky {
			return do()
		}
		if late && !strings.HasPrefix(call, "get") {
			_ = do() // the response is lost
		}
		return fault
	}
}
