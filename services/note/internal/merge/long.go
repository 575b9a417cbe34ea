package merge

import (
	"strings"
	"unicode"
)

// mergeTokens merges texts as diff3 does lines. Changes merge if an unchanged token is between them.
func mergeTokens(t texts, split func(string) []string) (all []piece) {
	tokens := [3][]string{split(t[base]), split(t[late]), split(t[saved])}
	var from, unchangedTo [3]int
	mergeUntil := func(to [3]int) {
		var part texts
		for s := range part {
			part[s] = strings.Join(tokens[s][from[s]:to[s]], "")
		}
		if text, ok := part.agree(); !ok {
			all = append(all, conflict(part)...)
		} else if text != "" {
			all = append(all, agreed(text))
		}
		from = to
	}
	theirs := matchesInPlace(tokens[base], tokens[saved])
	for _, ours := range matchesInPlace(tokens[base], tokens[late]) {
		for len(theirs) > 0 && theirs[0].Before < ours.Before {
			theirs = theirs[1:]
		}
		if len(theirs) == 0 || theirs[0].Before != ours.Before {
			continue
		}
		if at := [3]int{ours.Before, ours.After, theirs[0].After}; at != unchangedTo {
			mergeUntil(unchangedTo)
			mergeUntil(at)
		}
		unchangedTo = [3]int{ours.Before + 1, ours.After + 1, theirs[0].After + 1}
	}
	mergeUntil(unchangedTo)
	mergeUntil([3]int{len(tokens[base]), len(tokens[late]), len(tokens[saved])})
	return all
}

func linesOf(text string) []string { return strings.SplitAfter(text, "\n") }

// spacedSentences divides a paragraph without losing a byte.
func spacedSentences(text string) []string {
	root := parseSentences(text)
	return append(mapNodes(root.children, func(n *node) string { return n.gap + n.text }), root.gap)
}

// spacedWords divides a text before its spaces, and before the commas of scripts without spaces.
func spacedWords(text string) (words []string) {
	start := 0
	for at, r := range text {
		if at > start && (unicode.IsSpace(r) || strings.ContainsRune("，、；。", r)) {
			words = append(words, text[start:at])
			start = at
		}
	}
	return append(words, text[start:])
}
