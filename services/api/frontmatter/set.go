package frontmatter

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxName is the length of a property's name, in characters.
const MaxName = 100

// The errors of Set.
var (
	ErrName       = errors.New("not the name of a property")
	ErrOtherYAML  = errors.New("the key has other YAML than a text or a list of texts")
	ErrTooLarge   = errors.New("the block is too large")
	ErrUnreadable = errors.New("the property would not be read as it was set")
)

// IsName reports whether Set takes a name.
func IsName(name string) bool {
	return name != "" && name == strings.Trim(name, " ") && utf8.RuneCountInString(name) <= MaxName &&
		!special.MatchString(name)
}

// Set returns a text in which a property has another value; the zero Value removes it. The text has "\n"
// as line breaks.
func Set(text, name string, value Value) (string, error) {
	b := Find(text)
	rest := text[len(b.Text):]
	at := slices.IndexFunc(b.Entries, func(e Entry) bool { return e.Name == name })
	var block string
	switch _, isProperty := b.Properties()[name]; {
	case len(b.Text) > MaxSize:
		return "", ErrTooLarge
	case at >= 0 && !isProperty:
		return "", ErrOtherYAML
	case at >= 0 && value.IsSet():
		block = b.replace(b.Entries[at], value)
	case at >= 0:
		block = b.remove(b.Entries[at])
	case !IsName(name):
		return "", ErrName
	case !value.IsSet():
		return text, nil
	default:
		block = b.add(name, value)
	}
	if len(block) > MaxSize {
		return "", ErrTooLarge
	}
	if !b.readsBack(block, name, value) {
		return "", ErrUnreadable
	}
	return cmp.Or(block, inPlaceOfBlock(rest)) + rest, nil
}

// readsBack reports whether changed is a block that has the value, and all other keys of b as they are.
func (b Block) readsBack(changed, name string, value Value) bool {
	after := Find(changed)
	got := after.Properties()[name]
	isRemoved := !value.IsSet() && got.SameTexts(value) // the last key stays for the sake of comments
	return after.Text == changed && (got.Equal(value) || isRemoved) && slices.Equal(after.others(name), b.others(name))
}

// others returns the lines of each key that has another name.
func (b Block) others(name string) (all []string) {
	for _, e := range b.Entries {
		if e.Name != name {
			all = append(all, b.Text[e.From:e.To])
		}
	}
	return all
}

// inPlaceOfBlock keeps the text below a removed block from becoming one. With a fourth dash, its first line is
// the same divider, and Withhold still finds it.
func inPlaceOfBlock(rest string) string {
	if Find(rest).Text != "" {
		return "-"
	}
	if attachedSection(rest) > 0 { // its first fence was the block's
		return "-" + fence + "\n"
	}
	return ""
}

// Tidy returns edited, which is about to replace the block of text. If the edit has removed the last key, the
// fences and comments would become text, so it returns what Set leaves in that case.
func Tidy(text, edited string) string {
	before := Find(text)
	after, _ := scan(edited)
	switch {
	case before.Text == "" || after.Text != edited || len(after.Entries) > 0:
		return edited
	case strings.Contains(edited, "#"):
		return after.add(before.Entries[0].Name, Text(""))
	}
	return inPlaceOfBlock(text[len(before.Text):])
}

// End returns the offset of the closing fence.
func (b Block) End() int { return strings.LastIndex(b.Text, fence) }

func (b Block) add(name string, value Value) string {
	lines := scalar(name, false) + ":" + written(value, false, nil)
	if b.Text == "" {
		return fence + "\n" + lines + fence + "\n"
	}
	return b.Text[:b.End()] + lines + b.Text[b.End():]
}

func (b Block) replace(e Entry, value Value) string {
	inBrackets := strings.HasPrefix(e.head, "[")
	return b.Text[:e.valueAt] + written(value, inBrackets, b.commentsIn(e)) + b.Text[e.To:]
}

// remove also removes doubles of the key. With the last key the block goes, unless it has comments.
func (b Block) remove(e Entry) string {
	text, left := b.Text, 0
	for _, other := range slices.Backward(b.Entries) {
		if other.Name != e.Name {
			left++
			continue
		}
		text = text[:other.From] + text[other.To:]
	}
	switch {
	case left > 0:
		return text
	case strings.Contains(text, "#"):
		return b.replace(e, Text(""))
	}
	return ""
}

var (
	comment = regexp.MustCompile(`(?:^|[ \t]+)#.*`)
	// blockScalar begins a text of several lines.
	blockScalar = regexp.MustCompile(`^[|>][-+\d]*$`)
	quotedText  = regexp.MustCompile(`([[,:-][ \t]*|^[ \t]*)(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')`)
)

// commentsIn returns the comment of the key's line, which may be empty, and then those of the other lines.
func (b Block) commentsIn(e Entry) (all []string) {
	source := b.Text[e.valueAt:e.To]
	if blockScalar.MatchString(e.head) {
		source, _, _ = strings.Cut(source, "\n")
	}
	for i, line := range strings.Split(quotedText.ReplaceAllString(source, `$1""`), "\n") {
		if found := comment.FindString(line); found != "" || i == 0 {
			all = append(all, found)
		}
	}
	return all
}

// written returns what follows a key's colon, with the last line break.
func written(v Value, inBrackets bool, comments []string) string {
	items := make([]string, len(v.Texts))
	for i, text := range v.Texts {
		items[i] = scalar(text, v.IsList && inBrackets)
	}
	var head, below string
	switch {
	case v.IsList && (inBrackets || len(items) == 0):
		head = " [" + strings.Join(items, ", ") + "]"
	case v.IsList:
		below = "  - " + strings.Join(items, "\n  - ") + "\n"
	case v.Texts[0] != "":
		head = " " + items[0]
	}
	if len(comments) == 0 {
		return head + "\n" + below
	}
	for _, c := range comments[1:] {
		below += "  " + strings.TrimLeft(c, " \t") + "\n"
	}
	return head + comments[0] + "\n" + below
}

var (
	special = regexp.MustCompile(`["\\\p{Cc}\x{2028}\x{2029}\x{feff}\x{fffe}\x{ffff}]`)
	number  = regexp.MustCompile(`^-?(?:0|[1-9]\d{0,14})(?:\.\d*[1-9])?$`)
	// needsQuotes matches what is YAML's syntax, and what other programs would change, such as no and 007.
	needsQuotes = regexp.MustCompile(`(?i)^[^\pL\pN]|: | #|[: ]$|^(?:y|n|yes|no|on|off|null|\d[\d_.:a-fox]*)$`)
)

func scalar(text string, inBrackets bool) string {
	isPlain := text != "" && !needsQuotes.MatchString(text) && !special.MatchString(text)
	if number.MatchString(text) || isPlain && (!inBrackets || !strings.ContainsAny(text, ",[]{}?:")) {
		return text
	}
	return `"` + special.ReplaceAllStringFunc(text, escape) + `"`
}

func escape(character string) string {
	switch r, _ := utf8.DecodeRuneInString(character); {
	case r == '\n':
		return `\n`
	case unicode.IsPunct(r):
		return `\` + character
	default:
		return fmt.Sprintf(`\u%04x`, r)
	}
}
