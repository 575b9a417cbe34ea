package property

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/search"
)

// The names under which a query finds the title and the times of a note, as in Obsidian's Bases.
const (
	Title   = "file.name"
	Created = "file.ctime"
	Updated = "file.mtime"
)

// MaxFilters and MaxSorts limit a query.
const MaxFilters, MaxSorts = 10, 3

// Query selects and orders the children of a note.
type Query struct {
	// Filters must all hold.
	Filters []Filter
	// Sorts decide in turn, and then the order of the tree.
	Sorts []Sort
	// GroupBy, unless it is empty, makes Limit count for each value of this property. There is no next page then.
	GroupBy string
	note.Window
}

// Operator says how a Filter compares.
type Operator string

// Equals holds if the text, or one in the list, is the value. Contains is the same for a list, and finds
// a part of a text, in any case.
const (
	Equals   Operator = "equals"
	Contains Operator = "contains"
	Empty    Operator = "empty"
)

// Filter is a condition on one property.
type Filter struct {
	Property string   `json:"property"`
	Operator Operator `json:"operator"`
	Value    string   `json:"value,omitempty"`
	Not      bool     `json:"not,omitempty"`
}

// Sort orders by one property: numbers by their value, and other texts as people expect. Empty ones come last.
type Sort struct {
	Property   string `json:"property"`
	Descending bool   `json:"descending,omitempty"`
}

func (q Query) check() error {
	unknown := func(f Filter) bool {
		return !isName(f.Property) || !slices.Contains([]Operator{Equals, Contains, Empty}, f.Operator)
	}
	switch {
	case len(q.Filters) > MaxFilters || slices.ContainsFunc(q.Filters, unknown):
		return ErrFilter()
	case len(q.Sorts) > MaxSorts || slices.ContainsFunc(q.Sorts, func(s Sort) bool { return !isName(s.Property) }):
		return ErrSort()
	}
	return nil
}

func isName(name string) bool { return name != "" && !strings.ContainsRune(name, 0) }

// ErrFilter is the error for filters that cannot be read.
func ErrFilter() error {
	return errs.Invalid("invalid-filter", "A filter is a JSON list of up to %d conditions. Each has a property, "+
		"an operator (equals, contains or empty), and perhaps a value and not.", MaxFilters).WithField("filter")
}

// ErrSort is the error for an order that cannot be read.
func ErrSort() error {
	return errs.Invalid("invalid-sort", "A sort is a JSON list of up to %d objects with a property, "+
		"and perhaps descending.", MaxSorts).WithField("sort")
}

// names returns the properties that the query compares.
func (q Query) names() []string {
	names := []string{}
	for _, f := range q.Filters {
		names = append(names, f.Property)
	}
	for _, s := range q.Sorts {
		names = append(names, s.Property)
	}
	if q.GroupBy != "" {
		names = append(names, q.GroupBy)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (f Filter) holds(v frontmatter.Value) bool {
	texts := v.Filled()
	switch {
	case f.Operator == Empty || f.Operator == Equals && f.Value == "":
		return (len(texts) == 0) != f.Not
	case f.Operator == Contains && !v.IsList && !link.MatchString(f.Value):
		return strings.Contains(search.Fold(label(strings.Join(texts, ""))), search.Fold(f.Value)) != f.Not
	}
	wanted := identity(f.Value)
	equals := func(text string) bool { return identity(text) == wanted || label(text) == f.Value }
	return slices.ContainsFunc(texts, equals) != f.Not
}

// link matches a value that is a person or a note.
var link = regexp.MustCompile(`^\[@?(.*)\]\((/(?:people|n)/[0-9a-f-]{36})\)$`)

func linkIn(text string) []string {
	if !strings.HasPrefix(text, "[") {
		return nil
	}
	return link.FindStringSubmatch(text)
}

// identity is equal for values that mean the same. A person or a note may have had other names.
func identity(text string) string {
	if found := linkIn(text); found != nil {
		return found[2]
	}
	return text
}

// label returns the words that people see of a value.
func label(text string) string {
	if found := linkIn(text); found != nil {
		return found[1]
	}
	return text
}

// sortKey orders values: numbers, then texts, then empty ones. Dates sort as texts.
type sortKey struct {
	isText, isEmpty bool
	number          float64
	text            string
}

// keyLength is how many characters of a text decide its place.
const keyLength = 64

func keyOf(texts ...string) sortKey {
	if len(texts) == 0 {
		return sortKey{isEmpty: true}
	}
	text := note.Beginning(label(texts[0]), keyLength)
	if strings.Trim(text, "0123456789.+-") == "" {
		if number, err := strconv.ParseFloat(text, 64); err == nil {
			return sortKey{number: number}
		}
	}
	return sortKey{isText: true, text: padded(search.Fold(text))}
}

// padded puts its length before each run of digits, so that "Task 2" comes before "Task 10".
func padded(text string) string {
	var out strings.Builder
	for text != "" {
		rest := strings.TrimLeft(text, "0123456789")
		if digits := len(text) - len(rest); digits > 0 {
			out.WriteString(string(rune('0'+min(digits, 9))) + text[:digits])
			text = rest
			continue
		}
		out.WriteByte(text[0])
		text = text[1:]
	}
	return out.String()
}

func (k sortKey) compare(other sortKey, descending bool) int {
	if k.isEmpty || other.isEmpty {
		return falseFirst(k.isEmpty, other.isEmpty)
	}
	order := cmp.Or(falseFirst(k.isText, other.isText), cmp.Compare(k.number, other.number),
		cmp.Compare(k.text, other.text))
	if descending {
		return -order
	}
	return order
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
