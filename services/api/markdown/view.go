package markdown

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// viewLanguage makes a block of code a table or board of the note's children.
const viewLanguage = "base"

var viewFence = regexp.MustCompile("(?:```|~~~)[ \t]*" + viewLanguage)

// MayHaveView is much faster than ReplaceViews.
func MayHaveView(text string) bool {
	for line := range strings.Lines(text) { // the pattern is slow, and many texts have the word
		if strings.Contains(line, viewLanguage) && viewFence.MatchString(line) {
			return true
		}
	}
	return false
}

// eachView visits the views of a text, and reports whether the parser has read all of it.
func eachView(text string, visit func(code *ast.FencedCodeBlock, source []byte)) bool {
	return walk(structure, text, func(n ast.Node, source []byte) bool {
		code, is := n.(*ast.FencedCodeBlock)
		if !is {
			return n.Type() != ast.TypeInline
		}
		if isView(code, source) {
			visit(code, source)
		}
		return false
	})
}

func isView(code *ast.FencedCodeBlock, source []byte) bool {
	words := strings.Fields(string(code.Language(source)))
	return len(words) > 0 && words[0] == viewLanguage
}

// Range is the bytes [From:To] of a text.
type Range struct{ From, To int }

// ViewSettings returns where the settings of a text's views are. In a text that is beyond the parser's limits, they
// may be anywhere from the first one on.
func ViewSettings(text string) (all []Range) {
	if !MayHaveView(text) {
		return nil
	}
	isWhole := eachView(text, func(code *ast.FencedCodeBlock, _ []byte) {
		if lines := code.Lines(); lines.Len() > 0 {
			all = append(all, Range{lines.At(0).Start, lines.At(lines.Len() - 1).Stop})
		} else {
			below := min(code.Info.Segment.Stop+1, len(text))
			all = append(all, Range{below, below})
		}
	})
	if !isWhole {
		return []Range{{viewFence.FindStringIndex(text)[0], len(text)}}
	}
	return all
}

// TouchesView reports whether the bytes [from:to] of a text touch the settings of a view.
func TouchesView(text string, from, to int) bool {
	return slices.ContainsFunc(ViewSettings(text), func(r Range) bool {
		return r.From < r.To && from < r.To && to > r.From
	})
}

// EditViews changes the settings of each view. An edit that adds or removes a line is ignored.
func EditViews(text string, edit func(settings string) string) string {
	if !MayHaveView(text) {
		return text
	}
	var out strings.Builder
	done := 0
	eachView(text, func(code *ast.FencedCodeBlock, _ []byte) {
		lines := code.Lines().Sliced(0, code.Lines().Len())
		var settings strings.Builder
		for _, line := range lines {
			settings.WriteString(text[line.Start:line.Stop])
		}
		edited := slices.Collect(strings.Lines(edit(settings.String())))
		if len(edited) != len(lines) {
			return
		}
		for i, line := range lines {
			out.WriteString(text[done:line.Start] + edited[i])
			done = line.Stop
		}
	})
	return out.String() + text[done:]
}

var noteInSettings = regexp.MustCompile(`\]\(/n/(` + uuid + `)\)`)

// RelinkSettings gives the links to notes in a view's settings other addresses. "" keeps one.
func RelinkSettings(settings string, addressOf func(id string) string) string {
	return noteInSettings.ReplaceAllStringFunc(settings, func(found string) string {
		if address := addressOf(noteInSettings.FindStringSubmatch(found)[1]); address != "" {
			return "](" + address + ")"
		}
		return found
	})
}

// ReplaceViews replaces the settings of each view by the one line that replace returns for them. A text with more
// blocks than the parser reads ends with its first view, whose settings count as empty.
func ReplaceViews(text string, replace func(settings string) string) string {
	var out strings.Builder
	done := 0
	isWhole := eachView(text, func(code *ast.FencedCodeBlock, source []byte) {
		settings := replace(string(code.Lines().Value(source)))
		for _, line := range code.Lines().Sliced(0, code.Lines().Len()) {
			out.WriteString(text[done:line.Start] + settings + "\n")
			done, settings = line.Stop, ""
		}
	})
	if !isWhole && MayHaveView(text) {
		return text[:viewFence.FindStringIndex(text)[0]] + "```" + viewLanguage + "\n" + replace("")
	}
	return out.String() + text[done:]
}
