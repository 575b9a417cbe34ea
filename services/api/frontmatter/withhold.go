package frontmatter

import (
	"iter"
	"regexp"
	"strings"
	"unicode"
)

// likeKey matches much more than a key: also one without the space, in bold, in JSON, or with a full-width colon.
// An address and a time of day do not match.
var likeKey = regexp.MustCompile(`.:(?:[\s\p{Zs}]|$)|.：|[\pL\pM"'*_]\pN*:(?:[^/]|/[^/])`)

// Withhold returns a text without all that may be meant as front matter: its block, and each further leading
// section between lines of dashes that has a line like "name:". The last part that it removes ends at the
// offset end.
func Withhold(text string) (public string, end int) {
	var prose strings.Builder
	for from, to := range Withheld(text) {
		prose.WriteString(text[end:from])
		end = to
	}
	return prose.String() + text[end:], end
}

// Withheld returns the offsets at which each part that Withhold removes begins and ends.
func Withheld(text string) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		if contentStart(text) == 0 {
			return
		}
		end := len(Find(text).Text)
		if end > 0 && !yield(0, end) {
			return
		}
		lastFence := lastFenceIn(text)
		for at := end; ; {
			length, hasKey := leadingSection(text[at:], lastFence-at)
			if length == 0 && at == end && end > 0 {
				length, hasKey = attachedSection(text[at:]), true
			}
			if length == 0 || hasKey && !yield(at, at+length) {
				return
			}
			if at += length; hasKey {
				end = at
			}
		}
	}
}

func lastFenceIn(text string) (offset int) {
	for l := range linesOf(text) {
		if isFence(l.text) {
			offset = l.from
		}
	}
	return offset
}

// leadingSection returns the length of the section with which a text begins, or 0. lastFence saves each open
// section a search of the whole text.
func leadingSection(text string, lastFence int) (length int, hasKey bool) {
	start := contentStart(text)
	if start == 0 {
		return 0, false
	}
	if start > lastFence { // the closing line is not typed yet, or has a slip
		if keys := leadingKeys(text[start:]); keys > 0 {
			return start + keys, true
		}
		return 0, false
	}
	for l := range linesOf(text[start:]) {
		length = start + l.to
		if isFence(l.text) {
			break
		}
		hasKey = hasKey || isLikeKey(l.text)
	}
	return length, hasKey
}

// attachedSection returns the length of a section that shares its first fence with the one above, or 0. Unlike
// ordinary text above a divider, it begins with a key and has no empty line.
func attachedSection(text string) (length int) {
	for l := range linesOf(text) {
		if isBlank(l.text) || l.from == 0 && !isLikeKey(l.text) {
			return 0
		}
		if isFence(l.text) {
			return l.to
		}
	}
	return 0
}

// contentStart returns the offset behind the leading lines of dashes, or 0. Invisible characters do not count.
func contentStart(text string) (start int) {
	for l := range linesOf(text) {
		switch visible := strings.TrimFunc(l.text, isInvisible); {
		case visible == "":
		case isDashes(visible):
			start = l.to
		default:
			return start
		}
	}
	return start
}

// leadingKeys returns the length of the first paragraphs that each have a line like a key.
func leadingKeys(text string) (length int) {
	hasKey, read := false, 0
	for l := range linesOf(text) {
		switch {
		case isBlank(l.text) && length < read:
			return length
		case isBlank(l.text):
			hasKey = false
		case hasKey && (isDashes(l.text) || l.text == "..."):
			return l.to
		case hasKey || isLikeKey(l.text):
			hasKey, length = true, l.to
		default:
			read = l.to
		}
	}
	return length
}

func isDashes(line string) bool { return len(line) > 1 && strings.Trim(line, "-") == "" }

func isLikeKey(line string) bool {
	return strings.ContainsAny(line, ":：") && likeKey.MatchString(line)
}

// isInvisible includes the byte order mark.
func isInvisible(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) }
