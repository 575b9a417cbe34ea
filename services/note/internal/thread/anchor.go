package thread

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// longWay is after how many versions the new place of an anchor is stored, so that the next reader
// need not follow them again.
const longWay = 100

// moveAnchors stores new places of anchors that nobody has moved meanwhile.
const moveAnchors = `
update note_threads t set anchor_version = i.version, anchor_from = i.at, anchor_to = i.until, anchor_gone = i.gone,
	anchor_vacant = i.vacant, anchor_words = i.words
from unnest($2::uuid[], $3::int[], $4::int[], $5::int[], $6::int[], $7::boolean[], $8::boolean[], $9::text[])
	as i (id, had, version, at, until, gone, vacant, words)
where own(t.workspace_id) and t.note_id = $1 and t.id = i.id and t.anchor_version = i.had`

// followed reads the threads of a note, or one of them, and moves their anchors to the present text.
// It stores those that have moved by at least so many versions, and those whose words are gone or
// back.
func followed(tx *gorm.DB, n *note.Note, thread ID, store int32) ([]Thread, error) {
	for last := false; ; last = true {
		all, err := load(tx, n.ID, thread)
		if err != nil {
			return nil, err
		}
		complete, err := follow(tx, n, all, store, last)
		// Edits are deleted only after the anchors have followed them, so the second attempt succeeds,
		// unless an earlier release deletes them during an upgrade.
		if err != nil || complete || last {
			return all, err
		}
	}
}

// follow returns false if edits are missing. With search, it then looks for the words in n.
func follow(tx *gorm.DB, n *note.Note, all []Thread, store int32, search bool) (complete bool, err error) {
	oldest := oldestAnchor(all)
	if oldest == 0 {
		return true, nil
	}
	before := slices.Clone(all)
	err = history.EachKept(tx, n.ID, oldest, func(versions history.Versions) {
		versions = versions.Until(n.Version)
		for i := range all {
			all[i].Follow(versions)
		}
	})
	if err != nil {
		return false, err
	}
	var moved movedAnchors
	for i := range all {
		t := &all[i]
		if t.Anchor == nil {
			continue
		}
		had := before[i].Anchor
		switch {
		case t.Anchor.Version >= n.Version:
		case search:
			t.Search(n)
		default:
			return false, nil
		}
		if t.Anchor.Gone != had.Gone || t.Anchor.Version-had.Version >= store {
			moved.add(t, had.Version)
		}
	}
	return true, moved.save(tx, n.ID)
}

// oldestAnchor returns the version of the oldest anchor, or 0 without any.
func oldestAnchor(all []Thread) (oldest int32) {
	for _, t := range all {
		if t.Anchor != nil && (oldest == 0 || t.Anchor.Version < oldest) {
			oldest = t.Anchor.Version
		}
	}
	return oldest
}

// movedAnchors are the arguments of moveAnchors.
type movedAnchors struct {
	ids               []ID
	had               []int32
	version, from, to []*int32
	gone, vacant      []bool
	words             []string
}

func (m *movedAnchors) add(t *Thread, had int32) {
	version, from, to := place(t.Anchor)
	m.ids, m.had = append(m.ids, t.ID), append(m.had, had)
	m.version, m.from, m.to, m.gone = append(m.version, version), append(m.from, from), append(m.to, to), append(m.gone, t.Anchor.Gone)
	m.vacant, m.words = append(m.vacant, t.Anchor.Vacant), append(m.words, t.Anchor.Words)
}

func (m *movedAnchors) save(tx *gorm.DB, id note.ID) error {
	if len(m.ids) == 0 {
		return nil
	}
	_, err := postgres.Exec(tx, moveAnchors, id, postgres.IDs(m.ids), m.had, m.version, m.from, m.to, m.gone, m.vacant, m.words)
	return err
}

// place returns the columns of an anchor; null without one.
func place(a *Anchor) (version, from, to *int32) {
	if a == nil {
		return nil, nil, nil
	}
	return &a.Version, new(int32(a.From)), new(int32(a.To)) //nolint:gosec // a text has at most 1 MiB
}

// MoveAnchors makes anchors independent of the edits that history.ForgetEdits deletes.
func (s Threads) MoveAnchors(ctx context.Context, in note.WorkspaceID) error {
	return history.History{DB: s.DB}.WithExpiredEdits(ctx, in, func(ids []note.ID) error {
		return s.DB.In(ctx, in, func(tx *gorm.DB) error {
			for _, id := range ids {
				if err := moveToPresent(tx, id); err != nil {
					return fmt.Errorf("move the anchors of note %s: %w", id, err)
				}
			}
			return nil
		})
	})
}

// moveToPresent stores the places that a note's anchors have in its present text.
func moveToPresent(tx *gorm.DB, id note.ID) error {
	n := &note.Note{ID: id}
	_, isBehind, err := postgres.Row(tx, func(s postgres.Scanner) (*note.Note, error) {
		return n, s.Scan(&n.Version, &n.Body)
	}, `-- SELECT notes
select version, body from notes where own(workspace_id) and id = $1 and version > (
	select min(anchor_version) from note_threads where own(workspace_id) and note_id = $1)`, id)
	if err != nil || !isBehind {
		return err
	}
	_, err = followed(tx, n, "", 1)
	return err
}
