package server_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/testing/servicetest"
)

func TestAnExportFindsLinksAndPicturesAsTheReaderDoes(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	guide := ann.writes("Guide", "")
	setup := ann.writesBelow(guide, "Set *up*", "")
	ids := strings.NewReplacer("NOTE", setup.Id, "MAP", ann.attaches(guide, "map.png", []byte("map")).Id,
		"LOGO", ann.attaches(guide, "it's&amp;.png", []byte("logo")).Id, "CODE", ann.attaches(guide, "code.png", []byte("code")).Id)
	lines := [][2]string{
		{"![map][m] [s]\n\n[m]: /files/MAP#8x6\n[s]: /n/NOTE", "![map][m] [s]\n\n[m]: files/map.png#8x6\n[s]: Guide/Set%20-up-.md"},
		{"<img width=100 src='/files/LOGO'>", "<img width=100 src='files/it%27s%26amp;.png'>"},
		{"[a](</n/NOTE>) [b](https://notes.example/n/NOTE#top)", "[a](<Guide/Set%20-up-.md>) [b](Guide/Set%20-up-.md#top)"},
		{"See http://localhost:8080/n/NOTE.", `See [Set \*up\*](Guide/Set%20-up-.md).`},
		{"`[a](/n/NOTE)` $[a](/n/NOTE)$\n\n    ![](/files/CODE)", "`[a](/n/NOTE)` $[a](/n/NOTE)$\n\n    ![](/files/CODE)"},
	}
	var body, want string
	for _, line := range lines {
		body, want = body+ids.Replace(line[0])+"\n\n", want+ids.Replace(line[1])+"\n\n"
	}
	ann.changes(guide, map[string]any{"body": body})
	all := ann.exports("?note=" + guide.Id)
	if _, got, _ := strings.Cut(all["Guide.md"], "---\n\n"); got != want || len(all) != 4 || all["files/map.png"] != "map" || all["files/it's&amp;.png"] != "logo" {
		t.Errorf("the export has %q, want the text %q", all, want)
	}
}

func TestADuplicateChangesLinksAndNoCode(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Plan", "")
	text := func(link string) string {
		return "[a][s] <https://notes.example/n/" + link + "> `/n/" + n.Id + "`\n\n[s]: /n/" + link + "#top"
	}
	ann.changes(n, map[string]any{"body": text(n.Id)})
	if copied := read[noterest.Note](ann.do("POST", notes+"/"+n.Id+"/duplicate", map[string]any{}).Want(http.StatusCreated)); copied.Body != text(copied.Id) {
		t.Errorf("the copy has %q", copied.Body)
	}
}

func TestBacklinksAreTheLinksThatTheReaderShows(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	id := ann.writes("Target", "").Id
	w.person("Bob").writes("hidden", "[a](/n/"+id+")")
	for title, body := range map[string]string{
		"angles": "[a](</n/ID>)", "bare": "See https://notes.example/notes/n/ID.", "code": "`[a](/n/ID)`", "reference": "[s]\n\n[s]: /n/ID", "text": "/n/ID",
	} {
		ann.writes(title, strings.ReplaceAll(body, "ID", id))
	}
	servicetest.Eventually(t, "the index", func() bool { return len(ann.lists("?q=n/"+id).Items) == 5 })
	if got := slices.Sorted(slices.Values(titles(ann.lists("?linksTo=" + id)))); !slices.Equal(got, []string{"angles", "bare", "reference"}) {
		t.Errorf("the backlinks are %q", got)
	}
	ann.do("GET", notes+"?q=a&linksTo="+id, nil).Problem(http.StatusBadRequest, "invalid-query")
}

func TestOnlyAMentionThatTheReaderShowsNotifies(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	for written, want := range map[string]int{
		"[@Bob](</people/ID> 'Bob')": 1, "[@Bob]\n\n[@Bob]: /people/ID": 1, "`[@Bob](/people/ID)`": 0, "```\n[@Bob](/people/ID)\n```": 0, `\[@Bob](/people/ID)`: 0,
	} {
		for where, write := range map[string]func(noterest.Note, string){
			"text":    func(n noterest.Note, text string) { ann.changes(n, map[string]any{"body": "words\n" + text}) },
			"comment": func(n noterest.Note, text string) { ann.discusses(n, "words", text) },
		} {
			bob, n := w.person("Bob"), ann.writes("Plan", "words")
			ann.shares(n.Id, bob, "viewer")
			write(n, strings.ReplaceAll(written, "ID", bob.id))
			if all, _ := bob.inbox(); strings.Count(strings.Join(all, " "), "mention") != want {
				t.Errorf("after %q in a %s, he has %q", written, where, all)
			}
		}
	}
}
