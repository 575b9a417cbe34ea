//go:build e2e

package e2e

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
)

// The workspace goes from Shared to Dedicated and back, each time by a scheduled backup.
func TestABackedUpWorkspaceIsRestoredOnAnEmptyInstallation(t *testing.T) {
	t.Parallel()
	m := thePlatform(t).team(t)
	first := sample(t, m.root, "backup.yaml", newSlug("acme"))
	schedule := first.Spec.Backup
	first.Spec.Backup = nil
	m.apply(t, first)
	m.ready(t, first, 20*time.Second)
	had := m.fill(t, first)

	m.change(t, first, fmt.Sprintf(`{"spec":{"backup":{"schedule":%q},"deletionPolicy":"BackUpAndDelete"}}`, schedule.Schedule))
	archive := m.backedUp(t, first)
	m.gone(t, first, 2*time.Minute)
	var left v1alpha1.NoteWorkspaceBackupList
	must(t, m.api.List(t.Context(), &left, ctrl.InNamespace(m.ns)))
	if len(left.Items) == 0 {
		t.Error("the backups of the deleted workspace are no longer listed")
	}
	must(t, m.api.DeleteAllOf(t.Context(), &v1alpha1.NoteWorkspaceBackup{}, ctrl.InNamespace(m.ns)))
	m.installAnew(t)

	dedicated := sample(t, m.root, "dedicated.yaml", newSlug("globex"))
	dedicated.Spec.Backup = schedule
	m.restore(t, dedicated, archive)
	archive = m.backedUp(t, dedicated)
	had.requireAt(t, m.site(t, dedicated))

	shared := sample(t, m.root, "shared.yaml", newSlug("back"))
	m.restore(t, shared, archive)
	had.requireAt(t, m.site(t, shared))
}

// backedUp waits for a verified backup, and returns its archive.
func (m *team) backedUp(t *testing.T, w *v1alpha1.NoteWorkspace) string {
	t.Helper()
	took := m.becomes(t, w, 2*time.Minute, v1alpha1.ConditionBackedUp, metav1.ConditionTrue, "BackedUp")
	t.Logf("%s: the schedule to a verified backup took %v", w.Name, took.Round(time.Second))
	return w.Status.Backup.Archive
}

// restore creates a workspace from an archive.
func (m *team) restore(t *testing.T, w *v1alpha1.NoteWorkspace, archive string) {
	t.Helper()
	w.Spec.RestoreFrom, w.Spec.DeletionPolicy = &v1alpha1.RestoreFrom{Archive: archive}, v1alpha1.DeletionDelete
	m.apply(t, w)
	t.Logf("%s: the archive to Ready took %v", w.Name, m.ready(t, w, 4*time.Minute).Round(time.Second))
	m.becomes(t, w, 20*time.Second, v1alpha1.ConditionRestored, metav1.ConditionTrue, "Restored")
}

// belongings is what a workspace had before its backup.
type belongings struct {
	ownerEmail, ownerPassword, bobEmail string
	plan                                client.Note
	files                               map[string][]byte // by id
	entries                             any               // of its archive, with their hashes
}

// fill imports notes, shares one with Bob, and adds files to it.
func (m *team) fill(t *testing.T, w *v1alpha1.NoteWorkspace) belongings {
	t.Helper()
	secret, err := m.kube.CoreV1().Secrets(m.ns).Get(t.Context(), w.Name+"-owner", metav1.GetOptions{})
	must(t, err)
	ann := m.owner(t, w)
	bob := colleague(t, ann)
	b := belongings{
		ownerEmail: string(secret.Data["email"]), ownerPassword: string(secret.Data["password"]), bobEmail: bob.User().Email,
		plan: m.bringZip(t, ann), files: map[string][]byte{},
	}
	must(t, ann.Share(t.Context(), b.plan.ID, bob.User().ID, "viewer"))
	pieces := make([]byte, 600_000) // more than two
	_, _ = rand.Read(pieces[1:])    // never fails; a file that begins with 0 is no picture
	for name, content := range map[string][]byte{"a.txt": []byte("attached"), "b.bin": pieces} {
		id, err := ann.Upload(t.Context(), b.plan.ID, name, content)
		must(t, err)
		b.files[id] = content
	}
	b.entries = entriesOf(t, ann)
	return b
}

// requireAt requires that the workspace at this address has the same hashes, and that Bob gets the note
// and its files.
func (b belongings) requireAt(t *testing.T, site string) {
	t.Helper()
	ann, bob := client.New(site, nil), client.New(site, nil)
	eventually(t, 30*time.Second, "the workspace is open", func(ctx context.Context) error {
		if err := ann.Login(ctx, b.ownerEmail, b.ownerPassword); err != nil {
			return err
		}
		_, err := ann.List(ctx, "")
		return err
	})
	if got := entriesOf(t, ann); !reflect.DeepEqual(got, b.entries) {
		t.Errorf("the archive at %s has\n%v\ninstead of\n%v", site, got, b.entries)
	}
	must(t, bob.Login(t.Context(), b.bobEmail, password))
	got, err := bob.Note(t.Context(), b.plan.ID)
	must(t, err)
	if got.Body != b.plan.Body {
		t.Errorf("the note is %q", got.Body)
	}
	for id, content := range b.files {
		if got := download(t, bob, "/api/v1/files/"+id); !bytes.Equal(got, content) {
			t.Errorf("a file of %d bytes has other content, of %d bytes", len(content), len(got))
		}
	}
}

// entriesOf downloads the owner's workspace, and returns the names, sizes and hashes in it.
func entriesOf(t *testing.T, owner *client.Client) any {
	t.Helper()
	_, entries := archiveAtRest(t, func(path string) { must(t, os.WriteFile(path, download(t, owner, "/api/v1/archive"), 0o600)) })
	return entries
}

func download(t *testing.T, as *client.Client, path string) []byte {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, as.Base()+path, nil)
	must(t, err)
	req.Header.Set("Authorization", "Bearer "+as.Token())
	req.Close = true
	res, err := (&http.Client{Transport: client.Loopback(), Timeout: time.Minute}).Do(req)
	must(t, err)
	defer func() { _ = res.Body.Close() }()
	content, err := io.ReadAll(res.Body)
	must(t, err)
	if res.StatusCode != http.StatusOK {
		t.Fatalf("GET %s: %s %s", path, res.Status, content)
	}
	return content
}

// bringZip imports a zip file with two notes, and returns one of them.
func (m *team) bringZip(t *testing.T, by *client.Client) client.Note {
	t.Helper()
	folder := t.TempDir()
	packed, token := filepath.Join(folder, "notes.zip"), filepath.Join(folder, "token")
	to, err := os.Create(packed)
	must(t, err)
	z := zip.NewWriter(to)
	for name, text := range map[string]string{"Work/Plan.md": "Grüße an [[Second]]", "Second.md": "text"} {
		w, err := z.Create(name)
		must(t, err)
		_, err = io.WriteString(w, text)
		must(t, err)
	}
	must(t, errors.Join(z.Close(), to.Close()))
	var made struct{ Token string }
	_, err = by.Do(t.Context(), http.MethodPost, "/api/v1/me/tokens", nil, map[string]any{"name": "Import", "scope": "write", "expiresInDays": 1}, &made)
	must(t, err)
	must(t, os.WriteFile(token, []byte(made.Token), 0o600))
	runCommand(t, "import", "--web", filepath.Join(m.root, "web/dist"), "--url", by.Base(), "--token-file", token, "--flat", packed)
	var found client.Note
	eventually(t, 20*time.Second, "the notes are there", func(ctx context.Context) error {
		all, err := by.List(ctx, "tag=work")
		if err == nil && len(all) != 1 {
			err = fmt.Errorf("%d notes have the folder's name as their tag", len(all))
		}
		if err == nil {
			found, err = by.Note(ctx, all[0].ID)
		}
		return err
	})
	return found
}
