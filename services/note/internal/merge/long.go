package merge

import (
	"strings"
	"unicode"

	"noteworks.dev/services/api/edit"
)

// mergeWords merges a very long unit as diff3 does lines. Changes merge if a word is between them.
func mergeWords(t texts) (all []piece) {
	words := [3][]string{spacedWords(t[base]), spacedWords(t[late]), spacedWords(t[saved])}
	var from [3]int
	mergeUntil := func(to [3]int) {
		var part texts
		for s := range part {
			part[s] = strings.Join(words[s][from[s]:to[s]], "")
		}
		if text, ok := part.agree(); !ok {
			all = append(all, conflict(part)...)
		} else if text != "" {
			all = append(all, agreed(text))
		}
		from = to
	}
	theirs := edit.Matches(words[base], words[saved])
	for _, ours := range edit.Matches(words[base], words[late]) {
		for len(theirs) > 0 && theirs[0].Before < ours.Before {
			theirs = theirs[1:]
		}
		if len(theirs) > 0 && theirs[0].Before == ours.Before {
			mergeUntil([3]int{ours.Before, ours.After, theirs[0].After})
			mergeUntil([3]int{ours.Before + 1, ours.After + 1, theirs[0].After + 1})
		}
	}
	mergeUntil([3]int{len(words[base]), len(words[late]), len(words[saved])})
	return all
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
