package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Notes lists, finds and counts notes.
type Notes struct{ DB *postgres.DB }

// View selects a list of notes.
type View uint8

// Archived notes appear only in ViewArchived, in ViewPinned if they are pinned, and with Selection.Best
// or Selection.IncludeArchived.
const (
	ViewAll      View = iota // all visible notes
	ViewMine                 // the actor's own notes
	ViewShared               // other people's notes
	ViewPinned               // notes that the actor pinned
	ViewArchived             // notes that the actor archived
	ViewTrash                // what the actor moved to the trash, or anybody in their trees; see inTrash
)

// Selection selects notes.
type Selection struct {
	View  View
	Tag   string // in any spelling; "" for all
	Words string // full-text search; "" lists by time, and siblings in their order
	// Best is for people: see Languages.ParseBest. It corrects typing mistakes, and finds archived notes too.
	Best bool
	// IncludeSubtags lets the Tag "work" select "work/plans", too.
	IncludeSubtags bool
	// IncludeArchived adds the notes that the actor has archived.
	IncludeArchived bool
	// HasChildren selects the notes with children that the actor sees, or the others.
	HasChildren *bool
	// Author has created the notes.
	Author note.PersonID
	// The last change was at Since or later, and before Before. Each may be zero.
	Since, Before time.Time
	// Parent selects the children of a note, and Top the notes without a parent that the actor sees.
	Parent note.ID
	Top    bool
	// Below selects a note and all below it.
	Below note.ID
	// ForGroup selects the notes in which a group or everybody has a role, or the others.
	ForGroup *bool
	note.Window
}

// Item is a note in a list: an excerpt instead of the body.
type Item struct {
	note.Access
	Excerpt string
	Shared  bool // with others than the owner

	Path []access.Title // the notes above it, in a search and in the trash
	Hit  *Match         // only in a search
}

// Page is a part of a list, or of the hits of a search.
type Page struct {
	note.Page[Item]
	Corrections []Correction
	// Truncated means that more notes match than all pages of the search have.
	Truncated bool
	// IndexBehind means that the search may miss changes that are older than some seconds.
	IndexBehind bool
}

// List returns a page of the selected notes that the actor sees.
func (s Notes) List(ctx context.Context, actor note.Actor, sel Selection) (Page, error) {
	page, err := postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) (Page, error) {
		l := lister{tx: tx, person: actor.Person, restrictions: actor.Restrictions, Selection: sel}
		l.wholeTrash = sel.Words != "" || sel.Parent != "" || sel.Below != ""
		l.Below = cmp.Or(l.Below, actor.Restrictions.Below)
		if err := l.checkTree(actor); err != nil {
			return Page{}, err
		}
		if sel.Words == "" {
			return l.list()
		}
		return l.search()
	})
	if err != nil {
		return page, fmt.Errorf("list notes: %w", err)
	}
	return page, nil
}

func (l lister) list() (page Page, err error) {
	find := l.byTime
	if l.ofSiblings() {
		find = l.byPlace
	}
	found, err := find()
	if err != nil {
		return page, err
	}
	ids := note.PageOf(found, l.Limit, func(p note.Position) (string, note.Position) { return p.ID, p })
	page.Next = ids.Next
	page.Items, err = l.read(ids.Items, note.ExcerptLength, func(i *Item) { i.Excerpt = i.Body })
	if err == nil && l.View == ViewTrash {
		err = l.addPaths(page.Items)
	}
	return page, err
}

// lister finds a page in one of two ways. It starts from an index of the workspace, by time or by words, or from
// the candidates: the notes of the person, of the tree or of the tag. Which is faster depends on how many notes
// the person sees, and PostgreSQL does not know that when it plans. So the lister counts, and each statement
// has one way to run: "offset 0" keeps PostgreSQL from reading all notes of the workspace to join them.
type lister struct {
	tx           *gorm.DB
	person       note.PersonID
	restrictions note.Restrictions
	Selection
	query Query
	// terms, unless it is empty, is a tsquery that the documents of the selected notes must match.
	terms string
	// phraseMatches caches, by id, whether a note's text meets the phrases of the query.
	phraseMatches map[string]bool
	// wholeTrash includes the notes that went to the trash with one above them.
	wholeTrash bool
}

const (
	// firstLook is how many of the newest notes are checked before anything is counted.
	firstLook = 600
	// fewNotes is the number of candidates up to which all of them are read. With more, a page is among
	// the newest secondLook notes of a million, unless they are all old.
	fewNotes, secondLook = 6_000, 20_000
)

// byTime returns the positions of a page, and one more if there is a next one.
func (l lister) byTime() ([]note.Position, error) {
	found, err := l.amongNewest(max(firstLook, l.Limit*(commonOneIn+1)))
	if err != nil || len(found) > l.Limit {
		return found, err
	}
	from, count, err := l.candidates(fewNotes)
	if err != nil {
		return nil, err
	}
	if count > fewNotes {
		if found, err = l.amongNewest(secondLook); err != nil || len(found) > l.Limit {
			return found, err
		}
	}
	var args postgres.Args
	return l.firstSelected(`select n.* from (select distinct id from (`+from(&args)+`) c) c,
	lateral (`+listedNotes+` and n.id = c.id and `+l.listed(&args)+` offset 0) n`+newestFirst+` offset 0`, args)
}

const (
	listedNotes = `select n.id, n.updated_at, n.owner_id, n.created_by, n.trashed_at
	from notes n where own(n.workspace_id)`
	newestFirst = ` order by n.updated_at desc, n.id desc`
)

func (l lister) amongNewest(notes int) ([]note.Position, error) {
	var args postgres.Args
	return l.firstSelected(listedNotes+` and `+l.listed(&args)+newestFirst+` limit `+strconv.Itoa(notes), args)
}

// firstSelected checks sorted notes until it has a page and one more.
func (l lister) firstSelected(sorted string, args postgres.Args) ([]note.Position, error) {
	statement := `-- SELECT notes
select n.id, n.updated_at from (` + sorted + `) n where ` + l.selected(&args) + newestFirst + ` limit ` + args.Add(l.Limit+1)
	return postgres.Rows(l.tx, func(s postgres.Scanner) (p note.Position, err error) { return p, s.Scan(&p.ID, &p.At) }, statement, args...)
}

// listed returns the condition on a note n that an index by time can answer.
func (l lister) listed(args *postgres.Args) string {
	condition := l.byTrash(args)
	if !l.Since.IsZero() {
		condition += " and n.updated_at >= " + args.Add(l.Since)
	}
	if !l.Before.IsZero() {
		condition += " and n.updated_at < " + args.Add(l.Before)
	}
	if l.After != nil && l.query.Empty() {
		condition += " and (n.updated_at, n.id) < (" + args.Add(l.After.At) + "::timestamptz, " + args.Add(l.After.ID) + "::uuid)"
	}
	return condition
}

// byTrash returns the condition that a note n is in the person's trash, or in none, as the view demands.
func (l lister) byTrash(args *postgres.Args) string {
	if l.View == ViewTrash {
		return l.inTrash(args.Add(l.person))
	}
	return "n.trashed_at is null"
}

// selected returns the rest of the condition on a note n, with the person's access.
func (l lister) selected(args *postgres.Args) string {
	return l.withTerms(l.filtered(args)+" and "+access.Sees("n.id", args.Add(l.person)), args)
}

// filtered is selected without the access.
func (l lister) filtered(args *postgres.Args) string {
	condition := "true"
	switch l.View {
	case ViewPinned:
		condition = "(n.id in (" + marked(args.Add(l.person), "pinned") + ")) is true"
	case ViewArchived:
		condition = "(n.id in (" + marked(args.Add(l.person), "archived") + ")) is true"
	case ViewMine:
		condition = "n.owner_id = " + args.Add(l.person)
	case ViewShared:
		condition = "n.owner_id <> " + args.Add(l.person)
	case ViewAll, ViewTrash:
	}
	if !l.query.best && !l.IncludeArchived && (l.View == ViewAll || l.View == ViewMine || l.View == ViewShared) {
		condition += " and n.id not in (" + marked(args.Add(l.person), "archived") + ")"
	}
	if l.Author != "" {
		condition += " and coalesce(n.created_by, n.owner_id) = " + args.Add(l.Author)
	}
	if l.Tag != "" {
		condition += ` and (select true from note_tags t
			where own(t.workspace_id) and t.note_id = n.id and ` + l.tagged(args) + " limit 1)"
	}
	return condition + l.inTree(args)
}

// tagged returns the condition on a row of note_tags. A space may stand before the slash of a subtag.
func (l lister) tagged(args *postgres.Args) string {
	key := note.TagKey(l.Tag)
	if !l.IncludeSubtags {
		return "tag_key = " + args.Add(key)
	}
	return "tag_key || '/' ^@ any(" + args.Add([]string{key + "/", key + " /"}) + "::text[])"
}

// inTrash returns the condition on a note n of ViewTrash. The plain list has one entry for a note
// with all below it. A search, or a list below a note, has each note.
func (l lister) inTrash(person string) string {
	condition := "n.trashed_at is not null and (n.owner_id = " + person + " or n.trashed_by = " + person + ")"
	if !l.wholeTrash {
		condition += " and n.trashed_with is null"
	}
	return condition
}

func marked(person, as string) string {
	return "select note_id as id from note_marks where own(workspace_id) and person_id = " + person + " and " + as
}

// source returns a query for notes (id) among which all selected ones are.
type source func(*postgres.Args) string

// candidates returns a source with up to so many notes, if there is one, and otherwise a larger one. It
// counts them up to one more.
func (l lister) candidates(most int) (from source, count int, err error) {
	sources := slices.Concat(l.ofTree(), []source{l.ofView}, l.ofTag())
	for _, from = range sources {
		var args postgres.Args
		count, _, err = postgres.Row(l.tx, postgres.Value[int], fmt.Sprintf(`select count(*) from (%s limit %d) c`, from(&args), most+1), args...)
		if err != nil || count <= most {
			break
		}
	}
	return from, count, err
}

// ofTag returns the source that the selection's tag gives, if it has one.
func (l lister) ofTag() []source {
	if l.Tag == "" {
		return nil
	}
	return []source{func(args *postgres.Args) string {
		query := `select note_id as id from note_tags where own(workspace_id) and ` + l.tagged(args)
		if l.IncludeSubtags { // a range for the index: "0" follows the slash and the space
			key := note.TagKey(l.Tag)
			query += ` and tag_key ~>=~ ` + args.Add(key) + ` and tag_key ~<~ ` + args.Add(key+"0")
		}
		return query
	}}
}

func (l lister) ofView(args *postgres.Args) string {
	person := args.Add(l.person)
	switch l.View {
	case ViewPinned:
		return marked(person, "pinned")
	case ViewArchived:
		return marked(person, "archived")
	case ViewTrash:
		return "select id from notes n where own(n.workspace_id) and " + l.inTrash(person)
	case ViewAll, ViewMine, ViewShared:
	}
	return "select id from notes_of(" + person + ", " + l.owned() + ")"
}

// owned returns the view as the argument of that name of notes_of and tops_of.
func (l lister) owned() string {
	if l.View != ViewMine && l.View != ViewShared {
		return "null"
	}
	return strconv.FormatBool(l.View == ViewMine)
}

// After pageBytes of text, a page reads only the first shortText characters of its other notes.
const pageBytes, shortText = 4 << 20, 16_000

// read returns notes in this order, without those that the person has lost a moment ago. excerpt gets each
// with the first length characters of its body, which it then loses.
func (l lister) read(ids []string, length int, excerpt func(*Item)) ([]Item, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	const body = `left(n.body, case when sum(octet_length(n.body)) over (order by page.at) <= $4
	then $3::int else least($3, $5::int) end)`
	items, err := postgres.Rows(l.tx, func(s postgres.Scanner) (i Item, err error) {
		if err := access.Scan(s, &i.Access, &i.Shared); err != nil {
			return i, err
		}
		l.restrictions.Narrow(&i.Access)
		excerpt(&i)
		i.Body = ""
		return i, nil
	}, `-- SELECT notes
select `+access.NoteColumns(body)+`, `+access.ViewColumns("$2")+`, `+access.IsShared("n.id")+`
from unnest($1::uuid[]) with ordinality page (id, at), lateral (select * from notes
	where own(workspace_id) and id = page.id offset 0) n order by page.at`,
		ids, l.person, length, pageBytes, shortText)
	return slices.DeleteFunc(items, func(i Item) bool { return i.May(note.ToReadTrashed) != nil }), err
}
