package pg

import (
	"cmp"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// StripAccents is WithoutAccents for a text of the program.
func StripAccents(text string) string {
	plain := map[rune]rune{'ø': 'o', 'ł': 'l', 'đ': 'd', 'ı': 'i', 'Ø': 'O', 'Ł': 'L', 'Đ': 'D'}
	return strings.Map(func(r rune) rune {
		if r >= '\u0300' && r <= '\u036f' {
			return -1
		}
		return cmp.Or(plain[r], r)
	}, norm.NFD.String(strings.ReplaceAll(text, "ß", "ss")))
}

// WithoutAccents returns the SQL for a text without the accents of Latin, Greek and Cyrillic letters. It needs no
// extension, and no locale of the database.
func WithoutAccents(expression string) string {
	return `translate(regexp_replace(normalize(replace(` + expression + `, 'ß', 'ss'), nfd), ` +
		`'[\u0300-\u036f]', '', 'g'), 'øłđıØŁĐ', 'oldiOLD')`
}
