package person

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/idna"
	"golang.org/x/text/unicode/norm"

	"noteworks.dev/services/internal/errs"
)

const (
	maxEmail     = 254 // bytes, RFC 5321's path without the angle brackets
	maxEmailName = 64
)

// Email is an e-mail address in normalised form: trimmed, in lower case, and composed (NFC). An
// internationalised domain stays as it was written, so look an address up by its Spellings.
type Email string

// ParseEmail normalises s and rejects what cannot be an address. It does not check whether the
// address exists.
func ParseEmail(s string) (Email, error) {
	valid := utf8.ValidString(s) // checked first, because ToLower replaces invalid bytes
	s = norm.NFC.String(strings.ToLower(strings.TrimSpace(s)))
	name, domain, one := strings.Cut(s, "@")
	switch {
	case !valid, !one || strings.Contains(domain, "@"),
		len(s) > maxEmail || len(name) > maxEmailName,
		!dotted(name) || !dotted(domain),
		strings.ContainsFunc(s, notInAddress):
		return "", errs.Invalid("invalid-email", "This is not an e-mail address.").WithField("email")
	}
	return Email(s), nil
}

// Domain returns the domain in its ASCII form (Punycode).
func (e Email) Domain() string {
	_, domain, _ := strings.Cut(string(e), "@")
	return ASCIIDomain(domain)
}

// ASCIIDomain encodes the labels of a domain that have other letters.
func ASCIIDomain(domain string) string {
	ascii, err := idna.ToASCII(domain)
	if err != nil || !strings.ContainsFunc(domain, func(r rune) bool { return r > unicode.MaxASCII }) {
		return domain
	}
	return ascii
}

// ASCII returns the address with its domain in the form that every mail server understands.
func (e Email) ASCII() Email {
	name, _, found := strings.Cut(string(e), "@")
	if !found {
		return e
	}
	return Email(name + "@" + e.Domain())
}

// Spellings returns the ways in which the same address may be stored: some browsers encode its domain,
// and some keyboards decompose its letters.
func (e Email) Spellings() []Email {
	all := []Email{e, e.ASCII(), Email(norm.NFD.String(string(e)))}
	name, _, found := strings.Cut(string(e), "@")
	if domain, err := idna.ToUnicode(e.Domain()); found && err == nil && ASCIIDomain(domain) == e.Domain() {
		all = append(all, Email(name+"@"+domain))
	}
	return all
}

// dotted reports whether s consists of one or more non-empty labels.
func dotted(s string) bool {
	return s != "" && s[0] != '.' && s[len(s)-1] != '.' && !strings.Contains(s, "..")
}

func notInAddress(r rune) bool {
	return unicode.IsSpace(r) || !unicode.IsGraphic(r) || strings.ContainsRune(`<>()[]\,;:"`, r)
}
