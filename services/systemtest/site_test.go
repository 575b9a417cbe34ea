package systemtest

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/site"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

func siteNamed(name string) args { return args{"role": "viewer", "site": name} }

// fetch returns the status, the headers and the body of an anonymous GET. It follows no redirect.
func (w *world) fetch(path string, header ...string) string {
	w.t.Helper()
	req, err := http.NewRequestWithContext(w.ctx(), http.MethodGet, w.stack.URL()+path, nil)
	w.must(err)
	req.Host = strings.TrimPrefix(w.url(), "http://")
	for pair := range slices.Chunk(header, 2) {
		req.Header.Set(pair[0], pair[1])
	}
	res, err := http.DefaultTransport.RoundTrip(req)
	w.must(err)
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	w.must(err)
	return fmt.Sprintf("%s\n%v\n%s", res.Status, res.Header, body)
}

// visitSite returns all that a site answers about a note and some files.
func (a author) visitSite(name, id string, files []string) string {
	a.t.Helper()
	page := site.Page(a.note(a.ann, id).Title, id)
	paths := []string{"", "sitemap.xml", "llms.txt", site.Page("", id), page, page + ".md"}
	for _, file := range files {
		paths = append(paths, site.File(id, file))
	}
	all := []string{a.fetch("/robots.txt")}
	for _, path := range paths {
		got := a.fetch("/s/" + name + "/" + path)
		if !slices.Contains([]string{"200", "301", "404"}, got[:3]) {
			a.t.Errorf("%s: %s", path, got)
		}
		all = append(all, got)
	}
	return strings.Join(all, "\n")
}

// searches returns a visitor's hits.
func (a author) searches(secret, words string) string {
	a.t.Helper()
	var found struct {
		Items     []struct{ Title, Excerpt string }
		Truncated bool
	}
	query := args{"secret": secret, "q": words}
	_, err := client.New(a.url(), nil).Do(a.ctx(), http.MethodPost, "/api/v1/links/pages", nil, query, &found)
	a.must(err)
	return fmt.Sprint(found.Items, found.Truncated)
}

func TestASiteIsReadWithoutJavaScript(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Handbook", "")
	travel := a.writes(top, "Q&A: Büro", "")
	picture := a.upload(a.ann, travel, "map.svg", "<svg></svg>")
	a.replaces(travel, "Go </script> `__CSP_NONCE__` ![Map](/files/"+picture+") [up](/n/"+top+"#a)")
	link := a.publishes(top)
	home, first, page := "/s/"+top+"/", site.Page("Handbook", top), site.Page("Q&A: Büro", travel)

	for path, want := range map[string][]string{
		"/s/" + top:                               {"301", home + first},
		home + site.Page("Old", travel):           {"301", home + page},
		home + first:                              {`<a href="` + page + `">Q&amp;A: Büro</a>`},
		home + site.File(travel, picture):         {"200", "image/svg+xml", "sandbox", "<svg>"},
		home + site.File(top, picture):            {"404 Not Found"},
		home + page + ".md":                       {"text/markdown", "[up](" + first + ".md#a)"},
		home + "sitemap.xml":                      {"<loc>" + a.url() + home + page + "</loc>"},
		home + "llms.txt":                         {"# Handbook", home + page + ".md)"},
		home + page + "/":                         {"301", home + page + "]"},
		"/robots.txt":                             {"Sitemap: " + a.url() + home + "sitemap.xml"},
		"/p/" + link.secret() + "?note=" + travel: {"noindex", `og:title" content="Q&amp;A`},
		home + page: {
			"<title>Q&amp;A: Büro · Handbook</title>", `rel="canonical" href="` + a.url() + home + page,
			`<p>Go &lt;/script&gt; <code>__CSP_NONCE__</code> <img src="` + site.File(travel, picture),
			`<a href="` + first + `#a">up</a>`, `Go \u003c/script`, `name="description" content="Go &lt;`,
		},
	} {
		requireSaid(a.world, a.fetch(path), want...)
	}

	a.tell(a.ann, http.MethodPut, noteAt(travel, "/restricted"), nil)
	for _, path := range []string{page, page + ".md", site.Page("Old", travel), site.File(travel, picture)} {
		requireSaid(a.world, a.fetch(home+path), "404 Not Found")
	}
	a.tell(a.ann, http.MethodDelete, noteAt(top, ""), nil)
	requireSaid(a.world, a.fetch(home+"sitemap.xml"), "404 Not Found")
	if got := a.fetch("/robots.txt"); strings.Contains(got, top) {
		t.Errorf("a trashed site is listed: %s", got)
	}
}

func TestPreviousAndNextLeadThroughThePublishedNotesInTheOrderOfTheTree(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	ids := map[string]string{}
	for _, title := range []string{"t", "ta", "taa", "taaa", "taax", "tax", "taxa", "tb", "tba", "tc"} {
		ids[title] = a.writes(ids[title[:len(title)-1]], title, "")
	}
	a.tell(a.ann, http.MethodDelete, noteAt(ids["taax"], ""), nil)
	a.tell(a.ann, http.MethodPut, noteAt(ids["tax"], "/restricted"), nil)
	a.makes(noteAt(ids["t"], "/links"), siteNamed("tree"))
	for rel, want := range map[string]string{"next": "t ta taa taaa tb tba tc", "prev": "tc tba tb taaa taa ta t"} {
		start := strings.Fields(want)[0]
		step := regexp.MustCompile(`rel="` + rel + `" href="([^"]+)">(\w+)`)
		var titles []string
		for at := []string{"", site.Page(start, ids[start]), start}; at != nil && len(titles) < len(ids); {
			titles = append(titles, at[2])
			at = step.FindStringSubmatch(a.fetch("/s/tree/" + at[1]))
		}
		if got := strings.Join(titles, " "); got != want {
			t.Errorf("%s leads through %s", rel, got)
		}
	}
}

func TestVisitorsFindOnlyWhatIsPublished(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Handbook", "On **holidays** in 東京都")
	a.writes(top, "Holidays", "")
	a.discusses(top, "On", args{"body": marker})
	a.tell(a.ann, http.MethodPut, noteAt(a.writes(top, marker, "holidays"), "/restricted"), nil)
	for _, beginning := range privateBeginnings("holidays") {
		a.writes(top, "Page", beginning+publicText)
	}
	a.writes(top, "Last", "")
	secret := a.publishes(top).secret()
	servicetest.Eventually(t, "the index", func() bool {
		all, err := a.ann.List(a.ctx(), "q="+marker)
		return err == nil && len(all) == 4+len(privateBeginnings(""))
	})
	const none, handbook = "[] false", "{Handbook On holidays in 東京都}"
	for words, want := range map[string]string{
		"HOLID": "[{Holidays } " + handbook + "] false", "京都 handb": "[" + handbook + "] false",
		marker: none, "open " + marker: none, "open -" + marker: none, "zebrafich": none, "filters": none, " *": none,
	} {
		if got := a.searches(secret, words); got != want {
			t.Errorf("%q finds %s, want %s", words, got, want)
		}
	}
	if got := a.searches(a.publicLink(a.ann, top, "viewer").secret(), "last"); got != none {
		t.Errorf("a link without the notes below finds %s", got)
	}
}

func TestASiteNeedsAnAdministratorAndIsPausedWithThemUnlessAnotherTakesItOver(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top, bob := a.writes("", "Handbook", ""), a.signUp("Bob")
	links := noteAt(top, "/links")
	a.must(a.ann.Share(a.ctx(), top, bob.User().ID, "editor"))
	a.refused(bob, "owner-only", http.MethodPost, links, siteNamed("kept"))
	a.tell(a.ann, http.MethodPatch, userAt(bob), args{"admin": true})
	for name, value := range (args{"site": "A b", "role": "commenter", "expiresInDays": 1, "below": false}) {
		draft := siteNamed("kept")
		draft[name] = value
		a.refused(bob, "invalid-site", http.MethodPost, links, draft)
	}
	a.tell(bob, http.MethodPost, links, siteNamed("kept"))
	a.tell(bob, http.MethodPost, links, siteNamed("paused"))
	other := noteAt(a.writes("", "Other", ""), "/links")
	a.refused(bob, "not-found", http.MethodPost, other, siteNamed("other"))
	a.refused(a.ann, "site-name-taken", http.MethodPost, other, siteNamed("kept"))

	a.makes(links, siteNamed("kept"))
	a.tell(a.ann, http.MethodPost, userAt(bob)+"/deactivate", nil)

	requireSaid(a.world, a.fetch("/s/kept/"), "301 Moved")
	requireSaid(a.world, a.fetch("/s/kept/"+site.Page("Handbook", top)), "200 OK")
	requireSaid(a.world, a.fetch("/s/paused/"), "404 Not Found")
	requireSaid(a.world, a.shown(a.ann, links), a.url()+"/s/kept/", `"paused":true`)
	if listed := a.fetch("/api/v1/links/sites"); strings.Contains(listed, "paused") {
		t.Errorf("visitors learn of the paused site: %s", listed)
	}
	requireSaid(a.world, a.shown(a.ann, "/api/v1/audit?action=link.ended"), `"site":"kept"`)
	servicetest.Eventually(t, "the visit", func() bool { return strings.Contains(a.shown(a.ann, links), `"visits":1`) })
	a.tell(a.ann, http.MethodPost, userAt(bob)+"/reactivate", nil)
	requireSaid(a.world, a.fetch("/s/paused/"), "301 Moved")
}
