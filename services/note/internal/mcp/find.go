package mcp

import (
	"cmp"
	"context"
	"strings"
	"time"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
)

// pageSize is small, because a reader has little room.
const pageSize = 20

type paging struct {
	Limit  int    `json:"limit,omitempty" jsonschema:"1 to 100; 20 if missing."`
	Cursor string `json:"cursor,omitempty" jsonschema:"nextCursor of the page before."`
}

func (p paging) limit() *int { return new(cmp.Or(p.Limit, pageSize)) }

type searchInput struct {
	Query string `json:"query" jsonschema:"Words or a question. Notes with all words come first. Use double quotes for a phrase, and -word to exclude."`
	Below string `json:"below,omitempty" jsonschema:"Only this note (id) and those below it."`
	Tag   string `json:"tag,omitempty"`
	paging
}

type listInput struct {
	Parent string `json:"parent,omitempty" jsonschema:"A note's id for its children, or none for the notes at the top."`
	Tag    string `json:"tag,omitempty"`
	paging
}

type noteList struct {
	Notes      []listedNote `json:"notes"`
	NextCursor *string      `json:"nextCursor,omitempty"`
	// Corrected has the word that was searched for in place of each that found nothing.
	Corrected   map[string]string `json:"corrected,omitempty"`
	Truncated   bool              `json:"truncated,omitempty" jsonschema:"More notes match. Narrow the search."`
	IndexBehind bool              `json:"indexBehind,omitempty" jsonschema:"Recent changes may be missing."`
}

type listedNote struct {
	ID          note.ID  `json:"id"`
	Title       string   `json:"title"`
	Excerpt     string   `json:"excerpt"`
	UpdatedAt   string   `json:"updatedAt"`
	Tags        []string `json:"tags,omitempty"`
	Parent      note.ID  `json:"parent,omitempty"`
	HasChildren bool     `json:"hasChildren,omitempty"`
	Status      string   `json:"status,omitempty"`
	Archived    bool     `json:"archived,omitempty"`
	// Section is the heading above the excerpt of a hit.
	Section      string   `json:"section,omitempty"`
	MissingWords []string `json:"missingWords,omitempty"`

	File *foundFile `json:"file,omitempty" jsonschema:"The attached file that the excerpt is from."`
}

type foundFile struct {
	Name  string `json:"name"`
	Page  int    `json:"page,omitempty"`
	Sheet string `json:"sheet,omitempty"`
}

func (t *Tools) searchNotes(ctx context.Context, actor note.Actor, in searchInput) (noteList, error) {
	if strings.TrimSpace(in.Query) == "" {
		return noteList{}, errs.Invalid("invalid-q", "Give words to search for, or use list_notes.")
	}
	return t.list(ctx, actor, noterest.ListNotesParams{
		Q: &in.Query, Match: new(noterest.MatchBest), Below: given(bareID(in.Below)), Tag: given(in.Tag), Limit: in.limit(), Cursor: given(in.Cursor),
	})
}

func (t *Tools) listNotes(ctx context.Context, actor note.Actor, in listInput) (noteList, error) {
	return t.list(ctx, actor, noterest.ListNotesParams{Parent: given(bareID(in.Parent)), Tag: given(in.Tag), Limit: in.limit(), Cursor: given(in.Cursor)})
}

func (t *Tools) list(ctx context.Context, actor note.Actor, params noterest.ListNotesParams) (noteList, error) {
	selection, list, err := param.Selection(actor, params)
	if err != nil {
		return noteList{}, err
	}
	page, err := t.Search.List(ctx, actor, selection)
	out := noteList{Notes: []listedNote{}, NextCursor: list.Cursor(page.Next), Corrected: map[string]string{}}
	out.Truncated, out.IndexBehind = page.Truncated, page.IndexBehind
	for _, i := range page.Items {
		n := listedNote{
			ID: i.ID, Title: i.Title, Excerpt: i.Excerpt, UpdatedAt: stamp(i.UpdatedAt), Tags: i.Tags, Parent: i.Parent, HasChildren: i.HasChildren,
			Archived: i.Marks.Archived, Status: statusOf(&i.Access, t.Notes.DB.Now()),
		}
		if match := page.Matches[i.ID]; match != nil {
			n.Section, n.MissingWords = match.Heading, match.Missing
			if f := match.File; f != nil {
				n.File = &foundFile{Name: f.Name, Page: f.Page, Sheet: f.Sheet}
			}
		}
		out.Notes = append(out.Notes, n)
	}
	for _, c := range page.Corrections {
		out.Corrected[c.Typed] = c.Used
	}
	return out, err
}

type historyInput struct {
	ID string `json:"id"`
	paging
}

type versionList struct {
	Versions   []listedVersion `json:"versions"`
	NextCursor *string         `json:"nextCursor,omitempty"`
}

type listedVersion struct {
	Version int32    `json:"version"`
	Title   string   `json:"title"`
	By      []string `json:"by"`
	At      string   `json:"at"`
}

func (t *Tools) noteHistory(ctx context.Context, actor note.Actor, in historyInput) (versionList, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return versionList{}, err
	}
	list := param.List{Name: "revisions", Actor: actor, Of: []string{in.ID}}
	window, err := param.Window(given(in.Cursor), in.limit(), list)
	if err != nil {
		return versionList{}, err
	}
	page, err := t.History.Revisions(ctx, actor, id, window)
	out := versionList{NextCursor: list.Cursor(page.Next)}
	for _, r := range page.Items {
		by := []string{writer(r.AuthorName, r.Assistant)}
		for _, other := range r.CoAuthors {
			by = append(by, writer(other.Name, other.Assistant))
		}
		out.Versions = append(out.Versions, listedVersion{Version: r.Version, Title: r.Title, By: by, At: stamp(r.CreatedAt)})
	}
	return out, err
}

func writer(name string, assistant bool) string {
	if name = cmp.Or(name, "Someone"); assistant {
		return name + "'s assistant"
	}
	return name
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// given returns nil for an argument that is missing.
func given(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
