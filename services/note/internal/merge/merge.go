// Package merge merges a late change of a text: one whose author could not see what was saved meanwhile.
//
// It guarantees:
//   - Every word of the result was written by somebody. Words are those of Unicode. A number with its
//     separators, a task's box and an address are one word each.
//   - Changes to different words merge, and the same change on both sides counts once.
//   - A change in a line that the other side has moved follows it.
//   - Where both have changed the same words differently, the saved ones stay, and the late ones are
//     returned as a conflict.
//   - Time and memory grow with the size of the texts. Very large rewrites are compared less closely,
//     which can only cause more conflicts.
//
// Imports package edit and Unicode's segmentation. Knows nothing of notes or storage.
package merge

import (
	"cmp"
	"slices"
	"strings"

	"noteworks.dev/services/api/edit"
)

// Result is a merged text. Its line breaks are "\n".
type Result struct {
	Text      string
	Conflicts []Conflict
}

// Conflict is a part of the late change that is not in the text: Late in place of Saved, which are the
// units [From:To] of the result.
type Conflict struct {
	From, To    int
	Saved, Late string
}

// Merge adds to saved the change that turns base into late.
func Merge(base, late, saved string) Result {
	base, late, saved = edit.PlainBreaks(base), edit.PlainBreaks(late), edit.PlainBreaks(saved)
	switch {
	case saved == base:
		return Result{Text: late}
	case late == base || late == saved:
		return Result{Text: saved}
	}
	// With one more line break, the last line is like all others.
	all := pieces(linesOf(base+"\n"), linesOf(late+"\n"), linesOf(saved+"\n"))
	keepParagraphsApart(all)
	keepWordsWhole(all)
	return resultOf(all)
}

func linesOf(text string) []string { return slices.Collect(strings.Lines(text)) }

// piece is a part of the result.
type piece struct {
	// text is in the result. It differs from saved if a late change is applied.
	text, saved, late string
	isConflict        bool
	// joint is the offset in text at which an insertion of each side meet, or 0.
	joint int
}

func agreed(text string) piece { return piece{text: text, saved: text} }

func conflict(saved, late string) piece {
	return piece{text: saved, saved: saved, late: late, isConflict: true}
}

func textOf(all []piece) string {
	var text strings.Builder
	for _, p := range all {
		text.WriteString(p.text)
	}
	return text.String()
}

// pieces merges lines that all end with a line break.
func pieces(lines, lateLines, savedLines []string) []piece {
	late, saved := align(lines, lateLines), align(lines, savedLines)
	followMoves(lines, late, saved)
	b := baseOf(lines, late, saved)
	w := writer{base: b, late: b.changesOf(late), saved: b.changesOf(saved), atLineStart: true}
	all := slices.Concat(w.saved.phrases(false), w.late.phrases(true))
	slices.SortStableFunc(all, func(p, q phrase) int {
		return cmp.Or(cmp.Compare(p.first().from, q.first().from), cmp.Compare(p.last().to, q.last().to))
	})
	for len(all) > 0 {
		c := cluster{from: all[0].first().from}
		for len(all) > 0 && c.add(b, all[0]) {
			all = all[1:]
		}
		w.keep(c.from)
		w.write(c.to, c.resolve(b)...)
	}
	w.keep(len(b.tokens))
	return append(w.pieces, w.waiting...)
}

// cluster is the changes of both sides that concern the same words, the tokens [from:to].
type cluster struct {
	from, to    int
	late, saved []hunk
	// furthest is the phrase that ends last.
	furthest *phrase
}

// add adds a phrase if it belongs to the cluster.
func (c *cluster) add(b *base, p phrase) bool {
	if c.furthest != nil && p.first().from >= c.to && (c.furthest.isLate == p.isLate || !b.meet(*c.furthest, p)) {
		return false
	}
	if p.isLate {
		c.late = append(c.late, p.hunks...)
	} else {
		c.saved = append(c.saved, p.hunks...)
	}
	if c.furthest == nil || p.last().to >= c.to {
		c.furthest, c.to = &p, p.last().to
	}
	return true
}

// resolve decides what the result has in the cluster's place.
func (c *cluster) resolve(b *base) []piece {
	old, late, saved := b.tokens[c.from:c.to], b.apply(c.from, c.to, c.late), b.apply(c.from, c.to, c.saved)
	lateText, savedText := strings.Join(late, ""), strings.Join(saved, "")
	applied := piece{text: lateText, saved: savedText, late: lateText}
	sameRange := len(c.late) == 1 && len(c.saved) == 1 && c.late[0].from == c.saved[0].from && c.late[0].to == c.saved[0].to
	switch {
	case lateText == savedText || includes(c.saved, c.late) || sameRange && extends(saved, late):
		applied.text = savedText
	case includes(c.late, c.saved) || sameRange && extends(late, saved):
	case onlyDelete(c.late) && onlyDelete(c.saved):
		applied.text = "" // the hunks overlap, so together they cover the cluster except for spaces
	case onlyDelete(c.late) && replaces(saved, old):
		applied.text = savedText
	case onlyDelete(c.saved) && replaces(late, old):
	case len(old) == 0:
		applied.text, applied.joint = savedText+lateText, len(savedText)
	case len(old) == len(late) && len(old) == len(saved):
		return resolveEach(old, late, saved)
	default:
		return []piece{conflict(savedText, lateText)}
	}
	return []piece{applied}
}

// resolveEach decides about each token of a phrase whose words are replaced one by one.
func resolveEach(old, late, saved []string) []piece {
	all := make([]piece, len(old))
	for i := range old {
		switch {
		case late[i] == old[i] || late[i] == saved[i]:
			all[i] = agreed(saved[i])
		case saved[i] == old[i]:
			all[i] = piece{text: late[i], saved: saved[i], late: late[i]}
		default:
			all[i] = conflict(saved[i], late[i])
		}
	}
	return all
}

// includes reports whether all of some hunks are among others.
func includes(all, some []hunk) bool {
	for _, h := range all {
		if len(some) > 0 && h.equal(some[0]) {
			some = some[1:]
		}
	}
	return len(some) == 0
}

// extends reports whether long begins or ends with the words of short.
func extends(long, short []string) bool {
	return len(long) > len(short) && slices.ContainsFunc(short, hasWords) &&
		(slices.Equal(long[:len(short)], short) || slices.Equal(long[len(long)-len(short):], short))
}

// replaces reports whether a side has written other lines in place of old ones. That agrees with deleting them.
func replaces(fresh, old []string) bool {
	notWord := func(token string) bool { return !isWord(token) }
	words := slices.DeleteFunc(slices.Clone(old), notWord)
	return len(words) > 1 && slices.Contains(old, "\n") && similarity(words, slices.DeleteFunc(slices.Clone(fresh), notWord)) == 0
}

func onlyDelete(hunks []hunk) bool {
	return !slices.ContainsFunc(hunks, func(h hunk) bool { return len(h.with) > 0 })
}

// writer collects the pieces from the start to the end of the base.
type writer struct {
	*base
	late, saved *changes
	pieces      []piece
	// at is the next token of the base, and seen the next one whose added lines are not taken yet.
	at, seen int
	// waiting are added lines whose place is inside a line of the result. They follow that line.
	waiting     []piece
	atLineStart bool
}

// keep writes the base up to a token, with the lines that are added up to there.
func (w *writer) keep(to int) {
	for w.write(w.at); w.at < to; {
		end := to
		if n := slices.Index(w.tokens[w.at:to], "\n"); n >= 0 {
			end = w.at + n + 1
		}
		w.write(end, agreed(strings.Join(w.tokens[w.at:end], "")))
	}
}

// write writes pieces in place of the base up to a token, and then the lines that are added up to there.
func (w *writer) write(to int, all ...piece) {
	for _, p := range all {
		if w.pieces = append(w.pieces, p); p.text != "" {
			w.atLineStart = strings.HasSuffix(p.text, "\n")
		}
	}
	for w.at = to; w.seen <= to; w.seen++ {
		if w.startsLine(w.seen) {
			w.waiting = append(w.waiting, addedLines(w.late.added[w.seen], w.saved.added[w.seen])...)
		}
	}
	if w.atLineStart {
		w.pieces, w.waiting = append(w.pieces, w.waiting...), nil
	}
}

// addedLines returns the lines that both sides add at one place. If those of one side include the other's, they count once.
func addedLines(late, saved []piece) []piece {
	isIn := func(some, all []piece) bool {
		return !slices.ContainsFunc(some, func(p piece) bool { return p.isConflict }) && strings.Contains("\n"+textOf(all), "\n"+textOf(some))
	}
	switch {
	case len(late) == 0 || isIn(late, saved):
		return saved
	case isIn(saved, late):
		return late
	}
	return slices.Concat(saved, late)
}

// keepParagraphsApart adds to the conflict about a deleted line the blank line that was deleted with it.
func keepParagraphsApart(all []piece) {
	for i, p := range all {
		if !p.isConflict || p.saved != "" && p.late != "" || isBlank(p.saved+p.late) {
			continue
		}
		for _, at := range []int{i + 1, i - 1} {
			if at >= 0 && at < len(all) && all[at].text == "" && all[at].saved+all[at].late == "\n" && (all[at].late == "") == (p.late == "") {
				all[at] = conflict(all[at].saved, all[at].late)
				break
			}
		}
	}
}

// keepWordsWhole makes a conflict of each late change that would form one word with its new neighbour. That can give
// other changes a new neighbour, so it tries a few times, and then gives up all late changes inside lines.
func keepWordsWhole(all []piece) {
	const attempts = 4
	for attempt, again := 0, true; again; attempt++ {
		text := textOf(all)
		at, bounds := 0, boundaries{text: text}
		again = false
		for i, p := range all {
			isWhole := p.text == p.saved || attempt < attempts && bounds.has(at) && bounds.has(at+p.joint) && bounds.has(at+len(p.text))
			if at += len(p.text); !isWhole {
				all[i], again = conflict(p.saved, p.late), true
			}
		}
	}
}

// boundaries finds those between the tokens of a text. It divides only the lines that it is asked about.
type boundaries struct {
	text string
	// ends are those of the tokens in the last line that was asked about.
	ends []int
}

// has reports whether an offset is a boundary. Offsets must not decrease from call to call.
func (b *boundaries) has(at int) bool {
	if at == 0 || b.text[at-1] == '\n' {
		return true
	}
	if len(b.ends) == 0 || b.ends[len(b.ends)-1] < at {
		end := strings.LastIndexByte(b.text[:at], '\n') + 1
		line, _, _ := strings.Cut(b.text[end:], "\n")
		b.ends = b.ends[:0]
		for _, token := range split(line) {
			end += len(token)
			b.ends = append(b.ends, end)
		}
	}
	_, found := slices.BinarySearch(b.ends, at)
	return found
}

// resultOf joins neighbouring conflicts, and removes the line break that Merge has added.
func resultOf(all []piece) Result {
	r, at := Result{Text: strings.TrimSuffix(textOf(all), "\n")}, 0
	for i := 0; i < len(all); {
		var saved, late strings.Builder
		first := i
		for ; i < len(all) && (all[i].isConflict || i > first && all[i].text == ""); i++ {
			saved.WriteString(all[i].text)
			if all[i].isConflict {
				late.WriteString(all[i].late)
			}
		}
		if i == first {
			at, i = at+edit.Length(all[i].text), i+1
			continue
		}
		c := Conflict{From: at, To: at + edit.Length(saved.String()), Saved: saved.String(), Late: late.String()}
		if at = c.To; c.Saved != c.Late {
			r.Conflicts = append(r.Conflicts, c)
		}
	}
	if n := len(r.Conflicts); n > 0 && (r.Conflicts[n-1].To > edit.Length(r.Text) || at == 0) {
		r.Conflicts[n-1].endIn(r.Text)
	}
	return r
}

// endIn moves a conflict in the last lines before the added line break. If one side has no line there, it has no
// line break before it either.
func (c *Conflict) endIn(text string) {
	head, _ := edit.Slice(text+"\n", 0, c.From) // the conflict stands in that text
	if (c.Saved == "" || c.Late == "") && text != "" && strings.HasSuffix(head, "\n") {
		c.From, c.Saved, c.Late = c.From-1, "\n"+c.Saved, "\n"+c.Late
	}
	c.To = edit.Length(text)
	c.From, c.Saved, c.Late = min(c.From, c.To), strings.TrimSuffix(c.Saved, "\n"), strings.TrimSuffix(c.Late, "\n")
}
