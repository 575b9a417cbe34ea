package scim

import (
	"encoding/json"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/scim2/filter-parser/v2"

	"noteworks.dev/services/internal/errs"
)

// maxResults is the size of the largest page.
const maxResults = 200

// typedEmail is how Entra names an address in a filter. The standard's grammar has that only for paths.
var typedEmail = regexp.MustCompile(`(?i)\bemails\[type eq "\w+"\]\.value`)

// Query selects resources.
type Query struct {
	// Equal has the conditions, which all hold.
	Equal         []Condition
	Offset, Limit int
}

// Condition says that an attribute, in lower case and without a sub-attribute, has a value.
type Condition struct{ Attribute, Value string }

// query reads the parameters of a list that can be filtered by these attributes.
func (r request) query(attributes ...string) (q Query, err error) {
	number := func(name string, usual, least, most int) int {
		text := r.URL.Query().Get(name)
		n, failed := strconv.Atoi(text)
		if text == "" {
			return usual
		} else if failed != nil {
			err = errs.Invalid("invalid-query", "%s should be a number.", name)
		}
		return min(max(n, least), most)
	}
	q.Offset, q.Limit = number("startIndex", 1, 1, math.MaxInt32)-1, number("count", maxResults, 0, maxResults)
	text := typedEmail.ReplaceAllString(r.URL.Query().Get("filter"), "emails")
	if text == "" || err != nil {
		return q, err
	}
	unknown := func(c Condition) bool { return !slices.Contains(attributes, c.Attribute) }
	if plain(text) {
		if parsed, err := filter.ParseFilter([]byte(text)); err == nil {
			if q.Equal = conditions(parsed); !slices.ContainsFunc(q.Equal, unknown) {
				return q, nil
			}
		}
	}
	return q, errs.Invalid("invalid-filter", "A filter compares with eq, and joins with and. It knows: %s.", strings.Join(attributes, ", "))
}

// plain reports whether a filter or a path is text, and short enough: the parser's time multiplies with each level.
func plain(text string) bool {
	return len(text) <= 1000 && strings.Count(text, "(")+strings.Count(text, "[") <= 4 && utf8.ValidString(text) && !strings.ContainsRune(text, 0)
}

// conditions returns the comparisons of a filter. What it cannot express is a Condition without an attribute.
func conditions(e filter.Expression) []Condition {
	switch e := e.(type) {
	case *filter.AttributeExpression:
		value, isText := e.CompareValue.(string)
		if sub := strings.ToLower(e.AttributePath.SubAttributeName()); isText && e.Operator == filter.EQ && (sub == "" || sub == "value") {
			return []Condition{{strings.ToLower(e.AttributePath.AttributeName), unescape(value)}}
		}
	case *filter.LogicalExpression:
		if e.Operator == filter.AND {
			return append(conditions(e.Left), conditions(e.Right)...)
		}
	case *filter.ValuePath: // members[value eq "…"]
		if inner := conditions(e.ValueFilter); len(inner) == 1 && inner[0].Attribute == "value" {
			return []Condition{{strings.ToLower(e.AttributePath.AttributeName), inner[0].Value}}
		}
	}
	return []Condition{{}}
}

// unescape reads the escapes of a JSON string, which the parser leaves in.
func unescape(text string) string {
	var read string
	if err := json.Unmarshal([]byte(`"`+text+`"`), &read); err != nil || !plain(read) {
		return text
	}
	return read
}
