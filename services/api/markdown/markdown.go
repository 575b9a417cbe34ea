// Package markdown finds the links, pictures, mentions, headings and tasks of a note as the web app's reader does.
// A test holds the two together on the CommonMark examples. It also renders the plain HTML of sites.
//
// goldmark parses. This package adds what the reader adds to CommonMark and what decides about links: tables,
// footnotes, formulas, <img>, <details> and bare addresses. Other HTML is text. Whatever a text holds, the
// time is about linear in its length, and the memory is limited.
//
// Imports goldmark, package frontmatter and the standard library. Knows nothing of storage or the network.
package markdown

import (
	"bytes"
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// structure knows no emphasis, which never decides what is a link.
var structure = newParser(paragraphs{}) //nolint:gochecknoglobals // a constant

func newParser(p paragraphs, more ...parser.InlineParser) parser.Parser {
	var blocks, marks []util.PrioritizedValue
	for priority, b := range []parser.BlockParser{
		emptyItems{parser.NewThematicBreakParser()},
		parser.NewSetextHeadingParser(), parser.NewThematicBreakParser(), parser.NewListParser(), parser.NewListItemParser(), parser.NewCodeBlockParser(), parser.NewATXHeadingParser(),
		parser.NewFencedCodeBlockParser(), parser.NewBlockquoteParser(), footnotes{extension.NewFootnoteBlockParser()}, parser.NewParagraphParser(),
	} {
		blocks = append(blocks, util.Prioritized(limitedBlocks{b}, priority))
	}
	for priority, m := range append(more,
		codeSpans{parser.NewCodeSpanParser()}, brackets{parser.NewLinkParser()}, parser.NewAutoLinkParser(),
		formulas{}, pictureTags{}, bareAddresses{},
	) {
		marks = append(marks, util.Prioritized(limitedMarks{m}, priority))
	}
	return parser.NewParser(parser.WithBlockParsers(blocks...), parser.WithInlineParsers(marks...), parser.WithParagraphTransformers(util.Prioritized(p, 0)))
}

// walk parses a text, and calls visit for each node, and for its children if visit returns true. Offsets in
// source are those in the text. It returns false if a limit has kept it from reading all blocks.
func walk(p parser.Parser, markdown string, visit func(n ast.Node, source []byte) bool) bool {
	root, source, isWhole := parse(p, markdown)
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // it returns only the errors of this function
		if entering && !visit(n, source) {
			return ast.WalkSkipChildren, nil
		}
		return ast.WalkContinue, nil
	})
	return isWhole
}

func parse(p parser.Parser, markdown string) (root ast.Node, source []byte, isWhole bool) {
	source = sourceOf(markdown)
	pc := &definitions{Context: parser.NewContext(), left: maxExpansion*len(source) + freeExpansion}
	root = p.Parse(text.NewReader(source), parser.WithContext(pc))
	return root, source, !budgetOf(pc).isSpent(source)
}

// sourceOf replaces each "\r" that stands alone, which goldmark does not take for a line break.
func sourceOf(markdown string) []byte {
	source := []byte(markdown)
	for i, c := range source {
		if c == '\r' && (i+1 == len(source) || source[i+1] != '\n') {
			source[i] = '\n'
		}
	}
	return source
}

// linkAddress matches the addresses that make a link. With others, the reader shows the source.
var linkAddress = regexp.MustCompile(`(?i)^(?:https?:|mailto:|tel:|#|/(?:[^/]|$))`)

// definitions ignores the link definitions that the reader shows as text.
type definitions struct {
	parser.Context
	left int // how many more bytes of addresses references may stand for
}

func (d *definitions) Reference(label string) (parser.Reference, bool) {
	r, found := d.Context.Reference(label)
	if !found || len(r.Destination()) > d.left {
		return nil, false
	}
	d.left -= len(r.Destination())
	return r, true
}

func (d *definitions) AddReference(r parser.Reference) {
	if linkAddress.MatchString(unescape(r.Destination())) {
		d.Context.AddReference(r)
	}
}

var escapeOrEntity = regexp.MustCompile(`\\[[:punct:]]|&#?\w+;`)

// unescape reads a text once, so that an escaped ampersand begins no entity.
func unescape(written []byte) string {
	if !bytes.ContainsAny(written, `\&`) {
		return string(written)
	}
	return string(escapeOrEntity.ReplaceAllFunc(written, func(found []byte) []byte {
		if found[0] == '\\' {
			return found[1:]
		}
		return util.ResolveEntityNames(util.ResolveNumericReferences(found))
	}))
}
