package systemtest

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

var treeSeeds = flag.Int("tree-seeds", 1, "how many seeds the random test of trees tries") //nolint:gochecknoglobals // flags are parsed before tests run

func TestEveryWayToReadFollowsTheRulesOfTrees(t *testing.T) {
	t.Parallel()
	for seed := range *treeSeeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			g := newGarden(newWorkspace(t), uint64(seed))
			rounds := testenv.Size(t, 1, 5)
			for range rounds {
				for range 70 {
					g.step()
				}
				g.compare()
				g.connect()
			}
			for _, rare := range []string{"cycle", "parent-trashed", "not-nested", "role-too-low", "not-found", "another owner", "hidden parent"} {
				if seed == 0 && rounds > 1 && g.met[rare] == 0 {
					t.Errorf("%q never happened: %v", rare, g.met)
				}
			}
		})
	}
}

// garden does the same to a workspace and to the rules.
type garden struct {
	*world
	forest
	random   *rand.Rand
	people   []*client.Client
	probes   map[string]string // for each group, a note that is shared with it
	linked   string            // the id to which all notes link
	made     int
	met      map[string]int
	notified map[string]bool // by person and note

	mu    sync.Mutex
	heard map[string]bool // by person and title
}

func newGarden(w *world, seed uint64) *garden {
	g := &garden{
		world: w, forest: forest{groups: map[string][]string{}, left: map[string]bool{}}, random: rand.New(rand.NewPCG(seed, 45)), linked: uuid.NewString(),
		probes: map[string]string{}, met: map[string]int{}, notified: map[string]bool{}, heard: map[string]bool{},
		people: []*client.Client{w.signUp("ann"), w.signUp("bob"), w.signUp("cleo"), w.signUp("dora")},
	}
	admin := w.owner()
	for _, name := range []string{"Design", "Sales"} {
		group := w.do(admin, http.MethodPost, "/api/v1/groups", map[string]any{"name": name})
		g.groups[group], g.probes[group] = nil, w.do(admin, http.MethodPost, "/api/v1/notes", map[string]any{"title": "probe"})
		w.tell(admin, http.MethodPut, noteAt(g.probes[group], "/groups/", group), map[string]string{"role": "viewer"})
	}
	g.probes["everybody"] = w.do(admin, http.MethodPost, "/api/v1/notes", map[string]any{"title": "probe"})
	w.tell(admin, http.MethodPut, noteAt(g.probes["everybody"], "/groups/everybody"), map[string]string{"role": "viewer"})
	for _, c := range g.people {
		g.await(c, "everybody", true)
	}
	g.people = append(g.people, admin) // only for groups
	g.connect()
	return g
}

// connect renews everybody's access token and socket: all rounds together can take longer than those last.
func (g *garden) connect() {
	for _, c := range g.people {
		g.must(c.Refresh(g.ctx()))
	}
	for _, c := range g.gardeners() {
		go g.listen(c.User().ID, g.watch(c, ""))
	}
}

func noteAt(id string, more ...string) string { return "/api/v1/notes/" + id + strings.Join(more, "") }

func anyOf[T any](g *garden, all []T) T { return all[g.random.IntN(len(all))] }

func (g *garden) gardeners() []*client.Client { return g.people[:len(g.people)-1] }

// admin is the workspace's owner.
func (g *garden) admin() *client.Client { return g.people[len(g.people)-1] }

func (g *garden) client(id string) *client.Client {
	return g.people[slices.IndexFunc(g.people, func(c *client.Client) bool { return c.User().ID == id })]
}

// tries sends a request that has to end as the rules say, and reports whether it is done.
func (g *garden) tries(c *client.Client, want, method, path string, body, into any) bool {
	g.t.Helper()
	if got := g.code(c, method, path, body, into); got != want {
		g.t.Fatalf("%s: %s %s %v is answered %q, and the rules say %q", c.User().Name, method, path, body, got, want)
	}
	g.met[want]++
	return want == ""
}

// await waits until the note service knows whether somebody is in a group.
func (g *garden) await(c *client.Client, group string, member bool) {
	servicetest.Eventually(g.t, "the members of a group", func() bool {
		return (g.code(c, http.MethodGet, noteAt(g.probes[group]), nil, nil) == "") == member
	})
}

// step lets somebody do something, mostly somebody who may.
func (g *garden) step(more ...func(*client.Client, *node)) {
	c := anyOf(g, g.gardeners())
	if len(g.pages) < 3 {
		g.create(c, nil)
		return
	}
	p := anyOf(g, g.pages)
	for try := 0; try < 3 && g.role(c.User().ID, p) < editor; try++ {
		c = anyOf(g, g.gardeners())
	}
	anyOf(g, append([]func(*client.Client, *node){
		g.create, g.create, g.share, g.share, g.share, g.unshare, g.regroup, g.restrict, g.restrict, g.moves, g.moves, g.moves, g.trash, g.restore, g.restore, g.publish,
	}, more...))(c, p)
}

func (g *garden) create(c *client.Client, parent *node) {
	g.made++
	who := c.User().ID
	p := &node{name: fmt.Sprint("page", g.made), owner: who, author: who, given: map[string]int{}, file: uuid.NewString()}
	p.files, p.addresses = []string{p.file}, []string{p.file}
	text := "---\nname: " + p.name + "\n---\ngarden [to](/n/" + g.linked + ") ![](/files/" + p.file + ")" + g.twoTasks()
	body, want := map[string]any{"title": p.name, "tags": []string{p.name}, "body": text}, ""
	if parent != nil && g.random.IntN(8) > 0 {
		p.parent, body["parentId"], want = parent, parent.id, g.refusal(who, parent, editor)
	}
	var made struct{ ID string }
	if !g.tries(c, want, http.MethodPost, "/api/v1/notes", body, &made) {
		return
	}
	if p.id, g.pages = made.ID, append(g.pages, p); p.parent != nil {
		parent.children = append(parent.children, p)
	}
	_, err := c.Do(g.ctx(), http.MethodPost, noteAt(p.id, "/files?name=a.txt&id=", p.file), http.Header{"Content-Type": {"application/octet-stream"}}, []byte(p.name), nil)
	g.must(err)
}

// principal returns somebody other than the owner, and the path of their share.
func (g *garden) principal(p *node) (id, path string) {
	all := []string{"everybody"}
	for group := range g.groups {
		all = append(all, group)
	}
	slices.Sort(all) // ids grow with time
	groups := len(all)
	for _, c := range g.gardeners() {
		if c.User().ID != p.top().owner {
			all = append(all, c.User().ID, c.User().ID)
		}
	}
	at := g.random.IntN(len(all))
	if at < groups {
		return all[at], noteAt(p.id, "/groups/", all[at])
	}
	return all[at], noteAt(p.id, "/shares/", all[at])
}

func (g *garden) share(c *client.Client, p *node) {
	id, path := g.principal(p)
	role := anyOf(g, []int{viewer, commenter, editor, editor})
	if g.tries(c, g.refusal(c.User().ID, p, editor), http.MethodPut, path, map[string]string{"role": roleName(role)}, nil) {
		p.given[id] = role
	}
}

func (g *garden) unshare(c *client.Client, p *node) {
	for range 10 {
		id, path := g.principal(p)
		needed := map[bool]int{true: viewer, false: editor}[id == c.User().ID]
		if p.given[id] > noRole && g.tries(c, g.refusal(c.User().ID, p, needed), http.MethodDelete, path, nil, nil) {
			delete(p.given, id)
			return
		}
	}
}

func (g *garden) regroup(c *client.Client, p *node) {
	group, _ := g.principal(p)
	members, is := g.groups[group]
	if !is {
		return
	}
	who := c.User().ID
	joins, verb := !slices.Contains(members, who), "remove"
	if g.groups[group] = slices.DeleteFunc(members, func(id string) bool { return id == who }); joins {
		g.groups[group], verb = append(members, who), "add"
	}
	g.tell(g.admin(), http.MethodPatch, "/api/v1/groups/"+group, map[string]any{verb: []string{who}})
	g.await(c, group, joins)
}

func (g *garden) restrict(c *client.Client, p *node) {
	want, on := g.refusal(c.User().ID, p, editor), g.random.IntN(3) > 0
	if p.parent == nil {
		want = cmp.Or(want, "not-nested")
	}
	if g.tries(c, want, map[bool]string{true: http.MethodPut, false: http.MethodDelete}[on], noteAt(p.id, "/restricted"), nil, nil) {
		p.restricted = on
		g.keepEditor(c.User().ID, p)
	}
}

func (g *garden) moves(c *client.Client, p *node) {
	if g.random.IntN(3) == 0 {
		c = g.client(p.top().owner)
	}
	who, body := c.User().ID, map[string]any{"parentId": nil}
	var to *node
	if g.random.IntN(8) > 0 {
		others := slices.DeleteFunc(slices.Clone(g.pages), func(to *node) bool { return to != p && g.role(who, to) != editor })
		to = anyOf(g, anyOf(g, [][]*node{g.pages, p.top().branch(), others, others}))
		body["parentId"] = to.id
	}
	index := func(siblings []*node) int { return len(siblings) }
	if how := g.random.IntN(3); how == 0 {
		body["after"], index = nil, func([]*node) int { return 0 }
	} else if how == 1 && to != nil && len(to.children) > 0 {
		if after := anyOf(g, to.children); after != p && g.sees(who, after) {
			body["after"], index = after.id, func(siblings []*node) int { return slices.Index(siblings, after) + 1 }
		}
	}
	var preview movePreview
	want, had, links := g.refusesMove(who, p, to), g.roles(p), names(g.pages, func(top *node) bool { return g.published(top, p) })
	g.tries(c, want, http.MethodPost, noteAt(p.id, "/move?preview=true"), body, &preview)
	if !g.tries(c, want, http.MethodPost, noteAt(p.id, "/move"), body, nil) {
		return
	}
	if g.move(who, p, to, index); p.owner != p.top().owner {
		g.met["another owner"]++
	}
	g.comparePreview(p, preview, had, links)
}

func (g *garden) trash(c *client.Client, p *node) {
	if !g.tries(c, g.refusesTrash(c.User().ID, p), http.MethodDelete, noteAt(p.id), nil, nil) {
		return
	}
	together := &trashing{p, c.User().ID}
	for _, below := range p.branch() {
		below.trashed = cmp.Or(below.trashed, together)
	}
}

// restore restores a note, or now and then deletes it for good.
func (g *garden) restore(c *client.Client, _ *node) {
	trashed := slices.DeleteFunc(slices.Clone(g.pages), func(p *node) bool { return p.trashed == nil })
	if len(trashed) == 0 {
		return
	}
	p := anyOf(g, trashed)
	if who := anyOf(g, []string{c.User().ID, p.trashed.by, p.top().owner}); !g.left[who] {
		c = g.client(who)
	}
	want := map[bool]string{false: "not-found"}[g.seesTrashed(c.User().ID, p)]
	if g.random.IntN(10) == 0 {
		if g.role(c.User().ID, p) != owner {
			want = cmp.Or(want, "role-too-low")
		}
		if g.tries(c, want, http.MethodDelete, noteAt(p.id, "?permanently=true"), nil, nil) {
			p.leave()
			g.pages = slices.DeleteFunc(g.pages, func(other *node) bool { return slices.Contains(p.branch(), other) })
		}
		return
	}
	if p.parent != nil && p.parent.trashed != nil {
		want = cmp.Or(want, "parent-trashed")
	}
	if together := p.trashed; g.tries(c, want, http.MethodPost, noteAt(p.id, "/restore"), nil, nil) {
		for _, below := range p.branch() {
			if below.trashed == together {
				below.trashed = nil
			}
		}
	}
}

func (g *garden) publish(c *client.Client, p *node) {
	var made publicLink
	if p.link == nil && g.random.IntN(2) == 0 &&
		g.tries(c, g.refusal(c.User().ID, p, editor), http.MethodPost, noteAt(p.id, "/links"), map[string]any{"role": "viewer", "below": true}, &made) {
		p.link, p.publisher = &made, c.User().ID
	}
}
