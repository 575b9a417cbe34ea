package markdown

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"

	"noteworks.dev/services/api/frontmatter"
)

// Heading is a heading of a text.
type Heading struct {
	Level int // from 1 to 6
	// Words are as they are written, in one line.
	Words string
	// Offset is the first byte of its first line.
	Offset int
}

// Headings returns the headings that the reader shows.
func Headings(text string) (all []Heading) {
	walk(structure, frontmatter.Blank(text), func(n ast.Node, source []byte) bool {
		if h, is := n.(*ast.Heading); is {
			words := strings.Join(strings.Fields(string(h.Lines().Value(source))), " ")
			all = append(all, Heading{Level: h.Level, Words: words, Offset: bytes.LastIndexByte(source[:h.Pos()], '\n') + 1})
		}
		return n.Type() != ast.TypeInline
	})
	return all
}

var (
	formatted = newParser(paragraphs{allCells: true}, emphasis{}, breakTags{}) //nolint:gochecknoglobals // a constant
	boxOrKind = regexp.MustCompile(`^(?:` + box + `[ \t]|\[![\w-]+\][+-]?)`)   // a task's box, a callout's kind
	taskBox   = regexp.MustCompile(`^` + box + `[ \t]`)
)

const box = `\[[ xX/-]\]`

// maxBeginning is how many bytes Beginning reads.
const maxBeginning = 4_000

const excerptLength = 200 // characters

// Excerpt is Beginning for a preview or a description. It has no settings of views.
func Excerpt(text string) string {
	text = text[:min(len(text), maxBeginning)]
	if MayHaveView(text) {
		text = ReplaceViews(text, func(string) string { return "" })
	}
	words := Beginning(text)
	if characters := []rune(words); len(characters) > excerptLength {
		return string(characters[:excerptLength]) + "…"
	}
	return words
}

// Beginning returns the first words of a text in one line, without marks and without the addresses of links.
func Beginning(text string) string { return strings.Join(strings.Fields(spacedBeginning(text)), " ") }

// spacedBeginning is Beginning with all white space as it is written.
func spacedBeginning(text string) string {
	text = strings.ToValidUTF8(text[:min(len(text), maxBeginning)], "")
	var words []string
	var block strings.Builder
	isEscaped := false // the block's first sign
	endBlock := func() {
		shown := block.String()
		if !isEscaped {
			shown = boxOrKind.ReplaceAllString(shown, "")
		}
		words = append(words, shown)
		block.Reset()
	}
	walk(formatted, text, func(n ast.Node, source []byte) bool {
		if n.Type() == ast.TypeBlock {
			endBlock()
			isEscaped = n.Lines().Len() > 0 && bytes.HasPrefix(source[n.Lines().At(0).Start:], []byte(`\`))
		}
		switch n := n.(type) {
		case *ast.CodeBlock, *ast.FencedCodeBlock:
			block.Write(n.Lines().Value(source))
		case *ast.AutoLink:
			block.Write(n.Label(source))
		case *bare:
			_, rest, _ := strings.Cut(text[n.from:n.to], ":")
			block.WriteString(":" + rest)
		case *ast.Text:
			if n.IsRaw() {
				block.Write(n.Value(source))
			} else {
				block.WriteString(unescape(n.Value(source)))
			}
			if n.SoftLineBreak() || n.HardLineBreak() {
				block.WriteByte(' ')
			}
		}
		return true
	})
	endBlock()
	return strings.Join(words, " ")
}
