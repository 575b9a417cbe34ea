package controller_test

import (
	"cmp"
	"context"
	"path"
	"slices"
	"sync"
	"time"

	"noteworks.dev/operator/internal/platformtest"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/transfer"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/noteworks/retention"
)

// transfers replaces the Jobs, which have their own tests: without a kubelet, they never end.
type transfers struct {
	mu        sync.Mutex
	state     transfer.State
	last      transfer.Task
	err       error
	cancelled []string
	// folderFault makes the tasks fail that only concern folders.
	folderFault string
	// work, if set, runs the tasks that succeed.
	work func(transfer.Task) transfer.State
}

func (f *transfers) set(state transfer.State) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.state = state
}

func (f *transfers) asked() transfer.Task {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.last
}

func (f *transfers) Run(_ context.Context, t transfer.Task) (transfer.State, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	state := complete()
	if touchesData(t) {
		f.last, state = t, f.state
	} else if f.folderFault != "" {
		state = transfer.State{Done: true, Failed: true, Message: f.folderFault}
	}
	if f.work != nil && state.Done && !state.Failed {
		state = f.work(t)
	}
	return state, f.err
}

func touchesData(t transfer.Task) bool {
	return !slices.Contains([]transfer.Kind{transfer.List, transfer.Folders, transfer.MarkDeleted}, t.Kind)
}

func (f *transfers) Cancel(_ context.Context, ids ...string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.cancelled = append(f.cancelled, ids...)
	return nil
}

func complete() transfer.State {
	result := transfer.Result{Bytes: 1200, CreatedAt: time.Now(), Counts: map[string]int64{"notes": 3}}
	return transfer.State{Done: true, Result: result}
}

// storage does what the Jobs' commands do, with the real rules of retention. Package systemtest tests the commands.
type storage struct {
	m         *mover
	archives  []retention.Archive // the newest first
	texts     map[string]string   // the notes of each archive that was ever written
	ended     map[string]transfer.State
	deletedAt time.Time
	// locked are the archives that are listed, and cannot be read.
	locked []string
	// full makes the backups after recoveries fail.
	full bool
}

// wrongStore has no archives.
const wrongStore = "s3://backups/wrong"

// movedIn are the notes of the archive in spec.restoreFrom.
const movedIn = "0"

func (s *storage) lockAll() {
	for _, a := range s.archives {
		s.locked = append(s.locked, a.Name)
	}
}

func (s *storage) list() []retention.Archive {
	all := slices.Clone(s.archives)
	for i, a := range all {
		if slices.Contains(s.locked, a.Name) {
			all[i] = retention.Archive{Name: a.Name, Time: a.Time, Error: "access denied"}
		}
	}
	return all
}

func (s *storage) run(t transfer.Task) transfer.State {
	if _, ended := s.ended[t.ID]; !ended {
		state := complete()
		state.Message = s.command(t, &state.Result)
		state.Failed = state.Message != ""
		state.Result.Archives, state.Result.DeletedAt = s.list(), s.deletedAt
		if s.m.reconciler.Config.BackupStore == wrongStore {
			state = complete()
		}
		s.ended[t.ID] = state
	}
	return s.ended[t.ID]
}

func (s *storage) command(t transfer.Task, result *transfer.Result) (failure string) {
	moves := t.ToUser.URL != ""
	if t.Kind == transfer.MarkDeleted {
		s.deletedAt = s.m.reconciler.Now()
	}
	if t.Kind == transfer.Folders && len(s.archives) > 0 {
		result.Folders = []string{s.m.namespace + "/acme"}
	}
	if !touchesData(t) || moves && t.CheckBytes > 0 {
		return ""
	}
	if t.Kind == transfer.Restore {
		return s.restore(t, result)
	}
	if t.Kind == transfer.Backup || moves {
		if failure = s.backUp(t, result); failure != "" || !moves {
			return failure
		}
	}
	i := s.index(t.Archive)
	if i < 0 || slices.Contains(s.locked, path.Base(t.Archive)) {
		return "no such archive"
	}
	result.Workspace.DataID = s.archives[i].DataID
	identity := &workspacev1.DataIdentity{Id: t.DataID, Recoveries: t.Recoveries}
	if t.CheckBytes == 0 && !s.stackAt(cmp.Or(t.ToUser, t.User)).Fill(t.ToID, identity, s.texts[t.Archive]) {
		return "no such workspace"
	}
	return ""
}

func (s *storage) restore(t transfer.Task, result *transfer.Result) (failure string) {
	if !s.stackAt(t.User).Restore(movedIn) {
		result.CreatedAt = time.Time{}
	}
	return ""
}

func (s *storage) backUp(t transfer.Task, result *transfer.Result) (failure string) {
	if s.full && retention.HasPurpose(t.Archive, retention.AfterRecovery) {
		return "no space left on device"
	}
	have, text := s.stackAt(t.User).Only()
	id := have.GetUserData().GetIdentity().GetId()
	if !t.Salvage && (id == "" || id != have.GetNoteData().GetIdentity().GetId() || id != cmp.Or(t.DataID, id)) {
		return "the data is missing"
	}
	s.texts[t.Archive] = text
	a := retention.Archive{Name: path.Base(t.Archive), Time: s.m.reconciler.Now(), DataID: id, Notes: int64(len(text))}
	if have.GetOwnerId() == "" {
		a.Error = "it has no people"
	}
	s.archives = slices.Insert(s.archives, 0, a)
	if t.Keep > 0 {
		hold, expired := retention.Plan(s.list(), a, retention.Policy{Keep: int(t.Keep)})
		for _, held := range hold {
			s.archives[s.index(held.Name)] = held
		}
		s.archives = slices.DeleteFunc(s.archives,
			func(a retention.Archive) bool { return slices.Contains(expired, a) })
		result.Held = hold
	}
	return ""
}

func (s *storage) index(archive string) int {
	return slices.IndexFunc(s.archives, func(a retention.Archive) bool { return a.Name == path.Base(archive) })
}

func (s *storage) stackAt(user registry.Stack) *platformtest.Platform {
	if user.URL == s.m.platform.URL {
		return s.m.platform
	}
	return s.m.in[own]
}
