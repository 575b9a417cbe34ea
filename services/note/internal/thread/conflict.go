package thread

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// maxKeepBoth limits the conflicts of a merge that can keep both sentences, because each one parses the text.
const maxKeepBoth = 20

// Conflict marks a suggestion that a merge has made. The JSON is how it is stored.
type Conflict struct {
	// Key is that of the last edit of the merge, or of the latest merge that has continued it.
	Key string `json:"key"`
	// Sentences are the whole late ones. They are empty if both cannot be kept.
	Sentences string `json:"sentences,omitempty"`
}

// Merge is what a late change does to the threads of a note.
type Merge struct {
	// Text is what the locked note is about to have as its next version, and Key that of its edit.
	Text, Key string
	Proposals []Proposal
	// Earlier are the conflicts that it continues. Each gives way to the proposal with its id. With Replaces, the
	// others end, too.
	Earlier  []Thread
	Replaces bool
	// Others have edited the note meanwhile.
	Others []note.PersonID
}

// OpenConflicts returns those that a person's merges with these keys have made or continued.
func OpenConflicts(tx *gorm.DB, n *note.Note, by note.PersonID, keys []string) ([]Thread, error) {
	if len(keys) == 0 {
		return nil, nil
	}
	all, err := read(tx, n, "")
	all = slices.DeleteFunc(all, func(t Thread) bool {
		return !t.IsConflict() || t.Suggestion.Accepted || !t.ResolvedAt.IsZero() || t.Comments[0].Author != by ||
			!slices.Contains(keys, t.Suggestion.Conflict.Key)
	})
	slices.SortStableFunc(all, func(a, b Thread) int { return cmp.Compare(a.Suggestion.Order, b.Suggestion.Order) })
	return all, err
}

// IsConflict reports whether a merge has made the thread. Those of 0.8.0 and earlier are plain suggestions.
func (t *Thread) IsConflict() bool { return t.Suggestion != nil && t.Suggestion.Conflict != nil }

// CanKeepBoth reports whether the thread has sentences for KeepBoth, and a place for them.
func (t *Thread) CanKeepBoth() bool {
	return t.IsConflict() && t.Suggestion.Conflict.Sentences != "" && !t.Suggestion.Accepted && !t.Anchor.Gone
}

// SaveConflicts saves the suggestions of a merge. Only the first new one notifies people.
func (s Threads) SaveConflicts(
	tx *gorm.DB, actor note.Actor, n *note.Access, m Merge,
) (all change.Discussed, err error) {
	threads, err := s.conflictsOf(actor, n, m)
	if err != nil {
		return all, err
	}
	for i := range threads {
		t := &threads[i]
		t.Names[n.Viewer] = n.ViewerName
		var before []Comment
		if at := slices.IndexFunc(m.Earlier, t.is); at >= 0 {
			before = m.Earlier[at].Comments
		} else if all.Notices == nil {
			if all.Notices, err = t.conflictNotice(tx, n.ID, m.Others); err != nil {
				return all, err
			}
		}
		one, err := store(tx, actor.Workspace, n, before, t)
		if err != nil {
			return all, err
		}
		all.Messages = append(all.Messages, one.Messages...)
		if before != nil && t.Anchor.Version > n.Version {
			if err := t.saveAnchor(tx, n.ID); err != nil {
				return all, err
			}
		}
	}
	if len(m.Proposals) == 0 {
		return all, nil
	}
	deleted, err := makeRoom(tx, actor.Workspace, n)
	all.Messages = append(all.Messages, deleted.Messages...)
	return all, err
}

func (t *Thread) is(other Thread) bool { return t.ID == other.ID }

// conflictsOf returns the new and the earlier threads of a merge, as they are after it.
func (s Threads) conflictsOf(actor note.Actor, n *note.Access, m Merge) ([]Thread, error) {
	threads, err := s.newSuggestions(actor, m.Text, n.Version+1, m.Proposals)
	if err != nil {
		return nil, err
	}
	for i, p := range m.Proposals {
		t := &threads[i]
		t.Names, t.Suggestion.Conflict = map[note.PersonID]string{}, &Conflict{Key: m.Key}
		if p.Links.Next == "" && i < maxKeepBoth {
			t.Suggestion.Conflict.Sentences = lateSentences(m.Text, p.From, p.To, p.Replacement)
		}
		if len(t.Suggestion.Conflict.Sentences) > MaxSuggestion {
			t.Suggestion.Conflict.Sentences = ""
		}
	}
	for _, old := range m.Earlier {
		old.Revision++
		old.Suggestion.Conflict.Key = m.Key
		switch at := slices.IndexFunc(threads, old.is); {
		case at >= 0:
			old.Anchor, old.Quote, old.Suggestion = threads[at].Anchor, threads[at].Quote, threads[at].Suggestion
			threads[at] = old
			continue
		case m.Replaces && len(old.Comments) > 1:
			old.ResolvedAt, old.ResolvedBy = s.DB.Now(), n.Viewer
		case m.Replaces:
			old.Comments = nil
		}
		threads = append(threads, old)
	}
	return threads, nil
}

// conflictNotice is for the people who see the note, unless they want only mentions.
func (t *Thread) conflictNotice(tx *gorm.DB, id note.ID, people []note.PersonID) ([]notification.Notice, error) {
	first := t.Comments[0]
	notice := notification.Notice{
		Cause: notification.Cause{
			Note: id, Thread: string(t.ID), Comment: string(first.ID), By: first.Author, At: first.CreatedAt,
		},
		People: map[note.PersonID]notification.Kind{},
	}
	for _, person := range people {
		role, err := access.ReadRole(tx, id, person)
		if err != nil {
			return nil, err
		}
		level, err := notification.LevelIn(tx, person, id)
		if err != nil {
			return nil, err
		}
		if role > note.RoleNone && level != notification.LevelMentions {
			notice.People[person] = notification.KindComment
		}
	}
	return []notification.Notice{notice}, nil
}

// selectSpent selects the resolved conflict without replies that was resolved first.
const selectSpent = `-- SELECT note_threads
select id from note_threads
where own(workspace_id) and note_id = $1 and resolved_at is not null and suggestion::jsonb -> 'conflict' is not null
	and jsonb_array_length(comments::jsonb) = 1
order by resolved_at, id limit 1`

// makeRoom checks the limits of a note with new conflicts. They are twice the usual ones, so that comments never
// keep a late change from being saved. Beyond them, it deletes resolved conflicts without replies.
func makeRoom(tx *gorm.DB, in note.WorkspaceID, n *note.Access) (all change.Discussed, err error) {
	for {
		used, err := usageOf(tx.Where("note_id = ?", n.ID))
		if err != nil {
			return all, err
		}
		full := checkLimits(used.Threads-MaxThreads, used.Bytes-MaxCommentsBytes)
		if full == nil {
			return all, nil
		}
		id, found, err := postgres.Row(tx, postgres.Value[ID], selectSpent, n.ID)
		if err != nil {
			return all, fmt.Errorf("find a resolved conflict of note %s: %w", n.ID, err)
		}
		if !found {
			return all, full
		}
		one, err := store(tx, in, n, []Comment{{ID: CommentID(id)}}, &Thread{ID: id})
		if err != nil {
			return all, err
		}
		all.Messages = append(all.Messages, one.Messages...)
	}
}
