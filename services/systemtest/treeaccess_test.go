package systemtest

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// TestCredentialsReadOnlyWhatTheRulesAllowAndNobodyLosesTheirText mixes the features that decide about access.
func TestCredentialsReadOnlyWhatTheRulesAllowAndNobodyLosesTheirText(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it takes hundreds of random steps to meet each rare case")
	for seed := range *treeSeeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c := newCompany(newGarden(newWorkspace(t), uint64(seed)))
			for range 3 {
				for range 90 {
					c.step(c.invite, c.give, c.reuseID, c.duplicate, c.paste, c.paste, c.goBack, c.narrow, c.assistantMoves, c.movesAndKeeps)
				}
				c.leaves()
				c.compareAccess()
			}
			for _, rare := range []string{"id-taken", "given", "sealed", "handed over", "file brought along", "address alone", "went back", "assistant moved", "would-share"} {
				if seed == 0 && c.met[rare] == 0 {
					t.Errorf("%q never happened: %v", rare, c.met)
				}
			}
		})
	}
}

// company is a garden with a guest, tokens, assistants and people who leave.
type company struct {
	*garden
	gwen       *client.Client
	tokens     []credential
	assistants map[string]assistant // by person
	files      []string             // also those of deleted notes
	deleted    []*node
}

// credential is a session, or a token for the notes within top.
type credential struct {
	*client.Client
	who string
	top *node
}

func newCompany(g *garden) *company {
	gwen := g.world.guest(g.admin(), "gwen@example.com", nil)
	c := &company{garden: g, gwen: gwen, assistants: map[string]assistant{}}
	g.forest.guest = c.gwen.User().ID
	return c
}

// step also remembers all files.
func (c *company) step(more ...func(*client.Client, *node)) {
	c.garden.step(more...)
	for _, p := range c.pages {
		if p.file != "" && !slices.Contains(c.files, p.file) {
			c.files = append(c.files, p.file)
		}
	}
}

// keeps requires that people still see each note that they saw before a change.
func (c *company) keeps(people []string, change func()) {
	c.t.Helper()
	saw := map[string][]*node{}
	for _, who := range people {
		saw[who] = slices.DeleteFunc(slices.Clone(c.pages), func(p *node) bool { return !c.sees(who, p) })
	}
	change()
	for who, all := range saw {
		if lost := names(all, func(p *node) bool { return !c.sees(who, p) }); len(lost) > 0 {
			c.t.Fatalf("by the rules, %s has lost %v", who, lost)
		}
	}
}

func (c *company) movesAndKeeps(_ *client.Client, p *node) {
	by := c.client(p.top().owner)
	c.keeps([]string{by.User().ID}, func() { c.moves(by, p) })
}

func (c *company) invite(by *client.Client, p *node) {
	if c.tries(by, c.refusal(by.User().ID, p, editor), http.MethodPut, noteAt(p.id, "/shares/", c.forest.guest), fields{"role": "editor"}, nil) {
		p.given[c.forest.guest] = editor
		c.tries(c.gwen, "not-for-guests", http.MethodPost, noteAt(p.id, "/move"), fields{"parentId": nil}, nil)
	}
}

func (c *company) give(to *client.Client, p *node) {
	p = p.top()
	from := p.owner
	c.keeps([]string{from}, func() {
		if c.tries(c.client(from), c.refusal(from, p, owner), http.MethodPut, noteAt(p.id, "/owner"), fields{"userId": to.User().ID}, nil) {
			p.owner = to.User().ID
			c.changeOwner(p, from)
			c.met["given"]++
		}
	})
}

// reuseID deletes a note without children for good, and tries its id and an earlier one.
func (c *company) reuseID(by *client.Client, p *node) {
	if len(p.children) > 0 || p.trashed != nil {
		return
	}
	for _, query := range []string{"", "?permanently=true"} {
		c.tries(c.client(p.top().owner), "", http.MethodDelete, noteAt(p.id, query), nil, nil)
	}
	p.leave()
	c.pages, c.deleted = slices.DeleteFunc(c.pages, func(other *node) bool { return other == p }), append(c.deleted, p)
	c.tries(by, "id-taken", http.MethodPost, "/api/v1/notes", fields{"id": p.id}, nil)
	earlier := fields{"items": []fields{{"id": anyOf(c.garden, c.deleted).id}}}
	c.tries(c.admin(), "id-taken", http.MethodPost, "/api/v1/import", earlier, nil)
}

func (c *company) duplicate(by *client.Client, p *node) {
	c.made++
	who := by.User().ID
	made := &node{name: fmt.Sprint("page", c.made), owner: who, author: who, given: map[string]int{}, addresses: p.addresses}
	var answer struct{ ID string }
	if !c.tries(by, c.refusal(who, p, viewer), http.MethodPost, noteAt(p.id, "/duplicate"), fields{"title": made.name}, &answer) {
		return
	}
	made.files = slices.DeleteFunc(slices.Clone(p.files), func(file string) bool { return !slices.Contains(p.addresses, file) })
	if made.id, c.pages = answer.ID, append(c.pages, made); p.parent != nil && c.refusal(who, p.parent, editor) == "" {
		made.parent, made.restricted = p.parent, p.restricted
		p.parent.children = slices.Insert(p.parent.children, slices.Index(p.parent.children, p)+1, made)
		c.keepEditor(who, made)
	}
}

// paste replaces a text by the addresses of some files, by a session or by a token.
func (c *company) paste(session *client.Client, p *node) {
	by := credential{session, session.User().ID, nil}
	if at := slices.IndexFunc(c.tokens, func(t credential) bool { return t.who == by.who && p.within(t.top) }); at >= 0 {
		by = c.tokens[at]
	}
	if c.refusal(by.who, p, editor) != "" {
		return
	}
	addresses := []string{anyOf(c.garden, c.files), anyOf(c.garden, c.files)}
	for _, file := range addresses {
		switch {
		case slices.Contains(p.addresses, file):
		case c.readsFile(by.who, by.top, file):
			p.files = append(p.files, file)
			c.met["file brought along"]++
		default:
			c.met["address alone"]++
		}
	}
	version := c.note(session, p.id).Version
	text := "![](/files/" + strings.Join(addresses, ") ![](/files/") + ")" + c.twoTasks()
	_, err := by.Change(c.ctx(), p.id, version, text)
	c.must(err)
	if p.earlier == nil {
		p.earlier = map[int][]string{}
	}
	p.earlier[version], p.addresses = p.addresses, addresses
}

// goBack restores an earlier version of some note, which brings no file along.
func (c *company) goBack(by *client.Client, _ *node) {
	for _, p := range c.pages {
		if len(p.earlier) > 0 && c.refusal(by.User().ID, p, editor) == "" {
			version, present := slices.Max(slices.Collect(maps.Keys(p.earlier))), c.note(by, p.id).Version
			_, err := by.Do(c.ctx(), http.MethodPost, noteAt(p.id, fmt.Sprint("/revisions/", version, "/restore")), http.Header{"If-Match": {fmt.Sprintf(`"%d"`, present)}}, nil, nil)
			c.must(err)
			p.addresses = p.earlier[version]
			delete(p.earlier, version)
			c.met["went back"]++
			return
		}
	}
}

// narrow replaces the oldest of three tokens by one for a subtree.
func (c *company) narrow(by *client.Client, p *node) {
	if who := by.User().ID; c.sees(who, p) {
		c.tokens = append(c.tokens[max(0, len(c.tokens)-2):], credential{c.narrowed(by, args{"below": p.id}), who, p})
	}
}

func (c *company) assistantOf(by *client.Client) assistant {
	if _, has := c.assistants[by.User().ID]; !has {
		c.assistants[by.User().ID] = c.assistant(c.apiToken(by, "write").Token)
	}
	return c.assistants[by.User().ID]
}

// assistantMoves requires that a move either is refused, or changes no share or restriction and gives nobody more.
func (c *company) assistantMoves(_ *client.Client, p *node) {
	who, parent := p.top().owner, "none"
	by := c.client(who)
	to := anyOf(c.garden, append(slices.DeleteFunc(slices.Clone(c.pages), func(to *node) bool { return to == p || c.role(who, to) < editor }), nil))
	if to != nil {
		parent = to.id
	}
	if text, refused := c.assistantOf(by).tries("move_note", args{"id": p.id, "parent": parent}); refused {
		code, _, _ := strings.Cut(text, ":")
		if c.met[code]++; code != "would-share" && code != c.refusesMove(who, p, to) {
			c.t.Fatalf("the assistant's move of %s is answered %s", p.name, text)
		}
		return
	}
	had, given, restricted := map[string]int{}, maps.Clone(p.given), p.restricted
	for _, other := range c.active() {
		had[other] = c.role(other, p)
	}
	links := names(c.pages, func(top *node) bool { return c.published(top, p) })
	c.move(who, p, to, func(siblings []*node) int { return len(siblings) })
	c.met["assistant moved"]++
	if !maps.Equal(given, p.given) || restricted != p.restricted ||
		slices.ContainsFunc(c.active(), func(other string) bool { return c.role(other, p) > had[other] }) ||
		slices.ContainsFunc(c.pages, func(top *node) bool { return top != p && c.published(top, p) && !slices.Contains(links, top.name) }) {
		c.t.Fatalf("the assistant's move of %s has changed who can see it", p.name)
	}
}

func (c *company) active() []string {
	all := []string{c.forest.guest}
	for _, one := range c.people {
		all = append(all, one.User().ID)
	}
	return all
}

// leaves lets the first gardener leave. A new colleague comes as the last one.
func (c *company) leaves() {
	leaver, successor, newcomer := c.people[0], c.people[1], c.signUp(fmt.Sprint("new", c.made))
	c.await(newcomer, "everybody", true)
	c.people = slices.Insert(c.people[1:], 3, newcomer)
	waiting := []string{c.page(leaver, "probe", "")}
	c.tell(leaver, http.MethodPut, noteAt(waiting[0], "/groups/everybody"), fields{"role": "viewer"})
	c.keeps(c.active(), func() {
		c.tell(c.admin(), http.MethodDelete, userAt(leaver, "?successor=", successor.User().ID), nil)
		for _, p := range c.depart(leaver.User().ID, successor.User().ID, c.active()) {
			waiting = append(waiting, p.id)
			c.met["handed over"]++
		}
	})
	c.met["sealed"] = len(c.sealed)
	for _, id := range waiting {
		servicetest.Eventually(c.t, "the successor owns a tree", func() bool {
			var got shownNote
			return c.code(successor, http.MethodGet, noteAt(id, "?trashed=true"), nil, &got) == "" && got.Role == "owner"
		})
	}
	for _, t := range c.tokens {
		if t.who == leaver.User().ID {
			servicetest.Eventually(c.t, "the leaver's token ends", func() bool { return c.code(t.Client, http.MethodGet, "/api/v1/me", nil, nil) != "" })
		}
	}
}

// compareAccess asks for each text and each file with each credential.
func (c *company) compareAccess() {
	notes, all := slices.Concat(c.pages, c.sealed), slices.Clone(c.tokens)
	for _, one := range append(slices.Clone(c.people), c.gwen) {
		all = append(all, credential{one, one.User().ID, nil})
	}
	require := func(by credential, what, path string, want bool) {
		if got := c.code(by.Client, http.MethodGet, path, nil, nil); (got == "") != want {
			c.t.Fatalf("%s (a token: %v) is answered %q for %s, and the rules say %v", by.who, by.top != nil, got, what, want)
		}
	}
	for _, by := range all {
		c.compareTasksOf(by, notes)
		for _, p := range notes {
			require(by, p.name, noteAt(p.id, "?trashed=true"), c.opens(by.who, p) && p.within(by.top))
			c.compareRowsOf(by, p)
		}
		for _, file := range c.files {
			require(by, "a file", "/api/v1/files/"+file, c.readsFile(by.who, by.top, file))
		}
	}
	for _, p := range notes {
		by := anyOf(c.garden, c.gardeners())
		if _, refused := c.assistantOf(by).tries("read_note", args{"id": p.id}); refused == c.sees(by.User().ID, p) {
			c.t.Fatalf("%s's assistant and %s: refused is %v", by.User().Name, p.name, refused)
		}
	}
	for _, top := range slices.Concat(notes, c.deleted) {
		if top.link != nil {
			c.comparePublic(top, notes)
		}
	}
}

func (c *company) compareTasksOf(by credential, notes []*node) {
	path := "/api/v1/tasks?done=true&person=" + c.linked
	want := sorted(names(notes, func(p *node) bool { return c.sees(by.who, p) && p.within(by.top) }))
	if len(want) == 0 && c.code(by.Client, http.MethodGet, path, nil, nil) != "" {
		return // the token is revoked
	}
	servicetest.Eventually(c.t, "the index of tasks", func() bool { return len(c.list(by.Client, path)) >= len(want) })
	c.same("the tasks that "+by.who+" lists", sorted(c.list(by.Client, path)), want)
}

func (c *company) compareRowsOf(by credential, parent *node) {
	if len(parent.children) == 0 {
		return
	}
	path := noteAt(parent.id, "/rows?limit=7")
	sees := func(p *node) bool { return c.sees(by.who, p) && p.within(by.top) }
	if code := c.code(by.Client, http.MethodGet, path, nil, nil); (code == "") != sees(parent) {
		c.t.Fatalf("%s is answered %q for the rows of %s", by.who, code, parent.name)
	}
	if sees(parent) {
		c.same("the rows of "+parent.name+" for "+by.who, sorted(c.list(by.Client, path)),
			sorted(names(parent.children, sees)))
	}
}

// comparePublic asks a link for each text, and for the files whose addresses are in it.
func (c *company) comparePublic(top *node, notes []*node) {
	for _, p := range append(slices.Clone(notes), top) {
		shown := slices.Contains(notes, top) && c.published(top, p)
		if got := c.asStranger(*top.link, "open", map[string]string{"noteId": p.id}, nil); (got == "") != shown {
			c.t.Fatalf("the link of %s answers %q for %s, and the rules say %v", top.name, got, p.name, shown)
		}
		if !p.within(top) {
			continue
		}
		for _, file := range p.addresses {
			want := shown && slices.Contains(p.files, file)
			if got := c.asStranger(*top.link, "file", map[string]string{"noteId": p.id, "id": file}, nil); (got == "") != want {
				c.t.Fatalf("the link of %s answers %q for a file in %s, and the rules say %v", top.name, got, p.name, want)
			}
		}
	}
}
