package systemtest

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"connectrpc.com/connect"

	textedit "noteworks.dev/services/api/edit"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/test/client"
)

// checkPromises ends the test at the first one that is broken.
func (y *year) checkPromises() {
	y.checked = y.day
	y.settle()
	y.awaitIndexes()
	y.runPeriodicJobs() // for what has arrived after the last ones
	y.setClock(checkHour)
	for _, promise := range []struct {
		name  string
		check func()
	}{
		{"nothing is lost", y.checkNothingIsLost},
		{"derived data is right", y.checkDerivedData},
		{"nothing is revealed", y.checkNothingIsRevealed},
		{"nothing piles up", y.checkNothingPilesUp},
		{"it comes back", y.checkItComesBack},
	} {
		y.record("the check that " + promise.name)
		promise.check()
		if y.t.Failed() {
			y.t.FailNow()
		}
	}
}

// items returns all pages of a list.
func items[T any](y *year, c *client.Client, path string) (all []T) {
	for cursor := ""; ; {
		var page struct {
			Items      []T
			NextCursor string
		}
		y.tries(c, "", http.MethodGet, path+cursor, nil, &page)
		all = append(all, page.Items...)
		if page.NextCursor == "" {
			return all
		}
		cursor = "&cursor=" + page.NextCursor
	}
}

func (y *year) ownerOf(p *node) *client.Client { return y.client(p.top().owner) }

// revisions returns the versions in a note's history, the newest first.
func (y *year) revisions(c *client.Client, p *node) (versions []int) {
	for _, r := range items[struct{ Version int }](y, c, noteAt(p.id, "/revisions?limit=100")) {
		versions = append(versions, r.Version)
	}
	return versions
}

// checkDeletion follows each edit that may have deleted text.
func (y *year) checkDeletion(by *client.Client, p *node) {
	var newest struct{ Items []struct{ Version int } }
	y.tries(by, "", http.MethodGet, noteAt(p.id, "/revisions?limit=2"), nil, &newest)
	y.checkLittleVanished(p, []int{newest.Items[0].Version, newest.Items[1].Version})
}

// checkLittleVanished takes versions that follow each other in the history, the newest first.
func (y *year) checkLittleVanished(p *node, kept []int) {
	for i, older := range kept[1:] {
		if units := y.texts[p].vanished(older, kept[i]); units >= maxVanished {
			y.t.Fatalf("%d characters of %s have vanished between versions %d and %d", units, p.name, older, kept[i])
		}
	}
}

// checkSites requires that administrators find each site, also a paused one, and that only the others open.
func (y *year) checkSites() {
	type listed struct {
		Name   string
		Paused bool
	}
	all := items[listed](y, y.admin(), "/api/v1/sites")
	for _, p := range y.where(func(p *node) bool { return p.link != nil && p.link.URL == "site."+p.name }) {
		want := listed{p.name, !y.published(p, p)}
		isOpen := y.asStranger(*p.link, "open", map[string]string{}, nil) == ""
		if !slices.Contains(all, want) || isOpen == want.Paused {
			y.t.Fatalf("the site %+v opens: %t; the list has %+v", want, isOpen, all)
		}
	}
}

func (y *year) checkNothingIsLost() {
	y.checkSites()
	for _, p := range y.pages {
		y.open(y.ownerOf(p), p)
		if p.trashed == nil {
			y.checkHistory(p)
			y.checkComments(p)
		}
		for _, file := range slices.Compact(sorted(p.files)) { // each is in a promised version
			if got := string(y.bytesAt(y.ownerOf(p), "/api/v1/files/"+file)); got != y.content[file] {
				y.t.Errorf("a file of %s has %q instead of %q", p.name, got, y.content[file])
			}
		}
	}
}

func (y *year) checkHistory(p *node) {
	t, kept := y.texts[p], y.revisions(y.ownerOf(p), p)
	y.checkLittleVanished(p, kept)
	missing := maps.Clone(t.promised)
	for _, version := range kept {
		for _, word := range wordsIn(t.at(version)) {
			delete(missing, word)
		}
	}
	if len(missing) > 0 || kept[len(kept)-1] != 1 {
		y.t.Errorf("the history of %s has the versions %v, and has lost %v", p.name, kept, missing)
	}
	if slices.ContainsFunc(t.saved, func(version int) bool { return !slices.Contains(kept, version) }) {
		y.done["a version is thinned"]++
	}
	version := anyOf(y.garden, kept)
	var revision client.Note
	y.tries(y.ownerOf(p), "", http.MethodGet, noteAt(p.id, fmt.Sprint("/revisions/", version)), nil, &revision)
	if revision.Body != t.at(version) {
		y.t.Errorf("version %d of %s is\n%s\ninstead of\n%s", version, p.name, revision.Body, t.at(version))
	}
}

func (y *year) checkComments(p *node) {
	type thread struct {
		ID     string
		Anchor struct{ From, To int }
	}
	t, threads := y.texts[p], items[thread](y, y.ownerOf(p), noteAt(p.id, "/threads"))
	if len(threads) != t.threads {
		y.t.Errorf("%s has %d threads instead of %d", p.name, len(threads), t.threads)
	}
	for _, one := range threads {
		got, _ := textedit.Slice(t.body, one.Anchor.From, one.Anchor.To)
		if want, isThere := t.comments[one.ID]; isThere && got != want {
			y.t.Errorf("a comment in %s is at %q instead of %q", p.name, got, want)
		}
	}
}

func (y *year) checkDerivedData() {
	for _, p := range y.pages {
		if p.trashed == nil {
			y.checkSearch(p)
			y.checkBoard(p)
		}
	}
	for _, c := range y.gardeners() {
		y.checkTasks(c)
		y.checkReviews(c)
	}
	y.checkUsage()
}

// awaitIndexes waits for the indexer, which goes by real time.
func (y *year) awaitIndexes() {
	const unindexed = `select id::text from unnest($1::uuid[], $2::int[]) n (id, version)
		where not exists (select from note_search s where s.note_id = n.id and s.version >= n.version)
		union all select note_id::text from note_search_queue`
	var (
		ids      []string
		versions []int
	)
	for _, p := range y.where(func(p *node) bool { return p.trashed == nil }) {
		ids = append(ids, p.id)
		versions = append(versions, slices.Max(slices.Collect(maps.Keys(y.texts[p].versions))))
	}
	y.waitUntil("the indexes", func() bool { return len(y.ops.query("note", unindexed, ids, versions)) == 0 })
}

// checkSearch looks for a word that the note has had. It must be found exactly if the note still has it.
func (y *year) checkSearch(p *node) {
	t := y.texts[p]
	word, want := anyOf(y.garden, slices.Sorted(maps.Keys(t.promised))), []string{}
	if strings.Contains(t.body, word) {
		want = []string{p.name}
	}
	y.same("the search for "+word, y.list(y.ownerOf(p), "/api/v1/notes?q="+word), want)
}

func (y *year) checkBoard(p *node) {
	want, got := map[string]int{}, map[string]int{}
	for _, card := range p.children {
		if card.trashed == nil {
			want[y.texts[card].status()]++
		}
	}
	var board struct {
		Groups []struct {
			Value string
			Count int
		}
	}
	y.tries(y.ownerOf(p), "", http.MethodGet, noteAt(p.id, "/rows?groupBy=Status"), nil, &board)
	for _, column := range board.Groups {
		got[column.Value] = column.Count
	}
	if !maps.Equal(got, want) {
		y.t.Errorf("the board of %s has %v instead of %v", p.name, got, want)
	}
}

func (y *year) checkTasks(c *client.Client) {
	var got, want []string
	for _, task := range items[struct{ Text string }](y, c, "/api/v1/tasks?limit=100&person=anybody") {
		got = append(got, wordsIn(task.Text)...)
	}
	for _, p := range y.where(func(p *node) bool { return y.sees(c.User().ID, p) && !p.isRetired() }) {
		for _, line := range y.texts[p].lines() {
			if strings.Contains(line, "- [ ] ") {
				want = append(want, wordsIn(line)...)
			}
		}
	}
	y.same("the open tasks for "+c.User().Name, sorted(got), sorted(want))
}

// checkUsage counts the notes. Each clean-up compares the bytes with the texts, and logs a difference.
func (y *year) checkUsage() {
	request := connect.NewRequest(&workspacev1.GetWorkspaceRequest{WorkspaceId: y.ops.id})
	got, err := y.ops.workspaces.GetWorkspace(y.ctx(), request)
	y.must(err)
	const welcome = 1
	want := len(y.where(func(p *node) bool { return p.trashed == nil })) + len(y.probes) + welcome
	if notes := got.Msg.GetUsage().GetNotes(); int(notes) != want {
		y.t.Errorf("the usage has %d notes instead of %d", notes, want)
	}
	y.checkLog()
}

func (y *year) checkLog() {
	y.logs.RequireNoErrors(y.t)
	if line := y.logs.Line("usage was recounted"); line != "" {
		y.t.Error(line)
	}
}

func (y *year) checkNothingIsRevealed() {
	for _, c := range append(slices.Clone(y.gardeners()), y.admin(), y.gwen) {
		y.checkMember(c)
	}
	for _, top := range y.where(func(p *node) bool { return p.link != nil }) {
		y.checkVisitor(top)
	}
	y.checkOutsiders()
	y.checkExpired(y.world)
}

// checkMember reads all lists that quote notes, and tries some of the hidden notes and their files.
func (y *year) checkMember(c *client.Client) {
	who := c.User().ID
	visible := names(y.all(), func(p *node) bool { return y.sees(who, p) })
	y.same(c.User().Name+"'s notes", sorted(y.list(c, "/api/v1/notes?limit=100&q="+marker)), sorted(visible))
	trash := names(y.all(), func(p *node) bool { return y.seesTrashed(who, p) && p.trashed.first == p })
	y.same(c.User().Name+"'s trash", sorted(y.list(c, "/api/v1/notes?limit=100&view=trash")), sorted(trash))

	quoted := fmt.Sprint(items[any](y, c, "/api/v1/notifications?limit=100"), y.text(c, "/api/v1/tags"))
	for _, p := range y.where(func(p *node) bool { return !y.opens(who, p) }) {
		secrets := append(wordsIn(y.texts[p].body), p.name+" ", p.name+`"`, p.name+"]")
		if slices.ContainsFunc(secrets, func(word string) bool { return strings.Contains(quoted, word) }) {
			y.t.Errorf("%s learns of %s:\n%s", c.User().Name, p.name, quoted)
		}
		if y.random.IntN(8) == 0 {
			y.tries(c, "not-found", http.MethodGet, noteAt(p.id, "?trashed=true"), nil, nil)
			isRead := y.code(c, http.MethodGet, "/api/v1/files/"+p.file, nil, nil) == ""
			if isRead != y.readsFile(who, nil, p.file) {
				y.t.Errorf("%s reads the file of %s: %t", c.User().Name, p.name, isRead)
			}
		}
	}
}

// checkVisitor tries a note of the published tree and any other. None may show its properties.
func (y *year) checkVisitor(top *node) {
	for _, p := range []*node{anyOf(y.garden, top.branch()), anyOf(y.garden, y.all())} {
		isPublic := y.published(top, p)
		if isOpen := y.asStranger(*top.link, "open", map[string]string{"noteId": p.id}, nil) == ""; isOpen != isPublic {
			y.t.Errorf("the link of %s opens %s: %t", top.name, p.name, isOpen)
		}
		if !y.published(top, top) || p.trashed != nil || !slices.Contains(y.pages, p) {
			continue
		}
		got := author{y.world, y.ownerOf(p)}.visit(publication{*top.link, top.name}, p.id)
		secrets := []string{marker}
		if !isPublic {
			secrets = append(secrets, wordsIn(y.texts[p].body)...)
		}
		if slices.ContainsFunc(secrets, func(word string) bool { return strings.Contains(got, word) }) {
			y.t.Errorf("a visitor of %s gets about %s:\n%s", top.name, p.name, got)
		}
	}
}

// checkOutsiders tries the leavers, a stranger, and the owner of another workspace.
func (y *year) checkOutsiders() {
	for _, l := range y.leavers {
		if y.acceptsPassword(l.Email) || y.acceptsToken(l.token) {
			y.t.Errorf("%s has left, and gets in", l.Name)
		}
	}
	y.checkRules(y.ops, y.rules)
	other := *y.world
	other.slug = "default"
	neighbour, p := other.owner(), anyOf(y.garden, y.pages)
	y.same("the neighbour's search", y.list(neighbour, "/api/v1/notes?q="+marker), []string{})
	for _, c := range []*client.Client{neighbour, neighbour.At(y.url()), client.New(y.url(), loopback)} {
		if y.code(c, http.MethodGet, noteAt(p.id, "?trashed=true"), nil, nil) == "" {
			y.t.Errorf("%q of another workspace reads %s", c.User().Name, p.name)
		}
	}
}

func (y *year) checkRules(in identified, want ownerRules) {
	refusal := map[string]string{"invitation": "invitation-needed", "closed": "sign-up-closed"}[want.signUp]
	eve := fields{"email": "eve@example.com", "name": "Eve", "password": password}
	in.refused(client.New(in.url(), loopback), refusal, http.MethodPost, "/api/v1/auth/register", eve)
	if in.isTrue("user", "(select apps_forbidden from workspaces where own(id))") != (want.apps == "forbidden") {
		y.t.Errorf("apps are not %s", want.apps)
	}
}

func (y *year) checkExpired(in *world) {
	for _, e := range y.expiring {
		if e.until.Before(y.clock.Now()) && e.works(in) {
			y.t.Errorf("%s still works", e.what)
		}
	}
}

// checkNewlyExpired runs each night, because the monthly check would miss an expiry that is some days late.
func (y *year) checkNewlyExpired() {
	for i, e := range y.expiring {
		if e.isChecked || e.until.After(y.clock.Now()) {
			continue
		}
		y.expiring[i].isChecked = true
		y.done["a credential expires"]++
		if e.works(y.world) {
			y.t.Fatalf("%s still works", e.what)
		}
	}
}

// yearArchive is a backup, with the rules of its day.
type yearArchive struct {
	path  string
	day   int
	rules ownerRules
}

func (y *year) checkItComesBack() {
	path, _ := y.backup(y.slug)
	newest := yearArchive{path, y.day, y.rules}
	if len(y.archives) > 0 {
		y.drill(anyOf(y.garden, y.archives))
	}
	y.archives = append(y.archives, newest)
	if y.random.IntN(3) > 0 {
		y.drill(newest)
		return
	}
	y.happens("the year goes on in a recovered copy")
	y.deleted = append(y.deleted, y.ops.id)
	y.ops.recoverFrom(path)
	y.giveGrace()
	y.awaitOpen(y.ops)
}

// drill recovers an archive into another workspace, which compares both. The copy must be as closed as the original.
func (y *year) drill(from yearArchive) {
	y.record(fmt.Sprint("a drill with the archive of day ", from.day))
	y.done["drill"]++
	there, operator := *y.world, *y.ops.operated
	there.slug = newSlug()
	operator.world = &there
	drill := identified{&operator, y.ops.settings}
	drill.recoverAsNew(from.path)
	y.awaitOpen(drill)
	y.checkRules(drill, from.rules)
	y.checkExpired(drill.world)
	drill.remove()
	y.deleted = append(y.deleted, drill.id)
}

// awaitOpen moves the clock past the time for which the gateway remembers a closed workspace.
func (y *year) awaitOpen(w identified) {
	y.must(w.awaitEvents())
	y.clock.Move(actionInterval / 4)
	w.signInWhenOpen(y.firstOwner())
}
