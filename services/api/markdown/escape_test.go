package markdown_test

import (
	"encoding/json"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"noteworks.dev/services/api/markdown"
)

// onSite returns the text and the addresses that a site shows of some Markdown.
func onSite(t *testing.T, source string) (text string, addresses []string) {
	t.Helper()
	page := markdown.HTML(source, func(address string) (string, string) { return address, "" })
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	var words strings.Builder
	for n := range root.Descendants() {
		if n.Type == html.TextNode {
			words.WriteString(n.Data)
		}
		if n.Type == html.ElementNode && n.Data == "a" {
			address, err := url.PathUnescape(n.Attr[0].Val)
			if err != nil {
				t.Fatal(err)
			}
			addresses = append(addresses, address)
		}
	}
	return strings.TrimSpace(words.String()), addresses
}

func TestEscapedTextShowsAsItWasWritten(t *testing.T) {
	t.Parallel()
	file, err := os.ReadFile("testdata/escape.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Text, Markdown, InLink string
		Addresses              []string
	}
	if err := json.Unmarshal(file, &cases); err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		if got := markdown.Escape(c.Text); got != c.InLink {
			t.Errorf("%q in a link is %q, want %q", c.Text, got, c.InLink)
		}
		if got := markdown.Beginning(c.Markdown); got != c.Text {
			t.Errorf("the excerpt of %q is %q, want %q", c.Markdown, got, c.Text)
		}
		for source, want := range map[string][]string{
			c.Markdown: c.Addresses,
			"| " + strings.ReplaceAll(c.Markdown, "|", `\|`) + " |\n|-|": c.Addresses,
			"| [" + c.InLink + "](/a) |\n|-|":                            {"/a"},
		} {
			if text, addresses := onSite(t, source); text != c.Text || !slices.Equal(addresses, want) {
				t.Errorf("%q shows %q with %q, want %q with %q", source, text, addresses, c.Text, want)
			}
		}
	}
}
