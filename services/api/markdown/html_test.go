package markdown

import (
	"regexp"
	"strings"
	"testing"

	"noteworks.dev/test/growth"
)

func plainHTML(text string) string {
	return strings.ReplaceAll(HTML(text, func(address string) (string, string) {
		return map[Kind]string{"": address, File: "file", Note: "page"}[TargetOf(address).Kind], ""
	}), "\n", "")
}

func TestHTMLHasTheStructureOfATextAndLoadsNothingFromElsewhere(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{
		{"*a* **b** ~~c~~ ==d==\ne", "<p><em>a</em> <strong>b</strong> <s>c</s> <mark>d</mark><br>e</p>"},
		{"# 1. *Why?*\n# 1. Why", `<h1 id="1-why">1. <em>Why?</em></h1><h1 id="1-why-1">1. Why</h1>`},
		{"| a |\n|-|\n| `b` | |", "<table><thead><tr><th>a</th></tr></thead><tbody>" +
			"<tr><td><code>b</code></td><td></td></tr></tbody></table>"},
		{"<script>a</script> $a<*b*$", "<p>&lt;script&gt;a&lt;/script&gt; <span>$a&lt;*b*$</span></p>"},
		{"[a](javascript:b) <javascript:c> ![d](//e)", "<p>a javascript:c d</p>"},
		{"See https://a.b/?c&d.", `<p>See <a href="https://a.b/?c&amp;d">https://a.b/?c&amp;d</a>.</p>`},
		{"![a](https://b.c) [![d](https://e.f)](#g)", `<p><a href="https://b.c">a</a> <a href="#g">d</a></p>`},
		{`<img src="https://a.b">`, `<p><a href="https://a.b">https://a.b</a></p>`},
		{`![a"](/files/` + growth.ID + `?w=1)`, `<p><img src="file" alt="a&quot;"></p>`},
		{"[a][b] " + growth.Mention + "\n\n[b]: /n/" + growth.ID, `<p><a href="page">a</a> @A</p>`},
		{"a[^1]\n\n[^1]: b", `<p>a<sup id="ref-1"><a href="#fn-1">1</a></sup></p>` +
			`<ol class="footnotes"><li id="fn-1"><p>b <a href="#ref-1">↩</a></p></li></ol>`},
		{"# ⚙️ a", "<h1 id=\"-a\"><span id=\"\ufe0f-a\"></span>⚙️ a</h1>"},
		{"# a\n# a\n# a-1", `<h1 id="a">a</h1><h1 id="a-1">a</h1><h1 id="a-1-1">a-1</h1>`},
		{"# 🎉\n# ?", `<h1 id="-0">🎉</h1><h1 id="-1">?</h1>`},
		{"# ΟΔΟΣ İ", "<h1 id=\"οδος-i\u0307\">ΟΔΟΣ İ</h1>"},
		{"# a  b\u00a0c", "<h1 id=\"a--bc\">a  b\u00a0c</h1>"},
		{"# [x] `a` <https://b.c> https://d.e", `<h1 id="x-a-httpsbc-httpsde">[x] <code>a</code> ` +
			`<a href="https://b.c">https://b.c</a> <a href="https://d.e">https://d.e</a></h1>`},
		{"$a$ R&amp;D [b", "<p><span>$a$</span> R&amp;D [b</p>"},
		{"1. a<br>b\n5. c", `<ol><li>a<br>b</li><li value="5">c</li></ol>`},
		{">\t1. a\n>\t5. b", `<blockquote><ol><li>a</li><li value="5">b</li></ol></blockquote>`},
		{">-\ta\n>\t-", "<blockquote><ul><li>a</li><li></li></ul></blockquote>"},
		{`<img alt=a width=20 src="/files/` + growth.ID + `">`, `<p><img src="file" alt="a" width="20"></p>`},
		{"```base\nfilters: a\n```", ""},
	} {
		if got := plainHTML(c[0]); got != c[1] {
			t.Errorf("%q is\n%s, want\n%s", c[0], got, c[1])
		}
	}
}

func FuzzHTMLHasOnlyHarmlessTags(f *testing.F) {
	harmless := regexp.MustCompile(`</?(?:p|br|hr|h\d|em|strong|s|mark|code|pre|[ou]l|li|blockquote|div|a|img|t\w+|` +
		`span|sup|details|summary)(?: open| (?:id|class|start|value|width|alt|title)="[^"]*"|` +
		` src="file"| href="(?i:https?:|mailto:|tel:|#|/|page|file)[^"]*")*>`)
	for _, seed := range []string{"|a|\n|-|\n|[b](/c)|\n---", "> - ![<a@b.c> http://d](/e 'f')", "[^a]: ```b\n<c>"} {
		f.Add(seed)
	}
	f.Add("> [!tip]- <a>\n> - [x] b[^c]\n\n<details><summary>d</summary>\n\n[^c]: e")
	f.Fuzz(func(t *testing.T, text string) {
		if got := plainHTML(text); strings.Contains(harmless.ReplaceAllString(got, ""), "<") {
			t.Errorf("%q is %s", text, got)
		}
	})
}

func TestAFootnoteBehindATabReadsAsBehindSpaces(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"- a[^1]\n\n\t[^1]: note", "- a[^1]\n\n\t[^1]:", "- a[^1]\n\n\t[^1]:b\nc"} {
		if got, want := plainHTML(text), plainHTML(strings.ReplaceAll(text, "\t", "  ")); got != want {
			t.Errorf("%q is\n%s, want\n%s", text, got, want)
		}
	}
}
