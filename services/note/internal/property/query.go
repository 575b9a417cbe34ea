package property

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
)

// The names under which a query finds the title and the times of a note, as in Obsidian's Bases.
const (
	Title   = "file.name"
	Created = "file.ctime"
	Updated = "file.mtime"
	// Verification is our own addition. Its values are those of the SQL function verification_state.
	Verification = "file.verification"
)

func isBuiltIn(name string) bool {
	return slices.Contains([]string{Title, Created, Updated, Verification}, name)
}

// MaxFilters and MaxSorts limit a query.
const MaxFilters, MaxSorts = 10, 3

// Query selects and orders the notes below one.
type Query struct {
	Reach
	// Filters must all hold.
	Filters []Filter
	// Sorts decide in turn, and then the order of the tree.
	Sorts []Sort
	// GroupBy, unless it is empty, makes Limit count for each value of this property. There is no next page then.
	GroupBy string
	// Zone decides on which day a time with an offset is. Nil means UTC.
	Zone *time.Location
	note.Window
}

// Reach says which of the notes below a view's source are its rows. The zero value means all children.
type Reach struct {
	// Deep adds the notes below the children.
	Deep bool
	// NoTemplates leaves out templates, with the notes below them.
	NoTemplates bool
}

func (r Reach) depth() int {
	if r.Deep {
		return note.MaxDepth
	}
	return 1
}

// Sort orders by one property: amounts by their value, and other texts as people expect. Empty ones come last.
type Sort struct {
	Property   string `json:"property"`
	Descending bool   `json:"descending,omitempty"`
}

func (q Query) check() error {
	switch {
	case len(q.Filters) > MaxFilters || slices.ContainsFunc(q.Filters, Filter.isInvalid):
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
		"an operator (equals, contains, empty, before or after), and perhaps a value and not. "+
		"The value for before and after is a day such as 2027-01-15.", MaxFilters).WithField("filter")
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

// columns returns one for each sort.
func (q Query) columns() []column {
	all := make([]column, len(q.Sorts))
	for i, s := range q.Sorts {
		all[i].descending = s.Descending
		if s.Property != Created && s.Property != Updated {
			all[i].zone = q.Zone
		}
	}
	return all
}

// link matches a value that is a person, a note, a file or a link to the web. The last has no second group.
var link = regexp.MustCompile(`^\[@?(.*)\]\((?:(/(?:people|n|files)/[0-9a-f-]{36})|(?:https?://|mailto:)\S+)\)$`)

func linkIn(text string) []string {
	if !strings.HasPrefix(text, "[") {
		return nil
	}
	return link.FindStringSubmatch(text)
}

// identity is equal for values that mean the same. A person or a note may have had other names.
func identity(text string) string {
	if found := linkIn(text); found != nil && found[2] != "" {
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
