package search

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/listing"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// maxCommentText is in how many characters of a hit's comments its excerpt is looked for.
const maxCommentText = 64_000

// Notes lists and finds notes.
type Notes struct{ DB *postgres.DB }

// Page is a part of a list, or of the hits of a search.
type Page struct {
	note.Page[listing.Item]
	// Matches has what was found in each item of a search.
	Matches     map[note.ID]*Match
	Corrections []Correction
	// Truncated means that more notes match than all pages of the search have.
	Truncated bool
	// IndexBehind means that the search may miss changes that are older than some seconds.
	IndexBehind bool
}

// List returns a page of the selected notes that the actor sees. With words, the best come first.
func (s Notes) List(ctx context.Context, actor note.Actor, selection listing.Selection) (Page, error) {
	selection.Now = s.DB.Now()
	page, err := postgres.Get(pg.PlannedOnce(ctx), s.DB, actor.Workspace, func(tx *gorm.DB) (page Page, err error) {
		l, err := listing.New(tx, actor, selection)
		if err != nil {
			return page, err
		}
		if selection.Words != "" {
			return searcher{Lister: l, tx: tx}.search()
		}
		page.Page, err = l.List()
		return page, err
	})
	if err != nil {
		return page, fmt.Errorf("list notes: %w", err)
	}
	return page, nil
}

// searcher runs one search.
type searcher struct {
	listing.Lister
	tx    *gorm.DB
	query Query
	// phraseMatches caches, by id, whether a note's text meets the phrases of the query.
	phraseMatches map[string]bool
	// files has, by id, the notes with a word of the query in a file.
	files map[string]inFiles
}

// search returns a page of the hits of the query.
func (l searcher) search() (page Page, err error) {
	l.query, err = l.parse()
	if err != nil || l.query.Empty() { // spaces only
		return page, err
	}
	l.phraseMatches, l.files = map[string]bool{}, map[string]inFiles{}
	// Before the documents are read, so that a result without the flag has the notes that waited.
	if page.IndexBehind, err = index.IsBehind(l.tx); err != nil {
		return page, err
	}
	notes, err := l.collection()
	if err != nil {
		return page, err
	}
	hits, sample, err := l.find(notes)
	if err != nil {
		return page, err
	}
	if l.query, page.Corrections, err = l.correct(slices.Concat(hits, sample.hits)); err != nil {
		return page, err
	}
	if len(page.Corrections) > 0 {
		if hits, sample, err = l.find(notes); err != nil {
			return page, err
		}
	}
	idf := sample.idf(l.query)
	hits = rank(hits, l.query, idf)
	if !notes.whole || len(notes.ids) > maxHits {
		if hits, page.Truncated, err = l.truncate(hits); err != nil {
			return page, err
		}
	}
	if err := l.retiredLast(hits); err != nil {
		return page, err
	}
	page.Matches = map[note.ID]*Match{}
	page.Page, err = l.pageOf(hits, idf, page.Matches)
	return page, err
}

// retiredLast moves the retired notes behind all others, and keeps the order of each kind.
func (l searcher) retiredLast(ranked []hit) error {
	retired, err := access.Retired(l.tx, idsOf(ranked))
	if len(retired) == 0 {
		return err
	}
	var current, last []hit
	for _, h := range ranked {
		if retired[h.id] {
			last = append(last, h)
		} else {
			current = append(current, h)
		}
	}
	copy(ranked, append(current, last...))
	return err
}

func (l searcher) parse() (Query, error) {
	w, err := directory.ThisWorkspace(l.tx)
	if l.Best {
		return ParseLanguages(w.SearchLanguages).ParseBest(l.Words), err
	}
	return ParseLanguages(w.SearchLanguages).Parse(l.Words), err
}

// truncate returns the ranked hits up to the last that a search may have, and whether more meet the phrases.
func (l searcher) truncate(ranked []hit) ([]hit, bool, error) {
	limit := l.query.maxHits()
	if len(ranked) <= limit {
		return ranked, false, nil
	}
	ids, err := l.idsWithPhrases(idsOf(ranked), limit+1)
	if len(ids) <= limit {
		return ranked, false, err
	}
	return ranked[:indexOf(ranked, ids[limit])], true, err
}

// pageOf returns the ranked hits after the cursor that meet the phrases, and adds their best passages to matches.
func (l searcher) pageOf(
	ranked []hit, idf []float64, matches map[note.ID]*Match,
) (page note.Page[listing.Item], err error) {
	ids, err := l.idsWithPhrases(idsOf(behind(ranked, l.After)), l.Limit+1)
	if err != nil {
		return page, err
	}
	if len(ids) > l.Limit {
		ids = ids[:l.Limit]
		last := ids[len(ids)-1]
		page.Next = &note.Position{ID: last, Rank: float32(indexOf(ranked, last))}
	}
	r := reader{Query: l.query, idf: idf, stems: map[string]stems{}}
	var byFiles []string
	page.Items, err = l.Read(ids, note.MaxBody, func(i *listing.Item) {
		h := ranked[indexOf(ranked, string(i.ID))]
		var match Match
		match, i.Excerpt = r.passage(i.Title, frontmatter.AsProse(i.Body), note.ExcerptLength)
		if match.Line == 0 && frontmatter.Cut(i.Body) != i.Body {
			i.Excerpt = note.Excerpt(i.Body)
		}
		if h.needsFiles() || l.files[h.id].ids != nil && !l.showsPhrases(i) {
			byFiles, match.lines = append(byFiles, h.id), linesOf(l.files[h.id].ids, i.Body)
		}
		for _, w := range h.missing(l.query) {
			match.Missing = append(match.Missing, w.text)
		}
		matches[i.ID] = &match
	})
	if err != nil {
		return page, err
	}
	if err := l.quoteFiles(r, byFiles, page.Items, matches); err != nil {
		return page, err
	}
	if err := l.quoteComments(r, page.Items, matches); err != nil {
		return page, err
	}
	return page, l.AddPaths(page.Items)
}

// showsPhrases reports whether the title and the text of a note have the phrases of the query.
func (l searcher) showsPhrases(i *listing.Item) bool {
	return !l.query.needsTexts() || l.query.hasPhrases(phraseTexts(i.Title, i.Tags, frontmatter.AsProse(i.Body), nil))
}

// quoteComments takes the excerpt from the comments of the hits whose title and text have none of the words.
func (l searcher) quoteComments(r reader, items []listing.Item, matches map[note.ID]*Match) error {
	unexplained := map[string]*listing.Item{}
	for n, i := range items {
		if l.Best && len(matches[i.ID].Words) == 0 {
			unexplained[string(i.ID)] = &items[n]
		}
	}
	if len(unexplained) == 0 {
		return nil
	}
	return index.Each(l.tx, slices.Collect(maps.Keys(unexplained)), func(n *index.Note) {
		comments := first(maxCommentText, strings.Join(n.Comments, "\n"))
		if found, excerpt := r.passage("", comments, note.ExcerptLength); found.Line > 0 {
			unexplained[string(n.ID)].Excerpt, matches[n.ID].Words = excerpt, found.Words
		}
	})
}

// behind returns the hits after the last one of a page. All scores change a little whenever a note does,
// so a cursor has that note, and its rank in case it is gone.
func behind(hits []hit, last *note.Position) []hit {
	if last == nil {
		return hits
	}
	if at := indexOf(hits, last.ID); at >= 0 {
		return hits[at+1:]
	}
	return hits[int(min(max(last.Rank, 0), float32(len(hits)))):]
}

func indexOf(hits []hit, id string) int {
	return slices.IndexFunc(hits, func(h hit) bool { return h.id == id })
}
