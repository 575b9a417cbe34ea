package collision

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"noteworks.dev/services/api/edit"
)

// OnlyInserts reports whether the changes that the author had not seen delete nothing but their own text.
func (e Edit) OnlyInserts() bool {
	return !slices.ContainsFunc(composed(e.Earlier), func(run Earlier) bool {
		return !run.IsSeen && run.Change.Deleted() > 0
	})
}

// place is the units [from:to] of a text that one side has written.
type place struct {
	from, to        int
	deletes, isMine bool
}

// Meets reports whether the edit and a change that its author had not seen are in one word or number, or whether one
// touches what the other has deleted. It also does if they are too many to compare.
func (e Edit) Meets() bool {
	var all []place
	runs := append(composed(e.Earlier), Earlier{Change: e.Change})
	for i, run := range runs {
		for j, p := range all {
			to := run.Change.MapPos(p.to, -1)
			all[j].from, all[j].to = min(run.Change.MapPos(p.from, 1), to), to
		}
		if run.IsSeen {
			continue
		}
		for _, p := range run.Change.Parts() {
			all = append(all, place{from: p.At, to: end(p), deletes: p.From < p.To, isMine: i == len(runs)-1})
		}
		if len(all) > most {
			return true
		}
	}
	slices.SortFunc(all, func(a, b place) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	text := utf16.Encode([]rune(edit.PlainBreaks(e.After)))
	for i := 1; i < len(all); i++ {
		if a, b := all[i-1], all[i]; a.isMine != b.isMine && !areApart(text, a, b) {
			return true
		}
	}
	return false
}

// areApart reports whether a word ends between two places. Insertions may bring the space between them along.
func areApart(text []uint16, a, b place) bool {
	if b.from < a.to {
		return false
	}
	slice := func(from, to int) string { return string(utf16.Decode(text[from:to])) }
	first, between, second := slice(a.from, a.to), slice(a.to, b.from), slice(b.from, b.to)
	isInNumber := strings.Trim(between, " \u00a0\u202f0123456789") == ""
	if isInNumber && joinsDigits(strings.TrimRight(first, " "), strings.TrimLeft(second, " ")) {
		return false
	}
	if strings.ContainsFunc(between, endsWord) || strings.ContainsFunc(between, mayBeWord) {
		return true
	}
	last, _ := utf8.DecodeLastRuneInString(first)
	next, _ := utf8.DecodeRuneInString(second)
	return !a.deletes && !b.deletes && (endsWord(last) || endsWord(next))
}

// endsWord reports whether r is a space, or a mark of Chinese and Japanese that has none behind it. Other marks can
// be inside a number or an address.
func endsWord(r rune) bool {
	return unicode.IsSpace(r) || strings.ContainsRune("。、，；！？", r)
}

// mayBeWord reports whether r is of a script that has no spaces between words, and is no numeral.
func mayBeWord(r rune) bool {
	unspaced := unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)
	return unspaced && !unicode.IsNumber(r) && !strings.ContainsRune("零一二三四五六七八九十百千万萬亿億", r)
}

func joinsDigits(first, second string) bool {
	last, _ := utf8.DecodeLastRuneInString(first)
	next, _ := utf8.DecodeRuneInString(second)
	return unicode.IsDigit(last) && unicode.IsDigit(next)
}

// Overlaps reports whether a change and the missed ones, which begin at the same text, delete the same characters,
// or one inserts inside what the other deletes, or their digits make one number. An append overlaps nothing.
func Overlaps(c edit.Change, missed []Earlier) bool {
	joins := func(a, b edit.Part) bool { return a.To == b.From && joinsDigits(a.Text, b.Text) }
	mine, theirs := c.Parts(), compose(missed).Parts()
	for len(mine) > 0 && len(theirs) > 0 && mine[0].From < c.Len() {
		a, b := mine[0], theirs[0]
		switch {
		case a.From < b.To && b.From < a.To, joins(a, b), joins(b, a):
			return true
		case a.To < b.To:
			mine = mine[1:]
		default:
			theirs = theirs[1:]
		}
	}
	return false
}

// composed makes one change of each run of seen or unseen ones. So a typo that was corrected is not there.
func composed(all []Earlier) (runs []Earlier) {
	for len(all) > 0 {
		count := slices.IndexFunc(all, func(e Earlier) bool { return e.IsSeen != all[0].IsSeen })
		if count < 0 {
			count = len(all)
		}
		runs, all = append(runs, Earlier{Change: compose(all[:count]), IsSeen: all[0].IsSeen}), all[count:]
	}
	return runs
}

// compose halves the changes, because adding them one by one takes quadratic time.
func compose(all []Earlier) edit.Change {
	switch len(all) {
	case 0:
		return edit.Change{}
	case 1:
		return all[0].Change
	}
	both, _ := compose(all[:len(all)/2]).Compose(compose(all[len(all)/2:])) // saved changes follow each other
	return both
}
