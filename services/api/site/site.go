// Package site has the addresses of sites: public links with a name.
//
// Imports uuid and the standard library.
package site

import (
	"fmt"
	"math/big"
	"net/url"
	"regexp"
	"strings"
	"unicode"

	"github.com/google/uuid"
)

const (
	// Prefix begins the path of a site. Its name follows.
	Prefix = "/s/"
	// Files is the folder of a site's files.
	Files = "files/"

	idLength, idBase = 22, 62
	// maxSlug is in bytes. Mirrors make a file's name of it.
	maxSlug = 80
)

var (
	validName = regexp.MustCompile(`^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$`)
	endsInID  = regexp.MustCompile(`^(?:[^/]*-)?([0-9a-zA-Z]{22})$`)
)

// IsName reports whether a site can have this name.
func IsName(name string) bool { return validName.MatchString(name) }

// Secret returns what opens the link of a site. Anybody can know it.
func Secret(name string) string { return "site." + name }

// Page returns the escaped last segment of a note's address. id must be a UUID.
func Page(title, id string) string {
	words := strings.FieldsFunc(strings.ToLower(title), func(r rune) bool {
		isOfEmoji := unicode.In(r, unicode.Variation_Selector, unicode.Me) // a keycap is an enclosing mark
		return isOfEmoji || !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Number)
	})
	slug := strings.Join(words, "-")
	slug = strings.TrimSuffix(strings.ToValidUTF8(slug[:min(len(slug), maxSlug)], ""), "-")
	bytes := uuid.MustParse(id)
	short := fmt.Sprintf("%0*s", idLength, new(big.Int).SetBytes(bytes[:]).Text(idBase))
	return strings.TrimPrefix(url.PathEscape(slug)+"-"+short, "-")
}

// IsMoved reports whether a visitor has asked for a note by another than its present address. asked is the last
// segment with its slash, or empty if it is not known.
func IsMoved(asked, title, id string) bool { return asked != "" && asked != "/"+Page(title, id) }

// Origin returns the one origin of a workspace's sites: that of the installation's public address, or else the
// workspace's own host, or else the requested origin. The first two may be empty.
func Origin(public, host, requested string) string {
	if address, err := url.Parse(public); err == nil && address.Host != "" {
		return address.Scheme + "://" + address.Host
	}
	address, err := url.Parse(requested)
	if err != nil || host == "" {
		return requested
	}
	return strings.TrimSuffix(address.Scheme+"://"+host+":"+address.Port(), ":")
}

// File returns the address of a file that a note shows, relative to any page.
func File(note, file string) string { return Files + note + "/" + file }

// NoteOf returns the id at the end of a page's segment. The title before it does not count.
func NoteOf(segment string) (id string, ok bool) {
	found := endsInID.FindStringSubmatch(segment)
	if found == nil {
		return "", false
	}
	var bytes uuid.UUID
	number, _ := new(big.Int).SetString(found[1], idBase) // the pattern has only its digits
	if number.BitLen() > 8*len(bytes) {
		return "", false
	}
	number.FillBytes(bytes[:])
	return bytes.String(), true
}
