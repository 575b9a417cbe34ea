package controller_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/test/client"
)

func TestASharedWorkspaceIsAppliedChangedSuspendedAndDeleted(t *testing.T) {
	t.Parallel()
	w, ctx := startWorldWithServices(t), t.Context()

	t.Log("apply: the owner signs in with the Secret, and writes a note")
	ws := w.apply("acme", deleting, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Title = "Acme" })
	w.reconcileUntil(ws, condition.ReasonReady)
	w.ready(ws)
	status := w.get(ws).Status
	secret := w.secret(status.OwnerSecret)
	ann := client.New(status.URL, nil).WithoutTimeout()
	signIn := func() error { return ann.Login(ctx, owner, string(secret.Data["password"])) }
	w.eventually(signIn)
	w.must(hasTitle(ctx, ann, "Acme"))
	var note client.Note
	w.eventually(func() (err error) {
		note, err = ann.Create(ctx, "Plan", "Launch in May.")
		return err
	})
	read := func() error {
		have, err := ann.Note(ctx, note.ID)
		if err == nil && have.Body != "Launch in May." {
			t.Fatalf("the note says %q", have.Body)
		}
		return err
	}

	t.Log("change: she sees the new title")
	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Title = "Acme Labs" })
	w.reconcileUntil(ws, condition.ReasonReady)
	w.eventually(func() error { return hasTitle(ctx, ann, "Acme Labs") })

	t.Log("suspend: she can neither read nor sign in")
	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = true })
	w.reconcileUntil(ws, condition.ReasonSuspended)
	w.notReady(ws, condition.ReasonSuspended)
	w.eventually(refused(read, "workspace-suspended"))
	w.eventually(refused(signIn, "workspace-suspended"))

	t.Log("resume: her session and her note are still there")
	w.change(ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = false })
	w.reconcileUntil(ws, condition.ReasonReady)
	w.eventually(read)

	t.Log("delete: the object, the Secret and the workspace are gone")
	w.must(w.Client.Delete(ctx, ws))
	w.eventually(func() error {
		w.reconcile(ws)
		if !w.gone(ws) {
			return fmt.Errorf("the object remains: %+v", w.get(ws).Status.Conditions)
		}
		return nil
	})
	if w.secret(status.OwnerSecret) != nil {
		t.Error("the owner's Secret remains")
	}
	w.eventually(refused(signIn, "workspace-not-found"))

	t.Log("apply again: the slug is free, and the note does not come back")
	ws = w.apply("acme")
	w.reconcileUntil(ws, condition.ReasonReady)
	secret = w.secret(w.get(ws).Status.OwnerSecret)
	w.eventually(signIn)
	w.eventually(refused(read, "not-found"))
}

// reconcileUntil reconciles ws until its condition Ready has this reason. On a slow machine, a call to a
// service may time out, and the operator repeats it.
func (w *world) reconcileUntil(ws *v1alpha1.NoteWorkspace, reason string) {
	w.Helper()
	w.eventually(func() error {
		w.reconcile(ws)
		have := w.get(ws)
		ready := condition.Of(have, v1alpha1.ConditionReady)
		registered := condition.Of(have, v1alpha1.ConditionRegistered)
		if ready.Reason != reason || !condition.IsTrue(registered) || registered.ObservedGeneration != have.Generation {
			return fmt.Errorf("want %s, have %+v", reason, have.Status.Conditions)
		}
		return nil
	})
}

// eventually polls until check succeeds, because the services learn of changes by events.
func (w *world) eventually(check func() error) {
	w.Helper()
	var last error
	passes := func(context.Context) (bool, error) {
		last = check()
		return last == nil, nil
	}
	if err := wait.PollUntilContextTimeout(w.Context(), 50*time.Millisecond, serviceTimeout, true, passes); err != nil {
		w.Fatalf("%v: %v", err, last)
	}
}

func hasTitle(ctx context.Context, person *client.Client, want string) error {
	var have struct{ Title string }
	_, err := person.Do(ctx, http.MethodGet, "/api/v1/workspace", nil, nil, &have)
	if err == nil && have.Title != want {
		return fmt.Errorf("the title is %q, want %q", have.Title, want)
	}
	return err
}

// refused returns a check that the request fails with this error code.
func refused(request func() error, code string) func() error {
	return func() error {
		err := request()
		if problem, ok := errors.AsType[*client.Problem](err); ok && problem.Code == code {
			return nil
		}
		return errors.Join(fmt.Errorf("the request was not refused with %s", code), err)
	}
}
