package property

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/currency"
)

const (
	digits = "0123456789"
	spaces = " \u00a0\u202f"
)

// amount is a number, perhaps with a currency or a percent sign. Its two values differ if it is
// ambiguous, as 1,200 is.
type amount struct {
	withPoint, withComma float64 // as the decimal separator
}

// parseAmount also returns a vote: 1 if the text can only have a decimal comma, and -1 if it can
// only have a decimal point.
func parseAmount(text string) (a amount, vote int, ok bool) {
	from, to := strings.IndexAny(text, digits), strings.LastIndexAny(text, digits)+1
	if from < 0 || len(text) > keyLength || strings.Trim(text[from:to], digits+spaces+".,'’") != "" {
		return a, 0, false
	}
	if strings.HasSuffix(text[:from], ".") && !isUnit(text[:from]) {
		from-- // as in .5
	}
	before, after := text[:from], strings.TrimRight(text[to:], ".")
	if strings.Contains(before, "(") && strings.Contains(after, ")") { // as accountants write a negative amount
		before, after = strings.Replace(before, "(", "-", 1), strings.Replace(after, ")", "", 1)
	}
	sign := 1.0
	if strings.ContainsAny(before, "-−") {
		sign = -1
	}
	if !isUnit(strings.Trim(before, spaces+"+-−")) || !isUnit(strings.Trim(after, spaces)) {
		return a, 0, false
	}
	point, fitsPoint := parseNumber(text[from:to], ".", ",")
	comma, fitsComma := parseNumber(text[from:to], ",", ".")
	switch {
	case fitsPoint && !fitsComma:
		comma, vote = point, -1
	case fitsComma && !fitsPoint:
		point, vote = comma, 1
	}
	return amount{withPoint: sign * point, withComma: sign * comma}, vote, fitsPoint || fitsComma
}

var measure = regexp.MustCompile(`^(?:°[CF]|[kcm]?[gml][²³]?|h|min|s|[kMGT]B|kWh?)$`)

func isUnit(text string) bool {
	switch text {
	case "", "%", "kr", "kr.", "Fr", "Fr.", "zł", "Kč", "Ft", "Rp", "円", "元": // neither a symbol nor a code
		return true
	}
	if measure.MatchString(text) {
		return true
	}
	symbol := strings.TrimLeftFunc(text, unicode.IsUpper) // as in CA$
	if symbol == "" {
		_, err := currency.ParseISO(text)
		return err == nil
	}
	r, size := utf8.DecodeRuneInString(symbol)
	return size == len(symbol) && unicode.Is(unicode.Sc, r)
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
