package controller_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
)

// mover is a world with a workspace, the platform, and the services of a dedicated stack.
type mover struct {
	*world
	ws        *v1alpha1.NoteWorkspace
	routeKind string
	in        map[v1alpha1.Isolation]*platformtest.Platform
	storage   *storage
	// reasons are those of Ready so far.
	reasons []string
}

const shared, own = v1alpha1.IsolationShared, v1alpha1.IsolationDedicated

func startMover(t *testing.T, routeKind string, from v1alpha1.Isolation) *mover {
	t.Helper()
	w := startWorld(t, routeKind)
	m := &mover{world: w, routeKind: routeKind}
	m.ws = w.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Isolation = from })
	m.in = map[v1alpha1.Isolation]*platformtest.Platform{shared: w.platform, own: platformtest.Start(w, w.Client, stack.Audience(m.ws), stack.NoteAudience(m.ws))}
	w.faults.dedicated = strings.TrimPrefix(m.in[own].URL, "http://")
	w.stacks.set(readyStack())
	w.stacks.removal = stack.State{Gone: true}
	w.stacks.erase = m.in[own].Erase
	w.transfers.set(complete())
	m.storage = &storage{m: m, texts: map[string]string{}, ended: map[string]transfer.State{}}
	w.transfers.work = m.storage.run
	m.until(condition.ReasonReady)
	return m
}

func (m *mover) restart() {
	config := m.reconciler.Config
	m.reconciler = m.start(m.routeKind)
	m.reconciler.Config = config
}

func (m *mover) wants(to v1alpha1.Isolation) {
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Isolation = to })
}

// until reconciles until Ready has this reason, or the object is gone.
func (m *mover) until(reason string) {
	m.Helper()
	for range 300 {
		_, _ = m.try(m.reconciler, m.ws) // the next one follows
		if m.ahead.Add(int64(time.Second)); m.in[shared].Writable() && m.in[own].Writable() {
			m.Fatalf("both stacks accept writes after %v", m.reasons)
		}
		if m.gone(m.ws) {
			return
		}
		ws := m.get(m.ws)
		if c := meta.FindStatusCondition(ws.Status.Conditions, v1alpha1.ConditionReady); c != nil && c.ObservedGeneration == ws.Generation {
			if m.reasons = slices.Compact(append(m.reasons, c.Reason)); c.Reason == reason {
				return
			}
		}
	}
	m.Fatalf("no %s after %v: %+v", reason, m.reasons, m.get(m.ws).Status)
}

// runsIn requires that the workspace is whole in one stack, and that nothing is left in the other.
func (m *mover) runsIn(where v1alpha1.Isolation) {
	m.Helper()
	m.reconcile(m.ws)
	ws := m.get(m.ws)
	if ws.Status.Isolation != where || ws.Status.Move.IsRunning() || !m.in[where].Writable() || len(ws.Finalizers) > 0 {
		m.Errorf("it accepts writes: %v; finalizers %v, status %+v", m.in[where].Writable(), ws.Finalizers, ws.Status)
	}
	for isolation, p := range m.in {
		p.Rows(func(rows map[string]*platformtest.Row) {
			if r := rows[ws.Status.WorkspaceID]; isolation == where && (r == nil || r.GetPolicy().GetMoving()) || isolation != where && len(rows) > 0 {
				m.Errorf("%s has %v", isolation, rows)
			}
		})
	}
	if forwards := m.platform.Forwards(); len(forwards) > 0 && where == shared {
		m.Errorf("the platform forwards %v", forwards)
	}
}

func TestAWorkspaceMovesThereAndBackInOneTraceEach(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{route.None, route.Ingress} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			m := startMover(t, kind, shared)
			for _, to := range []v1alpha1.Isolation{own, shared} {
				m.wants(to)
				m.reasons, m.spans.ended = nil, nil
				m.until(condition.ReasonMovePreparing)
				m.condition(m.ws, v1alpha1.ConditionReconciling, metav1.ConditionTrue, condition.ReasonMovePreparing)
				m.until(condition.ReasonReady)
				if want := "[MovePreparing MoveChecking MovePausing MoveCopying MoveSwitching MoveCleaningUp Ready]"; fmt.Sprint(m.reasons) != want {
					t.Errorf("the steps were %v", m.reasons)
				}
				for name, id := range m.spans.names() {
					if !strings.Contains(m.transfers.asked().TraceParent, id) {
						t.Errorf("%s is in another trace", name)
					}
				}
				if m.runsIn(to); to == own && len(m.platform.Forwards()) != 1 {
					t.Error("an old route would lead nowhere")
				}
			}
			// Its record knows where it runs.
			m.must(m.Client.Delete(t.Context(), m.ws))
			m.reconcile(m.ws)
			m.platform.Rows(func(rows map[string]*platformtest.Row) {
				for _, r := range rows {
					if r.GetReleasedAt() == nil {
						t.Error("the deleted workspace is open")
					}
				}
			})
		})
	}
}

func TestAChangeOfMindAtAnyStepLeavesOneWholeWorkspace(t *testing.T) {
	t.Parallel()
	for step, name := range []string{"MovePreparing", "MoveChecking", "MovePausing", "MoveCopying", "MoveSwitching", "MoveCleaningUp"} {
		from, to := shared, own
		if step%2 == 1 {
			from, to = to, from
		}
		ends := from
		if step >= 4 {
			ends = to
		}
		for what, interrupt := range map[string]func(*mover){
			"changed back": func(m *mover) {
				m.wants(from)
				m.until(condition.ReasonReady)
				m.runsIn(from)
			},
			"suspended": func(m *mover) {
				m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = true })
				for m.get(m.ws).Status.Move != nil {
					m.ahead.Add(int64(time.Second))
					m.reconcile(m.ws)
				}
				m.runsIn(ends)
				m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = false })
				m.until(condition.ReasonReady)
				m.runsIn(to)
			},
			"deleted": func(m *mover) {
				m.must(m.Client.Delete(m.Context(), m.ws))
				m.until("")
				for isolation, p := range m.in {
					if p.Writable() != (isolation == ends) {
						m.Errorf("the retained workspace in %s could be written: %v", isolation, p.Writable())
					}
				}
			},
		} {
			t.Run(what+" in "+name, func(t *testing.T) {
				t.Parallel()
				m := startMover(t, route.Ingress, from)
				m.wants(to)
				m.until(name)
				interrupt(m)
			})
		}
	}
}

func TestAFailedMoveReopensTheSourceAndSaysWhy(t *testing.T) {
	t.Parallel()
	for step, job := range map[string]transfer.State{
		condition.ReasonMoveChecking: {Blocked: true, Message: "the platform has no place for backups"},
		condition.ReasonMoveCopying:  {Done: true, Failed: true, Message: "the copy differs"},
		condition.ReasonMovePausing:  {Message: "the pod cannot start"},
	} {
		t.Run(step, func(t *testing.T) {
			t.Parallel()
			m := startMover(t, route.None, shared)
			m.wants(own)
			m.until(step)
			m.transfers.set(job)
			m.until(condition.ReasonMoveFailed)
			m.runsIn(shared)
			c := m.condition(m.ws, v1alpha1.ConditionStalled, metav1.ConditionTrue, condition.ReasonMoveFailed)
			if !strings.Contains(c.Message, job.Message) {
				t.Error(c.Message)
			}
			if job.Blocked && slices.Contains(m.reasons, condition.ReasonMovePausing) {
				t.Error("writes were paused")
			}
			m.transfers.set(complete())
			m.wants(shared)
			m.until(condition.ReasonReady)
			m.wants(own)
			m.until(condition.ReasonReady)
			m.runsIn(own)
		})
	}
}

func TestAMoveDoesNotTouchTheRetainedDataOfAnEarlierWorkspace(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.stacks.exists = true
	m.wants(own)
	m.until(condition.ReasonMoveFailed)
	if m.runsIn(shared); m.stacks.applied+len(m.stacks.kept) > 0 {
		t.Error("the earlier stack was started or removed")
	}
}

func TestAMoveEndsWholeHoweverOftenTheOperatorIsKilled(t *testing.T) {
	t.Parallel()
	for seed := range uint64(4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			m, random := startMover(t, route.Ingress, shared), rand.New(rand.NewPCG(seed, 1))
			for _, to := range []v1alpha1.Isolation{own, shared} {
				m.wants(to)
				for range 25 {
					m.faults.set((&faultAt{n: 1 + random.IntN(20), done: random.IntN(2) == 0, killed: true}).around)
					_, _ = m.try(m.reconciler, m.ws)
					m.faults.set(nil)
					if m.restart(); m.in[shared].Writable() && m.in[own].Writable() {
						t.Fatal("both stacks accept writes")
					}
				}
				m.until(condition.ReasonReady)
				m.runsIn(to)
			}
		})
	}
}

func TestAFailedReadOfItsJobDoesNotEndALongCopyAndACancelledMoveLeavesNoJob(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	m.wants(own)
	m.until(condition.ReasonMoveCopying)
	m.transfers.set(transfer.State{Running: true, Message: "runs"})
	m.reconcile(m.ws)
	m.ahead.Add(int64(5 * time.Minute))
	m.transfers.err = errFault
	m.reconcile(m.ws)
	m.transfers.err = nil
	m.transfers.set(transfer.State{Message: "an evicted pod starts again"})
	m.reconcile(m.ws)
	m.notReady(m.ws, condition.ReasonMoveCopying)

	m.wants(shared)
	m.until(condition.ReasonReady)
	if !slices.Contains(m.transfers.cancelled, m.transfers.asked().ID) {
		t.Errorf("cancelled are only %v", m.transfers.cancelled)
	}
}

func TestACopyInAPlatformThatWasRestoredToBeforeTheMoveIsClosed(t *testing.T) {
	t.Parallel()
	m := startMover(t, route.None, shared)
	before, _ := m.platform.Only()
	m.wants(own)
	m.until(condition.ReasonReady)
	m.write("new")
	m.platform.Rows(func(rows map[string]*platformtest.Row) {
		rows[before.GetWorkspaceId()] = &platformtest.Row{Workspace: before, Administrator: m.namespace}
	})
	m.reconcile(m.ws)
	if stale, _ := m.platform.Only(); !stale.GetPolicy().GetMoving() {
		t.Error("people reach the old copy")
	}
}
