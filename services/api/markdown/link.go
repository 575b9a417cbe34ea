package markdown

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"

	"noteworks.dev/services/api/frontmatter"
)

// Link is a link or a picture.
type Link struct {
	// Address is Written without the backslashes and entities of Markdown.
	Address, Written string
	Picture          bool
	// Bare means that the address stands in the text, alone or in angle brackets. The link has no words then.
	Bare bool

	// The bytes [from:to] of the text are the address; for a reference, in its definition.
	from, to   int
	definition bool
}

// Links returns the links and pictures that the reader shows, in their order, also in properties.
func Links(text string) []Link {
	return slices.DeleteFunc(addresses(text), func(l Link) bool { return l.definition })
}

// addresses returns the links, the pictures and the link definitions, first those of the properties.
func addresses(text string) []Link {
	r := newLinkReader()
	walk(structure, frontmatter.Blank(text), r.visit)
	return append(inProperties(text), r.all...)
}

// inProperties reads the front matter as one line. A bare address is only text there.
func inProperties(text string) []Link {
	r := newLinkReader()
	if block := frontmatter.Find(text).Text; block != "" {
		walk(structure, strings.NewReplacer("\n", " ", "\r", " ").Replace(block), r.visit)
	}
	return slices.DeleteFunc(r.all, func(l Link) bool { return l.Bare })
}

// linkReader collects addresses during a walk.
type linkReader struct {
	all     []Link
	defined map[string]bool
	link    ast.Node // the latest one, whose words make no bare address
}

func newLinkReader() *linkReader { return &linkReader{defined: map[string]bool{}} }

func (r *linkReader) visit(n ast.Node, source []byte) bool {
	switch n := n.(type) {
	case *ast.Link:
		if r.add(Link{}, n.Destination, source) {
			r.link = n
		}
	case *ast.Image:
		return !r.add(Link{Picture: true}, n.Destination, source) // its words are only text
	case *ast.LinkReferenceDefinition:
		if label := util.ToLinkReference(n.Label); !r.defined[label] { // the first one counts
			r.defined[label] = r.add(Link{definition: true}, n.Destination, source)
		}
	case *ast.AutoLink:
		if address := string(n.URL(source)); linkAddress.MatchString(address) && n.AutoLinkType == ast.AutoLinkURL {
			r.addBare(address, n.Pos(), n.Pos()+len("<>")+len(address))
		}
	case *bare:
		if n.Parent() != r.link {
			r.addBare(string(source[n.from:n.to]), n.from, n.to)
		}
	}
	return true
}

// add reports whether the address makes a link.
func (r *linkReader) add(l Link, written, source []byte) bool {
	l.Address, l.Written = unescape(written), string(written)
	if !linkAddress.MatchString(l.Address) {
		return false
	}
	l.from, l.to = placeOf(written, source)
	if !l.Picture || pictureAddress.MatchString(l.Address) {
		r.all = append(r.all, l)
	}
	return true
}

func (r *linkReader) addBare(address string, from, to int) {
	r.all = append(r.all, Link{Address: address, Written: address, Bare: true, from: from, to: to})
}

// placeOf returns where an address is, or zeros. goldmark has no position for it, but returns a slice of the source.
func placeOf(written, source []byte) (from, to int) {
	if at := cap(source) - cap(written); at >= 0 && at < len(source) && &source[at] == &written[0] {
		return at, at + len(written)
	}
	return 0, 0
}

// Relink returns a text with other addresses, and leaves each other byte as it is. It calls replace once for
// each place where an address is written, also in a definition that nothing uses. replace returns the new
// address, or "" to keep it. It is written as it is. words, unless they are empty,
// make a bare address a link with these words.
func Relink(text string, replace func(Link) (address, words string)) string {
	all := addresses(text)
	slices.SortStableFunc(all, func(a, b Link) int { return cmp.Compare(a.from, b.from) })
	var out strings.Builder
	done := 0
	for _, l := range slices.CompactFunc(all, func(a, b Link) bool { return a.from == b.from }) {
		if l.to == 0 || l.from < done {
			continue
		}
		address, words := replace(l)
		before := text[done:l.from]
		switch {
		case address == "":
			continue
		case l.Bare && words != "":
			if strings.HasSuffix(before, "!") && !strings.HasSuffix(before, `\!`) {
				before = strings.TrimSuffix(before, "!") + `\!` // it would make a picture
			}
			address = "[" + Escape(words) + "](" + address + ")"
		case l.Bare && text[l.from] == '<':
			address = "<" + address + ">"
		}
		out.WriteString(before + address)
		done = l.to
	}
	return out.String() + text[done:]
}

var linkToNote = regexp.MustCompile(
	`\[((?:[^\[\]\\\n]|\\.)+)\](\((?:https?://[^\s()]*)?/n/(` + uuid + `)[^\s()]*\))`)

// RenameLinks replaces the words of links to notes. rename gets and returns plain words; "" keeps them.
func RenameLinks(text string, rename func(id, words string) string) string {
	var out strings.Builder
	var isAddress map[int]bool // few links are renamed, and only those need the parser
	done := 0
	for _, at := range linkToNote.FindAllStringSubmatchIndex(text, -1) {
		words := rename(text[at[6]:at[7]], unescape([]byte(text[at[2]:at[3]])))
		if words == "" {
			continue
		}
		if isAddress == nil {
			isAddress = startsOfAddresses(text)
		}
		if isAddress[at[4]+len("(")] {
			out.WriteString(text[done:at[2]] + Escape(words))
			done = at[3]
		}
	}
	return out.String() + text[done:]
}

func startsOfAddresses(text string) map[int]bool {
	starts := map[int]bool{}
	for _, l := range addresses(text) {
		starts[l.from] = true
	}
	return starts
}
