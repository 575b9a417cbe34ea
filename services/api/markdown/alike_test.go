package markdown_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"noteworks.dev/services/api/markdown"
)

// outline returns the blocks of a page, the classes that say what they are, and its words.
func outline(t *testing.T, page string) string {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	blocks := strings.Fields("h1 h2 h3 h4 h5 h6 ul ol li blockquote pre hr table tr th td details summary")
	var all strings.Builder
	for n := range root.Descendants() {
		if n.Type == html.TextNode && !hasClass(n.Parent, "sr-only") {
			all.WriteString(strings.Join(strings.Fields(n.Data), ""))
		}
		if n.Type != html.ElementNode || !slices.Contains(blocks, n.Data) {
			continue
		}
		all.WriteString("<" + n.Data)
		for _, class := range []string{"task", "task-done", "callout", "callout-tip", "callout-warning", "footnotes"} {
			if hasClass(n, class) {
				all.WriteString(" " + class)
			}
		}
		all.WriteString(">")
	}
	return all.String()
}

func hasClass(n *html.Node, class string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool {
		return a.Key == "class" && slices.Contains(strings.Fields(a.Val), class)
	})
}

func TestAPageWithoutJavaScriptReadsAsInTheApp(t *testing.T) {
	t.Parallel()
	examples, render := startReader(t)
	texts := slices.Concat(examples, []string{
		"- [ ] a\n- [x] b\n  - [/] c\n- [-] d", "1. [X] a", "- [ ]", "- [a] b",
		"> [!tip] a\n> b", "> [!warning]\n> a", "> [!faq]- a\n> b", "> a\n> [!tip] b", "- > [!note] a",
		"a[^x] b[^y]\n\n[^y]: c\n[^x]: d", "a[^1] b[^1]\n\n[^1]: c", "[^unused]: a", "a[^missing]",
		"|a|b|\n|:-|-:|\n|`c\\|d`|e\\|f|", "<details><summary>a</summary>\n\nb\n\n</details>\n\nc",
		"a\n\nb\nc", "~~a~~ ==b==",
	})
	// The reader asks before it loads a picture, and shows a link that leads nowhere as it is written.
	differs := regexp.MustCompile(`data-image|\]\(|\]:|&lt;[\w+-]+:`)
	compared := 0
	for _, text := range texts {
		inApp := render(text)
		if strings.Contains(text, "![") || differs.MatchString(inApp) {
			continue
		}
		compared++
		page := markdown.HTML(text, func(address string) (string, string) { return address, "" })
		if got, want := outline(t, page), outline(t, inApp); got != want {
			t.Errorf("%q is\n%s, and in the app\n%s", text, got, want)
		}
	}
	if compared < 550 {
		t.Errorf("only %d texts were compared", compared)
	}
}
