package frontmatter

import (
	"regexp"
	"strings"
	"unicode"
)

// likeKey matches much more than a key: also an indented one, one without the space, and a full-width colon.
// An address and a time of day do not match.
var likeKey = regexp.MustCompile(`.:(?:[\s\p{Zs}]|$)|.：|^[\s"'-]*[\pL_][\pL\pN_"'-]*:(?:[^/]|/[^/])`)

// Withhold returns a text without all that may be meant as front matter: its block, and each further leading
// section between lines of dashes that has a line like "name:". The last part that it removes ends at the
// offset end.
func Withhold(text string) (public string, end int) {
	var prose strings.Builder
	end = len(Find(text).Text)
	for at := end; ; {
		length, hasKey := leadingSection(text[at:])
		if length == 0 {
			return prose.String() + text[end:], end
		}
		if hasKey {
			prose.WriteString(text[end:at])
			end = at + length
		}
		at += length
	}
}

// leadingSection returns the length of the section with which a text begins, or 0.
func leadingSection(text string) (length int, hasKey bool) {
	start := contentStart(text)
	if start == 0 {
		return 0, false
	}
	for l := range linesOf(text[start:]) {
		if isFence(l.text) {
			return start + l.to, hasKey
		}
		hasKey = hasKey || isLikeKey(l.text)
	}
	if keys := leadingKeys(text[start:]); keys > 0 { // the closing line is not typed yet, or has a slip
		return start + keys, true
	}
	return 0, false
}

// contentStart returns the offset behind the leading lines of dashes, or 0. Invisible characters do not count.
func contentStart(text string) (start int) {
	for l := range linesOf(text) {
		switch visible := strings.TrimFunc(l.text, isInvisible); {
		case visible == "":
		case strings.HasPrefix(visible, fence) && strings.Trim(visible, "-") == "":
			start = l.to
		default:
			return start
		}
	}
	return start
}

// leadingKeys returns the length of the first paragraphs that each have a line like a key. It is 0 if the text
// begins with an empty line, as it does below a divider.
func leadingKeys(text string) (length int) {
	hasKey, read := false, 0
	for l := range linesOf(text) {
		if !isBlank(l.text) {
			hasKey = hasKey || isLikeKey(l.text)
			read = l.to
			if hasKey {
				length = read
			}
			continue
		}
		if length == 0 || length < read {
			break
		}
		hasKey = false
	}
	return length
}

func isLikeKey(line string) bool {
	return strings.ContainsAny(line, ":：") && likeKey.MatchString(line)
}

// isInvisible includes the byte order mark.
func isInvisible(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) }
