package notification

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// The table note_mentions has a row for each line that mentions somebody. The edit that adds a mention
// inserts it, and the indexer keeps its words and its line up to date. So a notification quotes the line as
// it is now, and a line that comes back after it was cut is known.

const (
	// MaxQuote is the length of a quoted line, in characters.
	MaxQuote = 1_500
	// maxMentions is how many mentions of a note count.
	maxMentions = 5_000
	// rememberFor is how long a deleted mention can come back without notifying again.
	rememberFor = 24 * time.Hour
	// maxCompared is among how many lines the indexer looks for one whose words have changed.
	maxCompared = 20
)

// content is equal for a line wherever it is moved.
type content struct {
	Principal string `json:"principal"`
	IsGroup   bool   `json:"is_group"`
	Task      bool   `json:"task"`
	Words     string `json:"words"`
}

// mention is a line of a text.
type mention struct {
	content
	Line int `json:"line"`
	// Ordinal counts the mentions with equal content, from 1.
	Ordinal int `json:"ordinal"`
}

// indexedMention is a row of note_mentions.
type indexedMention struct {
	mention
	ID      string     `json:"id,omitempty"`
	Note    note.ID    `json:"-"`
	Version int32      `json:"-"`
	GoneAt  *time.Time `json:"gone_at"`
}

func mentionsIn(in note.WorkspaceID, text string) []mention {
	return mentionsOf(in, markdown.Mentions(text, maxMentions))
}

func mentionsOf(in note.WorkspaceID, found []markdown.Mention) (all []mention) {
	counts := map[content]int{}
	for _, m := range found {
		c := content{principalOf(in, m.ID), m.Kind == markdown.Group, m.Task, note.Beginning(m.Words, MaxQuote)}
		counts[c]++
		all = append(all, mention{content: c, Line: m.Line, Ordinal: counts[c]})
	}
	return all
}

// insertMentions returns the statement that adds the mentions of a notice, except those that the note has had.
func (n Notice) insertMentions(in note.WorkspaceID) postgres.Statement {
	return postgres.NewStatement(`
insert into note_mentions (workspace_id, note_id, version, principal_id, is_group, line, task, words)
select $1, $2::uuid, $3, m.principal, m.is_group, m.line, m.task, m.words
from json_to_recordset($4::text::json)
	m (principal uuid, is_group boolean, line int, task boolean, words text, ordinal int)
left join (
	select principal_id as principal, task, words, count(*) from note_mentions
	where own(workspace_id) and note_id = $2 and coalesce(gone_at > $5, true) group by 1, 2, 3
) known using (principal, task, words)
where m.ordinal > coalesce(known.count, 0)`, in, n.Note, n.Version, postgres.JSON(n.mentions), n.At.Add(-rememberFor))
}

// Extractor returns the index of mentions.
func Extractor() index.Extractor {
	return index.Extractor{Tables: []string{"note_mentions"}, Update: indexMentions}
}

// indexMentions runs only one query if no mention has changed.
func indexMentions(tx *gorm.DB, in note.WorkspaceID, texts []*index.Note) ([]event.Event, error) {
	known, err := readMentions(tx, texts)
	if err != nil {
		return nil, fmt.Errorf("read mentions: %w", err)
	}
	for _, text := range texts {
		rows := slices.DeleteFunc(known[text.ID], func(m indexedMention) bool { return m.Version > text.Version })
		changed := reindex(rows, mentionsOf(in, text.Parsed().Mentions(maxMentions)), text.At)
		if len(changed) == 0 {
			continue
		}
		_, err := postgres.Exec(tx, saveMentions, in, text.ID, postgres.JSON(changed), text.At.Add(-rememberFor))
		if err != nil {
			return nil, fmt.Errorf("index the mentions of note %s: %w", text.ID, err)
		}
	}
	return nil, nil
}

const saveMentions = `-- INSERT note_mentions
with changed as (
	select * from json_to_recordset($3::text::json)
		m (id uuid, principal uuid, is_group boolean, line int, task boolean, words text, gone_at timestamptz)
), forgotten as (
	delete from note_mentions where own(workspace_id) and note_id = $2 and gone_at < $4
		and id not in (select id from changed where id is not null)
)
insert into note_mentions (workspace_id, note_id, id, version, principal_id, is_group, line, task, words, gone_at)
select $1, $2, coalesce(id, gen_random_uuid()), 0, principal, is_group, line, task, words, gone_at from changed
where (select true from notes where own(workspace_id) and id = $2) -- it may have been deleted meanwhile
on conflict (workspace_id, note_id, id) do update
	set line = excluded.line, task = excluded.task, words = excluded.words, gone_at = excluded.gone_at`

// readMentions returns those that are in their text first, and then those that were deleted last.
func readMentions(tx *gorm.DB, texts []*index.Note) (map[note.ID][]indexedMention, error) {
	all := map[note.ID][]indexedMention{}
	err := postgres.Each(tx, func(s postgres.Scanner) error {
		var m indexedMention
		err := s.Scan(&m.Note, &m.ID, &m.Version, &m.Principal, &m.IsGroup, &m.Line, &m.Task, &m.Words, &m.GoneAt)
		all[m.Note] = append(all[m.Note], m)
		return err
	}, `-- SELECT note_mentions
select note_id, id, version, principal_id, is_group, line, task, words, gone_at from note_mentions
where own(workspace_id) and note_id = any($1::uuid[]) order by gone_at desc nulls first, line, id`, index.IDs(texts))
	return all, err
}

// reindex gives each row its line in the present text: an equal one, or else the most similar one that is
// left. It returns the rows that change, and new ones for the other lines.
func reindex(rows []indexedMention, lines []mention, now time.Time) (changed []indexedMention) {
	equal := map[content][]mention{}
	for _, m := range lines {
		equal[m.content] = append(equal[m.content], m)
	}
	var edited []indexedMention
	for _, r := range rows {
		same := equal[r.content]
		switch {
		case len(same) > 0:
			equal[r.content] = same[1:]
			if r.Line != same[0].Line || r.GoneAt != nil {
				changed = append(changed, indexedMention{ID: r.ID, mention: same[0]})
			}
		case r.GoneAt == nil:
			edited = append(edited, r)
		}
	}
	left := slices.DeleteFunc(lines, func(m mention) bool { return !slices.Contains(equal[m.content], m) })
	for _, m := range left {
		next := indexedMention{mention: m}
		if at := mostSimilar(edited, m); at >= 0 {
			next.ID = edited[at].ID
			edited = slices.Delete(edited, at, at+1)
		}
		changed = append(changed, next)
	}
	for _, r := range edited {
		r.GoneAt = &now
		changed = append(changed, r)
	}
	return changed
}

// mostSimilar returns the index of a row about the same principal, or -1.
func mostSimilar(rows []indexedMention, m mention) int {
	best, bestScore, compared := -1, -1, 0
	for i, r := range rows {
		if r.Principal != m.Principal || compared == maxCompared {
			continue
		}
		compared++
		if score := commonEnds(r.Words, m.Words); score > bestScore {
			best, bestScore = i, score
		}
	}
	return best
}

// commonEnds returns how many bytes two texts share at their start and at their end.
func commonEnds(a, b string) int {
	shorter := min(len(a), len(b))
	start, end := 0, 0
	for start < shorter && a[start] == b[start] {
		start++
	}
	for start+end < shorter && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	return start + end
}
