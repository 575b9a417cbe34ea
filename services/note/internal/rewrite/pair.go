package rewrite

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf16"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/note"
)

// maxPairs limits a call.
const maxPairs = 100

// Pair replaces Old, which the text has exactly once, by New.
type Pair struct {
	Old string `json:"old" jsonschema:"Exact words that occur once in that version. Use as few as are unique."`
	New string `json:"new" jsonschema:"What replaces them. Empty to delete."`
}

// locate returns the replacements that change something, in the order of the text.
func locate(text string, c Call) ([]edit.Replacement, error) {
	if len(c.Pairs) > maxPairs {
		return nil, errs.Invalid("invalid-edits", "Give at most %d edits at once.", maxPairs)
	}
	var all []edit.Replacement
	for i, pair := range c.Pairs {
		p, err := find(text, pair.Old, fmt.Sprintf("edits[%d].old", i), c.Version)
		if err != nil {
			return nil, err
		}
		if _, err := (note.Edit{Body: &pair.New}).Clean(); err != nil {
			return nil, err
		}
		if r := (edit.Replacement{Passage: p, Text: edit.PlainBreaks(pair.New)}); r.Text != r.Words {
			all = append(all, r)
		}
	}
	if len(all) == 0 {
		return nil, errs.Invalid("nothing-to-change", "Give an edit whose new text differs from the old one.")
	}
	if at := order(all); at >= 0 {
		return nil, errs.Invalid("invalid-edits", "Two edits overlap at %q. Make them one.", note.Beginning(all[at].Words, shown))
	}
	return all, nil
}

// find returns the only passage with these words. field names them in errors.
func find(text, words, field string, version int32) (edit.Passage, error) {
	halfBreak := strings.HasSuffix(words, "\r")
	words = edit.PlainBreaks(words)
	switch at, times := edit.Find(text, words); {
	case words == "":
		return edit.Passage{}, errs.Invalid("invalid-edits", "%s is empty. To insert, repeat some words beside the place in old and new.", field)
	case times == 0:
		return edit.Passage{}, errs.Unprocessable("words-not-found", "%s is not in version %d. Copy it exactly, with its Markdown and spaces.", field, version)
	case times > 1:
		return edit.Passage{}, errs.Unprocessable("words-not-unique", "%s occurs more than once in version %d. Add words around it.", field, version)
	case halfBreak || merge.CutsCharacter(text, strings.Index(text, words)) || merge.CutsCharacter(text, strings.Index(text, words)+len(words)):
		return edit.Passage{}, errs.Invalid("invalid-edits", "%s begins or ends inside a character, such as a letter with its accent. Include all of it.", field)
	default:
		return edit.Passage{From: at, To: at + edit.Length(words), Words: words}, nil
	}
}

// order sorts replacements, and returns the first that overlaps with the one before it, or -1.
func order(all []edit.Replacement) int {
	slices.SortFunc(all, func(a, b edit.Replacement) int { return cmp.Compare(a.From, b.From) })
	for i := 1; i < len(all); i++ {
		if all[i].From < all[i-1].To {
			return i
		}
	}
	return -1
}

// relocate moves replacements from an earlier text to the note's. If somebody has changed the words of any, the
// error shows what has become of them.
func relocate(text string, found []edit.Replacement, n *note.Access) (all []edit.Replacement, _ error) {
	var changed []string
	present := edit.PlainBreaks(n.Body)
	since := merge.Between(text, present)
	for _, r := range found {
		seen, _ := merge.ContextOf(text, r.Passage)
		r.Passage = r.Follow(since)
		if now, applies := seen.Locate(present, r); applies {
			all = append(all, edit.Replacement{Passage: now, Text: r.Text})
		} else if len(changed) < maxShown {
			had, has := note.Beginning(r.Words, shown), around(present, r.Passage)
			changed = append(changed, fmt.Sprintf("Where it had %q, it has: %q.", had, has))
		}
	}
	if len(changed) > 0 || order(all) >= 0 {
		const message = "Somebody has changed these words, so nothing was done. The note is at version %d. %s"
		return nil, errs.Conflict("words-changed", message, n.Version, strings.Join(changed, " "))
	}
	return all, nil
}

// An error shows up to maxShown passages, and this many characters on each side of them.
const maxShown, shown = 5, 80

// around returns the beginning of a passage's text, with some of its lines before and after it.
func around(text string, p edit.Passage) string {
	units := utf16.Encode([]rune(text))
	part := func(from, to int) string { return string(utf16.Decode(units[max(0, from):min(to, len(units))])) }
	before, to := part(p.From-shown, p.From), min(p.To, p.From+10*shown)
	after, _, _ := strings.Cut(part(to, to+shown), "\n")
	return before[strings.LastIndexByte(before, '\n')+1:] + part(p.From, to) + after
}
