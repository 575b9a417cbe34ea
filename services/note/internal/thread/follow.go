package thread

import (
	"math"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

const (
	// maxWords units are kept in an anchor. Longer words are recognised by their quote.
	maxWords = 1_000
	// slack is how many units may be deleted with the words, such as a space, so that they count as replaced.
	slack = 2
)

// Anchor is the range [From:To] of the note's text at a version, in UTF-16 units as in package edit.
// It is moved through the later edits when somebody reads it, so typing costs the same with 1,000
// threads as with none. The web app moves it by the same rules; both are tested with testdata/follow.json.
type Anchor struct {
	Version  int32
	From, To int
	// Words is what the range has, or had last. It is empty if that is not known.
	Words string
	// Gone means that the words were deleted. They are back when somebody inserts them anywhere.
	Gone bool
	// Vacant means that little else was deleted with them, so that what is typed there replaces them.
	Vacant bool
}

// Shown reports whether the API has the anchor, which may be nil. Clients expect that it ends after the text's beginning.
func (a *Anchor) Shown() bool { return a != nil && !a.Gone && a.To > 0 }

// follow moves the anchor over a change. quote is how its words began at first.
func (a *Anchor) follow(c edit.Change, quote string) {
	parts := c.Parts()
	over := slices.IndexFunc(parts, func(p edit.Part) bool { return p.From <= a.From && p.To >= a.To })
	if !a.Gone && over < 0 {
		a.edit(c, parts, quote)
		return
	}
	vacant := (a.Vacant || !a.Gone) && (over < 0 || parts[over].To-parts[over].From <= a.To-a.From+slack)
	var deleted *edit.Part
	if !a.Gone {
		deleted = &parts[over]
	}
	if a.find(parts, quote, deleted) {
		return
	}
	if vacant && over >= 0 {
		line := firstLine(parts[over].Text)
		if words := strings.TrimLeft(line, " \t"); words != "" {
			a.place(parts[over].At+len(line)-len(words), words)
			return
		}
	}
	a.From = c.MapPos(a.From, -1)
	a.To, a.Gone, a.Vacant = a.From, true, vacant
}

// edit follows a change that leaves some of the words. Text that is inserted at their ends does not
// belong to them, unless somebody is rewriting them: then they go on to the end of the sentence or line.
func (a *Anchor) edit(c edit.Change, parts []edit.Part, quote string) {
	from, to := c.MapPos(a.From, 1), c.MapPos(a.To, -1)
	touches := func(p edit.Part) bool { return p.To >= a.From && p.From <= a.To }
	if a.Words == "" || !slices.ContainsFunc(parts, touches) {
		a.From, a.To = from, to
		return
	}
	rewriting := !strings.Contains(a.Words, quote) && !strings.ContainsAny(a.Words[len(a.Words)-1:], ".!?")
	var words strings.Builder
	at := a.From
	keep := func(until int) {
		kept, _ := edit.Slice(a.Words, at-a.From, max(at, until)-a.From) // the change was applied to these words
		words.WriteString(kept)
	}
	for _, p := range parts {
		if !touches(p) {
			continue
		}
		keep(p.From)
		switch at = min(p.To, a.To); {
		case p.At >= from && p.At+edit.Length(p.Text) <= to:
			words.WriteString(p.Text)
		case p.From == a.To && rewriting:
			words.WriteString(firstLine(p.Text))
		}
	}
	keep(a.To)
	if before, _, restored := strings.Cut(words.String(), quote); rewriting && restored {
		a.place(from+edit.Length(before), quote)
		return
	}
	a.place(from, words.String())
}

// find moves the anchor to its words or its quote in inserted text, whichever is longer. What is left of
// words that were deleted letter by letter is too little to be recognised. deleted is the part that has
// just removed the words, or nil.
func (a *Anchor) find(parts []edit.Part, quote string, deleted *edit.Part) bool {
	wanted := []string{a.Words, quote}
	switch words, whole := edit.Length(a.Words), edit.Length(quote); {
	case 2*words < whole:
		wanted = []string{quote}
	case words < whole:
		wanted = []string{quote, a.Words}
	}
	for _, words := range wanted {
		if at := a.likeliest(parts, words, deleted); at >= 0 {
			a.place(at, words)
			return true
		}
	}
	return false
}

// likeliest returns where the words are in inserted text, or -1. Moved text keeps about its length, and
// the words keep their place in it. Without a deleted part, it takes the first occurrence.
func (a *Anchor) likeliest(parts []edit.Part, words string, deleted *edit.Part) int {
	best, least := -1, math.MaxInt
	for _, p := range parts {
		length, offset, rest := edit.Length(p.Text), 0, p.Text
		for words != "" {
			before, after, found := strings.Cut(rest, words)
			if !found {
				break
			}
			offset += edit.Length(before)
			if deleted == nil {
				return p.At + offset
			}
			had := max(1, deleted.To-deleted.From)
			distance := abs(length-had) + abs(offset-(a.From-deleted.From)*length/had)
			if distance < least {
				best, least = p.At+offset, distance
			}
			offset, rest = offset+edit.Length(words), after
		}
	}
	return best
}

func abs(n int) int { return max(n, -n) }

// place makes these the words of the anchor.
func (a *Anchor) place(from int, words string) {
	*a = Anchor{Version: a.Version, From: from, To: from + edit.Length(words)}
	if a.To-a.From <= maxWords {
		a.Words = words
	}
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
