package systemtest

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/google/uuid"

	"noteworks.dev/services/api/site"
	"noteworks.dev/services/internal/testing/servicetest"
)

func TestAVisitorsSearchRanksBeforeItCutsAndSplitsWordsAsAMembersDoes(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Handbook", "")
	for i := range 60 {
		a.writes(top, fmt.Sprint("How to use part ", i), "First install it.")
	}
	a.writes(top, "How to install", "")
	words := a.writes(top, "Words", "ユーザーID and v1.2.3 getUserName 404error 안녕하세요")
	secret := a.publishes(top).secret()
	finds := func(query, first string) {
		t.Helper()
		servicetest.Eventually(t, query, func() bool {
			return strings.HasPrefix(a.searches(secret, query), "[{"+first)
		})
	}
	finds("How to install", "How to install")
	for _, query := range []string{"ID", "1.2.3", "username", "getUserName", "error", "하세요"} {
		finds(query, "Words")
	}

	a.replaces(words, "walrus")
	finds("wal", "Words")
	a.replaces(words, "# Rules\n\n## If you are **ill**\n\nTell your team")
	finds("rules", "Words Rules: If you are ill: Tell your team")
	a.replaces(words, "---\nClient: walrus\n---\n")
	requireSaid(a.world, a.searches(secret, "wal"), "[] false")
}

func TestASiteHasOneLanguageAndPresentTitlesAndIsCompressed(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Guide", "Bienvenue dans notre équipe. Vous trouverez ici tout ce dont vous avez besoin "+
		"pour bien commencer, ainsi que les réponses aux questions les plus fréquentes.")
	renamed := a.writes(top, "Old", "")
	other := a.writes(top, "Links", "`[Old](/n/"+renamed+")` [Old](/n/"+renamed+")")
	base := http.Header{"If-Match": {`"1"`}}
	_, err := a.ann.Do(a.ctx(), http.MethodPatch, noteAt(renamed, ""), base, args{"title": "New"}, nil)
	a.must(err)
	a.makes(noteAt(top, "/links"), siteNamed("guide"))
	page := "/s/guide/" + site.Page("Links", other)

	requireSaid(a.world, a.fetch(page, "Accept-Language", "de"), `<html lang="fr"`, `">New</a></p>`, "<code>[Old]")
	requireSaid(a.world, a.fetch(page, "Accept-Encoding", "gzip"), "Content-Encoding:[gzip]", "Accept-Encoding")
}

func TestAPictureOfASiteIsRevalidatedUntilItsAccessEnds(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Guide", "")
	picture := a.upload(a.ann, top, "map.svg", "<svg></svg>")
	a.replaces(top, "![Map](/files/"+picture+")")
	a.makes(noteAt(top, "/links"), siteNamed("guide"))
	path := "/s/guide/" + site.File(top, picture)
	first := a.fetch(path)
	requireSaid(a.world, first, "no-cache", "Etag:[")
	tag := regexp.MustCompile(`Etag:\[(.*?)\]`).FindStringSubmatch(first)[1]

	requireSaid(a.world, a.fetch(path, "If-None-Match", tag), "304 Not Modified")
	a.replaces(top, "No map")
	requireSaid(a.world, a.fetch(path, "If-None-Match", tag), "404 Not Found")
}

func TestVisitorsWhoStopReadingHoldUpNobody(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	var long strings.Builder
	for long.Len() < 900_000 {
		long.WriteString(uuid.NewString() + " <&>\n\n")
	}
	top := a.writes("", "Long", long.String())
	a.makes(noteAt(top, "/links"), siteNamed("long"))
	page := "/s/long/" + site.Page("Long", top)

	for range 6 {
		conn, err := new(net.Dialer).DialContext(a.ctx(), "tcp", strings.TrimPrefix(a.stack.URL(), "http://"))
		a.must(err)
		t.Cleanup(func() { _ = conn.Close() })
		a.must(conn.(*net.TCPConn).SetReadBuffer(1))
		_, err = fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: %s\r\n\r\n", page, strings.TrimPrefix(a.url(), "http://"))
		a.must(err)
		status, err := bufio.NewReader(conn).ReadString('\n')
		a.must(err)
		requireSaid(a.world, status, "200 OK")
	}
	requireSaid(a.world, a.fetch(page)[:6], "200 OK")
}

func TestAdministratorsListAndEndAllSitesWithoutSeeingTheirNotes(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	bob := a.signUp("Bob")
	a.tell(a.ann, http.MethodPatch, userAt(bob), args{"admin": true})
	var private struct{ ID string }
	_, err := bob.Do(a.ctx(), http.MethodPost, "/api/v1/notes", nil, args{"title": marker}, &private)
	a.must(err)
	a.tell(bob, http.MethodPost, noteAt(private.ID, "/links"), siteNamed("bobs"))
	a.tell(bob, http.MethodPost, noteAt(private.ID, "/links"), siteNamed("last"))
	a.tell(a.ann, http.MethodPatch, userAt(bob), args{"admin": false})

	a.refused(bob, "owner-only", http.MethodGet, "/api/v1/sites", nil)
	a.refused(bob, "owner-only", http.MethodDelete, "/api/v1/sites/bobs", nil)
	a.refused(a.ann, "not-found", http.MethodGet, noteAt(private.ID, "/sites"), nil)
	requireSaid(a.world, a.fetch("/api/v1/sites"), "401 Unauthorized")
	listed := a.shown(a.ann, "/api/v1/sites")
	requireSaid(a.world, listed, `"name":"bobs"`, `"name":"Bob"`)
	if strings.Contains(listed, marker) || strings.Contains(listed, private.ID) {
		t.Errorf("the list tells of the note: %s", listed)
	}

	a.tell(a.ann, http.MethodDelete, "/api/v1/sites/bobs", nil)
	requireSaid(a.world, a.fetch("/s/bobs/"), "404 Not Found")
	requireSaid(a.world, a.shown(a.ann, "/api/v1/audit?action=link.ended"), `"site":"bobs"`)
}

func TestANoteHasItsAddressInTheSitesAboveItAndTheirNamesEndWithThem(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	parent := a.writes("", "Parent", "")
	top := a.writes(parent, "Guide", "")
	page, closed := a.writes(top, "Page", ""), a.writes(top, "Closed", "")
	a.tell(a.ann, http.MethodPut, noteAt(closed, "/restricted"), nil)
	a.makes(noteAt(top, "/links"), siteNamed("guide"))

	requireSaid(a.world, a.shown(a.ann, noteAt(page, "/sites")), a.url()+"/s/guide/"+site.Page("Page", page))
	requireSaid(a.world, a.shown(a.ann, noteAt(closed, "/sites")), `"items":[]`)

	a.tell(a.ann, http.MethodDelete, noteAt(parent, ""), nil)
	requireSaid(a.world, a.shown(a.ann, "/api/v1/sites"), `"paused":true`)
	a.tell(a.ann, http.MethodDelete, noteAt(parent, "?permanently=true"), nil)
	a.makes(noteAt(a.writes("", "New", ""), "/links"), siteNamed("guide"))
}

func TestWhatIsSaidWhileItsWordsAreWithheldStaysWithheld(t *testing.T) {
	t.Parallel()
	a := newAuthor(t)
	top := a.writes("", "Page", publicText+"\n\n```yaml\nfilters: walrus\n```\n")
	thread := a.discusses(top, "walrus", args{"body": "A comment"})
	link := a.publishes(top)
	a.retype(a.ann, top, "yaml", "base")
	a.makes(noteAt(top, "/threads/"+thread+"/comments"), args{"body": marker})
	n := a.note(a.ann, top)
	agreed := http.Header{"If-Match": {fmt.Sprintf(`"%d"`, n.Version)}, "Show-Withheld": {"true"}}
	published := args{"body": strings.Replace(n.Body, "base", "yaml", 1)}
	_, err := a.ann.Do(a.ctx(), http.MethodPatch, noteAt(top, ""), agreed, published, nil)
	a.must(err)

	if got := a.visit(link, top); strings.Contains(got, marker) {
		t.Errorf("a visitor gets\n%s", got)
	}
}
