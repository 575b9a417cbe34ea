package publish

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/search"
)

const (
	maxHits = 20
	// A search reads its best candidates until it has maxRead hits, or has read maxReadBytes of published text.
	maxRead, maxReadBytes = 30, 4 << 20
	// minReadBytes is what the smallest note counts.
	minReadBytes = 16 << 10
)

type hit struct {
	Entry
	score float64
}

// Search returns the notes of a link that have all the words, the best first.
//
// The index of published words ranks all notes. The best are then read, and their present published text decides
// about each hit, its rank and its excerpt.
func (s Pages) Search(ctx context.Context, link Link, words string) (List, error) {
	all, err := s.List(ctx, link)
	query := search.ParseSimple(words)
	if err != nil || len(query) == 0 {
		return List{}, err
	}
	ranks, isComplete, err := s.rank(ctx, link.Creator.Workspace, query, all.Entries)
	if err != nil {
		return List{}, err
	}
	var candidates []hit
	for _, e := range all.Entries {
		if rank, matches := ranks[e.ID]; matches || query.IsIn(e.Title) {
			candidates = append(candidates, hit{Entry: e, score: query.TitleScore(e.Title) + rank})
		}
	}
	sortBestFirst(candidates)
	hits, isCut, err := s.readHits(ctx, link, query, candidates)
	sortBestFirst(hits)
	found := List{Truncated: all.Truncated || !isComplete || isCut || len(hits) > maxHits}
	for _, h := range hits[:min(len(hits), maxHits)] {
		found.Entries = append(found.Entries, h.Entry)
	}
	return found, err
}

func sortBestFirst(hits []hit) {
	slices.SortStableFunc(hits, func(a, b hit) int { return cmp.Compare(b.score, a.score) })
}

func (s Pages) readHits(
	ctx context.Context, link Link, query search.Simple, candidates []hit,
) (hits []hit, isCut bool, _ error) {
	bytes := 0
	for _, h := range candidates {
		if len(hits) == maxRead || bytes > maxReadBytes {
			return hits, true, nil
		}
		err := s.withPublishedText(ctx, link.Creator.Workspace, h.ID, func(public string) {
			bytes += max(len(public), minReadBytes)
			h.score, h.Excerpt = query.Match(h.Title, public)
		})
		if err != nil {
			return nil, false, err
		}
		if h.score > 0 {
			hits = append(hits, h)
		}
	}
	return hits, false, nil
}

const selectBody = `-- SELECT notes
select body from notes where own(workspace_id) and id = :'id'`

// withPublishedText calls use while there is a reservation for parsing the text.
func (s Pages) withPublishedText(ctx context.Context, in note.WorkspaceID, id note.ID, use func(string)) error {
	body, err := postgres.Get(ctx, s.DB, in, func(tx *gorm.DB) (string, error) {
		body, _, err := postgres.Row(tx, postgres.Value[string], selectBody, postgres.Named{"id": id})
		return body, err
	})
	if err != nil {
		return err
	}
	release, err := s.Admission.Reserve(ctx, admission.Parsing, len(body))
	if err != nil {
		return err
	}
	defer release()
	use(proseOf(body))
	return nil
}
