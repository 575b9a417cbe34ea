package property

import (
	"strconv"
	"strings"
)

const (
	digits = "0123456789"
	spaces = " \u00a0\u202f"
)

// amount is a number of some unit, which may be empty. Its two values differ if it is ambiguous, as 1,200 is.
type amount struct {
	unit                 string
	withPoint, withComma float64 // as the decimal separator
}

// parseAmount also returns a vote: 1 if the text can only have a decimal comma, and -1 if it can
// only have a decimal point.
func parseAmount(text string) (a amount, vote int, ok bool) {
	from, to := strings.IndexAny(text, digits), strings.LastIndexAny(text, digits)+1
	if from < 0 || len(text) > keyLength || strings.Trim(text[from:to], digits+spaces+".,'’") != "" {
		return a, 0, false
	}
	if strings.HasSuffix(text[:from], ".") && !isCurrency(text[:from]) {
		from-- // as in .5
	}
	before, after := text[:from], strings.TrimRight(text[to:], ".")
	if strings.Contains(before, "(") && strings.Contains(after, ")") { // as accountants write a negative amount
		before, after = strings.Replace(before, "(", "-", 1), strings.Replace(after, ")", "", 1)
	}
	unit, factor, ok := unitOf(strings.Trim(before, spaces+"+-−"), strings.Trim(after, spaces))
	if !ok {
		return a, 0, false
	}
	if strings.ContainsAny(before, "-−") {
		factor = -factor
	}
	point, fitsPoint := parseNumber(text[from:to], ".", ",")
	comma, fitsComma := parseNumber(text[from:to], ",", ".")
	switch {
	case fitsPoint && !fitsComma:
		comma, vote = point, -1
	case fitsComma && !fitsPoint:
		point, vote = comma, 1
	}
	return amount{unit: unit, withPoint: factor * point, withComma: factor * comma}, vote, fitsPoint || fitsComma
}

// parseNumber reads digits with these separators. Spaces and apostrophes separate thousands, too.
func parseNumber(text, decimal, thousands string) (float64, bool) {
	whole, fraction, _ := strings.Cut(text, decimal)
	separators := thousands + spaces + "'’"
	groups := strings.FieldsFunc(whole, func(r rune) bool { return strings.ContainsRune(separators, r) })
	if strings.HasPrefix(whole, thousands) || len(groups) > 1 && (len(groups[0]) > 3 || groups[0][0] == '0') {
		return 0, false
	}
	for i := 1; i < len(groups); i++ {
		isLakh := len(groups[i]) == 2 && i < len(groups)-1 && thousands == "," // as in 1,20,000
		if len(groups[i]) != 3 && !isLakh {
			return 0, false
		}
	}
	number, err := strconv.ParseFloat(strings.Join(groups, "")+"."+fraction, 64)
	return number, err == nil
}
