package frontmatter

import "strings"

// KeylessEnd returns the offset behind the last leading section that Withhold leaves only because it has no key, or 0.
func KeylessEnd(text string) (end int) {
	if contentStart(text) == 0 {
		return 0
	}
	at, lastFence := len(Find(text).Text), lastFenceIn(text)
	for {
		length, hasKey := leadingSection(text[at:], lastFence-at)
		if length == 0 {
			break
		}
		if at += length; !hasKey {
			end = at
		}
	}
	start := at + contentStart(text[at:])
	length, isClosed := firstParagraph(text[start:])
	if isOpen := start > at || !strings.HasSuffix(strings.TrimSpace(text[:at]), fence); isOpen || isClosed {
		return start + length
	}
	return end
}

// firstParagraph returns the offset behind a text's first paragraph, and whether a fence ends it.
func firstParagraph(text string) (end int, isClosed bool) {
	for l := range linesOf(text) {
		switch {
		case isFence(l.text):
			return l.to, true
		case !isBlank(l.text):
			end = l.to
		case end > 0:
			return end, false
		}
	}
	return len(text), false
}
