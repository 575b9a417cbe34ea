//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
)

// accident is a workspace with a note, at the platform's address.
type accident struct {
	*team
	w    *v1alpha1.NoteWorkspace
	ann  *client.Client
	note client.Note
}

func beforeAccident(t *testing.T, file string) *accident {
	t.Helper()
	a := &accident{team: thePlatform(t).team(t)}
	a.w = sample(t, a.root, file, newSlug("oops"))
	a.apply(t, a.w)
	a.ready(t, a.w, 4*time.Minute)
	a.ann, a.note, _ = a.mainJob(t, a.w)
	a.ann = a.ann.At("http://" + a.w.Spec.Slug + ".localhost:" + a.platformPort(t))
	return a
}

// works waits for Ready, and requires that the owner reads and changes the note at the old address.
func (a *accident) works(t *testing.T) {
	t.Helper()
	a.ready(t, a.w, 5*time.Minute)
	secret, err := a.kube.CoreV1().Secrets(a.ns).Get(t.Context(), a.w.Status.OwnerSecret, metav1.GetOptions{})
	must(t, err)
	eventually(t, findEachOther, "the owner reads the note", func(ctx context.Context) error {
		if err := a.ann.Login(ctx, string(secret.Data["email"]), string(secret.Data["password"])); err != nil {
			return err
		}
		got, err := a.ann.Note(ctx, a.note.ID)
		if err == nil && got.Body != a.note.Body {
			t.Fatalf("the note is %q, not %q", got.Body, a.note.Body)
		}
		return err
	})
	a.note, err = a.ann.Change(t.Context(), a.note.ID, a.note.Version, a.note.Body+"!")
	must(t, err)
}

// advises waits until the message of DataMissing contains these words, and returns the command at its end.
func (a *accident) advises(t *testing.T, words string) (command string) {
	t.Helper()
	eventually(t, 4*time.Minute, "the status says "+words, func(ctx context.Context) error {
		if err := a.api.Get(ctx, ctrl.ObjectKeyFromObject(a.w), a.w); err != nil {
			return err
		}
		c := meta.FindStatusCondition(a.w.Status.Conditions, v1alpha1.ConditionStalled)
		if c == nil || c.Reason != "DataMissing" || !strings.Contains(c.Message, words) {
			return fmt.Errorf("the conditions are %+v", a.w.Status.Conditions)
		}
		command = c.Message[strings.LastIndex(c.Message, "kubectl "):]
		return nil
	})
	return command
}

func TestAccidentOfALostVolume(t *testing.T) {
	a := beforeAccident(t, "dedicated.yaml")
	term, name := a.terminal(t), a.w.Name+" --namespace "+a.ns
	term.expect("kubectl patch nw "+name+` --type merge --patch '{"spec":{"dedicated":{"profile":"ha"}}}'`,
		1, "move the workspace to isolation: Shared")
	a.change(t, a.w, `{"spec":{"backup":{"schedule":"@monthly","keep":2}}}`)
	archive, saved := a.backedUp(t, a.w), a.note

	a.podWatch.expect(a.ns, "postgres")
	term.expect("kubectl delete pvc,pod --selector app.kubernetes.io/name=postgres --namespace "+a.ns, 0)
	term.expect(a.advises(t, "kubectl rollout restart"), 0)
	recovery := a.advises(t, archive) // once the archives are listed
	term.expect("kubectl noteworks status "+name, 1, archive, recovery)
	const code = "workspace-unavailable"
	requireProblem(t, "an open page", a.ann.Refresh(t.Context()), http.StatusServiceUnavailable, code)
	err := client.New(a.ann.Base(), nil).Register(t.Context(), "eve@example.com", "Eve", password)
	requireProblem(t, "a sign-up", err, http.StatusServiceUnavailable, code)
	term.expect("kubectl noteworks backup "+name+" --wait --timeout 5s", 1, "Blocked")
	term.expect(recovery+" --wait --timeout 4m", 0)
	a.works(t)

	// An empty start has other data, whose backups delete nothing of the earlier data.
	term.expect("echo "+a.w.Name+" | kubectl noteworks recover "+name+" --empty --wait --timeout 4m", 0)
	for range 2 {
		term.expect("kubectl noteworks backup "+name+" --wait --timeout 2m", 0)
	}
	term.expect("kubectl noteworks backups "+name, 0, archive, "-before-recovery.zip", "other")
	term.expect("kubectl noteworks recover "+name+" "+archive+" --yes --wait --timeout 4m", 0)
	a.note = saved
	a.works(t)

	must(t, a.kube.CoreV1().Namespaces().Delete(t.Context(), a.ns, metav1.DeleteOptions{}))
	term.expect("kubectl wait --for delete --timeout 3m --namespace "+a.namespace+
		" configmap/noteworks-data."+a.ns+"."+a.w.Spec.Slug, 0)
}

func TestAccidentsOfARecreatedObject(t *testing.T) {
	a := beforeAccident(t, "shared.yaml")
	identity := a.w.Status.DataID
	recreate := func(t *testing.T, isolation v1alpha1.Isolation, stack *v1alpha1.Dedicated) {
		must(t, a.api.Delete(t.Context(), a.w))
		release := ctrl.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))
		must(t, ctrl.IgnoreNotFound(a.api.Patch(t.Context(), a.w, release)))
		a.w = sample(t, a.root, "shared.yaml", a.w.Spec.Slug)
		a.w.Spec.Isolation, a.w.Spec.Dedicated = isolation, stack
		a.apply(t, a.w)
		a.works(t)
		if a.w.Status.Isolation != isolation || a.w.Status.DataID != identity {
			t.Errorf("the status is %+v", a.w.Status)
		}
	}
	t.Run("a retained shared workspace is applied as Dedicated", func(t *testing.T) {
		recreate(t, v1alpha1.IsolationDedicated, &v1alpha1.Dedicated{Profile: v1alpha1.ProfileDev})
	})
	t.Run("the object is replaced during MoveCopying", func(t *testing.T) {
		a.change(t, a.w, `{"spec":{"isolation":"Shared"}}`)
		a.becomes(t, a.w, 3*time.Minute, v1alpha1.ConditionReady, metav1.ConditionFalse, "MoveCopying")
		recreate(t, v1alpha1.IsolationShared, nil)
	})
}

func (a *accident) request(t *testing.T, id, archive string) {
	t.Helper()
	a.change(t, a.w, fmt.Sprintf(`{"spec":{"recover":{"requestID":%q,"archive":%q}}}`, id, archive))
}

func TestAccidentsOfASharedWorkspaceInGit(t *testing.T) {
	a := beforeAccident(t, "shared.yaml")
	a.change(t, a.w, `{"spec":{"backup":{"schedule":"@monthly","keep":1}}}`)
	archive := a.backedUp(t, a.w)

	t.Run("a revert brings a cancelled recovery back", func(t *testing.T) {
		a.request(t, "r1", archive)
		a.becomes(t, a.w, time.Minute, v1alpha1.ConditionRecovered, metav1.ConditionFalse, "Recovering")
		a.request(t, "r2", archive)
		a.works(t) // and writes
		a.request(t, "r1", archive)
		a.becomes(t, a.w, time.Minute, v1alpha1.ConditionRecovered, metav1.ConditionTrue, "NotRecovered")
		a.works(t)
	})
	t.Run("Git has more backup objects than keep", func(t *testing.T) {
		term := a.terminal(t)
		for _, name := range []string{"first", "second"} {
			b := &v1alpha1.NoteWorkspaceBackup{Spec: v1alpha1.NoteWorkspaceBackupSpec{Workspace: a.w.Name}}
			b.Namespace, b.Name = a.ns, name
			must(t, a.api.Create(t.Context(), b))
			term.expect("kubectl wait --for condition=Complete --timeout 2m nwb/"+name+" --namespace "+a.ns, 0)
		}
		a.change(t, a.w, `{"spec":{"title":"Seen"}}`)
		a.ready(t, a.w, time.Minute)
		term.expect("kubectl get nwb first second --namespace "+a.ns, 0)
	})
	t.Run("a move cannot start its target", func(t *testing.T) {
		const tooLarge = `{"profile":"dev","resources":{"note":{"requests":{"cpu":"999"},"limits":{"cpu":"999"}}}}`
		a.change(t, a.w, `{"spec":{"isolation":"Dedicated","dedicated":`+tooLarge+`}}`)
		a.becomes(t, a.w, time.Minute, v1alpha1.ConditionReady, metav1.ConditionFalse, "MovePreparing")
		before := a.w.Status.Backup.Archive
		a.change(t, a.w, `{"spec":{"backup":{"schedule":"* * * * *"}}}`)
		eventually(t, 3*time.Minute, "a scheduled backup has run", func(ctx context.Context) error {
			err := a.api.Get(ctx, ctrl.ObjectKeyFromObject(a.w), a.w)
			if err != nil || a.w.Status.Backup.Archive != before {
				return err
			}
			return fmt.Errorf("the conditions are %+v", a.w.Status.Conditions)
		})
		a.change(t, a.w, `{"spec":{"isolation":"Shared","dedicated":null,"backup":null}}`)
		a.works(t)
	})
}

func TestAccidentsOfASuspendedDedicatedWorkspace(t *testing.T) {
	a := beforeAccident(t, "dedicated.yaml")
	a.change(t, a.w, `{"spec":{"backup":{"schedule":"@monthly"},"deletionPolicy":"BackUpAndDelete"}}`)
	archive := a.backedUp(t, a.w)
	suspends := func() {
		a.becomes(t, a.w, 2*time.Minute, v1alpha1.ConditionStackReady, metav1.ConditionFalse, "Suspended")
	}
	a.change(t, a.w, `{"spec":{"suspended":true}}`)
	suspends()
	a.request(t, "r1", archive)
	a.becomes(t, a.w, 4*time.Minute, v1alpha1.ConditionRecovered, metav1.ConditionTrue, "Recovered")
	suspends()

	last := a.gone(t, a.w, 5*time.Minute)
	a.terminal(t).expect("kubectl get events --namespace "+a.ns, 0, "-last.zip")
	t.Logf("the last backup and the deletion took %v", last.Round(time.Second))
}
