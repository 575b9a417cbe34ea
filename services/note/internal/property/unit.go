package property

import (
	"regexp"
	"strings"

	"golang.org/x/text/currency"
)

// The web app's lib/properties/unit.ts has the same tables.
//
//nolint:gochecknoglobals // constants
var (
	factors = map[string]float64{
		"m": 1e-3, "c": 1e-2, "k": 1e3, "K": 1e3, "M": 1e6, "G": 1e9, "bn": 1e9, "T": 1e12,
		"Ki": 1 << 10, "Mi": 1 << 20, "Gi": 1 << 30, "Ti": 1 << 40,
	}
	seconds = map[string]float64{
		"sec": 1, "second": 1, "min": 60, "minute": 60, "h": 3600, "hr": 3600, "hour": 3600,
		"d": 86400, "day": 86400, "w": 604800, "week": 604800,
	}
	// ofMoney are the magnitudes that mean something else without a currency.
	ofMoney = map[string]string{"m": "M", "B": "bn"}

	multiple     = regexp.MustCompile(`^(?:([mck]|[KMGT]i?)([sgmlBW]|Wh|Hz)|([kKM]|bn) ?(\p{Sc}|[A-Z]{3})?)$`)
	symbol       = regexp.MustCompile(`^(?:\p{Lu}*\p{Sc}|(?:kr|Fr)\.?|Rp)$`)
	beginsAsUnit = regexp.MustCompile(`^(?:[\pL\pS%/]|$)`)
	// An ordinal number has no unit, and a plural is that of its singular.
	ending = regexp.MustCompile(`^(?:st|nd|rd|th)$|\Bs$`)
)

// unitOf reads what stands around a number. A known multiple of a unit is that unit with a factor.
func unitOf(before, after string) (unit string, factor float64, ok bool) {
	if before != "" && !isCurrency(before) || !beginsAsUnit.MatchString(after) {
		return "", 0, false
	}
	if magnitude, is := ofMoney[after]; is && before != "" {
		after = magnitude
	}
	factor = 1
	if parts := multiple.FindStringSubmatch(after); parts != nil {
		after, factor = parts[2]+parts[4], factors[parts[1]+parts[3]]
	} else if n, is := seconds[strings.TrimSuffix(after, "s")]; is {
		after, factor = "s", n
	} else {
		after = ending.ReplaceAllString(after, "")
	}
	return strings.Replace(before+after, "EUR", "€", 1), factor, true
}

func isCurrency(text string) bool {
	_, err := currency.ParseISO(text)
	return err == nil && text == strings.ToUpper(text) || symbol.MatchString(text)
}
