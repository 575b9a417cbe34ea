package markdown_test

import (
	"encoding/json"
	"html"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/test/testenv"
)

// startReader returns the CommonMark examples, and the web app's renderer.
func startReader(t *testing.T) (examples []string, render func(string) string) {
	t.Helper()
	testenv.Make(t, testenv.WebPackages)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	web, err := filepath.Abs("../../../web")
	must(err)
	sources, err := filepath.Glob(filepath.Join(web, "src/lib/markdown/*.ts"))
	must(err)
	for _, name := range append(sources, filepath.Join(web, "package-lock.json")) {
		_, err := os.Stat(name) // Go's cache of test results then sees a change of the renderer
		must(err)
	}
	node := exec.CommandContext(t.Context(), "node", "testdata/reader.mjs", web)
	node.Stderr = t.Output()
	in, err := node.StdinPipe()
	must(err)
	out, err := node.StdoutPipe()
	must(err)
	must(node.Start())
	t.Cleanup(func() { _ = node.Wait() }) // the end of the test's context has killed it
	answers := json.NewDecoder(out)
	must(answers.Decode(&examples))
	return examples, func(text string) (page string) {
		must(json.NewEncoder(in).Encode(text))
		must(answers.Decode(&page))
		return page
	}
}

var (
	shownAddress = regexp.MustCompile(`(<a href|data-image)="([^"]*)"`)
	shownHeading = regexp.MustCompile(`<h([1-6])`)
)

// describe leaves out empty addresses, places in the page and e-mail addresses, which the server does not need.
func describe(all []string, address string, picture bool) []string {
	if plain, err := url.PathUnescape(address); err == nil {
		address = plain
	}
	if address == "" || strings.HasPrefix(address, "#") || strings.HasPrefix(strings.ToLower(address), "mailto:") {
		return all
	}
	if picture {
		address = "picture " + address
	}
	return append(all, address)
}

// ours are texts with what the reader adds to CommonMark. @ is an address.
func ours() []string {
	return []string{
		`<img src="@" width="100">`, `<IMG alt='a src=x' SRC='@'/>`, `<img src=@ width=5>`, "<img\nsrc=\"@\">", `<img alt="[a](@)" src="@">`, `<img src="a.png" alt="[a](@)">`,
		`<a href="@">a</a>`, "<div>\n[a](@)\n</div>", "<!-- [a](@) -->", "`<img src=\"@\">`", `\<img src="@">`, `[<img src="@">](@)`,
		"![map][m]\n\n[m]: @", "[s]\n\n> [s]:\n> <@> 'title'", "- a\n\n\t[s]:\t@\n\n[s] [s][]", "[s]: @", "[s]: text",
		strings.Repeat("[0, 1) and some words\n", 60) + "[![a](@)](@)", strings.Repeat("a [b](@)\n", 600),
		"$[a](@)$", "$$\n[a](@)\n$$", "$5 [a](@) $6", "15$-[a](@)-25$", "$$ [a](@)", "$a$[a](@)$b$", "$PATH [a](@)$HOME", "> $$a\n> [a](@)$$", "$$a$$",
		"a|b\n-|-\n`|[a](@)`", "|a|\n|-|\n|b|[a](@)|", "|a|\n|-|\n|[a\\|b](@)|", "|a|b|\n|-|-|\n|[a|b](@)|", "[s]: @\n|a|\n|:-:|\n|[s]||\n---", "|`|\n|-|\n|[a](@)|\n|`|",
		"a[^1]\n\n[^1]: [a](@)\n\n    ![b](@)", "[^unused]: [a](@)", "[^1]: @\n\n[^1]",
		"<details><summary>[a](@)</summary>\n[s]: @\n`\n</details>\n[s] `", "> [!tip] [a](@)\n> ==[b](@)==",
		"a\r\r    [a](@)\r\r[b](@)\r\n```\r[c](@)", "- ```\n  [a](@)\n  # code\n  ```\n[b](@)",
		"https://notes.example@", "See http://localhost:8080@.", "(https://notes.example/notes@#top), then", "**https://notes.example@**", "请看https://notes.example@谢谢",
		"<https://notes.example@>", "[https://notes.example@](https://other.example)", "[see https://notes.example@]", "`https://notes.example@`",
		"https://other.example/?to=https://notes.example@", "xhttps://notes.example@", "_https://notes.example@_", "|a|\n|-|\n|https://notes.example@|",
	}
}

func TestTheServerFindsWhatTheReaderShows(t *testing.T) {
	t.Parallel()
	examples, render := startReader(t)
	if len(examples) < 650 {
		t.Fatalf("%d examples", len(examples))
	}
	// Few addresses of the examples make a picture here, so each is also read with those of files.
	const file, other = "/files/" + id, "/files/" + otherID
	texts, usual := slices.Clone(examples), regexp.MustCompile(`/ur[il]\d?|(?:/path/to/)?train\.jpg|moon\.jpg|\buri\d`)
	for _, example := range examples {
		if usual.MatchString(example) {
			texts = append(texts, usual.ReplaceAllString(example, file))
		}
	}
	for _, text := range ours() {
		texts = append(texts, strings.ReplaceAll(text, "@", file))
	}
	links := 0
	for _, text := range texts {
		page := render(text)
		var got, want []string
		for _, l := range markdown.Links(text) {
			got = describe(got, l.Address, l.Picture)
		}
		for _, found := range shownAddress.FindAllStringSubmatch(page, -1) {
			want = describe(want, html.UnescapeString(found[2]), found[1] == "data-image")
		}
		links += len(want)
		for _, h := range markdown.Headings(text) {
			got = append(got, string(rune('0'+h.Level)))
		}
		for _, found := range shownHeading.FindAllStringSubmatch(page, -1) {
			want = append(want, found[1])
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q has %q, and the reader shows %q", text, got, want)
		}

		relinked := render(markdown.Relink(text, func(l markdown.Link) (string, string) {
			if markdown.TargetOf(l.Address).ID != id {
				return "", ""
			}
			return strings.Replace(l.Address, file, other, 1), ""
		}))
		if strings.ReplaceAll(relinked, other, file) != page || strings.Contains(relinked, `="`+file+`"`) {
			t.Errorf("with other addresses, %q shows as %q", text, relinked)
		}
	}
	t.Logf("%d texts with %d links and pictures", len(texts), links)
}
