package frontmatter

import (
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Value is a text or a list of texts. The zero Value stands for a property that is not set. In JSON,
// they are a string, an array and null.
type Value struct {
	Texts  []string
	IsList bool
}

// Text returns the value with one text.
func Text(text string) Value { return Value{Texts: []string{text}} }

// With returns the value that has other texts: a list if v is one, or if they are several. Without
// texts, it is not set.
func (v Value) With(texts []string) Value {
	return Value{Texts: texts, IsList: len(texts) > 1 || v.IsList && len(texts) > 0}
}

// IsSet reports whether the key exists, also with an empty value.
func (v Value) IsSet() bool { return v.IsList || len(v.Texts) > 0 }

// Filled returns the texts that are not empty.
func (v Value) Filled() []string {
	if !slices.Contains(v.Texts, "") {
		return v.Texts
	}
	return slices.DeleteFunc(slices.Clone(v.Texts), func(text string) bool { return text == "" })
}

// SameTexts reports whether two values look the same: an empty one equals a missing one.
func (v Value) SameTexts(other Value) bool { return slices.Equal(v.Filled(), other.Filled()) }

// Equal reports whether two values are written in the same way.
func (v Value) Equal(other Value) bool {
	return v.IsList == other.IsList && slices.Equal(v.Texts, other.Texts)
}

// MarshalJSON implements json.Marshaler.
func (v Value) MarshalJSON() ([]byte, error) {
	switch {
	case v.IsList:
		return json.Marshal(append([]string{}, v.Texts...))
	case v.IsSet():
		return json.Marshal(v.Texts[0])
	}
	return []byte("null"), nil
}

var errNoValue = errors.New("a value is a text, a list of texts, or null")

// UnmarshalJSON implements json.Unmarshaler.
func (v *Value) UnmarshalJSON(data []byte) error {
	var given any
	if err := json.Unmarshal(data, &given); err != nil {
		return err
	}
	return v.from(given)
}

func (v *Value) from(given any) error {
	switch given := given.(type) {
	case nil:
		*v = Value{}
	case string:
		*v = Text(given)
	case []any:
		*v = Value{IsList: true}
		for _, item := range given {
			text, isText := item.(string)
			if !isText {
				return errNoValue
			}
			v.Texts = append(v.Texts, text)
		}
	default:
		return errNoValue
	}
	return nil
}

// ValueOf returns the value for decoded JSON.
func ValueOf(given any) (v Value, err error) {
	err = v.from(given)
	return v, err
}

// Properties returns the values by their names. Of a doubled key, the first counts.
func (b Block) Properties() map[string]Value {
	all, seen := map[string]Value{}, map[string]bool{}
	for _, e := range b.Entries {
		if value, is := b.valueOf(e); is && !seen[e.Name] {
			all[e.Name] = value
		}
		seen[e.Name] = true
	}
	return all
}

// valueOf returns false for other YAML than a text or a list of texts. What is not valid YAML is a text.
func (b Block) valueOf(e Entry) (Value, bool) {
	if len(b.Text) > MaxSize {
		return Value{}, false
	}
	source := b.Text[e.valueAt:e.To]
	var document yaml.Node
	if err := yaml.Unmarshal([]byte("key:"+source), &document); err != nil {
		// Each value is parsed alone, so an alias lacks its anchor.
		if strings.Contains(err.Error(), "unknown anchor") && !emphasis.MatchString(e.head) {
			return Value{}, false
		}
		return Text(asOneLine(source)), true
	}
	pair := document.Content[0].Content
	if len(pair) != 2 || !isBare(pair[1]) {
		return Value{}, false
	}
	switch node := pair[1]; node.Kind {
	case yaml.ScalarNode:
		return Text(node.Value), true
	case yaml.SequenceNode:
		value := Value{IsList: true}
		for _, item := range node.Content {
			if item.Kind != yaml.ScalarNode || !isBare(item) {
				return Value{}, false
			}
			value.Texts = append(value.Texts, item.Value)
		}
		return value, true
	default:
		return Value{}, false
	}
}

// emphasis matches a value that begins with a star and is no alias.
var emphasis = regexp.MustCompile(`^\*[\w-]*[^\w-]`)

func asOneLine(source string) string {
	isSpace := func(r rune) bool { return strings.ContainsRune(" \t\r\n", r) }
	return strings.Join(strings.FieldsFunc(source, isSpace), " ")
}

func isBare(n *yaml.Node) bool { return n.Anchor == "" && n.Style&yaml.TaggedStyle == 0 }

// AsProse replaces the block of a text by a line such as "Owner: Ann, Ben" for each key. Line numbers stay.
func AsProse(text string) string {
	b := Find(text)
	var prose strings.Builder
	entries := b.Entries
	for l := range linesOf(b.Text) {
		if len(entries) > 0 && entries[0].From == l.from {
			words := b.Text[entries[0].valueAt:entries[0].To]
			if value, is := b.valueOf(entries[0]); is {
				words = strings.Join(value.Filled(), ", ")
			}
			prose.WriteString(entries[0].Name + ": " + strings.Join(strings.Fields(words), " "))
			entries = entries[1:]
		}
		prose.WriteByte('\n')
	}
	return prose.String() + text[len(b.Text):]
}
