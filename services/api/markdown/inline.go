package markdown

import (
	"bytes"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// formulas keeps what stands in $…$ or $$…$$ as text. The rules are those of the reader's formulas.ts.
type formulas struct{}

var (
	inlineFormula = regexp.MustCompile(`^\$(?:\\.|[^$\\\n])+\$`)
	// What follows a price or a variable.
	afterNoFormula = regexp.MustCompile(`(?i)^(?:[{(]|_[a-z])`)
	// As in "$10 or US$ 12".
	currency = regexp.MustCompile(`^\$\d.*[ (](?:US|CA|AU|NZ|HK|MX)\$$`)
)

func (formulas) Trigger() []byte { return []byte{'$'} }

func (formulas) Parse(_ ast.Node, r text.Reader, _ parser.Context) ast.Node {
	line, at := r.PeekLine()
	touches := func(c byte) bool { return c == '$' || util.IsAlphaNumeric(c) }
	if len(line) < 2 || at.Start > 0 && touches(r.Source()[at.Start-1]) {
		return nil
	}
	if line[1] == '$' {
		if r.Advance(2); r.Peek() == '$' || !skipTo(r, '$') {
			return nil
		}
		if line, _ = r.PeekLine(); !bytes.HasPrefix(line, []byte("$$")) {
			return nil
		}
		r.Advance(2)
	} else {
		n := len(inlineFormula.Find(line))
		if n == 0 || strings.IndexByte(" \t)],.;:/\"'", line[1]) >= 0 || strings.IndexByte(" \t(", line[n-2]) >= 0 || afterNoFormula.Match(line[n:]) {
			return nil
		}
		if currency.Match(line[:n]) {
			return nil
		}
		r.Advance(n)
	}
	if touches(r.Peek()) {
		return nil
	}
	_, end := r.Position()
	formula := &emphasized{tag: "span"} // goldmark would join the following words to a bare raw text
	formula.AppendChild(formula, ast.NewRawTextSegment(text.NewSegment(at.Start, min(end.Start, len(r.Source())))))
	return formula
}

// skipTo advances to the next c in the block, and reports whether there is one.
func skipTo(r text.Reader, c byte) bool {
	for line, _ := r.PeekLine(); line != nil; line, _ = r.PeekLine() {
		if i := bytes.IndexByte(line, c); i >= 0 {
			r.Advance(i)
			return true
		}
		r.AdvanceLine()
	}
	return false
}

// pictureTags reads <img src="…"> as a picture. The rules are those of the reader's tags.ts.
type pictureTags struct{}

// maxTag is the length from which a tag is text.
const maxTag = 2_000

var (
	pictureTag = regexp.MustCompile(`(?i)^<img(?:[ \t]+[a-z-]+(?:=(?:"[^"\n]*"|'[^'\n]*'|[^\s"'<>]+))?)+[ \t]*/?>`)
	attribute  = regexp.MustCompile(`(?i)([a-z-]+)=("[^"]*"|'[^']*'|[^\s>]+)`)
	// pictureAddress matches the addresses of the pictures that the reader shows.
	pictureAddress = regexp.MustCompile(`^(?:(?i:https?)://|/files/)`)
)

func (pictureTags) Trigger() []byte { return []byte{'<'} }

func (pictureTags) Parse(_ ast.Node, r text.Reader, _ parser.Context) ast.Node {
	line, _ := r.PeekLine()
	if len(line) < len("<img") || !bytes.EqualFold(line[:len("<img")], []byte("<img")) {
		return nil
	}
	tag, image := pictureTag.Find(line[:min(len(line), maxTag)]), ast.NewImage(ast.NewLink())
	for _, found := range attribute.FindAllSubmatchIndex(tag, -1) {
		from, to := found[4], found[5]
		if tag[from] == '"' || tag[from] == '\'' {
			from, to = from+1, max(from+1, to-1)
		}
		switch name := strings.ToLower(string(tag[found[2]:found[3]])); name {
		case "src":
			image.Destination = line[from:to]
		case "width", "alt":
			image.SetAttributeString(name, line[from:to])
		}
	}
	if !pictureAddress.Match(image.Destination) {
		return nil
	}
	r.Advance(len(tag))
	return image
}

// breakTags reads <br> as a line break.
type breakTags struct{}

var breakTag = regexp.MustCompile(`(?i)^<br ?/?>`)

func (breakTags) Trigger() []byte { return []byte{'<'} }

func (breakTags) Parse(_ ast.Node, r text.Reader, _ parser.Context) ast.Node {
	line, _ := r.PeekLine()
	tag := breakTag.Find(line)
	if tag == nil {
		return nil
	}
	r.Advance(len(tag))
	empty := ast.NewText()
	empty.SetSoftLineBreak(true)
	return empty
}

// bareAddresses finds the addresses of the web that stand in the text. goldmark's own would miss localhost, and
// all in Chinese or Japanese text.
type bareAddresses struct{}

// bare is such an address. Its scheme is in the text before it, too.
type bare struct {
	ast.BaseInline
	from, to int
}

var kindBare = ast.NewNodeKind("BareAddress") //nolint:gochecknoglobals // a constant

func (*bare) Kind() ast.NodeKind { return kindBare }

func (b *bare) Dump(source []byte, level int) { ast.DumpHelper(b, source, level, nil, nil) }

var scheme = regexp.MustCompile(`(?i)(?:^|[^a-z\d])(https?)$`)

func (bareAddresses) Trigger() []byte { return []byte{':'} }

func (bareAddresses) Parse(_ ast.Node, r text.Reader, pc parser.Context) ast.Node {
	rest, at := r.PeekLine()
	if !bytes.HasPrefix(rest, []byte("://")) {
		return nil
	}
	before := scheme.FindSubmatch(r.Source()[max(0, at.Start-len(" https")):at.Start])
	if before == nil {
		return nil
	}
	if rest = bytes.TrimRight(rest[:addressLength(rest)], ".,;:!?*_~'\\"); len(rest) <= len("://") {
		return nil
	}
	if pc.IsInLinkLabel() && bytes.ContainsRune(rest, '\\') { // the words of a link have escapes
		return nil
	}
	r.Advance(len(rest))
	return &bare{from: at.Start - len(before[1]), to: at.Start + len(rest)}
}

// addressLength returns where an address ends: at a space, a mark, a parenthesis without its counterpart, or
// an eastern character after a Latin letter or a digit.
func addressLength(line []byte) int {
	const maxOpen = 4
	at, open, outermost := 0, 0, 0
	for previous := ' '; at < len(line) && open <= maxOpen; {
		c, size := utf8.DecodeRune(line[at:])
		if unicode.IsSpace(c) || strings.ContainsRune("<>\"`[]", c) || c == ')' && open == 0 || c == previous && (c == '*' || c == '~') ||
			isEastern(c) && previous < utf8.RuneSelf && util.IsAlphaNumeric(byte(previous)) {
			break
		}
		if open == 0 {
			outermost = at
		}
		switch c {
		case '(':
			open++
		case ')':
			open--
		}
		at, previous = at+size, c
	}
	if open > 0 {
		return outermost
	}
	return at
}

// isEastern reports whether c is Chinese, Japanese or Korean, or their punctuation.
func isEastern(c rune) bool {
	return c >= 0x1100 && c <= 0x11ff || c >= 0x2e80 && c <= 0xd7ff || c >= 0xf900 && c <= 0xfaff || c >= 0xff00 && c <= 0xffef
}
