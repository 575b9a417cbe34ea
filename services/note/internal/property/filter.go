package property

import (
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
)

// Operator says how a Filter compares.
type Operator string

// Equals holds if the text, or one in the list, is the value. A day equals each time on it, and "false"
// equals an empty value. Contains is the same for a list, and finds a part of a text, in any case.
// Before and After compare the day of a date with the value.
const (
	Equals   Operator = "equals"
	Contains Operator = "contains"
	Empty    Operator = "empty"
	Before   Operator = "before"
	After    Operator = "after"
)

// Filter is a condition on one property.
type Filter struct {
	Property string   `json:"property"`
	Operator Operator `json:"operator"`
	Value    string   `json:"value,omitempty"`
	Not      bool     `json:"not,omitempty"`
}

func (f Filter) isInvalid() bool {
	switch f.Operator {
	case Equals, Contains, Empty:
		return !isName(f.Property)
	case Before, After:
		return !isName(f.Property) || !markdown.IsDay(f.Value)
	}
	return true
}

// readsTags reports whether the note's tags count as values of the property, as they do in Obsidian.
func (f Filter) readsTags() bool { return f.Property == "tags" }

func (f Filter) holds(v frontmatter.Value, tags []string, zone *time.Location) bool {
	if !f.readsTags() {
		tags = nil
	}
	if f.Operator == Empty || f.Operator == Equals && f.Value == "" {
		return (len(v.Filled())+len(tags) == 0) != f.Not
	}
	isWanted := func(tag string) bool { return note.TagKey(tag) == note.TagKey(strings.TrimPrefix(f.Value, "#")) }
	return (f.matches(v, zone) || slices.ContainsFunc(tags, isWanted)) != f.Not
}

func (f Filter) matches(v frontmatter.Value, zone *time.Location) bool {
	texts, wanted := v.Filled(), identity(f.Value)
	switch {
	case f.Operator == Equals && len(texts) == 0:
		return f.Value == "false"
	case f.Operator == Contains && !v.IsList && linkIn(f.Value) == nil:
		return strings.Contains(fold.Text(label(strings.Join(texts, ""))), fold.Text(f.Value))
	}
	return slices.ContainsFunc(texts, func(text string) bool {
		day := dayOf(text, zone)
		switch f.Operator {
		case Before:
			return day != "" && day < f.Value
		case After:
			return day > f.Value
		case Equals, Contains, Empty:
		}
		return identity(text) == wanted || label(text) == f.Value || day != "" && day == f.Value
	})
}
