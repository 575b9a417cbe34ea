package property

import (
	"cmp"
	"strings"
	"time"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/note/internal/note"
)

// column orders the values of one property: amounts and texts that begin with a digit, then other texts, then
// empty ones. The amounts of one unit stay together, at the place of their first as a text. Dates sort as texts.
type column struct {
	descending bool
	// zone is nil if all times have the same offset.
	zone *time.Location
	// commaVotes is positive if more values have a decimal comma than a decimal point.
	commaVotes int
	// places has the place of each unit. The keys of its amounts share it, and it changes until all are counted.
	places map[string]*string
}

type sortKey struct {
	isWord, isEmpty bool
	place           *string
	amount
}

// keyLength is how many characters of a text decide its place.
const keyLength = 64

// count lets a value vote on the meaning of a comma, and on the place of its unit. All values are counted before any
// are compared.
func (c *column) count(texts ...string) {
	if c.places == nil {
		c.places = map[string]*string{}
	}
	for _, text := range texts {
		text = note.Beginning(label(text), keyLength)
		a, vote, ok := parseAmount(text)
		if !ok {
			continue
		}
		c.commaVotes += vote
		place := padded(text[strings.IndexAny(text, digits):])
		if first := c.places[a.unit]; first != nil {
			*first = min(*first, place)
		} else {
			c.places[a.unit] = &place
		}
	}
}

// keyOf needs a value that was counted.
func (c *column) keyOf(texts ...string) sortKey {
	if len(texts) == 0 {
		return sortKey{isEmpty: true}
	}
	text := note.Beginning(label(texts[0]), keyLength)
	if a, _, ok := parseAmount(text); ok {
		return sortKey{place: c.places[a.unit], amount: a}
	}
	if c.zone != nil {
		text = inZone(text, c.zone)
	}
	return sortKey{isWord: strings.IndexAny(text, digits) != 0, place: new(padded(text))}
}

// padded folds a text, and puts its length before each whole number, so that "Task 2" comes before "Task 10". The
// digits behind the only point of a number are decimals, except in a version such as v1.10.
func padded(text string) string {
	text = fold.Text(text)
	var out strings.Builder
	for {
		from := strings.IndexAny(text, digits)
		if from < 0 {
			return out.String() + text
		}
		number := strings.TrimRight(text[from:len(text)-len(strings.TrimLeft(text[from:], digits+"."))], ".")
		isDecimal := strings.Count(number, ".") == 1 && !strings.HasSuffix(text[:from], "v")
		out.WriteString(text[:from])
		for i, part := range strings.Split(number, ".") {
			if i > 0 {
				out.WriteByte('.')
			}
			if i == 0 || !isDecimal {
				out.WriteByte(digits[min(len(part), 9)])
			}
			out.WriteString(part)
		}
		text = text[from+len(number):]
	}
}

func (c *column) compare(a, b *sortKey) int {
	if a.isEmpty || b.isEmpty {
		return falseFirst(a.isEmpty, b.isEmpty)
	}
	if c.descending {
		a, b = b, a
	}
	byValue := cmp.Compare(a.withPoint, b.withPoint)
	if c.commaVotes > 0 {
		byValue = cmp.Compare(a.withComma, b.withComma)
	}
	byPlace := cmp.Or(falseFirst(a.isWord, b.isWord), cmp.Compare(*a.place, *b.place))
	return cmp.Or(byPlace, cmp.Compare(a.unit, b.unit), byValue)
}

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}
