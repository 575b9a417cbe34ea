package merge

import (
	"slices"
	"strings"
)

// maxFollowed is the size in bytes up to which a paragraph's sentences are followed to other paragraphs.
const maxFollowed = 20_000

// followSentences handles paragraphs that the other side has divided or joined. It makes a side's change of a
// sentence at the sentence's new place, and in the base, so that only the move is left to merge.
func followSentences(root *unit, s side) {
	var places, ownPlaces index // where the other side and this one have put sentences
	// A new copy of a repeated text need not have come from this one.
	all := root.in[base].all()
	copies := countWords(mapNodes(all, textOf))
	for _, old := range all {
		u := old.unit
		untouched := u.in[s.other()] != nil && !u.isWrittenBy(s.other())
		if !isFollowed(old) || !u.isWrittenBy(s) || untouched || copies[old.text] > 1 {
			continue
		}
		if places == nil {
			places = indexOf(root.in[s.other()].all(), newSentences)
			ownPlaces = indexOf(root.in[s].all(), newSentences)
		}
		sentences := newUnits(parseSentences(old.text))
		match(sentences, s, parseSentences(u.in[s].text))
		for _, sentence := range sentences.in[base].children {
			bothMove := sentence.unit.in[s] == nil && ownPlaces[sentence.text] != nil
			if !bothMove {
				followSentence(u, s, sentence, places[sentence.text])
			}
		}
	}
}

func followSentence(paragraph *unit, s side, sentence, place *node) {
	old, now := paragraph.in[base], sentence.unit.in[s]
	isCopy := strings.Contains(paragraph.each(textOf)[s.other()], sentence.text)
	if place == nil || isCopy || strings.Count(old.text+place.text, sentence.text) != 2 {
		return
	}
	for n := place; s == saved && n != nil; n = n.parent {
		if n.unit.in[base] != nil && n.unit.in[saved] == nil {
			return // the saved sentence would end in a suggestion
		}
	}
	if now == nil {
		old.text, place.text = without(old.text, sentence.text), without(place.text, sentence.text)
		return
	}
	text := now.text
	for added := now.next; added != nil && added.unit == nil; added = added.next {
		text += added.gap + added.text
	}
	// Without its full stop, it would run together with the next sentence.
	followed := strings.Replace(place.text, sentence.text, text, 1)
	if len(sentencesOf(followed)) == len(sentencesOf(place.text))+len(sentencesOf(text))-1 {
		old.text = strings.Replace(old.text, sentence.text, text, 1)
		place.text = followed
	}
}

// without returns a text without one of its sentences.
func without(text, sentence string) string {
	before, after, _ := strings.Cut(text, sentence)
	return strings.TrimSpace(before + strings.TrimSpace(after))
}

func isFollowed(n *node) bool { return n.kind.isProse() && len(n.text) <= maxFollowed }

func sentencesOf(text string) []string { return mapNodes(parseSentences(text).children, textOf) }

// newSentences returns those that a node did not have in the base.
func newSentences(n *node) []string {
	before := n.unit.each(textOf)[base]
	if !isFollowed(n) || n.text == before || len(before) > maxFollowed {
		return nil
	}
	return slices.DeleteFunc(sentencesOf(n.text), func(s string) bool { return strings.Contains(before, s) })
}
