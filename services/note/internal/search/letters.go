// Package search finds the notes that a person sees by their words. It turns text,
// and what people type to find it, into terms for PostgreSQL.
//
// It guarantees:
//   - Case, diacritics, vowel marks of Arabic and Hebrew, and the kinds of quotes and dashes do not
//     matter: "strasse" finds "Straße".
//   - Rare words, titles and headings rank a note higher. Its age decides only near ties.
//   - Neither the order of the hits nor a correction depends on the words of notes that the person does not see.
//   - Words are found by any part of three letters or more, and by their beginning.
//   - Scripts without spaces (Chinese, Japanese, Thai and others) and emoji are found by any part.
//   - What has symbols is found as it is written: "C++", ".NET", "#tag", "1.2.3", addresses.
//
// The same rules make both sides, and no text search configuration, locale or extension of the
// server matters.
//
// Each note has one document, a tsvector under a GIN index. A search takes term frequencies from its positions, and
// computes BM25 in Go. Documents are stored uncompressed, so counting a word in one of 26 kB takes about 15 µs. A
// jsonb column of frequencies would take 4 µs, but parts of words still need the document. A table of postings would
// need five times the WAL and eight times the disk. A document also has a hash of each two words in a row, so a
// phrase reads only the texts that probably have it. For notes of 6 kB, that adds half to the indexer's time and WAL,
// and a third to the index.
//
// Among more than 1,000 notes, a search has at most 500 hits. Above 2,000 notes, the index first selects 500 with the
// rarest words in their titles, and 500 with them anywhere; phrases, exclusions and filters apply before that. A page
// reads 4 MiB of text for its best passages, and further hits show one from their first 16,000 characters.
package search

import (
	"unicode"
	"unicode/utf8"
)

// unspaced reports whether r belongs to a script that does not put spaces between words, or is an
// emoji or another symbol outside ASCII.
func unspaced(r rune) bool {
	return r >= utf8.RuneSelf && (unicode.IsSymbol(r) || r >= 0x0e00 && unicode.In(r,
		unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Bopomofo,
		unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar))
}

func inWord(r rune) bool {
	if r < utf8.RuneSelf {
		return r >= 'a' && r <= 'z' || r >= '0' && r <= '9'
	}
	return unicode.IsLetter(r) || unicode.IsMark(r) || unicode.IsNumber(r)
}
