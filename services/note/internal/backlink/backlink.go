// Package backlink finds the notes that link to a note. The search index names the notes that have its address
// anywhere, and their Markdown decides.
package backlink

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Query returns the words that find the candidates.
func Query(to note.ID) string { return "n/" + string(to) }

// Filter returns those of the hits for Query that link to the note. It holds one text in memory at a time.
func Filter(
	ctx context.Context, db *postgres.DB, memory *admission.Controller,
	actor note.Actor, to note.ID, hits []listing.Item,
) (linking []listing.Item, _ error) {
	for _, hit := range hits {
		body, err := postgres.Get(ctx, db, actor.Workspace, func(tx *gorm.DB) (string, error) {
			n, _, err := postgres.Take[postgres.Note](tx.Select("body").Where("id = ?", hit.ID))
			return n.Body, err
		})
		if err != nil {
			return nil, fmt.Errorf("read note %s: %w", hit.ID, err)
		}
		linked, err := memory.LinkedIDs(ctx, body, markdown.Note)
		if err != nil {
			return nil, err
		}
		if slices.Contains(linked, string(to)) {
			linking = append(linking, hit)
		}
	}
	return linking, nil
}
