package thread

import (
	"context"
	"regexp"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/merge"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/typing"
)

var (
	finalStop = regexp.MustCompile(`[.!?…。！？؟।][\pP~]*$`)
	wideStop  = regexp.MustCompile(`[。！？]\pP*$`) // has its space in it
	taskStart = regexp.MustCompile(`^\[.\] `)
	// notPlain matches a paragraph whose sentences cannot be repeated: those of a hidden comment could leave it, and
	// those of a footnote, a formula, a longer quote or a table have marks between them.
	notPlain = regexp.MustCompile(`<!--|-->|%%|^\[\^|\$\$|\n\s*>|(?m:^[ :|-]*(?:-[ :]*\||\|[ :]*-))`)
)

// KeepBoth adds the late sentences of a conflict behind the saved ones, also if these have changed since. The thread
// becomes an accepted insertion. A second call changes nothing.
func (s Threads) KeepBoth(ctx context.Context, actor note.Actor, id note.ID, thread ID) (Thread, error) {
	return s.apply(ctx, actor, id, thread, func(tx *gorm.DB, n *note.Access, t *Thread) (*typing.Amendment, error) {
		if !t.CanKeepBoth() {
			return nil, errCannotKeepBoth()
		}
		text := edit.PlainBreaks(n.Body)
		r, ok := keepingBoth(text, t.Anchor.From, t.Anchor.To, t.Suggestion.Conflict.Sentences)
		if !ok {
			return nil, errCannotKeepBoth()
		}
		t.Suggestion.Words, t.Suggestion.Replacement, t.Suggestion.Outdated = "", r.Text, false
		t.Quote, t.Anchor = "", &Anchor{From: r.From, To: r.From + edit.Length(r.Text)}
		return s.acceptAll(tx, actor.Workspace, n, []*Thread{t}, edit.Replacing(edit.Length(text), r))
	})
}

func errCannotKeepBoth() error {
	return errs.Conflict("cannot-keep-both", "Both sentences can be kept only for a conflict in prose.")
}

// lateSentences returns the whole sentences that a conflict has for [from:to] of a text. It returns none outside of
// prose, or if the conflict only adds or only removes sentences.
func lateSentences(text string, from, to int, late string) string {
	p, ok := proseAt(text, from, to)
	if !ok {
		return ""
	}
	own := text[p.start:p.from] + late + text[p.to:p.end]
	if _, isOneParagraph := markdown.ParagraphAt(own, 0, len(own)); !isOneParagraph || notPlain.MatchString(own) {
		return ""
	}
	saved := text[p.start:p.end]
	theirs, ours := merge.Sentences(saved), merge.Sentences(own)
	same := func(a, b markdown.Range) bool { return saved[a.From:a.To] == own[b.From:b.To] }
	for len(theirs) > 0 && len(ours) > 0 && same(theirs[0], ours[0]) {
		theirs, ours = theirs[1:], ours[1:]
	}
	for len(theirs) > 0 && len(ours) > 0 && same(theirs[len(theirs)-1], ours[len(ours)-1]) {
		theirs, ours = theirs[:len(theirs)-1], ours[:len(ours)-1]
	}
	if len(theirs) == 0 || len(ours) == 0 {
		return ""
	}
	return own[ours[0].From:ours[len(ours)-1].To]
}

// keepingBoth returns the insertion of late sentences behind those at [from:to] of a text, if these are prose.
// Sentences without a full stop, and tasks, get a line of their own.
func keepingBoth(text string, from, to int, sentences string) (_ edit.Replacement, ok bool) {
	p, ok := proseAt(text, from, to)
	if !ok || sentences == "" {
		return edit.Replacement{}, false
	}
	end, gap := p.end, ""
	isLast, isTask := end == p.block.To, taskStart.MatchString(sentences)
	switch {
	case !isTask && finalStop.MatchString(text[p.start:end]) && (isLast || finalStop.MatchString(sentences)):
		if !wideStop.MatchString(text[p.start:end]) {
			gap = " "
		}
	case p.block.BeginsItem && p.block.HasMore: // behind it, the new item would take what is below
		end, sentences = p.block.From, sentences+"\n"+p.block.Marker
	case p.block.BeginsItem:
		end, gap = p.block.To, "\n"+p.block.Marker
	case !isLast && text[end] == '\n':
		gap = "\n"
	default:
		end, gap = p.block.To, "\n\n"+p.block.Marker
	}
	at := edit.Length(text[:end])
	return edit.Replacement{Passage: edit.Passage{From: at, To: at}, Text: gap + sentences}, true
}

// prose is a range in a paragraph or item, in bytes. [start:end] has the sentences that [from:to] touches.
type prose struct {
	block                markdown.Paragraph
	start, from, to, end int
}

func proseAt(text string, from, to int) (p prose, ok bool) {
	head, err := edit.Slice(text, 0, from)
	words, wordsErr := edit.Slice(text, from, to)
	if err != nil || wordsErr != nil {
		return p, false
	}
	p.from, p.to = len(head), len(head)+len(words)
	p.block, ok = markdown.ParagraphAt(text, p.from, p.to)
	at, paragraph := p.block.From, text[p.block.From:p.block.To]
	if !ok || notPlain.MatchString(p.block.Marker+paragraph) {
		return p, false
	}
	p.start, p.end = at, p.to
	for _, s := range merge.Sentences(paragraph) {
		if at+s.From <= p.from {
			p.start = at + s.From
		}
		if at+s.From <= p.from || at+s.From < p.to {
			p.end = max(p.to, at+s.To)
		}
	}
	return p, true
}
