package scim

import (
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	"maps"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/scim2/filter-parser/v2"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/user/internal/person"
)

const add, replace, remove = "add", "replace", "remove"

// maxText limits the attributes that are stored as they come, in characters.
const maxText = 254

// operation changes one attribute.
type operation struct {
	verb string
	// path is in lower case, without a filter: name.givenname. where has the filter's conditions.
	path  string
	where []Condition
	value any
}

// operations returns what a request says. The resource in a POST or a PUT replaces each of its attributes.
func (r request) operations() ([]operation, error) {
	var body struct {
		Operations []struct {
			Op, Path string
			Value    any
		}
	}
	var resource object
	text, err := httpserver.ReadBody(r.Body)
	switch {
	case err != nil:
		return nil, err
	case !jsontext.Value(text).IsValid() || json.Unmarshal(text, &resource) != nil || resource == nil || json.Unmarshal(text, &body) != nil:
		return nil, errs.Invalid("invalid-json", "The body should be a JSON object, as RFC 7644 describes it.")
	case r.Method != http.MethodPatch:
		return expand(replace, "", resource)
	case len(body.Operations) == 0:
		return nil, errs.Invalid("invalid-json", "Operations is missing.")
	}
	var all []operation
	for _, o := range body.Operations {
		verb := strings.ToLower(o.Op)
		if verb != add && verb != replace && verb != remove {
			return nil, errs.Invalid("invalid-json", "op is add, replace or remove.")
		}
		some, err := expand(verb, o.Path, o.Value)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	return all, nil
}

// expand returns the operation for a path; without one, an operation for each member of the value.
func expand(verb, path string, value any) (all []operation, err error) {
	if path != "" {
		one, err := parse(verb, path, value)
		return []operation{one}, err
	}
	attributes, is := value.(object)
	if !is || verb == remove {
		return nil, errs.Invalid("invalid-path", "Without a path, an operation adds or replaces the attributes of an object.")
	}
	for _, name := range slices.Sorted(maps.Keys(attributes)) {
		if one, err := parse(verb, name, attributes[name]); err == nil { // otherwise it is no attribute of ours
			all = append(all, one)
		}
	}
	return all, nil
}

func parse(verb, path string, value any) (operation, error) {
	invalid := errs.Invalid("invalid-path", "A path cannot be read.")
	if !plain(path) {
		return operation{}, invalid
	}
	p, err := filter.ParsePath([]byte(path))
	if err != nil {
		return operation{}, invalid
	}
	o := operation{verb: verb, value: value}
	if uri := p.AttributePath.URI(); uri != "" && !strings.HasPrefix(strings.ToLower(uri), coreSchema) {
		return o, nil // of an extension
	}
	o.path = strings.ToLower(strings.TrimSuffix(p.AttributePath.AttributeName+"."+cmp.Or(p.AttributePath.SubAttributeName(), p.SubAttributeName()), "."))
	if p.ValueExpression != nil {
		o.where = conditions(p.ValueExpression)
	}
	return o, nil
}

// text returns the value as a text; an empty one for null, and if it is removed.
func (o operation) text() (string, error) {
	text, is := o.value.(string)
	switch {
	case o.verb == remove || o.value == nil:
		return "", nil
	case !is || utf8.RuneCountInString(text) > maxText || strings.ContainsRune(text, 0):
		return "", errs.Invalid("invalid-value", "%s should be a text of at most %d characters.", o.path, maxText)
	}
	return strings.TrimSpace(text), nil
}

// name is text for the name of a person or a group. It cuts a long one, because the request may also
// deactivate somebody.
func (o operation) name() (string, error) {
	if text, is := o.value.(string); is && !strings.ContainsRune(text, 0) {
		o.value = string(person.FitName(text))
	}
	return o.text()
}

// items returns the objects of a list. One alone is a list, too.
func (o operation) items() (all []object, err error) {
	values, isList := o.value.([]any)
	if !isList && o.value != nil {
		values = []any{o.value}
	}
	for _, value := range values {
		item, is := value.(object)
		if !is {
			return nil, errs.Invalid("invalid-value", "%s should be a list of objects.", o.path)
		}
		all = append(all, item)
	}
	return all, nil
}

// member returns a member of an object, whatever the case of its name.
func member(of object, name string) any {
	for key, value := range of {
		if strings.EqualFold(key, name) {
			return value
		}
	}
	return nil
}

// truth reads a boolean, which Entra sends as "True" or "False".
func truth(value any) (yes, ok bool) {
	if text, is := value.(string); is {
		return strings.EqualFold(text, "true"), strings.EqualFold(text, "true") || strings.EqualFold(text, "false")
	}
	yes, ok = value.(bool)
	return yes, ok
}
