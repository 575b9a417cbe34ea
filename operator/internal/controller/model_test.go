package controller_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/services/noteworks/retention"
	"noteworks.dev/test/testenv"
)

// model knows what a workspace must have, whatever happens to it.
type model struct {
	*mover
	random *rand.Rand
	// notes are those that people have written, or that a recovery has brought back.
	notes string
	// requests are the recoveries that have not run.
	requests map[string]request
	// earlier are all requests so far.
	earlier []v1alpha1.Recover
	// lastGood has the newest archive of each identity that had all notes.
	lastGood map[string]string
	// accepted has the notes of the last backup. After a recovery that a person chose, any notes are acceptable.
	accepted string
	steps    int
}

// request is a recovery to these notes. Unless a person has chosen them, the folder's meaning has.
type request struct {
	notes  string
	chosen bool
}

// MODEL_SEEDS sets the number of seeds.
func TestNoSequenceOfAccidentsPassesOffOtherNotesOrLosesTheLastArchive(t *testing.T) {
	t.Parallel()
	seeds, _ := strconv.Atoi(os.Getenv("MODEL_SEEDS"))
	for seed := range uint64(cmp.Or(seeds, 4)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			m := &model{
				mover:  startMover(t, route.Ingress, []v1alpha1.Isolation{shared, own}[seed%2]),
				random: rand.New(rand.NewPCG(seed, 1)), requests: map[string]request{}, lastGood: map[string]string{},
			}
			m.change(m.ws, nightly)
			m.reconciler.Config.BackupStore = "s3://backups"
			if seed%4 >= 2 {
				m.moveIn()
			}
			accidents := m.accidents()
			names := slices.Sorted(maps.Keys(accidents))
			for range testenv.Size(t, 12, 40) {
				name := names[m.random.IntN(len(names))]
				t.Log(name)
				accidents[name]()
				m.check()
				m.run(m.random.IntN(6))
			}
			if m.run(20); m.write("") && m.stacks.state.Ready == (m.get(m.ws).Status.Isolation == own) {
				m.backsUp() // also while a move waits for its pods
			}
			m.settle()
		})
	}
}

func (m *model) accidents() map[string]func() {
	return map[string]func(){
		"move": func() {
			if ws := m.get(m.ws); ws.Status.WorkspaceID != "" {
				m.wants(map[v1alpha1.Isolation]v1alpha1.Isolation{shared: own, own: shared}[ws.Spec.Isolation])
			}
		},
		"suspend or resume": func() {
			m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = m.random.IntN(4) == 0 })
		},
		"replace the object":  func() { m.replace(m.anywhere) },
		"delete and recreate": m.recreate,
		"drop the status": func() {
			drop := client.RawPatch(types.MergePatchType, []byte(`{"status":null}`))
			m.must(m.Client.Status().Patch(m.Context(), m.ws, drop))
		},
		"lose a database": func() {
			in := m.in[[]v1alpha1.Isolation{shared, own}[m.random.IntN(2)]]
			[]func(){in.Erase, func() { in.LoseUsers() }, func() { in.LoseNotes() }}[m.random.IntN(3)]()
		},
		"kill the operator": func() {
			m.faults.set((&faultAt{n: 1 + m.random.IntN(12), done: m.random.IntN(2) == 0, killed: true}).around)
			_, _ = m.try(m.reconciler, m.ws)
			m.faults.set(nil)
			m.restart()
		},
		"back up": func() {
			had := m.notes
			if archive := m.backUpNow(); archive != "" && m.storage.texts[archive] == had {
				m.lastGood[m.storage.archives[m.storage.index(archive)].DataID] = archive
				m.accepted = had
			}
		},
		"recover": m.requestRecovery,
		"roll back": func() {
			if all := m.storage.archives; len(all) > 0 && all[len(all)-1].Error == "" {
				m.request("acme/"+all[len(all)-1].Name, true)
				m.run(m.random.IntN(12))
			}
		},
		"lock or unlock archives": func() {
			m.storage.locked = nil
			m.storage.lockAll()
			m.storage.locked = m.storage.locked[:m.random.IntN(len(m.storage.locked)+1)]
			m.listAgain()
		},
		"fill or clear the storage": func() { m.storage.full = m.random.IntN(2) == 0 },
		"revert the request": func() {
			if len(m.earlier) > 0 {
				old := m.earlier[m.random.IntN(len(m.earlier))]
				m.recover(old.RequestID, old.Archive)
			}
		},
		"pods fail or start": func() { m.stacks.set([]stack.State{unschedulable(), readyStack()}[m.random.IntN(2)]) },
		"lose the cluster":   m.loseEverything,
		"wait":               func() { m.run(6) },
	}
}

func (m *model) anywhere(ws *v1alpha1.NoteWorkspace) {
	ws.Spec.Isolation = []v1alpha1.Isolation{shared, own}[m.random.IntN(2)]
}

func (m *model) recreate() {
	spec := m.get(m.ws).Spec
	forGood := m.random.IntN(4) == 0
	if forGood {
		m.change(m.ws, deleting)
		m.run(1)
	}
	m.must(m.Client.Delete(m.Context(), m.ws))
	m.until("")
	m.ws = m.apply("acme", func(ws *v1alpha1.NoteWorkspace) { ws.Spec = spec }, m.anywhere)
	if forGood {
		if m.record().Exists() || m.in[shared].Writable() || m.in[own].Writable() {
			m.Fatal("Delete has left something")
		}
		m.notes, m.accepted = "", ""
		if spec.RestoreFrom != nil {
			m.notes = movedIn
		}
		m.run(1)
	}
}

// moveIn begins again from an archive of another installation. The field stays in the spec.
func (m *model) moveIn() {
	m.replace(func(ws *v1alpha1.NoteWorkspace) { ws.Spec.RestoreFrom = &v1alpha1.RestoreFrom{Archive: "old.zip"} })
	m.loseCluster()
	m.notes = movedIn
	m.serves(movedIn)
}

func (m *model) record() *record.Record {
	rec, err := record.Store{Live: m.Client, Namespace: m.releasedIn}.Get(m.Context(), m.namespace, m.slug())
	m.must(err)
	return rec
}

// requestRecovery takes the archive that the plugin would take. Without one, a person chooses to start empty.
func (m *model) requestRecovery() {
	archive := m.folder().Archive
	if archive == nil || m.storage.index(archive.Name) < 0 {
		m.request("", true)
		return
	}
	isMissing := condition.Of(m.get(m.ws), v1alpha1.ConditionReady).Reason == condition.ReasonDataMissing
	if isMissing && retention.HasPurpose(archive.Name, retention.BeforeRecovery) {
		m.Fatalf("%s would bring back notes that a person has replaced", archive.Name)
	}
	m.request(archive.Name, !isMissing) // otherwise the plugin asks
}

func (m *model) request(archive string, chosen bool) {
	m.steps++
	id := fmt.Sprint("request-", m.steps)
	m.requests[id] = request{m.storage.texts[archive], chosen}
	m.recover(id, archive)
	m.earlier = append(m.earlier, *m.get(m.ws).Spec.Recover)
}

// loseEverything waits for an archive: without one, nothing outside the cluster says that the workspace existed.
func (m *model) loseEverything() {
	isLive := func(a retention.Archive) bool { return a.Time.After(m.storage.deletedAt) }
	if !slices.ContainsFunc(m.storage.archives, isLive) {
		return
	}
	m.loseCluster()
	if m.random.IntN(2) == 0 {
		m.beginWithTheWrongStore()
	}
	if m.random.IntN(2) == 0 { // the request was never in Git
		m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Recover = nil })
	}
	m.earlier = nil // only the records knew those that did not succeed
}

// run reconciles n times, while people try to write.
func (m *model) run(n int) {
	m.Helper()
	for range n {
		m.reconcile(m.ws)
		m.check()
		m.steps++
		note := string(rune('a' + m.steps%26))
		written := m.write(note)
		if written {
			m.notes += note
		}
		ws := m.get(m.ws)
		_, text := m.in[ws.Status.Isolation].Only()
		if condition.IsTrue(condition.Of(ws, v1alpha1.ConditionReady)) && (!written || text != m.notes) {
			m.Fatalf("it is Ready with %q instead of %q; people can write: %t", text, m.notes, written)
		}
		if condition.IsTrue(condition.Of(ws, v1alpha1.ConditionReady)) && !strings.HasPrefix(text, m.accepted) {
			m.Fatalf("it is Ready with %q, and its last backup has %q", text, m.accepted)
		}
	}
}

func (m *model) followRecoveries() {
	rec := m.record()
	for _, id := range rec.Recoveries {
		r, pending := m.requests[id]
		delete(m.requests, id)
		if !pending || slices.Contains(rec.Abandoned, id) {
			continue
		}
		m.notes = r.notes
		if r.chosen {
			m.accepted = ""
		}
	}
}

// check has the rules that hold at every moment.
func (m *model) check() {
	m.Helper()
	m.ahead.Add(int64(5 * time.Second))
	m.heard("") // makes room for more events
	m.followRecoveries()
	if m.in[shared].Writable() && m.in[own].Writable() {
		m.Fatal("two copies accept writes")
	}
	for id, good := range m.lastGood {
		asGood := func(a retention.Archive) bool { return a.DataID == id && a.Name >= path.Base(good) }
		if !slices.ContainsFunc(m.storage.archives, asGood) {
			m.Fatalf("%s is deleted, and no later archive has that data", good)
		}
	}
}

// settle ends the faults. Then every request finishes or asks for a person, at most one recovery makes the workspace
// ready, and backups go on.
func (m *model) settle() {
	m.stacks.set(readyStack())
	m.storage.locked = nil
	m.change(m.ws, func(ws *v1alpha1.NoteWorkspace) { ws.Spec.Suspended = false })
	m.run(20)
	switch reason := condition.Of(m.get(m.ws), v1alpha1.ConditionReady).Reason; reason {
	case condition.ReasonDataMissing, condition.ReasonRecoveryFailed, condition.ReasonMoveFailed:
		m.requestRecovery()
		m.run(20)
	}
	m.serves(m.notes)
	m.backsUp()
}

// backsUp requires a scheduled archive of the notes within a day.
func (m *model) backsUp() {
	m.Helper()
	for range 2 { // the first may end one from before
		m.ahead.Add(int64(25 * time.Hour))
		m.reconcile(m.ws)
		m.backUp(m.ws)
	}
	all := m.storage.archives
	if len(all) == 0 || m.reconciler.Now().Sub(all[0].Time) > time.Hour {
		m.Fatalf("people can write, but no backup runs: %+v", m.get(m.ws).Status)
	}
}
