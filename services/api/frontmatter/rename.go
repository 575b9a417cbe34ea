package frontmatter

import (
	"errors"
	"maps"
	"slices"
	"strings"
)

// ErrExists is the error of Rename for a name that another key has.
var ErrExists = errors.New("another key has this name")

// Spelling returns a name as the properties spell it: itself, or else one that differs only in case.
func Spelling(properties map[string]Value, name string) string {
	if _, has := properties[name]; has {
		return name
	}
	for _, other := range slices.Sorted(maps.Keys(properties)) {
		if strings.EqualFold(other, name) {
			return other
		}
	}
	return name
}

// Rename returns a text in which a key has another name. Its place, value and comments stay.
// A text without the key stays as it is.
func Rename(text, name, newName string) (string, error) {
	b := Find(text)
	isTaken := func(e Entry) bool { return e.Name != name && strings.EqualFold(e.Name, newName) }
	switch {
	case !IsName(newName):
		return "", ErrName
	case len(b.Text) > MaxSize:
		return "", ErrTooLarge
	case name == newName || len(b.others(name)) == len(b.Entries):
		return text, nil
	case slices.ContainsFunc(b.Entries, isTaken):
		return "", ErrExists
	}
	block := b.Text
	for _, e := range slices.Backward(b.Entries) {
		if e.Name == name {
			block = block[:e.From] + scalar(newName, false) + ":" + block[e.valueAt:]
		}
	}
	if len(block) > MaxSize {
		return "", ErrTooLarge
	}
	if after := Find(block); after.Text != block || !slices.Equal(after.others(newName), b.others(name)) {
		return "", ErrUnreadable
	}
	return block + text[len(b.Text):], nil
}
