package markdown

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// viewLanguage makes a block of code a table or board of the note's children.
const viewLanguage = "base"

var viewFence = regexp.MustCompile("(?:```|~~~)[ \t]*" + viewLanguage)

// MayHaveView is much faster than EmptyViews.
func MayHaveView(text string) bool { return viewFence.MatchString(text) }

// EmptyViews returns a text whose views have only their fences. Their settings name properties and values.
func EmptyViews(text string) string {
	var out strings.Builder
	done := 0
	walk(structure, text, func(n ast.Node, source []byte) bool {
		code, is := n.(*ast.FencedCodeBlock)
		if !is || string(code.Language(source)) != viewLanguage {
			return n.Type() != ast.TypeInline
		}
		for _, line := range code.Lines().Sliced(0, code.Lines().Len()) {
			out.WriteString(text[done:line.Start] + "\n")
			done = line.Stop
		}
		return false
	})
	return out.String() + text[done:]
}
