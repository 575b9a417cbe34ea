// Package fold removes the differences between texts that people do not mean: case, accents, invisible characters,
// and the kinds of spaces, quotes and dashes. The search index stores its results.
package fold

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Text returns s without the differences that do not matter.
func Text(s string) string {
	var b strings.Builder
	b.Grow(len(s))
	space := false
	for _, r := range norm.NFC.String(s) {
		switch {
		case 'a' <= r && r <= 'z' && !space: // most of most texts
			b.WriteByte(byte(r))
		case unicode.IsSpace(r) || unicode.IsControl(r):
			space = b.Len() > 0
		case !ignored(r):
			if space {
				b.WriteByte(' ')
				space = false
			}
			WriteRune(&b, r)
		}
	}
	return b.String()
}

// WriteRune writes what one rune becomes: nothing, one rune or several.
func WriteRune(b *strings.Builder, r rune) {
	if r < utf8.RuneSelf {
		b.WriteRune(unicode.ToLower(r))
		return
	}
	if ignored(r) {
		return
	}
	var buf [utf8.UTFMax]byte
	parts := norm.NFKD.Properties(buf[:utf8.EncodeRune(buf[:], r)]).Decomposition()
	if parts == nil {
		writePlain(b, r)
		return
	}
	var kept strings.Builder
	for _, part := range string(parts) {
		if !ignored(part) {
			writePlain(&kept, part)
		}
	}
	b.WriteString(norm.NFC.String(kept.String()))
}

func writePlain(b *strings.Builder, r rune) {
	r = unicode.ToLower(r)
	if plain := alike(r); plain != "" {
		b.WriteString(plain)
		return
	}
	b.WriteRune(r)
}

// alike returns how people also write a letter or sign that Unicode does not decompose, or "".
func alike(r rune) string {
	switch r {
	case 'ß':
		return "ss"
	case 'æ':
		return "ae"
	case 'œ':
		return "oe"
	case 'ø':
		return "o"
	case 'ł':
		return "l"
	case 'đ', 'ð':
		return "d"
	case 'ħ':
		return "h"
	case 'þ':
		return "th"
	case 'ı':
		return "i"
	case 'ς':
		return "σ"
	case 'ى', 'ی':
		return "ي"
	case 'ک':
		return "ك"
	case '‘', '’', '‚', '‛':
		return "'"
	case '“', '”', '„', '‟', '«', '»':
		return `"`
	case '‐', '‒', '–', '—', '―', '−':
		return "-"
	}
	return ""
}

// ignored reports whether r only modifies other characters: accents of Latin, Greek and Cyrillic,
// vowel marks of Arabic and Hebrew, and what selects or joins emoji. Marks of other scripts are
// vowels and voicing: they make another word.
func ignored(r rune) bool {
	switch {
	case r < 0x0300:
		return r == 0x00ad // soft hyphen
	case r <= 0x036f:
		return true
	case r >= 0x0591 && r <= 0x06ed && unicode.IsMark(r), r == 0x0640, r >= 0x1f3fb && r <= 0x1f3ff:
		return true // also the line that stretches Arabic words, and skin tones
	}
	return unicode.In(r, unicode.Cf, unicode.Variation_Selector)
}
