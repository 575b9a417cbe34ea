package merge

import (
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
)

var (
	finalStop = regexp.MustCompile(`[.!?…。！？؟।][\pP~]*$`)
	taskStart = regexp.MustCompile(`^\[.\] `)
)

// LateSentences returns the whole sentences that a conflict has for [from:to] of a text. It returns none outside of
// prose, or if the conflict only adds or only removes sentences.
func LateSentences(text string, from, to int, late string) string {
	p, ok := proseAt(text, from, to)
	if !ok {
		return ""
	}
	own := text[p.start:p.from] + late + text[p.to:p.end]
	if slices.ContainsFunc(parseBlocks(own, nil).all(), func(n *node) bool { return n.kind.hasText() && !isPlain(n) }) {
		return ""
	}
	theirs, ours := labelledSentences(text[p.start:p.end]), labelledSentences(own)
	for len(theirs) > 0 && len(ours) > 0 && theirs[0].text == ours[0].text {
		theirs, ours = theirs[1:], ours[1:]
	}
	for len(theirs) > 0 && len(ours) > 0 && theirs[len(theirs)-1].text == ours[len(ours)-1].text {
		theirs, ours = theirs[:len(theirs)-1], ours[:len(ours)-1]
	}
	if len(theirs) == 0 || len(ours) == 0 {
		return ""
	}
	last := ours[len(ours)-1]
	return own[ours[0].start : last.start+len(last.text)]
}

// KeepBoth returns the insertion of late sentences behind those at [from:to] of a text, if these are prose. Sentences
// without a full stop, and tasks, get a line of their own.
func KeepBoth(text string, from, to int, sentences string) (_ edit.Replacement, ok bool) {
	p, ok := proseAt(text, from, to)
	if !ok || sentences == "" {
		return edit.Replacement{}, false
	}
	end, gap := p.end, ""
	isLast, isTask := end == p.blockEnd, taskStart.MatchString(sentences)
	switch {
	case !isTask && finalStop.MatchString(text[p.start:end]) && (isLast || finalStop.MatchString(sentences)):
		gap = " "
	case p.block.kind == kindItem:
		end, gap = p.blockEnd, "\n"+p.block.marker
	case !isLast && text[end] == '\n':
		gap = "\n"
	default:
		end, gap = p.blockEnd, "\n\n"+p.block.marker
	}
	at := edit.Length(text[:end])
	return edit.Replacement{Passage: edit.Passage{From: at, To: at}, Text: gap + sentences}, true
}

// prose is a range in a paragraph or item, in bytes. [start:end] has the sentences that [from:to] touches.
type prose struct {
	block                          *node
	start, from, to, end, blockEnd int
}

func proseAt(text string, from, to int) (p prose, ok bool) {
	head, err := edit.Slice(text, 0, from)
	words, wordsErr := edit.Slice(text, from, to)
	if err != nil || wordsErr != nil || strings.Count(text, "\n") > maxUnits {
		return p, false
	}
	p.from, p.to = len(head), len(head)+len(words)
	body := len(frontmatter.Find(text).Text)
	for _, n := range parseBlocks(text[body:], nil).all() {
		n = unquoted(n)
		at := body + n.start + len(n.marker)
		if !isPlain(n) || p.from < at || p.to > at+len(n.text) {
			continue
		}
		p.block, p.start, p.end, p.blockEnd = n, at, p.to, at+len(n.text)
		for _, s := range labelledSentences(n.text) {
			start := at + s.start
			if start <= p.from {
				p.start = start
			}
			if start <= p.from || start < p.to {
				p.end = max(p.to, start+len(s.text))
			}
		}
		return p, true
	}
	return p, false
}

// unquoted returns the block in a quote of one line, or else n.
func unquoted(n *node) *node {
	text, is := strings.CutPrefix(n.text, "> ")
	if !is || n.kind != kindQuote || strings.Contains(text, "\n") {
		return n
	}
	inner := parseBlocks(text, nil).all()
	if len(inner) != 1 {
		return n
	}
	return &node{kind: inner[0].kind, start: n.start, marker: n.marker + "> ", text: text}
}

// isPlain reports whether the sentences of a block can be repeated. Those of a comment could leave it.
func isPlain(n *node) bool {
	isHidden := strings.Contains(n.text, "<!--") || strings.Contains(n.text, "-->") || strings.Contains(n.text, "%%")
	return (n.kind == kindParagraph || n.kind == kindItem) && !definition.MatchString(n.text) && !isHidden
}

func labelledSentences(text string) []*node {
	return parseLabelled(text, labelsIn(text), boundaries{}).all()
}
