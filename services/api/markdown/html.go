package markdown

import (
	"bytes"
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extended "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

// maxHTML is the size of the largest note's text if each of its bytes is escaped.
const maxHTML = 6 << 20

var (
	//nolint:gochecknoglobals // a constant
	whole      = newParser(paragraphs{allCells: true, asRead: true}, emphasis{}, breakTags{}, references{})
	itemNumber = regexp.MustCompile(`^[ \t]*\d+`)
)

// Resolver returns where a link or a picture leads, or "" to leave only its words. title is for a link without any.
type Resolver func(written string) (address, title string)

// HTML returns a text as plain HTML that loads nothing from other hosts: a remote picture becomes a link. Formulas,
// diagrams and raw HTML stay text, and views are left out.
// A text beyond the parser's limits is shown as it is written.
func HTML(text string, resolve Resolver) string {
	root, source, isWhole := parse(whole, text)
	nodes := nodesOf(root)
	for _, n := range nodes {
		adapt(n, source, resolve)
	}
	listFootnotes(root, nodes)
	nameHeadings(nodes, source)
	var out bytes.Buffer
	err := renderer.NewRenderer(renderer.WithNodeRenderers(
		util.Prioritized(ownTags{}, 0),
		util.Prioritized(extension.NewTableHTMLRenderer(), 1),
		util.Prioritized(html.NewRenderer(html.WithHardWraps()), 2),
	)).Render(&out, source, root)
	result := out.String()
	if err != nil || !isWhole || len(result) > maxHTML {
		result = "<pre>" + string(util.EscapeHTML(source)) + "</pre>"
	}
	// Direction overrides could disguise the host of a link.
	return strings.NewReplacer("\u202d", "", "\u202e", "").Replace(result)
}

// nodesOf returns a node and all below it, parents first.
func nodesOf(root ast.Node) (all []ast.Node) {
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // only this function could fail
		if entering {
			all = append(all, n)
		}
		return ast.WalkContinue, nil
	})
	return all
}

// adapt replaces a node by one that goldmark can render safely.
func adapt(n ast.Node, source []byte, resolve Resolver) {
	switch n := n.(type) {
	case *ast.Link:
		replaceByLink(n, unescape(n.Destination), resolve)
	case *ast.Image:
		address := unescape(n.Destination)
		alt, _ := n.AttributeString("alt")
		if words, _ := alt.([]byte); len(words) > 0 {
			n.AppendChild(n, ast.NewString(words))
		}
		if TargetOf(address).Kind == File {
			address, _ = resolve(address)
			n.Destination = []byte(address)
			return
		}
		replaceByLink(n, address, resolve)
	case *ast.AutoLink:
		if n.AutoLinkType == ast.AutoLinkURL {
			replaceByLink(n, withoutBarEscapes(n, string(n.URL(source))), resolve)
		}
	case *bare:
		if before, is := n.PreviousSibling().(*ast.Text); is { // it ends with the scheme
			before.Segment.Stop = max(before.Segment.Start, n.from)
		}
		replaceByLink(n, withoutBarEscapes(n, string(source[n.from:n.to])), resolve)
	case *ast.List:
		keepNumbers(n, source)
	case *ast.ListItem:
		markTask(n, source)
	case *ast.CodeSpan:
		unescapeBars(n, source)
	case *ast.FencedCodeBlock:
		if isView(n, source) {
			n.Parent().RemoveChild(n.Parent(), n)
		}
	}
}

// replaceByLink keeps the words of n. Without any, a title or the address takes their place.
func replaceByLink(n ast.Node, address string, resolve Resolver) {
	link := ast.NewLink()
	target, title := resolve(address)
	if outer, is := n.Parent().(*ast.Link); linkAddress.MatchString(address) && (!is || len(outer.Destination) == 0) {
		link.Destination = []byte(target)
	}
	for n.HasChildren() {
		link.AppendChild(link, n.FirstChild())
	}
	if !link.HasChildren() {
		words := ast.NewString([]byte(cmp.Or(title, address)))
		words.SetRaw(true)
		link.AppendChild(link, words)
	}
	n.Parent().ReplaceChild(n.Parent(), n, link)
}

// keepNumbers lets items keep their numbers, unless the first two have the same one.
func keepNumbers(list *ast.List, source []byte) {
	numberOf := func(item ast.Node) []byte { return bytes.TrimSpace(itemNumber.Find(source[max(item.Pos(), 0):])) }
	first := list.FirstChild()
	if list.ChildCount() < 2 || bytes.Equal(numberOf(first), numberOf(first.NextSibling())) {
		return
	}
	for item := first.NextSibling(); item != nil; item = item.NextSibling() {
		item.SetAttributeString("value", numberOf(item))
	}
}

// ownTags renders the nodes that differ from goldmark's.
type ownTags struct{}

// RegisterFuncs implements renderer.NodeRenderer.
func (ownTags) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	for _, kind := range []ast.NodeKind{ast.KindEmphasis, ast.KindLink, extended.KindFootnote, kindTagged} {
		r.Register(kind, func(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
			tag, closing := tagsOf(n)
			if !entering {
				tag = closing
			}
			_, err := w.WriteString(tag)
			return ast.WalkContinue, err
		})
	}
}

func tagsOf(n ast.Node) (opening, closing string) {
	switch n := n.(type) {
	case *emphasized:
		return "<" + n.tag + ">", "</" + n.tag + ">"
	case *tagged:
		return n.opening, n.closing
	case *extended.Footnote:
		if n.Index > 0 {
			return `<li id="fn-` + strconv.Itoa(n.Index) + `">`, "</li>\n"
		}
	case *ast.Link:
		if len(n.Destination) > 0 {
			return `<a href="` + string(util.EscapeHTML(util.URLEscape(n.Destination, false))) + `">`, "</a>"
		}
	}
	return "", ""
}
