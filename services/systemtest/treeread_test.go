package systemtest

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// shownNote is a note, or an item of a list.
type shownNote struct {
	ID, Title, Role, ParentID string
	Version                   int
	Owner, CreatedBy          struct{ ID string }
	Restricted, HasChildren   bool
}

func (g *garden) same(what string, got, want []string) {
	g.t.Helper()
	if !slices.Equal(got, want) {
		g.t.Fatalf("%s: %v, and the rules say %v", what, got, want)
	}
}

func sorted(all []string) []string { return slices.Sorted(slices.Values(all)) }

// nameIn returns the name in a title, which may have more words.
func nameIn(title string) string { return strings.Fields(title)[0] }

// list returns the names in a list, which it reads in small pages.
func (g *garden) list(c *client.Client, path string) []string {
	g.t.Helper()
	all := []string{}
	for cursor := ""; ; {
		var answer struct {
			Items      []struct{ Title, NoteTitle, Tag string }
			NextCursor string
		}
		g.tries(c, "", http.MethodGet, path+cursor, nil, &answer)
		for _, one := range answer.Items {
			if name := nameIn(one.Title + one.NoteTitle + one.Tag); name != "probe" {
				all = append(all, name)
			}
		}
		if cursor = "&cursor=" + answer.NextCursor; answer.NextCursor == "" {
			return all
		}
	}
}

// compare reads everything in every way.
func (g *garden) compare() {
	for _, c := range g.gardeners() {
		g.compareLists(c)
		g.compareTasks(c)
		atTop := func(p *node) bool { return g.sees(c.User().ID, p) && !g.sees(c.User().ID, p.parent) }
		g.compareOffers(c, "", names(g.pages, atTop))
		g.compareInbox(c)
		g.compareExport(c)
		for _, p := range g.pages {
			g.compareNote(c, p)
		}
	}
	for _, top := range g.pages {
		if top.link != nil {
			g.compareLink(top)
		}
	}
	g.compareSockets()
}

func (g *garden) compareLists(c *client.Client) {
	who, notes := c.User().ID, "/api/v1/notes?limit=7&"
	sees := func(p *node) bool { return g.sees(who, p) }
	servicetest.Eventually(g.t, "the search index", func() bool { return len(g.list(c, notes+"q=garden")) >= len(names(g.pages, sees)) })
	for path, is := range map[string]func(*node) bool{
		notes: sees, notes + "q=garden": sees, notes + "q=" + g.linked: sees, "/api/v1/tags": sees,
		notes + "match=best&q=gardens+elsewhere": sees, notes + "match=best&q=gadren": sees, notes + "match=best&q=%22garden%22+-elsewhere": sees,
		notes + "match=best&q=garden&author=" + who: func(p *node) bool { return sees(p) && p.author == who },
		notes + "view=mine":                         func(p *node) bool { return sees(p) && g.role(who, p) == owner },
		notes + "view=shared":                       func(p *node) bool { return sees(p) && g.role(who, p) < owner },
		notes + "view=trash":                        func(p *node) bool { return g.seesTrashed(who, p) && p.trashed.first == p },
		notes + "parent=none":                       func(p *node) bool { return sees(p) && !sees(p.parent) },
	} {
		g.same(c.User().Name+" lists "+path, sorted(g.list(c, path)), sorted(names(g.pages, is)))
	}
}

// twoTasks returns the end of each text: an unassigned task that is open, and an assigned one that is done.
func (g *garden) twoTasks() string {
	return "\n- [ ] Water\n- [x] Sow [@Somebody](/people/" + g.linked + ")"
}

// compareTasks needs the index to be complete.
func (g *garden) compareTasks(c *client.Client) {
	who, tasks := c.User().ID, "/api/v1/tasks?limit=7&"
	sees := func(p *node) bool { return g.sees(who, p) }
	lists := map[string]func(*node) bool{
		tasks:                                  func(p *node) bool { return sees(p) && p.isPrivate() },
		tasks + "person=anybody":               sees,
		tasks + "done=true&person=" + g.linked: sees,
	}
	for _, top := range g.pages {
		path := tasks + "person=anybody&below=" + top.id
		if len(top.children) > 0 && g.tries(c, g.refusal(who, top, viewer), http.MethodGet, path, nil, nil) {
			lists[path] = func(p *node) bool { return g.reaches(who, top, p) }
		}
	}
	for path, is := range lists {
		g.same(c.User().Name+" lists "+path, sorted(g.list(c, path)), sorted(names(g.pages, is)))
	}
}

// compareRows reads the source of a view as a table and as a board. Each note has its name as a property.
func (g *garden) compareRows(c *client.Client, parent *node, reach string, want []string) {
	about := c.User().Name + " and " + parent.name + reach
	g.same(about+": the rows", g.list(c, noteAt(parent.id, "/rows?limit=2"+reach)), want)
	var board struct {
		Count  int
		Groups []struct{ Value string }
	}
	g.tries(c, "", http.MethodGet, noteAt(parent.id, "/rows?groupBy=name"+reach), nil, &board)
	columns := []string{}
	for _, group := range board.Groups {
		columns = append(columns, group.Value)
	}
	if g.same(about+": the columns", sorted(columns), sorted(want)); board.Count != len(want) {
		g.t.Fatalf("%s: %d rows are counted, and the rules say %v", about, board.Count, want)
	}
	g.compareOffers(c, "?parent="+parent.id+reach, want)
}

// descendants returns the names that somebody finds below a note, each before its children.
func (g *garden) descendants(who string, p *node) []string {
	all := []string{}
	for _, child := range p.children {
		if g.sees(who, child) {
			all = append(append(all, child.name), g.descendants(who, child)...)
		}
	}
	return all
}

func (g *garden) compareOffers(c *client.Client, query string, want []string) {
	var offers struct{ Items []struct{ Values []string } }
	g.tries(c, "", http.MethodGet, "/api/v1/properties"+query, nil, &offers)
	values := []string{}
	for _, offer := range offers.Items {
		values = append(values, offer.Values...)
	}
	g.same(c.User().Name+": the offered values"+query, sorted(values), sorted(want))
}

func (g *garden) compareNote(c *client.Client, p *node) {
	who, about := c.User().ID, c.User().Name+" and "+p.name
	sees, hidden := func(p *node) bool { return g.sees(who, p) }, g.refusal(who, p, viewer)
	for _, more := range []string{"/threads", "/revisions", "/changes?since=1", "/properties"} {
		g.tries(c, hidden, http.MethodGet, noteAt(p.id, more), nil, nil)
	}
	if got := g.code(c, http.MethodGet, "/api/v1/files/"+p.file, nil, nil); (got == "") != (sees(p) || g.seesTrashed(who, p)) {
		g.t.Fatalf("%s: its file is answered %q", about, got)
	}
	var got shownNote
	if !g.tries(c, hidden, http.MethodGet, noteAt(p.id), nil, &got) {
		g.tries(c, hidden, http.MethodGet, noteAt(p.id, "/rows?deep=true"), nil, nil)
		g.tries(c, hidden, http.MethodGet, "/api/v1/properties?parent="+p.id, nil, nil)
		for _, path := range []string{"/api/v1/notes?parent=", "/api/v1/notes?q=garden&below=", "/api/v1/notes?match=best&q=gadren&below=", "/api/v1/export?note="} {
			g.tries(c, hidden, http.MethodGet, path+p.id, nil, nil)
		}
		return
	}
	want := shownNote{ID: p.id, Title: got.Title, Version: got.Version, Role: roleName(g.role(who, p)), Restricted: p.restricted, HasChildren: slices.ContainsFunc(p.children, sees)}
	if want.Owner.ID, want.CreatedBy.ID = p.top().owner, p.author; sees(p.parent) {
		want.ParentID = p.parent.id
	} else if p.parent != nil {
		g.met["hidden parent"]++
	}
	if got != want {
		g.t.Fatalf("%s: %+v, and the rules say %+v", about, got, want)
	}
	g.same(about+": the path", g.list(c, noteAt(p.id, "/path")), g.path(who, p))
	if len(p.children) > 0 {
		g.same(about+": the children", g.list(c, "/api/v1/notes?limit=2&parent="+p.id), names(p.children, sees))
		g.compareRows(c, p, "", names(p.children, sees))
		g.compareRows(c, p, "&deep=true", g.descendants(who, p))
		g.same(about+": the search below", sorted(g.list(c, "/api/v1/notes?q=garden&below="+p.id)), sorted(names(g.pages, func(below *node) bool { return g.reaches(who, p, below) })))
	}
	g.compareShares(c, p)
	var public struct{ Above bool }
	if g.tries(c, "", http.MethodGet, noteAt(p.id, "/public"), nil, &public); public.Above != slices.ContainsFunc(g.pages, func(top *node) bool { return top != p && g.published(top, p) }) {
		g.t.Fatalf("%s: public from above is %v", about, public.Above)
	}
}

// path returns the names above a note that somebody sees.
func (g *garden) path(who string, p *node) []string {
	if !g.sees(who, p.parent) {
		return []string{}
	}
	return append(g.path(who, p.parent), p.parent.name)
}

func (g *garden) roles(p *node) map[string]string {
	all := map[string]string{}
	for _, c := range g.gardeners() {
		all[c.User().ID] = roleName(g.role(c.User().ID, p))
	}
	return all
}

func (g *garden) compareShares(c *client.Client, p *node) {
	var answer struct {
		Items []struct {
			UserID, Role string
			Reason       struct{ Note struct{ Title string } }
		}
	}
	g.tries(c, "", http.MethodGet, noteAt(p.id, "/shares"), nil, &answer)
	got := map[string]string{p.top().owner: "owner"}
	for _, one := range answer.Items {
		got[one.UserID] = one.Role
		if from := one.Reason.Note.Title; from != "" && !slices.Contains(g.path(c.User().ID, p), nameIn(from)) {
			g.t.Fatalf("the shares of %s tell %s of %s", p.name, c.User().Name, from)
		}
	}
	for who, want := range g.roles(p) {
		if got[who] != want {
			g.t.Fatalf("the shares of %s say %q of %s, and the rules %q", p.name, got[who], g.client(who).User().Name, want)
		}
	}
}

// compareInbox requires that notifications are there exactly while their notes are seen.
func (g *garden) compareInbox(c *client.Client) {
	who := c.User().ID
	got := slices.Compact(sorted(g.list(c, "/api/v1/notifications?limit=100")))
	for _, name := range got {
		g.notified[who+name] = true
	}
	g.same(c.User().Name+"'s inbox", got, sorted(names(g.pages, func(p *node) bool { return g.notified[who+p.name] && g.sees(who, p) })))
}

func (g *garden) compareExport(c *client.Client) {
	request := servicetest.Request(g.ctx(), g.t, http.MethodGet, g.url()+"/api/v1/export", nil)
	request.Header.Set("Authorization", "Bearer "+c.Token())
	content := servicetest.Send(g.t, loopback, request).Want(http.StatusOK).Body
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	g.must(err)
	got, want, files := []string{}, []string{}, []string{}
	for _, f := range z.File {
		switch path := strings.TrimPrefix(f.Name, "Shared/"); {
		case strings.HasPrefix(path, "files/"):
			r, err := f.Open()
			g.must(err)
			text, err := io.ReadAll(r)
			g.must(err)
			files = append(files, string(text))
		case !strings.HasPrefix(path, "probe"):
			parts := strings.Split(strings.TrimSuffix(path, ".md"), "/")
			for i := range parts {
				parts[i] = nameIn(parts[i])
			}
			got = append(got, strings.Join(parts, "/"))
		}
	}
	sees := func(p *node) bool { return g.sees(c.User().ID, p) }
	for _, p := range g.pages {
		if sees(p) {
			want = append(want, strings.Join(append(g.path(c.User().ID, p), p.name), "/"))
		}
	}
	g.same(c.User().Name+"'s export", sorted(got), sorted(want))
	g.same("the files in it", sorted(files), sorted(names(g.pages, sees)))
}

func (g *garden) compareLink(top *node) {
	for _, p := range g.pages {
		var got struct {
			Navigation struct{ Children []struct{ Title string } }
		}
		want := g.published(top, p)
		opened := g.asStranger(*top.link, "open", map[string]string{"noteId": p.id}, &got)
		file := g.asStranger(*top.link, "file", map[string]string{"noteId": p.id, "id": p.file}, nil)
		if (opened == "") != want || (file == "") != want {
			g.t.Fatalf("the link of %s answers %q for %s and %q for its file, and the rules say %v", top.name, opened, p.name, file, want)
		}
		children := []string{}
		for _, child := range got.Navigation.Children {
			children = append(children, nameIn(child.Title))
		}
		g.same("the public children of "+p.name, children, names(p.children, func(child *node) bool { return want && g.published(top, child) }))
	}
}

type movePreview struct {
	Gain, Lose []struct{ UserID, GroupID, Before, After string }
	Owner      struct{ ID string }
	Public     bool
}

// comparePreview requires that a preview has named all whose role a move has changed, and them rightly.
func (g *garden) comparePreview(p *node, preview movePreview, had map[string]string, links []string) {
	has, named := g.roles(p), map[string]bool{}
	for _, one := range slices.Concat(preview.Gain, preview.Lose) {
		if _, known := has[one.UserID]; known && (one.Before != had[one.UserID] || one.After != has[one.UserID]) {
			g.t.Fatalf("the preview for %s has %+v, and the rules %q and then %q", p.name, one, had[one.UserID], has[one.UserID])
		}
		for who := range has {
			named[who] = named[who] || who == one.UserID || one.GroupID == "everybody" || slices.Contains(g.groups[one.GroupID], who)
		}
	}
	for who := range has {
		if has[who] != had[who] && !named[who] {
			g.t.Fatalf("the preview for %s does not name %s: %+v", p.name, g.client(who).User().Name, preview)
		}
	}
	fresh := names(g.pages, func(top *node) bool { return top != p && g.published(top, p) && !slices.Contains(links, top.name) })
	if preview.Owner.ID != p.top().owner || preview.Public != (len(fresh) > 0) {
		g.t.Fatalf("the preview for %s is %+v; the links of %v have begun to show it", p.name, preview, fresh)
	}
}

// listen notes the titles that somebody's socket gets.
func (g *garden) listen(who string, l *client.Live) {
	for {
		f, err := l.Next(g.t.Context())
		if err != nil {
			return
		}
		var data struct{ Title string }
		if f.Event == "note.v1.NoteChanged" && json.Unmarshal(f.Data, &data) == nil {
			g.mu.Lock()
			g.heard[who+data.Title] = true
			g.mu.Unlock()
		}
	}
}

// compareSockets renames each note. It does so again for those who were told to load everything instead.
func (g *garden) compareSockets() {
	for _, p := range g.pages {
		if p.trashed != nil {
			continue
		}
		by, titles := g.client(p.top().owner), []string{}
		hears := func(c *client.Client) bool {
			g.mu.Lock()
			defer g.mu.Unlock()
			return slices.ContainsFunc(titles, func(title string) bool { return g.heard[c.User().ID+title] })
		}
		servicetest.Eventually(g.t, "the new title of "+p.name, func() bool {
			if !slices.ContainsFunc(g.gardeners(), func(c *client.Client) bool { return g.sees(c.User().ID, p) && !hears(c) }) {
				return true
			}
			n, err := by.Note(g.ctx(), p.id)
			g.must(err)
			titles = append(titles, fmt.Sprint(p.name, " ", n.Version))
			_, err = by.Do(g.ctx(), http.MethodPatch, noteAt(p.id), http.Header{"If-Match": {fmt.Sprintf(`"%d"`, n.Version)}}, map[string]string{"title": titles[len(titles)-1]}, nil)
			g.must(err)
			return false
		})
		for _, c := range g.gardeners() {
			if name, secret := c.User().Name, !g.sees(c.User().ID, p); secret {
				g.t.Cleanup(func() { // the frame may be late
					if hears(c) {
						g.t.Errorf("%s has heard of %v", name, titles)
					}
				})
			}
		}
	}
}
