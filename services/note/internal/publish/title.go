package publish

import (
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const selectEarlierTitles = `-- SELECT note_revisions
select i.id, i.words from unnest(:'ids'::uuid[], :'words'::text[]) i (id, words)
where exists (select from note_revisions where own(workspace_id) and note_id = i.id and title = i.words)`

// withPresentTitles renames the links whose words are an earlier title of a published note, as the app does. Other
// words are the writer's choice. Visitors get no earlier titles.
func withPresentTitles(tx *gorm.DB, text string, linked []Title) (string, error) {
	present := map[string]string{}
	for _, t := range linked {
		present[string(t.ID)] = t.Title
	}
	var ids, words []string
	markdown.RenameLinks(text, func(id, written string) string {
		if title := present[id]; title != "" && title != written && len(ids) < maxTitles {
			ids, words = append(ids, id), append(words, written)
		}
		return ""
	})
	if len(ids) == 0 {
		return text, nil
	}
	earlier, err := postgres.Rows(tx, scanTitle, selectEarlierTitles, postgres.Named{"ids": ids, "words": words})
	return markdown.RenameLinks(text, func(id, written string) string {
		if slices.Contains(earlier, Title{ID: note.ID(id), Title: written}) {
			return present[id]
		}
		return ""
	}), err
}
