//go:build e2e

package e2e

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
)

// moving is a workspace in which people type all the time.
type moving struct {
	*team
	w     *v1alpha1.NoteWorkspace
	url   string
	owner *client.Client
	note  client.Note
	// interval is the time between two words of one person.
	interval time.Duration

	mu      sync.Mutex
	typed   []string      // the words that were acknowledged
	longest time.Duration // that one of them waited
	saved   []time.Time   // when each person's last word was acknowledged
}

// moving applies a shared workspace, which people reach at this port of the loopback interface.
func (m *team) moving(t *testing.T, port string) *moving {
	t.Helper()
	w := sample(t, m.root, "shared.yaml", newSlug("move"))
	w.Spec.Limits, w.Spec.Access, w.Spec.DeletionPolicy = v1alpha1.Limits{}, v1alpha1.Access{}, v1alpha1.DeletionDelete
	m.apply(t, w)
	m.ready(t, w, 2*time.Minute)
	return m.occupy(t, w, port)
}

// occupy signs in to a ready workspace, and shares a note with everybody.
func (m *team) occupy(t *testing.T, w *v1alpha1.NoteWorkspace, port string) *moving {
	t.Helper()
	v := &moving{team: m, w: w, interval: time.Second / 2}
	v.url = "http://" + w.SlugOrName() + ".localhost:" + port
	v.owner = client.New(v.url, nil)
	email, secret := v.credentials(t)
	eventually(t, time.Minute, "the owner signs in", func(ctx context.Context) error { return v.owner.Login(ctx, email, secret) })
	var err error
	v.note, err = v.owner.Create(t.Context(), "Together", ".")
	must(t, err)
	v.send(t, v.owner, http.MethodPut, "/api/v1/notes/"+v.note.ID+"/groups/everybody", map[string]string{"role": "editor"}, nil)
	return v
}

func (m *team) platformPort(t *testing.T) string {
	t.Helper()
	_, port, err := net.SplitHostPort(m.service(t, "gateway", "http"))
	must(t, err)
	return port
}

func (v *moving) credentials(t *testing.T) (email, password string) {
	t.Helper()
	secret, err := v.kube.CoreV1().Secrets(v.ns).Get(t.Context(), v.w.Name+"-owner", metav1.GetOptions{})
	must(t, err)
	return string(secret.Data["email"]), string(secret.Data["password"])
}

// send does what the app does: it repeats a request after Retry-After, and renews the access token. It never signs in.
func (v *moving) send(t *testing.T, c *client.Client, method, path string, body, into any) {
	t.Helper()
	var final error
	_, err := within(t.Context(), 5*time.Minute, func(ctx context.Context) error {
		header, err := c.Do(ctx, method, path, nil, body, into)
		if seconds, invalid := strconv.Atoi(header.Get("Retry-After")); invalid == nil {
			select {
			case <-time.After(time.Duration(seconds) * time.Second):
			case <-ctx.Done():
			}
		}
		if client.StatusOf(err) == http.StatusUnauthorized {
			if err = c.Refresh(ctx); err == nil {
				return errors.New("the token was renewed")
			}
		}
		if status := client.StatusOf(err); status/100 == 4 && status != http.StatusTooManyRequests {
			final, err = err, nil
		}
		return err
	})
	if err = errors.Join(err, final); err != nil && t.Context().Err() == nil {
		t.Errorf("%s %s: %v", method, path, err)
	}
}

// typing lets people add words to the note. end requires that each word is there once.
func (v *moving) typing(t *testing.T, people int) (end func()) {
	t.Helper()
	var all sync.WaitGroup
	ctx, stop := context.WithCancel(t.Context())
	t.Cleanup(func() { stop(); all.Wait() })
	path := "/api/v1/notes/" + v.note.ID
	v.saved = make([]time.Time, people)
	for person := range people {
		c := colleague(t, v.owner)
		eventually(t, 20*time.Second, "a colleague sees the note", func(ctx context.Context) error { _, err := c.Note(ctx, v.note.ID); return err })
		all.Go(func() {
			for tick := time.Tick(v.interval); ctx.Err() == nil && !t.Failed(); <-tick {
				var n client.Note
				word, began := rand.Text()[:8], time.Now()
				v.send(t, c, http.MethodGet, path, nil, &n)
				v.send(t, c, http.MethodPost, path+"/changes", map[string]any{"version": n.Version, "change": []any{[]any{0, word + " "}, len(n.Body)}, "key": word}, nil)
				if t.Failed() { // the word may not have been confirmed
					return
				}
				v.mu.Lock()
				v.typed, v.longest = append(v.typed, word), max(v.longest, time.Since(began))
				v.saved[person] = time.Now()
				v.mu.Unlock()
			}
		})
	}
	return func() {
		stop()
		all.Wait()
		var n client.Note
		v.send(t, v.owner, http.MethodGet, path, nil, &n)
		for _, word := range v.typed {
			if count := strings.Count(n.Body, word); count != 1 {
				t.Fatalf("%s is there %d times", word, count)
			}
		}
		if len(n.Body) != 1+9*len(v.typed) {
			t.Errorf("the text has %d letters for %d words", len(n.Body), len(v.typed))
		}
		t.Logf("each of the %d words of %d people is there once", len(v.typed), people)
	}
}

func (v *moving) wants(t *testing.T, to v1alpha1.Isolation) {
	t.Helper()
	dev := ""
	if to == v1alpha1.IsolationDedicated {
		dev = `,"dedicated":{"profile":"dev"}`
	}
	v.change(t, v.w, fmt.Sprintf(`{"spec":{"isolation":%q%s}}`, to, dev))
}

// settles waits until the move has ended, with or without success.
func (v *moving) settles(t *testing.T) {
	t.Helper()
	eventually(t, 10*time.Minute, "the move ends", func(ctx context.Context) error {
		now := &v1alpha1.NoteWorkspace{} // decoding into the earlier one would keep its move
		if err := v.api.Get(ctx, ctrl.ObjectKeyFromObject(v.w), now); err != nil || now.Status.Move.IsRunning() || now.Status.ObservedGeneration != now.Generation {
			return errors.Join(err, fmt.Errorf("%+v", now.Status.Conditions))
		}
		v.w = now
		return nil
	})
}

// moves moves the workspace, and requires that nothing is left where it was.
func (v *moving) moves(t *testing.T, to v1alpha1.Isolation) {
	t.Helper()
	id := v.w.Status.WorkspaceID
	v.wants(t, to)
	began := time.Now()
	if v.settles(t); v.w.Status.Isolation != to {
		t.Fatal(v.w.Status.Conditions[0].Message)
	}
	v.ready(t, v.w, time.Minute)
	took := time.Since(began)
	v.mu.Lock()
	t.Logf("moving %d notes and %d MB to %s took %v, and a write waited for at most %v",
		v.w.Status.Usage.Notes, v.w.Status.Usage.Bytes>>20, to, took.Round(time.Second), v.longest.Round(time.Second))
	v.longest = 0
	v.mu.Unlock()
	if to == v1alpha1.IsolationShared {
		eventually(t, time.Minute, "the stack is gone", v.without(&corev1.PodList{}, &corev1.PersistentVolumeClaimList{}))
		return
	}
	v.requireNoRows(t, id)
}

// requireNoRows looks into all tables of the platform, except those that remember a deletion.
func (v *moving) requireNoRows(t *testing.T, id string) {
	t.Helper()
	secret, err := v.kube.CoreV1().Secrets(v.namespace).Get(t.Context(), v.name("postgres"), metav1.GetOptions{})
	must(t, err)
	for _, database := range []string{"users", "notes"} {
		conn, err := pgx.Connect(t.Context(), fmt.Sprintf("postgres://postgres:%s@%s/%s?sslmode=disable", secret.Data["password"], v.service(t, "postgres", "postgres"), database))
		must(t, err)
		eventually(t, 5*time.Minute, "no row is left in "+database, func(ctx context.Context) error {
			rows, _ := conn.Query(ctx, `select table_name from information_schema.columns
				where table_schema = 'public' and column_name = 'workspace_id' and table_name !~ '^(outbox|river_job|workspaces|freezes)'`)
			tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
			for _, table := range tables {
				left := false
				if err := conn.QueryRow(ctx, `select exists (select from `+table+` where workspace_id = $1)`, id).Scan(&left); err != nil || left {
					return errors.Join(err, errors.New(table+" has rows"))
				}
			}
			return err
		})
		must(t, conn.Close(t.Context()))
	}
}

// fills adds 10,000 notes and 100 MB of files.
func (v *moving) fills(t *testing.T) {
	t.Helper()
	top, err := v.owner.Create(t.Context(), "Handbook", "")
	must(t, err)
	for i := range 99 {
		text := strings.Repeat(fmt.Sprintf("The minutes of meeting %d say what we have decided, and who does it. ", i), 15)
		v.send(t, v.owner, http.MethodPost, "/api/v1/notes", map[string]any{"title": fmt.Sprint("Page ", i), "body": text, "parentId": top.ID}, nil)
	}
	for range 99 {
		v.send(t, v.owner, http.MethodPost, "/api/v1/notes/"+top.ID+"/duplicate", map[string]any{"below": true}, nil)
	}
	for i := range 100 {
		content := make([]byte, 1<<20)
		_, _ = rand.Read(content)
		_, err := v.owner.Upload(t.Context(), top.ID, fmt.Sprint(i, ".bin"), content)
		must(t, err)
	}
}

// inBrowser lets the owner type in a real browser until end: web/e2e/move.cluster.ts.
func (v *moving) inBrowser(t *testing.T) (end func()) {
	t.Helper()
	email, secret := v.credentials(t)
	title := newSlug("Typed")
	var out strings.Builder
	browser := exec.CommandContext(t.Context(), "npm", "run", "--silent", "e2e", "--", "move")
	browser.Dir, browser.Stdout, browser.Stderr = filepath.Join(v.root, "web"), &out, &out
	browser.Env = append(os.Environ(), "KIND=cluster", "NO_COLOR=1", "BASE_URL="+v.url, "OWNER_EMAIL="+email, "OWNER_PASSWORD="+secret, "NOTE_TITLE="+title)
	must(t, browser.Start())
	eventually(t, 3*time.Minute, "the browser types", func(context.Context) error {
		var newest struct {
			Items []struct{ Title, Excerpt string }
		}
		v.send(t, v.owner, http.MethodGet, "/api/v1/notes?limit=5", nil, &newest)
		for _, n := range newest.Items {
			if n.Title == title && strings.Contains(n.Excerpt, "w1") {
				return nil
			}
		}
		return errors.New("not yet")
	})
	return func() {
		v.send(t, v.owner, http.MethodPost, "/api/v1/notes", map[string]string{"title": "Moved " + title}, nil)
		if err := browser.Wait(); err != nil {
			t.Errorf("the browser: %v\n%s", err, &out)
		}
	}
}

func TestAWorkspaceMovesThereAndBackWhilePeopleType(t *testing.T) {
	m := thePlatform(t).team(t)
	v := m.moving(t, m.platformPort(t))
	v.fills(t)
	browser, people := v.inBrowser(t), v.typing(t, 20)
	v.moves(t, v1alpha1.IsolationDedicated)
	v.moves(t, v1alpha1.IsolationShared)
	people()
	browser()
}

func TestAMoveEndsWholeWhenItsPartsAreKilled(t *testing.T) {
	m := thePlatform(t).team(t)
	v := m.moving(t, m.platformPort(t))
	people := v.typing(t, 3)
	kill := func(namespace, name string) {
		v.podWatch.expect(namespace, name)
		eventually(t, time.Minute, "a pod of "+name+" is killed", func(ctx context.Context) error {
			var pods corev1.PodList
			if err := v.api.List(ctx, &pods, ctrl.InNamespace(namespace), ctrl.MatchingLabels{"app.kubernetes.io/name": name}); err != nil {
				return err
			}
			for _, p := range pods.Items {
				if p.Status.Phase != corev1.PodSucceeded && p.Status.Phase != corev1.PodFailed {
					return v.api.Delete(ctx, &p, ctrl.GracePeriodSeconds(1))
				}
			}
			return errors.New("there is none")
		})
	}
	for _, victim := range []struct{ namespace, name string }{
		{v.namespace, "noteworks-operator-backup"}, {v.ns, "postgres"}, {v.namespace, "postgres"}, {v.namespace, operatorRelease},
	} {
		to := v1alpha1.IsolationDedicated
		if v.w.Status.Isolation == to {
			to = v1alpha1.IsolationShared
		}
		v.wants(t, to)
		v.becomes(t, v.w, 5*time.Minute, v1alpha1.ConditionReady, metav1.ConditionFalse, "MoveCopying")
		kill(victim.namespace, victim.name)
		v.settles(t)
		t.Logf("without %s, the move to %s ends in %s: %s", victim.name, to, v.w.Status.Isolation, v.w.Status.Conditions[0].Message)
		v.wants(t, v.w.Status.Isolation)
		v.ready(t, v.w, 2*time.Minute)
		v.send(t, v.owner, http.MethodPost, "/api/v1/notes", map[string]string{"title": "It accepts writes"}, nil)
	}
	people()
}
